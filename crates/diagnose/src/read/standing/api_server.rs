//! The restart of an API server makes its healthy clients fail for a moment. Those errors end with it.

use porthole_catalogue::schema::Site;
use porthole_model::cluster::Cluster;
use porthole_model::component::Role;
use porthole_model::graph::Address;

use crate::read::standing::calls::calls;
use crate::read::standing::{RECENT_SECS, Resolution, Standing};
use crate::read::{Message, Record};

/// The default of `--secure-port`.
const PORT: u16 = 6443;
/// A client that still fails says so again within this time.
const MIN_READY_SECS: i64 = RECENT_SECS / 2;

pub(in crate::read) fn resolve_errors_of_restart(cluster: &Cluster, messages: &mut [Message<'_>]) {
    let Some(now) = &cluster.now else { return };
    let servers = cluster.pods_of(Role::ApiServer).filter(|pod| pod.is_ready() == Some(true));
    let ready_since = servers.filter_map(|pod| pod.conditions.get("Ready")?.value.since);
    let Some(returned) = ready_since.filter(|since| now.value.0 - since.0 >= MIN_READY_SECS).max() else { return };
    for message in messages.iter_mut().filter(|message| message.standing == Standing::Recurring && calls_api_server(message)) {
        let last = match message.record {
            Record::Log(fact) => fact.last,
            Record::Event(event) => event.last,
            Record::Other => None,
        };
        if last.is_some_and(|last| last <= returned) {
            (message.standing, message.harm, message.continues) = (Standing::Resolved(Resolution::Succeeded), None, false);
        }
    }
}

fn calls_api_server(message: &Message<'_>) -> bool {
    calls(message, Site::ApiServer) || Address::all_in(message.statement.text).any(|address| address.port == Some(PORT))
}
