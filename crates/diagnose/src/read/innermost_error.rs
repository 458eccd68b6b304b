//! The last part of a chain of errors. Programs put the failed action before the reason:
//! `failed to attach disk: failed to get VM: no such VM` → `failed to get VM: no such VM`.

use std::borrow::Cow;

use porthole_catalogue::complaint::tells_of_failure;

/// Minimum length of a reason: `not found` alone is not informative.
const MIN_REASON_LEN: usize = 24;
/// Maximum length of a reason that fits into a title.
const MAX_REASON_LEN: usize = 120;
/// Maximum length of a path in a long text. Longer paths are cut to their end.
const MAX_PATH_LEN: usize = 32;

/// Final parts that give no reason, so the part before them is used.
const UNINFORMATIVE: &[&str] = &[
    "context deadline exceeded",
    "context canceled",
    "timed out waiting for the condition",
    "the server could not find the requested resource",
    "Operation cannot be fulfilled",
    "no such file or directory",
    "operation not permitted",
    "the server rejected our request",
];

/// The innermost reason of a message; `None` if it has only one.
pub(crate) fn innermost(message: &str) -> Option<&str> {
    let reason = whole_reason(message)?;
    let end = reason.floor_char_boundary(MAX_REASON_LEN);
    let reason = match reason.get(..end)? {
        // Cut at a space, unless that would leave only the introduction: `exited with reason: {{shutdown,…`.
        cut if end < reason.len() => cut.rsplit_once(' ').map_or(cut, |(whole, _)| if whole.ends_with(':') { cut } else { whole }),
        whole => whole,
    };
    (reason.len() < message.trim().len() && reason.contains(' ')).then_some(reason)
}

/// The innermost reason at its full length.
fn whole_reason(message: &str) -> Option<&str> {
    // gRPC, and with it every driver and runtime, writes `rpc error: code = … desc = …`.
    let inner = message.rsplit_once(" desc = ").map_or(message, |(_, it)| it);
    let inner = error_field(inner).unwrap_or(inner);
    // After a line break, also an escaped one, comes a trace or a hint.
    let inner = inner.trim().split(['\n', '\r']).next()?.split("\\n").next()?;
    // The scheduler appends why preemption does not help, which is not why the pod fits no node.
    let inner = inner.split(". preemption: ").next()?;
    // nginx appends the client and its request.
    let inner = inner.split(", client: ").next()?;
    // Log fields come after the message.
    let inner = inner.get(..fields(inner))?.trim_end();
    // Cloud SDKs append the request ID.
    let inner =
        [" status code: ", "\\tstatus code: ", "\tstatus code: "].iter().find_map(|it| inner.split_once(it)).map_or(inner, |(it, _)| it);
    let pairs = inner.matches('[').count() == inner.matches(']').count() && inner.matches('{').count() == inner.matches('}').count();
    let ends = |c: char| c.is_whitespace() || matches!(c, '.' | ',' | ';' | '\\') || !pairs && matches!(c, '}' | ']');
    let inner = inner.trim_end_matches(ends).trim_end_matches(": unknown");
    // Lists, options and paths are not the reason.
    let empty = |part: &str| {
        // A number or date belongs to the part before it: `Limit: 10. Please …`. The scheduler counts nodes.
        let part = part.trim_start();
        let value = part.starts_with(|c: char| c.is_ascii_digit()) && !part.starts_with("0/");
        value
            || part.len() < MIN_REASON_LEN
            || part.starts_with(['[', '(', '-', '/', '{'])
            || UNINFORMATIVE.iter().any(|it| part.starts_with(it))
    };
    let parts = inner.rmatch_indices(": ").map(|(at, _)| at + 2);
    let from = parts.into_iter().find(|at| !inner.get(*at..).is_none_or(empty)).unwrap_or(0);
    // Keep the class of an error: `ModuleNotFoundError: No module named 'flask'`.
    let class = inner.get(..from).and_then(|before| before.trim_end_matches(": ").rsplit([' ', '"']).next());
    let class = class.filter(|it| ["Error", "Exception"].iter().any(|end| it.ends_with(end)) && !it.contains(':'));
    let reason = inner.get(from - class.map_or(0, |it| it.len() + 2)..)?;
    let unpaired = reason.matches('"').count() % 2 == 1;
    let reason = if unpaired { reason.trim_matches('"') } else { reason };
    // The last of a list: `[first: no route, second: no address]`.
    Some(if reason.contains('[') { reason } else { reason.trim_end_matches(']') })
}

/// The first clause of an error that has several: what the program tried to do.
pub(crate) fn outermost(message: &str) -> Option<&str> {
    let (first, _) = message.split_once(": ")?;
    // klog writes `"Sync failed" err="…"`.
    let first = first.split_once("\" err=").map_or(first, |(action, _)| action).trim_matches('"');
    let is_action = first.split(' ').count() > 2 && first.len() <= MAX_REASON_LEN && !first.contains(['"', '`']) && tells_of_failure(first);
    is_action.then_some(first)
}

/// A one-line summary of an unexplained error: what failed and why, if both fit.
pub(crate) fn headline(message: &str) -> String {
    let Some(reason) = innermost(message) else { return message.to_owned() };
    let action = message_field(message).or_else(|| outermost(message)).filter(|action| !reason.contains(action));
    let mark = if whole_reason(message).is_some_and(|whole| whole.len() > reason.len()) { "…" } else { "" };
    match action {
        // Keep the action if both fit, or if the reason alone does not describe a failure.
        Some(action) if action.len() + reason.len() <= MAX_REASON_LEN || !tells_of_failure(reason) => [action, ": ", reason, mark].concat(),
        _ => [reason, mark].concat(),
    }
}

/// The message beside an error in klog's fields: `"msg"="sync failed" "error"="…"`, `"Sync failed" err="…"`.
fn message_field(text: &str) -> Option<&str> {
    error_field(text)?;
    let keyed = ["\"msg\"=\"", "msg=\""].iter().find_map(|key| text.split_once(key)).map(|(_, rest)| rest);
    keyed.or_else(|| text.strip_prefix('"'))?.split('"').next().filter(|it| !it.is_empty())
}

/// `open /run/containerd/io.containerd.runtime.v2.task/k8s.io/4f2a…/rootfs/etc/hosts` → `open …/etc/hosts`, where the text is long.
pub(crate) fn with_short_paths(text: &str) -> Cow<'_, str> {
    let is_long = |word: &str| word.len() > MAX_PATH_LEN && word.contains('/') && !word.contains("://");
    if text.len() <= MAX_REASON_LEN || !text.split(' ').any(is_long) {
        return text.into();
    }
    let short = |word: &str| {
        // Its last two parts, if they are short.
        let ends = [word.rmatch_indices('/').nth(1), word.rmatch_indices('/').next()].into_iter().flatten();
        let mut ends = ends.filter_map(|(at, _)| word.get(at..)).filter(|_| is_long(word));
        ends.clone()
            .find(|it| it.len() <= MAX_PATH_LEN)
            .or_else(|| ends.next_back())
            .map_or_else(|| word.to_owned(), |end| format!("…{end}"))
    };
    text.split(' ').map(short).collect::<Vec<_>>().join(" ").into()
}

/// The error in a field of klog: `"Sync failed" err="no such pod" pod="shop/web-1"`.
fn error_field(text: &str) -> Option<&str> {
    let (_, rest) = ["err=\"", "\"error\"=\"", "\"err\"=\"", "\"error\": \"", " error=\""].iter().find_map(|key| text.split_once(key))?;
    let ends = |at: &usize| !rest.get(..*at).is_some_and(|it| it.ends_with('\\'));
    let end = rest.match_indices('"').map(|(at, _)| at).find(ends).unwrap_or(rest.len());
    rest.get(..end).filter(|it| it.contains(' '))
}

/// Where the log fields after a message begin: `… "pod": "web-1"`.
fn fields(text: &str) -> usize {
    let name = |at: usize| {
        let (before, name) = text.get(..at)?.rsplit_once('"')?;
        // Quoted IDs have digits: `sandbox "4f2c9a": plugin …`.
        let plain = !name.is_empty() && name.bytes().all(|byte| byte.is_ascii_alphabetic() || matches!(byte, b'_' | b'.'));
        let value = text.get(at + 3..)?;
        let has_value = !value.starts_with(char::is_alphabetic) || ["true", "false", "null"].iter().any(|word| value.starts_with(word));
        (has_value && plain && before.len() >= MIN_REASON_LEN && before.ends_with([' ', '\t', '{']))
            .then(|| before.trim_end_matches('{').len())
    };
    text.match_indices("\": ").find_map(|(at, _)| name(at)).unwrap_or(text.len())
}

#[cfg(test)]
mod tests {
    use super::{innermost, with_short_paths};

    #[test]
    fn of_long_paths_the_end_stays() {
        for (text, short) in [
            (
                "mounting /dev/disk/by-id/ata-loom_0042_of_the_mill on /var/lib/kubelet/plugins/kubernetes.io/csi/pv/pvc-52d1763c/globalmount failed: busy",
                "mounting …/by-id/ata-loom_0042_of_the_mill on …/pvc-52d1763c/globalmount failed: busy",
            ),
            ("open /run/containerd/io.containerd.runtime.v2.task/x", "open /run/containerd/io.containerd.runtime.v2.task/x"),
        ] {
            assert_eq!(with_short_paths(text), short);
        }
    }

    #[test]
    fn the_reason_stands_last() {
        for (message, reason) in [
            (
                "AttachVolume.Attach failed for volume \"pv-1\" : rpc error: code = Internal desc = failed to attach \
                disk: \"vm-1\" with err failed to get VM: not found",
                Some("\"vm-1\" with err failed to get VM: not found"),
            ),
            (
                "failed to provision volume: rpc error: code = ResourceExhausted desc = the pool has 3 GiB left, 10 \
                GiB were asked for\\nsee the manual",
                Some("the pool has 3 GiB left, 10 GiB were asked for"),
            ),
            (
                "Failed to get the status: failed to dial endpoint https://10.0.0.2:2379: context deadline exceeded",
                Some("failed to dial endpoint https://10.0.0.2:2379: context deadline exceeded"),
            ),
            (
                "Unhandled Exception: System.NullReferenceException: Object reference not set to an instance of an object",
                Some("System.NullReferenceException: Object reference not set to an instance of an object"),
            ),
            (
                "the runner did not register in time, so its pod is made anew \"runner\": \"ci/a\", \"timeout\": \"10m0s\"",
                Some("the runner did not register in time, so its pod is made anew"),
            ),
            (
                "failed to setup network for sandbox \"4f2c9a\": plugin type=\"loom\" failed (add): no thread is left on the spool",
                Some("no thread is left on the spool"),
            ),
            ("\"Sync failed\" err=\"no container has a ledger\" pod=\"shop/web-1\"", Some("no container has a ledger")),
            (
                "rpc error: code = Unknown desc = [failed to set up the loom: no thread on the spool, failed to stop: no thread on the spool]",
                Some("no thread on the spool, failed to stop: no thread on the spool"),
            ),
            ("3 found no free loom in time. preemption: 0/3 nodes are available: 3 No victims", Some("3 found no free loom in time")),
            ("no such thing", None),
            ("", None),
        ] {
            assert_eq!(innermost(message), reason, "{message}");
        }
    }
}
