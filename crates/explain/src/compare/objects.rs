//! Pairs the objects of two texts and finds the changes. Pods have new names after a rollout, so they are paired by workload.

use std::collections::{BTreeMap, BTreeSet};

use porthole_base::kind::Kind;
use porthole_base::order::SharedSort;
use porthole_base::span::Seen;
use porthole_diagnose::result::finding::{Evidence, Severity};
use porthole_model::change::Change;
use porthole_model::object_ref::ObjectRef;
use porthole_model::query::workload::replica_set;

use crate::compare::changed::{changed, field, images, lines};
use crate::compare::comparison::Chapter;
use crate::compare::comparison::{Difference, ObjectChange, OnlyInOne, Trend};
use crate::compare::side::{AnyObject, FamilyKey, Side};
use crate::compare::words;

/// Objects of one family that only one text has.
#[derive(Default)]
struct Unmatched<'a> {
    old: Vec<AnyObject<'a>>,
    new: Vec<AnyObject<'a>>,
    /// Number of objects that both texts have under the same name.
    kept: usize,
}

/// The changed objects, those with another spec first, and those that only one text could show.
pub(super) fn differences(older: &Side<'_>, newer: &Side<'_>, story: &[Chapter]) -> (Vec<Difference>, Vec<OnlyInOne>) {
    let mut found: Vec<Difference> = Vec::new();
    let mut unseen: BTreeMap<(bool, &Kind), (usize, Option<&str>)> = BTreeMap::new();
    for (key, mut rest) in unmatched_by_family(older, newer, &mut found) {
        let (kind, namespace) = (key.0, key.1.namespace());
        // An object may exist on the other side unless a complete list omits it.
        for (in_newer, other, objects) in [(true, older, &mut rest.new), (false, newer, &mut rest.old)] {
            if !objects.is_empty() && other.list_of(kind, namespace).is_none() {
                let slot = unseen.entry((in_newer, kind)).or_insert((0, namespace));
                *slot = (slot.0 + objects.len(), slot.1.filter(|it| Some(*it) == namespace));
                objects.clear();
            }
        }
        if !rest.old.is_empty() || !rest.new.is_empty() {
            found.extend(added_or_removed(older, newer, &key, &rest));
        }
    }
    // Beside a new incident, replaced pods and a lower count of missing replicas are no good news.
    let worse = story.iter().filter(|chapter| chapter.trend == Trend::Worse).flat_map(|chapter| &chapter.points);
    let troubled: BTreeSet<&str> = worse.flat_map(|point| &point.objects).filter_map(ObjectRef::home).collect();
    for difference in found.iter_mut().filter(|difference| difference.trend == Trend::Better) {
        if difference.objects.iter().filter_map(ObjectRef::home).any(|namespace| troubled.contains(namespace)) {
            difference.trend = Trend::Neutral;
        }
    }
    found.order_by(|a: &Difference, b: &Difference| {
        let key = |it: &Difference| (!it.is_of_spec, it.trend, weight(it));
        key(a).cmp(&key(b)).then_with(|| a.objects.cmp(&b.objects))
    });
    let unseen =
        unseen.iter().map(|((in_newer, kind), (count, namespace))| words::only_in_one(*in_newer, kind, *count, *namespace)).collect();
    (found, unseen)
}

/// Nodes before pods before the rest.
fn weight(it: &Difference) -> u8 {
    match it.objects.first().map(|it| &it.kind) {
        Some(Kind::Node) => 0,
        Some(Kind::Pod) => 1,
        _ => 2,
    }
}

/// Compares objects with the same name, and groups the others by family.
fn unmatched_by_family<'a>(older: &Side<'a>, newer: &Side<'a>, found: &mut Vec<Difference>) -> BTreeMap<FamilyKey<'a>, Unmatched<'a>> {
    let mut families: BTreeMap<FamilyKey<'a>, Unmatched<'a>> = BTreeMap::new();
    for (family, old) in &older.by_family {
        let mut rest = Unmatched::default();
        for object in old {
            match newer.by_name.get(&older.key(object.id())) {
                Some(new) => {
                    rest.kept += 1;
                    found.extend(changed(*object, *new));
                }
                None => rest.old.push(*object),
            }
        }
        families.insert(*family, rest);
    }
    for (family, new) in &newer.by_family {
        let missing = new.iter().copied().filter(|it| !older.by_name.contains_key(&newer.key(it.id()))).collect();
        families.entry(*family).or_default().new = missing;
    }
    families.retain(|_, rest| !rest.old.is_empty() || !rest.new.is_empty());
    families
}

/// Objects of a family that appeared, vanished or were replaced.
fn added_or_removed(older: &Side<'_>, newer: &Side<'_>, (kind, family): &FamilyKey<'_>, rest: &Unmatched<'_>) -> Option<Difference> {
    // Controllers create and delete these all the time.
    if matches!(kind, Kind::EndpointSlice | Kind::Event | Kind::Lease)
        || matches!(kind, Kind::ReplicaSet | Kind::Job) && rest.old.len() == rest.new.len()
    {
        return None;
    }
    // The same goes for the runs of a CronJob.
    if rest.old.iter().chain(&rest.new).all(|it| words::is_finished_pod(*it)) {
        return None;
    }
    let fate = match (rest.old.is_empty(), rest.new.is_empty()) {
        (true, _) => ObjectChange::Appeared,
        (_, true) => ObjectChange::Vanished,
        _ => ObjectChange::Replaced,
    };
    let shown = if rest.new.is_empty() { &rest.old } else { &rest.new };
    let single = shown.first().filter(|_| shown.len() == 1 && fate != ObjectChange::Replaced);
    let changes = replaced(rest);
    let of_list = |side: &Side<'_>| {
        let list = side.list_of(kind, family.namespace());
        list.map(|it| Evidence { span: it.span, note: words::not_in_list() }).into_iter().collect()
    };
    let evidence_of = |side: &Side<'_>, objects: &[AnyObject<'_>]| {
        if objects.is_empty() { of_list(side) } else { lines(objects.iter().map(|it| it.line())) }
    };
    Some(Difference {
        fate,
        trend: trend(older, newer, fate, rest),
        is_of_spec: false,
        name: words::name(kind, family.namespace(), single.map_or(family.name(), |it| it.id().name.as_str())),
        objects: rest.new.iter().chain(&rest.old).map(|it| it.id().clone()).collect(),
        what: words::added_or_removed(kind, fate, (rest.old.len(), rest.new.len(), rest.kept), &changes),
        before: evidence_of(older, &rest.old),
        after: evidence_of(newer, &rest.new),
        fields: changes.into_iter().map(field).collect(),
    })
}

/// How the new pods of a workload differ from the old: by ReplicaSet after a rollout, and by image.
fn replaced(rest: &Unmatched<'_>) -> Vec<Change> {
    let (Some(AnyObject::Pod(old)), Some(AnyObject::Pod(new))) = (rest.old.first(), rest.new.first()) else { return Vec::new() };
    let mut changes = images(old, new);
    if let Some((from, to)) = replica_set(old).zip(replica_set(new))
        && from != to
    {
        let seen = |name: &str, object: AnyObject<'_>| Seen::new(name.to_owned(), object.line());
        let (from, to) = (seen(from, AnyObject::Pod(old)), seen(to, AnyObject::Pod(new)));
        changes.push(Change { object: new.id.clone(), field: "ReplicaSet".to_owned(), from, to });
    }
    changes
}

/// The trend: by missing objects, else by the number of healthy pods.
fn trend(older: &Side<'_>, newer: &Side<'_>, fate: ObjectChange, rest: &Unmatched<'_>) -> Trend {
    let missed = |side: &Side<'_>, objects: &[AnyObject<'_>]| {
        let grave = |id: &ObjectRef| side.diagnosis.findings_about(id).any(|(_, it)| it.severity >= Severity::Warning && it.subject == *id);
        objects.iter().any(|it| grave(it.id()))
    };
    let count_unhealthy =
        |objects: &[AnyObject<'_>]| objects.iter().filter(|it| it.is_well() == Some(false) && !words::is_finished_pod(**it)).count();
    let has_failed_run = rest.new.iter().any(|it| matches!(it, AnyObject::Pod(pod) if pod.has_finished() && pod.is_well() == Some(false)));
    match fate {
        _ if has_failed_run => Trend::Worse,
        ObjectChange::Appeared if count_unhealthy(&rest.new) > 0 => Trend::Worse,
        ObjectChange::Appeared if missed(older, &rest.new) => Trend::Better,
        ObjectChange::Vanished if missed(newer, &rest.old) => Trend::Worse,
        ObjectChange::Replaced => match (count_unhealthy(&rest.old) * rest.new.len()).cmp(&(count_unhealthy(&rest.new) * rest.old.len())) {
            std::cmp::Ordering::Less => Trend::Worse,
            std::cmp::Ordering::Greater => Trend::Better,
            std::cmp::Ordering::Equal => Trend::Neutral,
        },
        _ => Trend::Neutral,
    }
}
