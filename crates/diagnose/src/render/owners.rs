//! Finds the object that a quoted line belongs to. A line such as `"reason": "CrashLoopBackOff",` does not name it.

use std::cell::OnceCell;
use std::collections::BTreeMap;

use porthole_base::i18n::Phrase;
use porthole_base::kind::Kind;
use porthole_base::phrase;
use porthole_base::span::{SourceId, Span};
use porthole_model::object_ref::{NODE, ObjectRef};
use porthole_model::pod::Pod;

use crate::candidate::Candidate;
use crate::read::Input;
use crate::result::finding::{Evidence, Finding};
use crate::views::chain_steps::is_same_line;

/// How many objects and lines of a finding are compared. The report shows fewer lines than that.
const MAX_COMPARED: usize = 12;

/// The objects of a cluster, by their place in the text.
pub(super) struct Owners<'a> {
    input: &'a Input<'a>,
    /// The YAML and JSON objects, by where they begin.
    extents: BTreeMap<(SourceId, u32), (Span, &'a ObjectRef)>,
    /// The pods that are not rows of a table, by the place of their name.
    pods: OnceCell<BTreeMap<(SourceId, u32), &'a Pod>>,
    /// The objects of events, log lines and status messages.
    speakers: BTreeMap<Span, &'a ObjectRef>,
}

impl<'a> Owners<'a> {
    pub(super) fn new(input: &'a Input<'a>, candidates: &[Candidate]) -> Self {
        let specs = input.cluster.graph.specs().iter().filter(|it| it.is_editable() && !candidates.is_empty());
        let statements = input.messages.iter().map(|it| &it.statement);
        Self {
            input,
            pods: OnceCell::new(),
            extents: specs.map(|it| ((it.root.span.source, it.root.span.start), (it.root.span, &it.id))).collect(),
            speakers: statements.filter_map(|it| Some((it.span, it.object.as_ref()?))).collect(),
        }
    }

    /// Puts the object before the note of each line, unless the line or the note names it.
    pub(super) fn name_objects(&self, finding: &mut Finding) {
        let objects: Vec<ObjectRef> = finding.objects().take(MAX_COMPARED).cloned().collect();
        for Evidence { span, note } in finding.evidence.iter_mut().take(MAX_COMPARED) {
            let is_named = |id: &&ObjectRef| id.kind != Kind::Cluster && !id.is_stand_in() && !["", NODE].contains(&id.name.as_str());
            let Some(owner) = self.owner(*span, &objects).filter(is_named) else { continue };
            // A pod that only an event mentions is sighted at that event, whose line need not name it.
            let is_own_row =
                |it: &Span| it.last <= it.line && is_same_line(*it, *span) && !(it == span && self.speakers.contains_key(span));
            let is_on_line = self.sightings(owner).iter().any(is_own_row);
            if is_on_line || note.en.split([' ', ':', ',', '/']).any(|word| word == owner.name) {
                continue;
            }
            let object = Phrase::untranslated(format!("{} {}", owner.kind.name(), owner.name).trim());
            *note =
                if note.en.is_empty() { object } else { phrase!("{object}: {note}", "{object}：{note}", object = object, note = note) };
        }
    }

    /// What a line with the key `status`, `value` or `name` is about: a condition, a variable, or the kind of its object.
    pub(super) fn field_at(&self, line: Span, finding: &Finding) -> Option<String> {
        let objects: Vec<ObjectRef> = finding.objects().take(MAX_COMPARED).cloned().collect();
        let (cluster, owner) = (self.input.cluster, self.owner(line, &objects)?);
        let of_node = || Some(&cluster.nodes.get(&owner.name).filter(|_| owner.kind == Kind::Node)?.conditions);
        let conditions = cluster.pods.get(owner).map(|pod| &pod.conditions).or_else(of_node);
        if let Some((name, _)) = conditions.and_then(|all| all.iter().find(|(_, condition)| condition.span == line)) {
            return Some(name.clone());
        }
        if self.sightings(owner).iter().any(|name| is_same_line(*name, line)) {
            return Some(owner.kind.name().to_owned());
        }
        let mut variables = cluster.graph.spec(owner)?.containers().into_iter().flat_map(|container| container.select("env.*"));
        let variable = variables.find(|variable| variable.get("value").is_some_and(|value| is_same_line(value.span, line)))?;
        variable.text_at("name").map(str::to_owned)
    }

    fn owner<'b>(&'b self, line: Span, objects: &'b [ObjectRef]) -> Option<&'b ObjectRef> {
        let declared = || {
            let (_, (extent, id)) = self.extents.range(..=(line.source, line.start)).next_back()?;
            contains(*extent, line).then_some(*id)
        };
        self.speakers
            .get(&line)
            .copied()
            .or_else(|| objects.iter().find(|id| self.has_line(id, line)))
            .or_else(declared)
            .or_else(|| self.pod_at(line))
    }

    /// The pod whose state is on this line.
    fn pod_at(&self, line: Span) -> Option<&ObjectRef> {
        let by_name = self.pods.get_or_init(|| {
            let is_object = |pod: &&Pod| pod.status.as_ref().is_some_and(|it| pod.sightings.iter().all(|name| name.line != it.span.line));
            let pods = self.input.cluster.pods.values().filter(is_object);
            pods.flat_map(|pod| pod.sightings.iter().map(move |it| ((it.source, it.start), pod))).collect()
        });
        let (_, pod) = by_name.range(..=(line.source, line.start)).next_back()?;
        self.has_line(&pod.id, line).then_some(&pod.id)
    }

    fn has_line(&self, id: &ObjectRef, line: Span) -> bool {
        let cluster = self.input.cluster;
        self.sightings(id).iter().any(|it| contains(*it, line))
            || cluster.pods.get(id).is_some_and(|pod| state_lines(pod).any(|it| it == line))
            || cluster.others.get(id).is_some_and(|other| other.fields.values().any(|it| it.span == line))
            || cluster.graph.listeners(id).iter().any(|it| it.span == line)
    }

    fn sightings(&self, id: &ObjectRef) -> &[Span] {
        let cluster = self.input.cluster;
        let of_node = || cluster.nodes.get(&id.name).filter(|_| id.kind == Kind::Node).map(|it| &it.sightings);
        let all = cluster.pods.get(id).map(|it| &it.sightings).or_else(of_node).or_else(|| cluster.others.get(id).map(|it| &it.sightings));
        all.map_or(&[], Vec::as_slice)
    }
}

fn contains(outer: Span, inner: Span) -> bool {
    outer.source == inner.source && outer.start <= inner.start && inner.start < outer.end
}

/// The lines of a pod's state. Of the replicas of a workload, only one has a spec whose extent is known.
fn state_lines(pod: &Pod) -> impl Iterator<Item = Span> {
    let own = [pod.status.as_ref().map(|it| it.span), pod.ready.as_ref().map(|it| it.span), pod.restarts.as_ref().map(|it| it.span)];
    let of_containers = pod.containers.iter().flat_map(|it| [&it.image, &it.state, &it.reason, &it.message]).flatten().map(|it| it.span);
    own.into_iter().flatten().chain(pod.conditions.values().map(|it| it.span)).chain(of_containers)
}
