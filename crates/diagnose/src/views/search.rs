//! The commands that look for a fault which no finding points at, and those that the text has shown to be useless.
//!
//! The page has no cluster, so this is all that the choice of the next step needs beside the diagnosis.

mod longer_tail;

use std::collections::{BTreeMap, BTreeSet};

use porthole_base::command_line::CommandLine;
use porthole_base::span::Span;
use porthole_model::component::Role;
use porthole_model::failed_read::FailedRead;
use porthole_model::health::Health;
use porthole_model::identity::WorkloadId;
use porthole_model::object_ref::POD;
use porthole_model::pod::SHOWS_EVENTS;
use porthole_model::pod_count::PodCount;
use porthole_model::scope::Reach;
use serde::{Deserialize, Serialize};

use crate::advise::find_name;
use crate::families::survey::{applications, examined_application, is_among_objects, log_options, objects, recent_logs};
use crate::prelude::*;
use crate::render::missing_input::about_pod;
use crate::result::diagnosis::Diagnosis;
use crate::result::finding::{Finding, Step};
use crate::texts::views_search as texts;
use crate::views::search::longer_tail::longer_tail;

/// Kubernetes supports this many namespaces (kubernetes/community, `thresholds.md`). Each one costs several commands to build.
const MAX_NAMESPACES: usize = 10_000;

/// The empty name stands for the user's current namespace.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Search {
    /// The namespaces among which the user picks the failing application. One, if the text shows which it is.
    pub choices: Vec<String>,
    /// The namespaces that run an application, or that the user has picked.
    pub applications: BTreeSet<String>,
    pub by_namespace: BTreeMap<String, Survey>,
    /// The list of all pods, if the text shows no application.
    pub pods: Option<Step>,
    /// The nodes, and the log of the ingress controller.
    pub surroundings: Vec<Step>,
    /// Whether the text has pods, but no log that would show whether they work.
    pub lacks_logs: bool,
    pub pod_count: PodCount,
    /// The pods that kubectl did not find, each with the list that shows its replacement, unless that has followed.
    gone_pods: BTreeMap<String, Option<Step>>,
    /// The namespaces whose logs the user may not read.
    forbidden_logs: BTreeSet<String>,
    filter: Option<String>,
    empty_logs: Vec<String>,
    failed_reads: BTreeSet<Span>,
    /// The failing pods whose object and events the text has. A description would add nothing.
    whole_pods: BTreeSet<ObjectRef>,
    /// The failing pods that were described together with others, for which kubectl 1.36 and later prints no events.
    without_events: BTreeSet<ObjectRef>,
}

/// The outputs of one namespace that the text lacks.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Survey {
    pub pods: Option<Step>,
    /// About a pod that is not ready, but too young for an incident.
    pub unready: Vec<Step>,
    pub logs: Option<Step>,
    /// More of the first log that stack traces have filled.
    pub longer_tail: Option<Step>,
    pub objects: Option<Step>,
    /// The objects that a dump leaves out.
    pub omitted: Option<Step>,
    /// Whether the text has the whole list of its objects, or a collection.
    is_complete: bool,
}

impl Search {
    pub fn new(cluster: &Cluster, diagnosis: &Diagnosis) -> Self {
        let mut search = Self {
            lacks_logs: !cluster.pods.is_empty() && cluster.log_texts.is_empty() && cluster.observations.remarks.sender_requests.is_none(),
            pod_count: PodCount::new(cluster),
            filter: diagnosis.namespace.clone(),
            empty_logs: cluster.observations.cautions.empty_logs.clone(),
            surroundings: surroundings(cluster).iter().filter_map(|suggestion| suggestion.fitted(cluster, None)).collect(),
            ..Self::default()
        };
        search.add_namespaces(cluster, diagnosis);
        if search.choices.is_empty() && !cluster.scope.covers_all(&Kind::Pod) {
            search.pods = command!("kubectl get pods -A -o wide").suggest(say!(shows_pods)).fitted(cluster, None);
        }
        search.add_unready_pods(cluster, diagnosis);
        for log in &cluster.log_texts {
            let survey = search.by_namespace.get_mut(cluster.log_namespace(log).unwrap_or_default());
            if let Some(survey) = survey.filter(|survey| survey.longer_tail.is_none()) {
                survey.longer_tail = longer_tail(cluster, log).and_then(|longer| longer.fitted(cluster, None));
            }
        }
        search.note_failed_reads(cluster);
        for pod in diagnosis.findings.iter().filter_map(|finding| cluster.pods.get(&finding.subject)) {
            if pod.created.is_some() && cluster.scope.covering(&Kind::Event, pod.id.namespace.as_deref()).is_some() {
                search.whole_pods.insert(pod.id.clone());
            } else if lacks_events(cluster, pod) {
                search.without_events.insert(pod.id.clone());
            }
        }
        search
    }

    fn add_namespaces(&mut self, cluster: &Cluster, diagnosis: &Diagnosis) {
        let name_of = |pod: &ObjectRef| pod.namespace.clone().unwrap_or_default();
        let is_surveyed = |name: &&String| cluster.has_collected_logs(&ObjectRef::pod(Some(name), POD));
        let reported = diagnosis.findings.iter().find_map(|symptom| symptom.reported()?.namespace.clone());
        let shown = (diagnosis.namespace.clone().or(reported))
            .or_else(|| examined_application(cluster).map(name_of))
            .or_else(|| cluster.client.namespaces.first().filter(is_surveyed).cloned());
        let mut all: Vec<String> = applications(cluster).map(name_of).collect();
        self.applications = all.iter().chain(&shown).cloned().collect();
        // What fails for the user may be an add-on, such as Grafana.
        if self.lacks_logs && !all.is_empty() {
            all.extend(cluster.namespaces().into_iter().filter(|name| !self.applications.contains(*name)).map(str::to_owned));
        }
        all.truncate(MAX_NAMESPACES);
        let pod_lists = cluster.scope.listings.iter().filter(|list| list.kind == Kind::Pod).map(|list| &list.reach).collect();
        for name in all.iter().chain(&shown) {
            self.by_namespace.insert(name.clone(), Survey::new(cluster, name, &pod_lists));
        }
        self.choices = shown.map_or(all, |name| vec![name]);
    }

    fn add_unready_pods(&mut self, cluster: &Cluster, diagnosis: &Diagnosis) {
        let alarms = diagnosis.findings.iter().filter(|finding| finding.severity > Severity::Info && finding.subject.kind == Kind::Pod);
        // One pod of a workload is enough.
        let mut covered: BTreeSet<_> = alarms.map(|alarm| WorkloadId::of(&alarm.subject)).collect();
        for pod in cluster.noteworthy_pods().filter(|pod| !pod.is_over()) {
            if let Some(survey) = self.by_namespace.get_mut(pod.id.home().unwrap_or_default())
                && survey.unready.is_empty()
                && cluster.health(&pod.id) == Health::Harmed
                && covered.insert(WorkloadId::of(&pod.id))
            {
                survey.unready = about_pod(cluster, &pod.id).into_iter().map(|gap| gap.step).collect();
            }
        }
    }

    /// The survey whose list of objects includes the output of a command.
    fn covering(&self, command: &CommandLine) -> Option<&Survey> {
        self.by_namespace.get(command.option("namespace").unwrap_or_default()).filter(|_| is_among_objects(command))
    }

    /// After the logs of a namespace, one list of its objects replaces several commands for single ones.
    pub fn in_place_of(&self, step: &Step) -> Option<&Step> {
        self.covering(&step.line()).filter(|survey| survey.logs.is_none())?.objects.as_ref()
    }

    /// Whether a step is about a namespace that the user has filtered out.
    pub fn is_filtered_out(&self, step: &Step) -> bool {
        self.filter.as_deref().zip(step.line().option("namespace")).is_some_and(|(own, other)| own != other)
    }

    fn note_failed_reads(&mut self, cluster: &Cluster) {
        let last_list = cluster.scope.last_list(&Kind::Pod, |_| true).map(|list| list.span);
        for (error, failure) in cluster.failed_reads() {
            self.failed_reads.insert(error.span);
            match failure {
                FailedRead::Logs => drop(self.forbidden_logs.insert(error.namespace.clone().unwrap_or_default())),
                FailedRead::PodNotFound(name) => {
                    let requested = ObjectRef::pod(error.namespace.as_deref(), name);
                    let listed = cluster.pod_named(None, name).map_or(&requested, |pod| &pod.id);
                    // The user may only have left out the namespace, and the pod of a StatefulSet returns under its name.
                    if *listed == requested && cluster.sightings(listed).iter().all(|line| *line < error.span) {
                        let list = list_pods(cluster, listed, say!(shows_replacement));
                        self.gone_pods.insert(name.to_owned(), list.filter(|_| last_list < Some(error.span)));
                    }
                }
                FailedRead::AllNamespaces | FailedRead::Objects | FailedRead::NotFound(_) | FailedRead::UnknownKind => {}
            }
        }
    }

    /// Whether a finding shows no fault of an application, only that the user is looking for one.
    pub fn begins_with(&self, finding: &Finding) -> bool {
        finding.reported().is_some() || finding.evidence.iter().all(|line| self.failed_reads.contains(&line.span))
    }

    /// The list to ask for, if the pod of a finding has been replaced.
    pub fn replacement_of(&self, finding: &Finding) -> Option<&Step> {
        self.gone_pods.get(&finding.subject.name)?.as_ref()
    }

    /// Whether a command describes a pod again, and this time with its events.
    pub fn adds_events(&self, line: &CommandLine) -> bool {
        let is_wanted = |name: &String| self.without_events.contains(&ObjectRef::pod(line.option("namespace"), name));
        line.verb == "describe" && line.operands.last().is_some_and(is_wanted)
    }

    /// Whether a command would fail, or print nothing new.
    pub fn is_futile(&self, line: &CommandLine) -> bool {
        if line.operands.iter().any(|name| self.gone_pods.contains_key(name))
            || self.covering(line).is_some_and(|survey| survey.is_complete)
        {
            return true;
        }
        if let ("describe", [kind, name]) = (line.verb.as_str(), line.operands.as_slice()) {
            return Kind::parse(kind) == Kind::Pod && self.whole_pods.contains(&ObjectRef::pod(line.option("namespace"), name));
        }
        let is_empty = || self.empty_logs.iter().any(|typed| line.was_run_as(&CommandLine::parse(typed)));
        line.verb == "logs" && (self.forbidden_logs.contains(line.option("namespace").unwrap_or_default()) || is_empty())
    }
}

fn lacks_events(cluster: &Cluster, pod: &Pod) -> bool {
    if !pod.events.is_empty() || pod.fields.contains_key(SHOWS_EVENTS) {
        return false;
    }
    let commands = pod.sightings.iter().filter_map(|line| Some(&cluster.provenance.origin(*line)?.typed));
    let descriptions: Vec<_> = commands.filter(|typed| typed.verb == "describe").collect();
    !descriptions.is_empty()
        && descriptions.iter().all(|typed| typed.operands.len() == 1 && !typed.operands.concat().contains('/') && !typed.has("show-events"))
}

impl Survey {
    fn new(cluster: &Cluster, name: &str, pod_lists: &BTreeSet<&Reach>) -> Self {
        let pod = ObjectRef::pod(Some(name).filter(|name| !name.is_empty()), POD);
        let namespace = pod.namespace.as_deref();
        let is_shown = |kind: &Kind| cluster.others_starting(kind, namespace, "").any(Other::is_structured);
        let rest = command!("kubectl get sts,ing,netpol,cm,pvc{of} -o yaml", of = namespace_flag(&pod)).suggest(say!(shows_omitted));
        Self {
            unready: Vec::new(),
            longer_tail: None,
            omitted: rest.fitted(cluster, None).filter(|_| !cluster.scope.dumps.is_empty() && !is_shown(&Kind::ConfigMap)),
            is_complete: [Kind::EndpointSlice, Kind::Service, Kind::ReplicaSet, Kind::ConfigMap].iter().all(is_shown),
            pods: if Reach::any_may_cover(pod_lists, namespace) { None } else { list_pods(cluster, &pod, say!(shows_pods)) },
            logs: recent_logs(cluster, &pod).and_then(|logs| logs.fitted(cluster, None)),
            objects: objects(cluster, &pod).and_then(|objects| objects.fitted(cluster, None)),
        }
    }
}

/// Whether a step only looks for the name of a finding's object, which the user usually knows.
pub fn only_finds_name(finding: &Finding, step: &Step) -> bool {
    step.purpose == find_name(&finding.subject).purpose.phrase()
}

fn list_pods(cluster: &Cluster, near: &ObjectRef, purpose: Wording) -> Option<Step> {
    command!("kubectl get pods{of} -o wide", of = namespace_flag(near)).suggest(purpose).fitted(cluster, None)
}

fn surroundings(cluster: &Cluster) -> Vec<Suggestion> {
    let mut all = Vec::new();
    if !cluster.scope.listings.iter().any(|list| list.kind == Kind::Node) {
        all.push(command!("kubectl get nodes -o wide").suggest(say!(shows_nodes)));
    }
    let controller = cluster.pods_of(Role::Ingress).find(|pod| pod.is_ready() == Some(true));
    if let Some(id) = controller.map(|pod| &pod.id).filter(|id| !cluster.has_collected_logs(id)) {
        let options = log_options();
        all.push(
            command!("kubectl logs{of} {name} {options}", of = namespace_flag(id), name = id.name, options).suggest(say!(shows_controller)),
        );
    } else if !cluster.scope.covers_all(&Kind::Pod) && controller.is_none() && !cluster.client.is_namespaced {
        all.push(command!("kubectl get pods -A -o wide").suggest(say!(shows_other_pods)));
    }
    all
}
