//! Probes that fail because of their own settings: the wrong port, the wrong protocol, or too little time to start.

use porthole_base::span::Seen;
use porthole_catalogue::probe::{Answer, Probe, answer};
use porthole_catalogue::said::Said;
use porthole_model::event::Event;
use porthole_model::pod::{Container, Pod};

use crate::families::probes::{budget_of, failed_probe};
use crate::families::termination::out_of_memory;
use crate::read::Input;
use crate::read::recency::newest_event;

/// Few programs start listening faster than this. With default settings, a probe allows 30 s.
const SHORT_SECS: u64 = 10;
/// Fewer failures may come from a normal start.
const MIN_FAILURES: u64 = 3;
/// A container that is killed at every start is killed at least this often: the longest back-off, and the time to stop it.
const KILL_INTERVAL_SECS: i64 = 360;

/// What is wrong with a probe.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Mistake<'a> {
    /// It uses a port that no container declares, while another probe passes on a declared one.
    Port { probed: &'a str, working: &'a str },
    /// It sends HTTP/1.1 to a port that answers in another protocol.
    NotHttp,
    /// It sends gRPC to a port that answers in another protocol.
    NotGrpc,
    /// It allows only this many seconds to start.
    NoTime(u64),
}

/// A probe with a mistake.
pub(crate) struct Misconfigured<'a> {
    /// `Liveness`, `Readiness` or `Startup`.
    pub probe: &'static str,
    pub mistake: Mistake<'a>,
    pub failure: &'a Event,
    /// The event with which the kubelet restarts the container.
    pub kill: Option<&'a Event>,
    /// The definition of the probe, if the text shows it.
    pub definition: Option<&'a Seen<String>>,
}

/// The first probe of a pod that fails because of its settings.
pub(crate) fn misconfigured<'a>(input: &Input<'_>, pod: &'a Pod) -> Option<Misconfigured<'a>> {
    let is_core = pod.component.as_ref().is_some_and(|it| it.role.is_core());
    if is_core || pod.is_over() || pod.containers.iter().any(out_of_memory) {
        return None;
    }
    ["Startup", "Liveness", "Readiness"].into_iter().find_map(|probe| of_probe(input, pod, probe))
}

fn of_probe<'a>(input: &Input<'_>, pod: &'a Pod, probe: &'static str) -> Option<Misconfigured<'a>> {
    let failure = failed_probe(input, pod, probe)?;
    let container = container_of(pod, probe, failure);
    let definition = container.and_then(|it| it.probes.get(probe));
    let is_kill = |it: &&Event| it.reason == "Killing" && Probe::that_killed(&it.message) == Probe::named(probe);
    let kill = newest_event(input.events_of(pod).filter(is_kill));
    let mistake = wrong_protocol(&failure.message).or_else(|| {
        let container = container.filter(|_| Said::ProbeUnanswered.is_in(&failure.message))?;
        wrong_port(input, pod, container, probe, failure).or_else(|| no_time(container, probe, kill?))
    })?;
    // A probe that passes now only failed while something else answered on its port.
    let has_passed = probe == "Readiness" && pod.is_ready() == Some(true);
    (!has_passed).then_some(Misconfigured { probe, mistake, failure, kill, definition })
}

/// The only container with such a probe, else the one whose port is in the failure.
fn container_of<'a>(pod: &'a Pod, probe: &str, failure: &Event) -> Option<&'a Container> {
    let all: Vec<&Container> = pod.containers.iter().filter(|it| it.probes.contains_key(probe)).collect();
    let mut ports = failure.message.split(':').skip(1).filter_map(|it| it.split(|c: char| !c.is_ascii_digit()).next());
    match all.as_slice() {
        [one] => Some(*one),
        _ => ports.find_map(|port| all.iter().copied().find(|it| port_of(it, probe) == Some(port))),
    }
}

/// The catalogue explains the answer of a TLS server.
fn wrong_protocol(message: &str) -> Option<Mistake<'static>> {
    match answer(message)? {
        Answer::NotHttp => Some(Mistake::NotHttp),
        Answer::NotGrpc => Some(Mistake::NotGrpc),
        Answer::Status(_) | Answer::Tls => None,
    }
}

fn wrong_port<'a>(input: &Input<'_>, pod: &Pod, container: &'a Container, probe: &str, failure: &Event) -> Option<Mistake<'a>> {
    let is_declared = |port: &str| pod.containers.iter().any(|it| declares(it, port));
    let probed = port_of(container, probe).filter(|port| !is_declared(port))?;
    let failures = failure.count.filter(|count| *count >= MIN_FAILURES)?;
    // The other probes do not run until the startup probe has passed.
    let others = ["Liveness", "Readiness"].into_iter().filter(|other| *other != probe && probe != "Startup");
    let mut passing = others.filter(|other| failed_probe(input, pod, other).is_none_or(|it| it.count.unwrap_or(1) * 2 < failures));
    let working = passing.find_map(|other| port_of(container, other).filter(|port| is_declared(port)))?;
    Some(Mistake::Port { probed, working })
}

fn no_time<'a>(container: &Container, probe: &str, kill: &Event) -> Option<Mistake<'a>> {
    // A liveness probe begins only after the startup probe has passed.
    if probe == "Liveness" && container.probes.contains_key("Startup") {
        return None;
    }
    let secs = budget_of(&container.probes.get(probe)?.value).filter(|secs| *secs <= SHORT_SECS)?;
    let kills = i64::try_from(kill.count.unwrap_or(1)).ok()?;
    let restarts = container.restarts.as_ref().map_or(0, |it| it.value);
    let at_every_start =
        kill.first_age_secs.zip(kill.age_secs).is_none_or(|(first, last)| first - last <= kills.saturating_mul(KILL_INTERVAL_SECS));
    (at_every_start && (kills > 1 || restarts > 1)).then_some(Mistake::NoTime(secs))
}

/// The numeric port of a probe: `http-get http://:8080/healthz …`, `tcp-socket :8080 …`, `grpc <pod>:8080 …`.
fn port_of<'a>(container: &'a Container, probe: &str) -> Option<&'a str> {
    let (method, rest) = container.probes.get(probe)?.value.split_once(' ')?;
    let address = rest.split(' ').next().filter(|_| method != "exec")?;
    let host = address.split_once("://").map_or(address, |(_, rest)| rest).split('/').next()?;
    host.rsplit(':').next().filter(|port| port.parse::<u16>().is_ok())
}

/// Whether a container declares a port: `8080/TCP, 9090/TCP` in a description, `ports.0.containerPort` in an object.
fn declares(container: &Container, port: &str) -> bool {
    let fields = container.fields.iter().filter(|(path, _)| *path == "ports" || path.ends_with(".containerPort"));
    fields.flat_map(|(_, seen)| seen.value.split(", ")).any(|it| it.split('/').next() == Some(port))
}
