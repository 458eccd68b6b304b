//! READY, STATUS and RESTARTS as `kubectl get` prints them, derived from the containers in a description or an object.
//! Source: the API server's printers, `printPod` in pkg/printers/internalversion/printers.go.

use porthole_base::pod_status::PodState;
use porthole_base::span::{Seen, Span};
use porthole_base::time::Stamp;

use crate::pod::{Condition, Container, ENDED, Pod, Ratio, Restarts};

fn state(it: &Container) -> &str {
    it.state.as_ref().map_or("", |it| it.value.as_str())
}

fn is_ready(it: &Container) -> bool {
    it.ready.as_ref().is_some_and(|it| it.value)
}

fn is(pod: &Pod, condition: &str) -> bool {
    pod.conditions.get(condition).is_some_and(|it: &Seen<Condition>| it.value.status == "True")
}

/// Whether the main containers have started. Init containers that are still running are then sidecars.
pub(super) fn has_begun(pod: &Pod) -> bool {
    let begun = |it: &Container| match state(it) {
        "Waiting" => it.reason.as_ref().is_some_and(|reason| PodState::of(&reason.value) != PodState::Creating),
        state => !state.is_empty(),
    };
    pod.containers.iter().any(|it| !it.init && begun(it))
}

/// The reason of a container's state, else how it ended.
fn reason(it: &Container) -> Option<Seen<String>> {
    let state = it.state.as_ref()?;
    if let Some(reason) = it.reason.as_ref().filter(|it| !it.value.is_empty()) {
        return Some(reason.clone());
    }
    let exit = it.exit_code.as_ref().map_or(0, |it| it.value);
    let ended = it.signal.as_ref().map_or_else(|| format!("ExitCode:{exit}"), |it| format!("Signal:{}", it.value));
    (state.value == "Terminated").then(|| Seen::new(ended, state.span))
}

fn failed(it: &Container) -> bool {
    it.exit_code.as_ref().is_some_and(|it| it.value != 0)
}

/// A restart count, and the time of the latest termination.
#[derive(Clone, Copy, Default)]
struct RestartTally(u64, Option<Stamp>);

impl RestartTally {
    fn add(&mut self, it: &Container) {
        self.0 += it.restarts.as_ref().map_or(0, |it| it.value);
        self.1 = self.1.max(it.last_finished.as_ref().map(|it| it.value));
    }
}

/// The STATUS of a pod whose init containers have not finished. Also counts ready sidecars and restarts.
fn initialising(pod: &Pod, ready: &mut usize, all: &mut RestartTally, sidecars: &mut RestartTally) -> Option<Seen<String>> {
    let inits: Vec<&Container> = pod.containers.iter().filter(|it| it.init).collect();
    for (at, init) in inits.iter().enumerate() {
        all.add(init);
        if init.sidecar {
            sidecars.add(init);
        }
        let done = state(init) == "Terminated" && !failed(init) || init.state.is_none();
        if done {
            continue;
        }
        if init.sidecar && state(init) == "Running" && init.up.unwrap_or_else(|| is_ready(init) || has_begun(pod)) {
            *ready += usize::from(is_ready(init));
            continue;
        }
        let init_reason = reason(init).filter(|it| state(init) != "Running" && it.value != "PodInitializing");
        let count = || Seen::new(format!("{at}/{}", inits.len()), init.state.as_ref().map_or_else(Span::default, |it| it.span));
        let Seen { value, span } = init_reason.unwrap_or_else(count);
        return Some(Seen::new(format!("Init:{value}"), span));
    }
    None
}

/// Fills in the three columns. `pod.status` holds the pod's reason or phase; `ended` means that this phase is final. `now` is when the
/// output was printed, if restarts should include their time.
pub(super) fn derive_columns(pod: &mut Pod, ended: bool, now: Option<Stamp>) {
    let own = pod.status.take();
    let lost = own.as_ref().is_some_and(|it| it.value == "NodeLost");
    let gated = pod.conditions.get("PodScheduled").filter(|it| it.value.reason.as_deref() == Some("SchedulingGated"));
    let mut status = gated.map(|it| Seen::new("SchedulingGated".to_owned(), it.span)).or(own);
    let (mut ready, mut all, mut tally) = (0, RestartTally::default(), RestartTally::default());
    let before = initialising(pod, &mut ready, &mut all, &mut tally);
    let waits = before.is_some();
    status = before.or(status);
    if waits && !is(pod, "Initialized") {
        tally = all;
    } else {
        let (mut runs, mut error) = (false, None);
        for main in pod.containers.iter().rev().filter(|it| !it.init) {
            tally.add(main);
            match (state(main), reason(main)) {
                ("Waiting" | "Terminated", Some(reason)) => {
                    if state(main) == "Terminated" && failed(main) {
                        error = Some(reason.clone());
                    }
                    status = Some(reason);
                }
                ("Running", _) if is_ready(main) => {
                    runs = true;
                    ready += 1;
                }
                _ => {}
            }
        }
        if let Some(it) = status.as_mut().filter(|it| it.value == "Completed") {
            match error {
                _ if runs && is(pod, "Ready") => it.value = "Running".to_owned(),
                Some(error) => *it = error,
                None if runs => it.value = "NotReady".to_owned(),
                None => {}
            }
        }
    }
    if let Some(deleted) = pod.deleted.as_ref().filter(|_| lost || !ended) {
        status = Some(Seen::new(if lost { "Unknown" } else { "Terminating" }.to_owned(), deleted.span));
    }
    pod.status = status;
    let counted: Vec<&Container> = pod.containers.iter().filter(|it| !it.init || it.sidecar).collect();
    let whole = pod.status.as_ref().map_or_else(Span::default, |it| it.span);
    let count = |n: usize| u32::try_from(n).unwrap_or(u32::MAX);
    let at = counted.iter().filter(|it| !it.init).find_map(|it| it.ready.as_ref()).map_or(whole, |it| it.span);
    pod.ready = Some(Seen::new(Ratio { ready: count(ready), total: count(counted.len()) }, at));
    let at = pod.containers.iter().filter_map(|it| it.restarts.as_ref()).max_by_key(|it| it.value).map_or(whole, |it| it.span);
    if ended && tally.0 > 0 {
        pod.fields.insert(ENDED.to_owned(), Seen::new("true".to_owned(), whole));
    }
    let last_ago_secs = now.zip(tally.1).filter(|_| tally.0 > 0).map(|(now, last)| (now.0 - last.0).max(0));
    pod.restarts = Some(Seen::new(Restarts { count: tally.0, last_ago_secs }, at));
}
