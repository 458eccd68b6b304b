//! What an object refers to and what refers to it, from the dependency graph.

use std::collections::BTreeSet;

use porthole_base::i18n::Phrase;
use porthole_base::kind::Kind;
use porthole_base::{phrase, text};
use porthole_model::cluster::Cluster;
use porthole_model::graph::{Break, Reference, Relation, State};
use porthole_model::object_ref::ObjectRef;

use crate::inspection::{Tone, Value};
use crate::panel::draft::Draft;
use crate::panel::facts::{link_with_kind, list};
use crate::panel::sentences;

/// Maximum number of Services suggested for "Can it reach …?".
const MAX_TARGETS: usize = 200;

/// Adds the lists "Depends on" and "Used by".
pub(crate) fn add(draft: &mut Draft<'_>, id: &ObjectRef) {
    let cluster = draft.cluster();
    let mut needs: Vec<Value> = Vec::new();
    for value in cluster.graph.references_from(id).iter().flat_map(|it| targets(cluster, it)) {
        if !needs.contains(&value) {
            needs.push(value);
        }
    }
    draft.add_section(list(text!("Depends on", "依赖"), needs));
    let selects = |it: &Reference| it.targets.iter().any(|pod| cluster.graph.workload_of(cluster, pod).is_some_and(|spec| spec.id == *id));
    let is_beside = |it: &Reference| it.relation == Relation::Selects && it.from.namespace == id.namespace;
    let references =
        cluster.graph.references().iter().filter(|it| it.wanted == *id || it.targets.contains(id) || is_beside(it) && selects(it));
    let users: BTreeSet<&ObjectRef> = references.map(|it| &it.from).filter(|it| *it != id).collect();
    draft.add_section(list(text!("Used by", "被谁使用"), users.iter().copied().map(link_with_kind)));
}

fn targets(cluster: &Cluster, reference: &Reference) -> Vec<Value> {
    if reference.relation == Relation::Selects {
        // Pods have a list of their own.
        let workloads = cluster.graph.selected_workloads(cluster, &reference.from).into_iter().map(|it| &it.id);
        return workloads.filter(|it| it.kind != Kind::Pod && **it != reference.from).map(link_with_kind).collect();
    }
    let (remark, tone) = match &reference.state {
        State::Resolved | State::Undecided => (Phrase::default(), Tone::Plain),
        State::NotPasted => (phrase!("not pasted", "未粘贴"), Tone::Plain),
        State::Broken(why) => (broken(why), if reference.is_optional { Tone::Warning } else { Tone::Bad }),
    };
    let target = reference.targets.first().unwrap_or(&reference.wanted);
    let note = sentences::join_with_dots([Phrase::untranslated(target.kind.name()), remark]);
    if target.name.is_empty() { Vec::new() } else { vec![link_with_kind(target).with_note(note).with_tone(tone)] }
}

fn broken(why: &Break) -> Phrase {
    match why {
        Break::Missing(_) => phrase!("does not exist", "不存在"),
        Break::NearMiss(other) => phrase!("not found; the text contains {name}", "未找到；文本中有 {name}", name = other.name),
        Break::OtherNamespace(_) => phrase!("is in another namespace", "位于其他命名空间"),
        Break::NoKey(key) => phrase!("has no key {key}", "没有键 {key}", key = key.text().unwrap_or_default()),
        Break::NoPort => phrase!("does not have this port", "没有这个端口"),
    }
}

/// Offers "Can it reach …?" for a pod or workload, with the Services of its own namespace first.
pub(crate) fn offer_reach(draft: &mut Draft<'_>, id: &ObjectRef) {
    if id.is_stand_in() {
        return;
    }
    let services = draft.cluster().graph.of_kind("Service").iter();
    let (near, far): (Vec<_>, Vec<_>) = services.partition(|it| it.id.namespace == id.namespace);
    let mut targets = Vec::new();
    for service in near.into_iter().chain(far).take(MAX_TARGETS) {
        let name = ObjectRef::path(service.namespace().filter(|_| service.id.namespace != id.namespace), service.name());
        let ports = service.service_ports();
        let numbers: BTreeSet<_> = ports.iter().filter_map(|it| it.number.text()).collect();
        if numbers.is_empty() {
            targets.push(name);
        } else {
            targets.extend(numbers.iter().map(|port| format!("{name}:{port}")));
        }
    }
    // Without a Service or a policy, the text could not answer.
    if targets.is_empty()
        && draft.cluster().graph.of_kind("NetworkPolicy").is_empty()
        && draft.cluster().others_of(&Kind::Service).next().is_none()
    {
        return;
    }
    let inspection = draft.inspection();
    inspection.caller = Some(format!("{}/{}", id.kind.name(), ObjectRef::path(id.namespace.as_deref(), &id.name)));
    inspection.targets = targets;
}
