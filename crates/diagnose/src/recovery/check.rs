//! The commands that would show an incident's repair. They name workloads, because a repair replaces pods.

use porthole_base::strings::MASK;
use porthole_model::identity::whole_of;
use porthole_model::provenance::{COLLECTOR_LOG_OPTIONS, Origin};
use porthole_model::spec::Selector;

use crate::families::wiring::{can_be_described, list};
use crate::prelude::*;
use crate::recovery::failure::{Failure, Needs, failures_of, writer_of};
use crate::recovery::gate::needs_work;
use crate::recovery::proof::NewerOutputs;
use crate::result::answer::Check;
use crate::result::diagnosis::Diagnosis;
use crate::result::finding::Finding;
use crate::texts::recovery_check as texts;

/// The check covers this many objects of a finding, and has this many commands. What is still missing afterwards is asked for then.
const MAX_OBJECTS: usize = 8;
const MAX_COMMANDS: usize = 4;
/// Enough for several requests to one route among probes and other routes.
const LOG_LINES: u32 = 300;

/// An output that a test reads.
pub(super) enum Output<'a> {
    /// The list with this pod's replacements.
    Pods(&'a ObjectRef),
    Object(&'a ObjectRef),
    /// The newest lines of this pod's workload.
    Log(&'a ObjectRef),
    Rerun(&'a Origin),
    Access,
}

/// Stores the check of each incident with its answer, and that of an unexplained error with the diagnosis.
pub(crate) fn add_checks(cluster: &Cluster, diagnosis: &mut Diagnosis) {
    let later = cluster.history.earlier.last().map(|state| NewerOutputs::new(&state.cluster, cluster, |line| state.precedes(line)));
    for incident in &mut diagnosis.incidents {
        let members = || incident.findings().filter_map(|at| diagnosis.findings.get(at));
        let mut needs = Needs::new(cluster, members(), MAX_OBJECTS);
        for effect in members().filter(|member| member.is_possible_effect()).take(MAX_OBJECTS) {
            needs.cause.extend(failures_of(cluster, effect, 1));
        }
        let Some(root) = diagnosis.findings.get(incident.root) else { continue };
        let later = later.as_ref().filter(|later| !root.evidence.iter().any(|line| (later.has)(line.span)));
        let failures = needs.cause.iter().chain(needs.requests.first()).map(|failure| (failure, false));
        incident.answer.check = check(cluster, root, failures, later);
    }
    if let Some(error) = diagnosis.unexplained.first().filter(|_| diagnosis.incidents.is_empty()) {
        let line = error.evidence.span;
        let writer = cluster.log_around(line).and_then(|log| writer_of(cluster, log));
        let suggestion = writer.map(|pod| read_log(cluster, &pod)).or_else(|| rerun(cluster.provenance.origin(line)?));
        diagnosis.check.extend(suggestion.and_then(|suggestion| suggestion.fitted(cluster, None)));
    }
}

/// The commands for the failures of the incident with this root, each once. A failure comes with whether it is proved to be over.
pub(super) fn check<'f, 'a: 'f>(
    cluster: &Cluster,
    root: &Finding,
    failures: impl Iterator<Item = (&'f Failure<'a>, bool)>,
    later: Option<&NewerOutputs<'_>>,
) -> Check {
    let (over, open): (Vec<_>, Vec<_>) = failures.partition(|(_, is_over)| *is_over);
    let mut check = Check::default();
    for (failure, is_over) in open.into_iter().take(MAX_OBJECTS).chain(over.into_iter().take(MAX_OBJECTS)) {
        let mut outputs = failure.row().0;
        if let Failure::Start(pod) | Failure::Crash(pod) = failure
            && later.is_some_and(|later| needs_work(failure, later))
        {
            outputs.push(Output::Log(&pod.id));
        }
        for output in outputs {
            check.needs_own_command |= !is_over && matches!(output, Output::Rerun(origin) if rerun(origin).is_none());
            // Beside a log, the list only has to show which pods there are.
            let is_listed =
                matches!(output, Output::Pods(pod) if failure.writer().is_some() && later.is_some_and(|later| later.has_list_of(pod)));
            for step in suggestions(cluster, root, &output).iter().filter_map(|suggestion| suggestion.fitted(cluster, None)) {
                let is_asked = check.open.iter().any(|known| known.command == step.command);
                if !is_asked && !is_over && !is_listed {
                    check.answered.retain(|command| *command != step.command);
                    check.open.push(step);
                } else if !is_asked && !check.answered.contains(&step.command) {
                    check.answered.push(step.command);
                }
            }
        }
    }
    check.open.truncate(MAX_COMMANDS);
    check.answered.truncate(MAX_COMMANDS);
    check
}

fn suggestions(cluster: &Cluster, root: &Finding, output: &Output<'_>) -> Vec<Suggestion> {
    match *output {
        Output::Pods(pod) => vec![list(&ObjectRef { kind: Kind::Pod, ..pod.clone() }, say!(shows_pods))],
        Output::Object(id) => std::iter::once(id).chain(quoted_neighbours(cluster, root, id)).filter_map(print).collect(),
        Output::Log(pod) => vec![read_log(cluster, pod)],
        Output::Access => vec![command!("kubectl get pods").suggest(say!(shows_access))],
        Output::Rerun(origin) => rerun(origin).into_iter().collect(),
    }
}

fn print(id: &ObjectRef) -> Option<Suggestion> {
    let (of, kind) = (namespace_flag(id), id.kind.plural().to_ascii_lowercase());
    let purpose = say!(shows_object, kind = id.kind.name(), name = id.name);
    let command = match id.kind {
        _ if id.kind == Kind::Pod || !can_be_described(id) => return None,
        // A repair deletes a Job, and may delete a claim.
        Kind::Job | Kind::PersistentVolumeClaim | Kind::Secret => return Some(list(id, purpose)),
        Kind::Node => Command::describe("node", id),
        Kind::Service => command!("kubectl get services,endpoints{of} {name} -o yaml", of, name = id.name),
        _ => command!("kubectl get {kind}{of} {name} -o yaml", kind, of, name = id.name),
    };
    Some(command.suggest(purpose))
}

/// The objects that it refers to and that the root quotes. A broken reference can be fixed at either end.
fn quoted_neighbours<'a>(cluster: &'a Cluster, root: &Finding, id: &ObjectRef) -> Vec<&'a ObjectRef> {
    let mut quoted = Vec::new();
    for target in cluster.graph.references_from(id).iter().flat_map(|reference| reference.targets.iter().take(1)) {
        if let Some(spec) = cluster.graph.spec(target).filter(|_| target.kind != Kind::Pod)
            && root.evidence.iter().take(MAX_OBJECTS).any(|line| spec.root.has_line(line.span))
        {
            quoted.push(target);
        }
    }
    quoted
}

fn read_log(cluster: &Cluster, pod: &ObjectRef) -> Suggestion {
    let workload = whole_of(cluster, pod);
    let selector = cluster.graph.spec(&workload).and_then(|spec| spec.root.at("spec.selector")).map_or_default(Selector::new);
    let labels: Vec<String> = selector.pairs.iter().filter_map(|pair| Some(format!("{}={}", pair.key, pair.text()?))).collect();
    let target = match workload.kind {
        _ if !labels.is_empty() => command!("-l {labels}", labels = labels.join(",")),
        Kind::Deployment | Kind::DaemonSet | Kind::Job => {
            command!("{kind}/{name}", kind = workload.kind.name().to_ascii_lowercase(), name = workload.name)
        }
        _ => command!("{name}", name = pod.name),
    };
    let options = Command::parse(&format!("--tail={LOG_LINES} {COLLECTOR_LOG_OPTIONS}"));
    let command = command!("kubectl logs{of} {target} --all-containers --prefix {options}", of = namespace_flag(pod), target, options);
    command.suggest(say!(shows_log, name = workload.name))
}

/// The user's own command, if kubectl only reads with it. A pasted text must not make Porthole print any other.
fn rerun(origin: &Origin) -> Option<Suggestion> {
    let typed = &origin.typed;
    if !matches!(typed.verb.as_str(), "get" | "describe" | "top") || !typed.is_kubectl() || origin.command.contains(MASK) {
        return None;
    }
    let mut command = command!("kubectl {verb}", verb = typed.verb);
    for word in &typed.operands {
        command = command!("{command} {word}", command, word);
    }
    for (name, value) in &typed.options {
        command = match &**name {
            "namespace" => command!("{command} -n {value}", command, value),
            "all-namespaces" => command!("{command} -A", command),
            "raw" if value.starts_with("/readyz") || value.starts_with("/livez") => command!("{command} --raw={value}", command, value),
            "output" | "context" | "kubeconfig" => command,
            _ => return None,
        };
    }
    typed.pipes.is_empty().then(|| command.suggest(say!(shows_success)))
}
