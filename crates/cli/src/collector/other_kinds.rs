//! Adds the states of the custom resources that the other lists leave out. The collection is complete without them.

use std::time::Duration;

use porthole_base::i18n::Phrase;
use porthole_base::phrase;
use porthole_model::remarks::unread_kinds_remark;
use porthole_session::collect::other_kinds::{OtherKinds, kept_states, other_kinds};
use porthole_session::collect::query::{Namespaces, Query};

use super::kubectl::Kubectl;
use crate::progress::now;

/// No further batch is started after this time.
const TIME_BUDGET: Duration = Duration::from_secs(30);
/// The whole outputs of a batch are in memory together.
const BATCH_SIZE: usize = 12;

/// Records each list that has objects, and names the kinds that were not read.
pub(crate) fn list_states(kubectl: &mut Kubectl<'_>, served: &str, namespaces: &Namespaces) -> Result<(), Phrase> {
    let OtherKinds { queries, left_out } = other_kinds(served, namespaces);
    let deadline = now() + TIME_BUDGET;
    let mut unread = Vec::new();
    for batch in queries.chunks(BATCH_SIZE) {
        let (kinds, queries): (Vec<String>, Vec<Query>) = batch.iter().cloned().unzip();
        if kubectl.stop.is_some() || now() > deadline {
            unread.extend(kinds);
            continue;
        }
        for ((kind, query), output) in kinds.into_iter().zip(&queries).zip(kubectl.peek(&queries)?) {
            match kept_states(&output) {
                Some(states) if states.is_empty() => {}
                Some(states) => kubectl.transcript.add(&kubectl.client.line(query), &states, b""),
                None => unread.push(kind),
            }
        }
    }
    unread.extend(left_out);
    let command = kubectl.client.line(&Query::ApiResources);
    if !unread.is_empty() {
        kubectl.transcript.add(&command, unread_kinds_remark(&unread).as_bytes(), b"");
        kubectl.notice(&phrase!("custom kinds not read: {kinds}", "未读取的自定义资源类型：{kinds}", kinds = unread.join(", ")));
    }
    // Only an interrupt stops the collection here. The logs are then missing too.
    if kubectl.stop.is_some() {
        kubectl.transcript.add_gap(&command, "interrupted");
    }
    Ok(())
}
