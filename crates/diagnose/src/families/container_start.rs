//! Why the runtime could not start a container, from its error.

use porthole_base::span::Seen;

use crate::families::refused_pods::between;
use crate::families::termination::shorten_message;
use crate::prelude::*;
use crate::read::innermost_error::innermost;
use crate::read::recency::newest_event;
use crate::texts::families_container_start as texts;

/// Errors of runc and crun, as containerd, CRI-O and Docker pass them on.
const RUNTIME: &[&str] = &[
    "OCI runtime",
    "unable to start container process",
    "starting container process caused",
    "failed to create containerd task",
    "failed to start container",
];

/// The runtime's error about a container of the pod that it could not start, from its state or the newest event.
pub(crate) fn start_error(input: &Input<'_>, pod: &Pod) -> Option<Seen<String>> {
    let own = |text: &str| RUNTIME.iter().any(|it| text.contains(it));
    let event = newest_event(input.events_of(pod).filter(|it| it.reason == "Failed" && own(&it.message)));
    // With these reasons, the message always comes from the runtime.
    let refused = |reason: &Option<Seen<String>>| reason.as_ref().is_some_and(|it| PodState::of(&it.value) == PodState::CannotStart);
    let mut states = pod.containers.iter().flat_map(|it| [(&it.message, &it.reason), (&it.last_message, &it.last_reason)]);
    let state = states.find_map(|(message, reason)| message.as_ref().filter(|it| own(&it.value) || refused(reason)));
    state.cloned().or_else(|| event.map(|it| Seen::new(it.message.clone(), it.span)))
}

/// A short title, the reason and the fix. Source of the messages: runc (`libcontainer`, Go's `exec.Error`), containerd.
pub(crate) fn explain_start_error(message: &str) -> (Wording, Wording, Wording) {
    // Docker adds a second level of quotes.
    let message = message.replace('\\', "");
    let program = between(&message, "exec: \"", "\"");
    let has = |word: &str| message.contains(word);
    match program {
        Some(program) if has("executable file not found") || has("no such file or directory") => (
            say!(image_no, program = shorten_message(program)),
            say!(why_image_no, program = shorten_message(program)),
            say!(fix_correct_command),
        ),
        Some(program) if has("permission denied") => {
            (say!(not_executable, program = shorten_message(program)), say!(why_container_user), say!(fix_make_file))
        }
        _ if has("not a directory") && has("/volume-subpaths/") => {
            let path = between(&message, "to rootfs at \"", "\"").map_or_else(|| "mountPath".to_owned(), shorten_message);
            (say!(subpath_not_match, path), say!(why_mount_already), say!(fix_make_subpath))
        }
        _ if has("not a directory") => (say!(volume_mount_path), say!(why_file_mounted), say!(why_mount_single)),
        _ if has("memory limit too low") || has("OOM-killed") => (say!(memory_limit_too), say!(why_runtime_itself), say!(fix_raise_limits)),
        _ => (
            say!(container_runtime_reported),
            say!(
                why_container_fails,
                said = shorten_message(innermost(&message).filter(|it| !message.starts_with(it)).unwrap_or(&message))
            ),
            say!(fix_fix_error),
        ),
    }
}
