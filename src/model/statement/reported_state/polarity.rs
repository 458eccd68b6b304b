//! Whether a condition of a custom resource reports a problem. Any controller can invent a condition, and for many of them False is the
//! healthy value (`Dangling`, `Throttled`), so False alone proves nothing unless the name states something good.

use crate::catalogue::complaint::tells_of_failure;
use crate::catalogue::entry::Harm;
use crate::catalogue::{Circumstances, find};

/// Last words of names that state something good.
const GOOD: &str = "Ready Available Healthy Health Synced Sync Accepted Admitted Programmed Established Succeeded Success Successful Valid \
Validated Verified Resolved Refs Reconciled Installed Deployed Released Applied Provisioned Created Configured Connected Reachable \
Registered Launched Scheduled Bound Attached Running Started Up Ok OK Approved Authorized Authenticated Satisfied Met Found Exists \
Present Provided Supported Compatible Allowed Reserved Issued Loaded Online Operational Serving Archiving";
/// Last words of names that state something bad.
const BAD: &str = "Dangling Degraded Stalled Stuck Failed Failure Failures Failing Error Errors Errored Problem Problems Conflict Conflicts \
Expired Exceeded Exhausted Throttled Violated Violation Violations Broken Corrupted Lost Orphaned Misconfigured Mismatch Unreachable \
Unready Unhealthy Unavailable Disconnected Offline Rejected";
/// Words of a reason that name a failure.
const FAILURES: &str = "Error Err Failed Failure Invalid Missing Timeout Denied Forbidden Unable Cannot Insufficient Not Waiting Pending";

fn is_in(list: &str, word: &str) -> bool {
    list.split(' ').any(|it| it == word)
}

/// The words of a name in camel case, from the last to the first.
fn words_backwards(name: &str) -> impl Iterator<Item = &str> {
    let mut rest = name;
    std::iter::from_fn(move || {
        let (before, word) = rest.split_at_checked(rest.strip_suffix("OK").map(str::len).or_else(|| rest.rfind(char::is_uppercase))?)?;
        rest = before;
        Some(word)
    })
}

/// Whether True is the healthy value; `None` if the name does not show it.
fn is_good(name: &str) -> Option<bool> {
    let mut words = words_backwards(name);
    let last = words.next()?;
    let good = if is_in(GOOD, last) { true } else { is_in(BAD, last).then_some(false)? };
    Some(good != words.any(|word| matches!(word, "No" | "Not" | "Non" | "Out")))
}

/// Corrects `assumed`, the verdict for a name that is taken to state something good unless it is known to state something bad.
pub(super) fn reports_problem(name: &str, status: &str, reason: &str, message: &str, assumed: bool) -> bool {
    let (is_true, is_false) = (status.eq_ignore_ascii_case("true"), status.eq_ignore_ascii_case("false"));
    match is_good(name) {
        Some(true) => assumed && is_false,
        Some(false) => is_true,
        None => assumed && (is_true || names_failure(name, reason, message)),
    }
}

/// Whether reason or message speak of a failure. `NotThrottled` and "no errors found" only repeat that the condition does not hold.
fn names_failure(name: &str, reason: &str, message: &str) -> bool {
    let last = words_backwards(name).next().unwrap_or(name);
    let is_denial = reason.starts_with("No") && !reason.starts_with("Not") && !reason.starts_with("Node") || reason.ends_with(last);
    let is_known = find(message, Circumstances::default()).is_some_and(|it| matches!(it.entry.harm, Harm::Critical | Harm::Warning));
    is_known || !is_denial && (words_backwards(reason).any(|word| is_in(FAILURES, word)) || tells_of_failure(message))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn false_is_a_problem_only_for_a_good_name_or_with_a_failure() {
        for (name, status, reason, message, expected) in [
            ("Dangling", "False", "Found", "the object exists", false),
            ("Dangling", "True", "NotFound", "there is no such object", true),
            ("DNSReady", "False", "", "", true),
            ("OutOfSync", "False", "", "", false),
            ("Hibernating", "False", "NotHibernating", "the cluster is running", false),
            ("Snapshotted", "False", "UploadFailed", "see the log", true),
        ] {
            assert_eq!(reports_problem(name, status, reason, message, status == "False"), expected, "{name}={status}");
        }
    }
}
