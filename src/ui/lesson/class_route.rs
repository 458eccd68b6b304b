//! The class in the address, as options of the view: `class=open;cluster=example;length=full;skip=etcd,flags;add=kubelet;step=service,1`.

use porthole_teach::examples::{EXAMPLES, Example};

use crate::ui::input::Origin;
use crate::ui::lesson::plan::Plan;
use crate::ui::route::{decode, encode};
use crate::ui::state::AppState;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ClassRoute {
    plan: Plan,
    /// Whether the class screen is shown.
    is_open: bool,
    /// Whether the cluster is the lesson's own. The page contains that one, so the address also works without a session.
    is_example: bool,
}

impl ClassRoute {
    /// Reads one option of the view. The options of other features are ignored.
    pub(crate) fn read_option(route: &mut Option<Self>, key: &str, value: &str) {
        let ids = || value.split(',').filter_map(decode).filter(|id| !id.is_empty()).collect();
        match (key, value) {
            ("class", "open") => route.get_or_insert_default().is_open = true,
            ("class", "paused") => route.get_or_insert_default().plan.is_paused = true,
            ("cluster", "example") => route.get_or_insert_default().is_example = true,
            ("length", "full") => route.get_or_insert_default().plan.is_full = true,
            ("skip", _) => route.get_or_insert_default().plan.skipped = ids(),
            ("add", _) => route.get_or_insert_default().plan.added = ids(),
            ("step", _) => {
                let (id, uncovered) = value.split_once(',').unwrap_or((value, ""));
                route.get_or_insert_default().plan.place = decode(id).map(|id| (id, uncovered.parse().unwrap_or_default()));
            }
            _ => {}
        }
    }

    /// The options, each after a semicolon.
    pub(crate) fn options(&self) -> String {
        let mut options = Vec::new();
        for (is_set, option) in [
            (self.is_open, ";class=open"),
            (self.plan.is_paused, ";class=paused"),
            (self.is_example, ";cluster=example"),
            (self.plan.is_full, ";length=full"),
        ] {
            if is_set {
                options.push(option.to_owned());
            }
        }
        for (key, ids) in [("skip", &self.plan.skipped), ("add", &self.plan.added)] {
            if !ids.is_empty() {
                options.push(format!(";{key}={}", ids.iter().map(|id| encode(id)).collect::<Vec<_>>().join(",")));
            }
        }
        match &self.plan.place {
            Some((id, 0)) => options.push(format!(";step={}", encode(id))),
            Some((id, uncovered)) => options.push(format!(";step={},{uncovered}", encode(id))),
            None => {}
        }
        options.concat()
    }
}

/// The cluster that the class uses if the user has none.
pub(crate) fn lesson_example() -> Option<&'static Example> {
    EXAMPLES.iter().find(|example| example.id == "lesson")
}

impl AppState {
    /// `None` if there is no class, no choice of steps and no place to keep.
    pub(crate) fn class_route(&self) -> Option<ClassRoute> {
        if self.class.is_none() && self.plan == Plan::default() {
            return None;
        }
        let inputs = self.inputs.iter().map(|input| (input.name.as_str(), input.origin == Origin::Example));
        let is_example = lesson_example().is_some_and(|example| inputs.eq(example.files.iter().map(|(name, _)| (*name, true))));
        Some(ClassRoute { plan: self.plan.clone(), is_open: self.class.is_some(), is_example })
    }

    /// An address without a class, such as that of another view, closes the class but keeps its plan.
    pub(crate) fn follow_class(&mut self, route: Option<ClassRoute>) {
        self.show_class(route.as_ref().is_some_and(|route| route.is_open));
        self.plan.is_paused = false;
        if let Some(route) = route {
            self.plan = Plan { needs_example: route.is_example && self.inputs.is_empty(), ..route.plan };
        }
    }
}
