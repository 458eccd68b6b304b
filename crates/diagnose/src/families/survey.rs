//! The commands that show what fails and what has changed in one namespace.

use porthole_base::command_line::CommandLine;
use porthole_model::component::Role;
use porthole_model::provenance::{COLLECTOR_LOG_OPTIONS, RECENT_LOG_OPTIONS};

use crate::prelude::*;
use crate::texts::families_survey as texts;

const KINDS: &str = "deploy,rs,sts,ds,controllerrevisions,jobs,cj,pods,svc,endpointslices,ing,netpol,cm,pvc,events";

/// Whether the list of objects has everything that a command prints, apart from its namespace.
pub(crate) fn is_among_objects(command: &CommandLine) -> bool {
    let is_listed = |kind: Kind| kind == Kind::Endpoints || KINDS.split(',').any(|own| Kind::parse(own) == kind);
    let has_listed_kinds = command.operands.first().is_some_and(|kinds| kinds.split(',').map(Kind::parse).all(is_listed));
    matches!(command.verb.as_str(), "get" | "describe") && has_listed_kinds && !command.has("all-namespaces")
}

/// Those of the commands for the namespace of `id` whose output the text lacks.
pub(crate) fn survey(cluster: &Cluster, id: &ObjectRef) -> Vec<Suggestion> {
    recent_logs(cluster, id).into_iter().chain(objects(cluster, id)).collect()
}

/// `kubectl logs` needs a name or a selector. This selector matches every pod, because none has that label.
pub(crate) fn recent_logs(cluster: &Cluster, id: &ObjectRef) -> Option<Suggestion> {
    if cluster.has_collected_logs(id) {
        return None;
    }
    let options = log_options();
    let logs =
        command!("kubectl logs{of} -l '!porthole' --all-containers --prefix --ignore-errors {options}", of = namespace_flag(id), options);
    Some(logs.suggest(say!(shows_logs)))
}

pub(crate) fn log_options() -> Command {
    Command::parse(&format!("{} {COLLECTOR_LOG_OPTIONS}", RECENT_LOG_OPTIONS.join(" ")))
}

pub(crate) fn objects(cluster: &Cluster, id: &ObjectRef) -> Option<Suggestion> {
    let is_shown = |kind: &Kind| cluster.others_starting(kind, id.namespace.as_deref(), "").any(Other::is_structured);
    if is_shown(&Kind::ReplicaSet) || is_shown(&Kind::EndpointSlice) {
        return None;
    }
    let list = command!("kubectl get {kinds}{of} -o yaml", kinds = Command::parse(KINDS), of = namespace_flag(id));
    Some(list.suggest(say!(shows_objects)))
}

/// A pod that runs the user's own software in a namespace. An ingress controller or Grafana is no application.
pub(crate) fn application_in<'a>(cluster: &'a Cluster, namespace: Option<&str>) -> Option<&'a ObjectRef> {
    let mut own = cluster.pods_in(namespace).filter(|pod| pod.component.as_ref().is_none_or(|component| component.role == Role::AddOn));
    own.find(|pod| pod.is_ready().is_some() && cluster.is_application(&pod.id, None)).map(|pod| &pod.id)
}

/// One such pod for each namespace.
pub(crate) fn applications(cluster: &Cluster) -> impl Iterator<Item = &ObjectRef> {
    cluster.namespaces().into_iter().map(Some).chain([None]).filter_map(|namespace| application_in(cluster, namespace))
}

/// A pod of the application that the user has examined last, or of the only one.
pub(crate) fn examined_application(cluster: &Cluster) -> Option<&ObjectRef> {
    let typed = cluster.client.namespaces.iter().find_map(|name| application_in(cluster, Some(name)));
    let mut all = applications(cluster);
    typed.or_else(|| all.next().filter(|_| all.next().is_none()))
}
