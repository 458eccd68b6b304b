//! The objects that the search lists, and opening one of them.

use porthole_base::kind::Kind;
use porthole_layout::diagram::level::Level;
use porthole_layout::request::Picture;
use porthole_layout::scene::Part;
use porthole_model::object_ref::ObjectRef;
use porthole_model::part::PartId;

use crate::ui::state::AppState;

impl AppState {
    /// The first matches: those whose name has the query, and among these the workloads and nodes before their pods and Services.
    pub(crate) fn best_matches(&self, limit: usize) -> Vec<ObjectRef> {
        let Some((found, query)) = self.found().zip(self.query()) else { return Vec::new() };
        let order = |id: &ObjectRef| {
            let kind = match id.kind {
                Kind::Deployment | Kind::StatefulSet | Kind::DaemonSet | Kind::CronJob | Kind::Node => 0,
                Kind::Pod => 1,
                Kind::Service | Kind::Ingress => 2,
                _ => 3,
            };
            (!id.name.contains(query), kind)
        };
        let mut all: Vec<&ObjectRef> = found.iter().collect();
        all.sort_by_cached_key(|it| order(it));
        all.into_iter().take(limit).cloned().collect()
    }

    /// Selects an object. If the architecture has folded it away, its namespace opens.
    pub(super) fn open_match(&mut self, object: ObjectRef) {
        let shows = |it: &Part| it.objects.contains(&object) && (it.is(&object) || it.is_card());
        let is_drawn = self.scene().is_some_and(|scene| scene.parts.iter().any(shows));
        if !is_drawn && self.picture() == Some(Picture::Architecture) {
            if object.kind == Kind::Node {
                self.toggle(Level::Nodes.chip());
            } else {
                self.choose_namespace(object.namespace.clone());
            }
        }
        self.find.clear();
        self.revealed = Some(object.clone());
        self.select(Some(if object.kind == Kind::Node { PartId::Node(object.name) } else { PartId::Pod(object) }));
    }
}
