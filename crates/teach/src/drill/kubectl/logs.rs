//! `kubectl logs`: pasted logs, and kubectl's errors for containers that have no log.

use porthole_base::command_line::CommandLine;
use porthole_base::kind::Kind;
use porthole_base::pod_status::PodState;
use porthole_base::time::Stamp;
use porthole_model::identity::WorkloadId;
use porthole_model::pod::{Container, Pod};
use porthole_model::query::workload::workload_name;
use porthole_model::spec::Selector;

use crate::drill::answer::{Answer, Line, Lines, Outcome};
use crate::drill::kubectl::get::object;
use crate::drill::kubectl::offers::Missing;
use crate::drill::kubectl::{Kubectl, Namespaces};
use crate::drill::pasted::Form;
use crate::drill::typed::{self, Reading};

/// The default `--tail` when pods are chosen by a selector. Source: `kubectl logs --help`.
const SELECTOR_TAIL: &str = "10";

/// A pasted log.
#[derive(Clone, Debug)]
struct Log {
    pod: String,
    container: Option<String>,
    previous: bool,
    /// Whether kubectl has put a time before each line.
    has_timestamps: bool,
    at: Lines,
}

impl Kubectl {
    pub(super) fn logs(&self, typed: &CommandLine) -> Answer {
        let scope = self.scope(typed);
        let previous = typed.has("previous");
        let Some(first) = typed.operands.first() else {
            if typed.option("selector").is_some() {
                return self.logs_of_selected(typed);
            }
            return Answer::failed(
                "error: expected 'logs [-f] [-p] (POD | TYPE/NAME) [-c CONTAINER]'.\nPOD or TYPE/NAME is a required argument for the logs command\n\
                See 'kubectl logs -h' for help and examples",
            );
        };
        let (kind, name) = first.split_once('/').map_or((Kind::Pod, first.as_str()), |(kind, name)| (Kind::parse(kind), name));
        let logs = self.pasted_logs(scope);
        let mut head = Vec::new();
        let mut name = name.to_owned();
        if kind != Kind::Pod {
            // For a workload, kubectl picks one of its pods.
            let selected = self.selected_pods(&kind, &name, scope);
            let is_certain = selected.is_some();
            let pods = selected.unwrap_or_else(|| self.pods_named_after(&kind, &name, scope));
            if pods.is_empty() && logs.iter().all(|log| log.pod != name) {
                let found = self.named(&kind, std::slice::from_ref(&name), scope);
                if is_certain || found.all.iter().any(|it| self.cell(it, "READY").as_deref() == Some("0/0")) {
                    // kubectl waits 20 seconds for a pod. Source: `polymorphichelpers.GetFirstPod`.
                    return Answer::failed("error: timed out waiting for the condition");
                }
                if found.errors.is_empty() {
                    return Self::with_missing(Answer::default(), &[Missing::Log { pod: first.clone(), previous }]);
                }
            }
            let with_log = pods.iter().find(|pod| logs.iter().any(|log| log.pod == **pod && log.previous == previous));
            if let Some(pod) = with_log.or(pods.first()) {
                if pods.len() > 1 {
                    head.push(format!("Found {} pods, using pod/{pod}", pods.len()));
                }
                pod.clone_into(&mut name);
            }
        }
        let pod = self.cluster().pods.get(&object(&Kind::Pod, &name, scope));
        let container = typed.option("container").or_else(|| typed.operands.get(1).map(String::as_str));
        let all = pod.map_or_default(|pod| pod.containers.as_slice());
        if let Some(container) = container.filter(|it| !all.is_empty() && all.iter().all(|have| have.name != **it)) {
            return Answer::failed(&format!("error: container {container} is not valid for pod {name}"));
        }
        let default = pod.and_then(default_container);
        let of_run = |previous: bool| logs.iter().rev().filter(move |log| log.previous == previous).filter(|log| log.pod == name);
        // During a back-off, the kubelet serves the last run with and without `--previous`.
        let is_backing_off = pod.is_some_and(|pod| waiting_reason(pod, container.or(default)) == Some("CrashLoopBackOff"));
        let mut of_pod = of_run(previous).chain(of_run(!previous).filter(|_| is_backing_off));
        let fits = |log: &&Log| match (container.or(default), &log.container) {
            (Some(wanted), Some(have)) => wanted == have,
            (Some(wanted), None) => default.is_none_or(|it| it == wanted),
            (None, _) => true,
        };
        if let Some(log) = of_pod.find(fits) {
            if container.is_none() && all.len() > 1 && !typed.has("all-containers") {
                head.push(defaulted(default.unwrap_or_default(), all));
            }
            let mut answer = self.shown(log.at);
            for line in answer.lines.iter_mut().filter(|_| log.has_timestamps && !typed.has("timestamps")) {
                let (time, rest) = line.text.split_once(' ').unwrap_or((&line.text, ""));
                if Stamp::parse(time).is_some() {
                    line.text = rest.to_owned();
                }
            }
            if let Some(tail) = typed.option("tail").and_then(|it| it.parse::<usize>().ok()) {
                answer.lines.drain(..answer.lines.len().saturating_sub(tail));
            }
            answer.lines.splice(0..0, head.into_iter().map(|text| Line { text, at: None }));
            return answer;
        }
        if let Some(message) = pod.and_then(|pod| no_log(pod, container.or(default), previous)) {
            return Answer::failed(&message);
        }
        if pod.is_none() && self.listing(&Kind::Pod, scope).is_some() {
            let message = self.not_found(&kind, &name, scope);
            let namespace = match scope {
                Namespaces::One(namespace) => namespace,
                Namespaces::All => &self.home,
            };
            return Answer::failed(&format!("error: {} in namespace \"{namespace}\"", message.replacen("Error", "error", 1)));
        }
        Self::with_missing(Answer::default(), &[Missing::Log { pod: name, previous }])
    }

    /// The pods that a workload or Service selects; `None` unless its selector and the labels of all pods are known.
    fn selected_pods(&self, kind: &Kind, name: &str, scope: Namespaces<'_>) -> Option<Vec<String>> {
        let spec = self.cluster().graph.spec(&object(kind, name, scope))?;
        let selector = Some(Selector::new(spec.root.at("spec.selector")?)).filter(|it| !it.is_empty())?;
        let typed = CommandLine { options: vec![("selector".into(), selector.to_string())], ..CommandLine::default() };
        let mut found = self.list(&Kind::Pod, scope);
        self.select(&typed, &mut found).ok()?;
        found.missing.is_empty().then(|| found.all.iter().map(|it| it.name.clone()).collect())
    }

    /// The pods that belong to a workload, judging by their names.
    fn pods_named_after(&self, kind: &Kind, name: &str, scope: Namespaces<'_>) -> Vec<String> {
        let workload = object(kind, name, scope);
        let is_own = |pod: &Pod| workload_name(pod) == name || WorkloadId::of(&workload).has_pod(pod);
        let mut pods = self.names_with_prefix(&Kind::Pod, &format!("{name}-"), scope);
        pods.retain(|pod| self.cluster().pods.get(&object(&Kind::Pod, pod, scope)).is_none_or(is_own));
        pods
    }

    /// The concatenated logs of all pods that match the label selector.
    fn logs_of_selected(&self, typed: &CommandLine) -> Answer {
        let mut found = self.list(&Kind::Pod, self.scope(typed));
        if let Err(message) = self.select(typed, &mut found) {
            return Answer::failed(&message);
        }
        let (mut answer, mut missing) = (Answer::default(), found.missing);
        for it in &found.all {
            let mut one = CommandLine { operands: vec![it.name.clone()], ..typed.clone() };
            one.options.retain(|it| it.0 != "selector");
            if typed.option("tail").is_none() {
                one.options.push(("tail".into(), SELECTOR_TAIL.to_owned()));
            }
            let mut log = self.logs(&one);
            if log.outcome == Outcome::Shown {
                answer.lines.append(&mut log.lines);
            } else {
                missing.push(Missing::Log { pod: it.name.clone(), previous: typed.has("previous") });
            }
        }
        Self::with_missing(answer, &missing)
    }

    /// The pasted logs in a namespace, identified by their commands or else by their files.
    fn pasted_logs(&self, scope: Namespaces<'_>) -> Vec<Log> {
        let here = |namespace: Option<&str>| match scope {
            Namespaces::One(wanted) => namespace.unwrap_or(&self.home) == wanted,
            Namespaces::All => true,
        };
        let mut logs = Vec::new();
        for it in self.pasted.sightings.iter().filter(|it| here(it.namespace.as_deref())) {
            if let Form::Log(container, previous) = &it.form {
                logs.push(Log {
                    pod: it.name.clone(),
                    container: container.clone(),
                    previous: *previous,
                    has_timestamps: false,
                    at: it.at,
                });
            }
        }
        for run in &self.pasted.runs {
            let Reading::Kubectl(typed) = typed::read(&run.command) else { continue };
            let Some(pod) = typed.operands.first().filter(|_| typed.verb == "logs" && typed.pipes.is_empty()) else { continue };
            if here(typed.option("namespace")) {
                let pod = pod.trim_start_matches("pods/").trim_start_matches("pod/").to_owned();
                let container = typed.option("container").or_else(|| typed.operands.get(1).map(String::as_str)).map(str::to_owned);
                logs.retain(|it| !run.output.has(it.at.text, it.at.from));
                logs.push(Log { pod, container, previous: typed.has("previous"), has_timestamps: typed.has("timestamps"), at: run.output });
            }
        }
        logs
    }
}

/// The container that `kubectl logs` shows if none is named.
fn default_container(pod: &Pod) -> Option<&str> {
    let chosen = pod.annotations.get("kubectl.kubernetes.io/default-container").map(String::as_str);
    chosen.or_else(|| pod.containers.iter().find(|it| !it.init).map(|it| it.name.as_str()))
}

/// The "Defaulted container" notice. Source: kubectl, `podcmd.FindOrDefaultContainerByName`.
fn defaulted(default: &str, all: &[Container]) -> String {
    let named = |init: bool| {
        all.iter().filter(move |it| it.init == init).map(move |it| if init { format!("{} (init)", it.name) } else { it.name.clone() })
    };
    format!("Defaulted container \"{default}\" out of: {}", named(false).chain(named(true)).collect::<Vec<_>>().join(", "))
}

/// The pod's STATUS reflects only one container, and another may be running.
fn waiting_reason<'a>(pod: &'a Pod, container: Option<&str>) -> Option<&'a str> {
    let own = pod.containers.iter().find(|own| Some(own.name.as_str()) == container).filter(|own| own.state.is_some());
    Some(&own.map_or(pod.status.as_ref(), |own| own.reason.as_ref())?.value)
}

/// Why a container has no log. Source: the kubelet's `validateContainerLogStatus`.
fn no_log(pod: &Pod, container: Option<&str>, previous: bool) -> Option<String> {
    let (container, name) = (container?, &pod.id.name);
    let refused = |why: String| Some(format!("Error from server (BadRequest): {why}"));
    if previous {
        let restarts = pod.restarts.as_ref()?.value.count;
        return if restarts == 0 {
            refused(format!("previous terminated container \"{container}\" in pod \"{name}\" not found"))
        } else {
            None
        };
    }
    let why = match waiting_reason(pod, Some(container))? {
        "ErrImagePull" => "image can't be pulled",
        "ImagePullBackOff" => "trying and failing to pull image",
        reason if reason != "Pending" && PodState::of(reason).is_waiting() => reason,
        _ => return None,
    };
    refused(format!("container \"{container}\" in pod \"{name}\" is waiting to start: {why}"))
}
