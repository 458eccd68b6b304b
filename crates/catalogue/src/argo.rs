//! The grammar of Argo CD's events about an Application. Source: argoproj/argo-cd, `controller/appcontroller.go`.

/// What happened to an Application.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SyncEvent<'a> {
    /// A sync to this revision succeeded.
    Synced(&'a str),
    /// The Application was in sync, and now differs from its repository.
    Drifted,
}

/// Reads the message of an event.
pub fn sync_event(message: &str) -> Option<SyncEvent<'_>> {
    if let Some(operation) = message.strip_prefix("Sync operation to ") {
        return operation.strip_suffix(" succeeded").map(SyncEvent::Synced);
    }
    let (from, to) = message.split_once("Updated sync status: ")?.1.split_once(" -> ")?;
    (from == "Synced" && to.trim_end() == "OutOfSync").then_some(SyncEvent::Drifted)
}
