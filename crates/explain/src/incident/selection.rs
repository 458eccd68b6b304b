//! Filters the picture of an incident down to the selected part.

use porthole_base::kind::Kind;
use porthole_model::object_ref::ObjectRef;

use crate::incident::{Form, Group, Item};
use crate::inspection::Inspection;

/// The groups that concern a part. A lone item is left out: the diagram and the findings show it.
pub fn groups_about(groups: &[Group], part: &Inspection) -> Vec<Group> {
    let is_pod_of_start = part.shows_start && groups.iter().any(|it| it.form == Form::Steps);
    let pick = |group: &Group| {
        let is_named = part.objects.is_empty() && part.shows_start || group.items.iter().any(|it| names(it, &part.objects));
        let is_wanted = match group.form {
            Form::Steps => part.shows_start,
            Form::Way => is_named && group.items.len() > 1,
            Form::Cards => is_named || is_pod_of_start,
        };
        is_wanted.then(|| Group { items: group.items.iter().map(|it| narrowed(it, &part.objects)).collect(), ..group.clone() })
    };
    groups.iter().filter_map(pick).collect()
}

fn names(item: &Item, objects: &[ObjectRef]) -> bool {
    item.about.as_ref().is_some_and(|it| objects.contains(it)) || item.then.iter().any(|it| names(it, objects))
}

/// When a pod or workload is selected, keeps only its own pods under a lost node, each with its replacement.
fn narrowed(item: &Item, objects: &[ObjectRef]) -> Item {
    let mut item = item.clone();
    if item.about.as_ref().is_some_and(|it| it.kind == Kind::Node && !objects.contains(it)) && names(&item, objects) {
        item.then.retain(|it| names(it, objects));
    }
    item
}
