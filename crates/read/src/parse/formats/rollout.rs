//! Results of commands that make changes, and the progress of a rollout or drain.
//!
//! ```text
//! deployment.apps/web restarted
//! pod "web-1" deleted
//! Waiting for deployment "web" rollout to finish: 1 out of 3 new replicas have been updated...
//! ```

use porthole_base::phrase;

use crate::ingest::window::Lookahead;
use crate::parse::formats::can_i::{Shape, Shapes};
use crate::parse::formats::foreign::sign::matches_sign;
use crate::parse::formats::sentence::sentence_meaning;
use crate::parse::message::is_notice;
use crate::parse::record::{DRAIN_DONE, ROLLOUT_DONE, WAIT_DONE};

/// Answers to commands that change something.
pub(crate) const FORMAT: Shapes = Shapes(&[
    Shape {
        begins: |look, _| history(look),
        // `rollout history --revision` prints the template of that revision.
        goes_on: |line| {
            is_revision(line)
                || line.starts_with([' ', '\t'])
                || ["Pod Template:", "REVISION", NO_HISTORY].iter().any(|it| line.starts_with(it))
        },
        counts: is_revision,
        format: "table",
        words: |_| phrase!("rollout history", "发布的历史"),
    },
    Shape {
        // Copied without its command, a remark is explained by the catalogue.
        begins: |look, context| is_remark(look.text(0)) && (context.command_seen || sentence_meaning(look.text(0)).is_none()),
        goes_on: is_remark,
        counts: |_| false,
        format: "table",
        words: |_| phrase!("a notice from kubectl", "kubectl 的提示"),
    },
    Shape {
        begins: |look, _| is_done(look.text(0)) || is_progress(look.text(0)),
        goes_on: |line| is_done(line) || is_progress(line) || is_notice(line) || is_pending_object(line) || is_reconciliation(line),
        counts: is_done,
        format: "table",
        words: |_| phrase!("results of kubectl changes", "kubectl 变更操作的结果"),
    },
]);

/// Verbs that report what was done to an object.
const DONE: &str = "created|configured|unchanged|deleted|force deleted|patched|edited|replaced|labeled|unlabeled|not \
labeled|annotated|scaled|exposed|autoscaled|restarted|rolled back|paused|resumed|skipped \
rollback|cordoned|uncordoned|already cordoned|already \
uncordoned|drained|evicted|tainted|untainted|modified|serverside-applied|pruned|approved|denied|condition \
met|successfully rolled out|env updated|image updated|resource requirements updated|serviceaccount updated|selector \
updated|subjects updated|data updated|reconciled|already paused|already resumed";

/// What may follow the verb.
const AFTER: &[&str] = &[" (", " from ", " with revision "];

/// Other output of the same commands, as signatures.
const PROGRESS: &str = "Waiting for … rollout to finish: |Waiting for rollout to finish: |Waiting for … to be ready...|Waiting for …rolling \
update to complete|Waiting for deployment spec update to be observed|statefulset rolling update complete |partitioned \
roll out complete: |waiting for statefulset |Waiting for partitioned roll out to finish: |Waiting for daemon set spec \
update to be observed|evicting pod |error when evicting pod|There are pending … to be drained|There are pending pods \
in node |Forwarding from … -> |Switched to context \"|Context \"…\" modified.|Context \"…\" created.|Cluster \"…\" \
set.|User \"…\" set.|Property \"…\" |deleted context … from |Now using project \"|Already on project \"|Edit \
cancelled, no changes made|warning: deleting cluster-scoped resources|warning: Immediate deletion does not wait|Waiting for \
statefulset spec update to be observed|Context \"…\" renamed to |deleted user … from |deleted cluster … from |Starting to serve on ";

/// What `cp`, `run`, `attach` and `debug` print while they work. Source: their packages in kubectl's `pkg/cmd`.
const REMARKS: &str = "tar: Removing leading |tar: removing leading |tar: …: file changed as we read it|tar: …: socket ignored|tar: Exiting \
with failure status|tar: error exit delayed from|warning: skipping symlink: |warning: file … is outside target destination|Resuming copy at \
# bytes|All commands and output from this session will be recorded|Session ended, |warning: couldn't attach to pod/|warning: couldn't fetch \
pre-attach logs|--profile=legacy is deprecated";

const NO_HISTORY: &str = "No rollout history found.";

/// The text after the object at the start of a line: `pod "web-1" …`, `deployment.apps/web …`.
fn object(line: &str) -> Option<&str> {
    let is_kind = |kind: &str| {
        kind.starts_with(|c: char| c.is_ascii_lowercase())
            && kind.chars().all(|c| c.is_ascii_lowercase() || c.is_ascii_digit() || "-. ".contains(c))
    };
    let quoted = line.split_once('"').and_then(|(kind, rest)| Some((kind.strip_suffix(' ')?, rest)));
    let (kind, name, rest) = match quoted {
        Some((kind, rest)) if is_kind(kind) => rest.split_once('"').map(|(name, rest)| (kind, name, rest))?,
        _ => {
            let (object, rest) = line.split_once(' ').unwrap_or((line, ""));
            object.split_once('/').map(|(kind, name)| (kind, name, rest))?
        }
    };
    let named = !name.is_empty() && !name.contains([' ', '/']);
    (named && is_kind(kind)).then_some(rest.trim_start())
}

/// Kind and name of the object that a line reports as deleted.
pub(crate) fn deleted(line: &str) -> Option<(&str, &str)> {
    let line = line.trim();
    let outcome = object(line)?;
    let (kind, name) = line.strip_suffix(outcome)?.trim_end().split_once([' ', '/'])?;
    outcome.split(" from ").next()?.ends_with("deleted").then_some((kind, name.trim_matches('"')))
}

/// Signature, kind and name of a success that a waiting command reports: `pod/web-1 evicted`, `node/node-a drained`.
/// Source: kubernetes/kubectl, `pkg/polymorphichelpers/rollout_status.go`. A StatefulSet's line names no object.
pub(super) fn awaited_success(line: &str) -> Option<(&'static str, &str, &str)> {
    let line = line.trim();
    if line.starts_with("statefulset rolling update complete ") || line.starts_with("partitioned roll out complete: ") {
        return Some((WAIT_DONE, "statefulset", ""));
    }
    let outcome = object(line)?;
    let object = line.strip_suffix(outcome)?.trim_end();
    let (kind, name) = object.split_once(" \"").or_else(|| object.split_once('/'))?;
    let signature = match (kind, outcome) {
        ("pod", "evicted") => "eviction-done",
        // Some releases report the node as evicted.
        ("node", "drained" | "evicted") => DRAIN_DONE,
        (_, "successfully rolled out") => ROLLOUT_DONE,
        (_, "condition met") => WAIT_DONE,
        _ => return None,
    };
    Some((signature, kind, name.trim_matches('"')))
}

/// Whether a line reports that something was done to an object.
fn is_done(line: &str) -> bool {
    let Some(outcome) = object(line.trim()) else { return false };
    let fits =
        |word: &str| outcome.strip_prefix(word).is_some_and(|rest| rest.is_empty() || AFTER.iter().any(|after| rest.starts_with(after)));
    DONE.split('|').any(fits)
}

/// Whether a line only names an object that is still to be handled.
fn is_pending_object(line: &str) -> bool {
    let name = line.trim();
    !name.is_empty() && !name.contains(' ') && (name.contains('/') || line.starts_with(' '))
}

fn is_revision(line: &str) -> bool {
    line.starts_with(|c: char| c.is_ascii_digit())
}

fn is_remark(line: &str) -> bool {
    // The first character rules out nearly every line.
    line.starts_with(['t', 'w', 'R', 'A', 'S', '-']) && REMARKS.split('|').any(|sign| matches_sign(sign, line))
}

/// Whether a line is one of the details that `auth reconcile` prints below an object.
fn is_reconciliation(line: &str) -> bool {
    ["reconciliation required ", "missing …added:", "extra …removed:", "{Verbs:", "{Kind:"].iter().any(|sign| matches_sign(sign, line))
}

fn is_progress(line: &str) -> bool {
    PROGRESS.split('|').any(|sign| matches_sign(sign, line))
}

/// Whether a list of revisions starts here, or the template of one, which `rollout undo --dry-run` also prints.
pub(super) fn history(look: Lookahead<'_>) -> bool {
    let columns = || ["REVISION…CHANGE-CAUSE", "REVISION…STATUS…CAUSE", NO_HISTORY].iter().any(|sign| matches_sign(sign, look.text(1)));
    let is_template = |rest: &str| ["with revision #", "Pod Template:", "will roll back to "].iter().any(|it| rest.starts_with(it));
    object(look.text(0).trim()).is_some_and(|rest| rest.is_empty() && columns() || is_template(rest))
}
