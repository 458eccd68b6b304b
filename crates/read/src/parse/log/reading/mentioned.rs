//! Turns the addresses and migrations that a log line names into records.

use porthole_base::span::Span;

use crate::parse::format::Sink;
use crate::parse::log::access::{Request, haproxy_words};
use crate::parse::log::line::{Body, Line};
use crate::parse::log::listener::listener;
use crate::parse::log::mentions::{Topic, topics};
use crate::parse::log::peer::{Peer, addressed, called, is_private};
use crate::parse::log::reading::LogReading;
use crate::parse::log::timing::clock_of;
use crate::parse::record::{Level, Record};

/// Programs log their connections when they start. Later lines are not searched unless they report a problem.
const MAX_STARTUP_LINES: u32 = 200;
/// Maximum number of distinct peers of each kind in one log.
const MAX_PEERS: usize = 32;

/// The peers of a log that have produced a record. Many clients cannot displace a host that the program calls.
#[derive(Default)]
pub(super) struct SeenPeers {
    called: Vec<String>,
    named: Vec<String>,
    clients: Vec<String>,
}

impl SeenPeers {
    /// Returns whether the peer is new, and there was room for it.
    fn insert(&mut self, peer: Peer<'_>) -> bool {
        let (known, name) = match peer {
            Peer::Called(address) => (&mut self.called, address),
            Peer::Named(name, _) | Peer::Backend(name, _) => (&mut self.named, name),
            Peer::Client(ip) => (&mut self.clients, ip),
        };
        let is_new = known.len() < MAX_PEERS && known.iter().all(|other| other != name);
        if is_new {
            known.push(name.to_owned());
        }
        is_new
    }
}

impl LogReading {
    pub(super) fn emit_mentions(
        &mut self,
        text: &str,
        line: &Line<'_>,
        request: Option<Request<'_>>,
        level: Level,
        span: Span,
        sink: &mut dyn Sink,
    ) {
        let (of, is_starting) = (self.owner.owner_of(line), self.rows <= MAX_STARTUP_LINES);
        if !is_starting && level < Level::Warning {
            return;
        }
        let topics = topics(line.rest);
        if of.name.is_some() {
            let called = if topics.contains(&Topic::Peer) { called(line.rest) } else { None };
            for peer in called.into_iter().chain(other_peers(line, request)) {
                if self.peers.insert(peer) {
                    sink.record(Record::LogPeer(of, peer, clock_of(text, line), span));
                }
            }
        }
        if of.name.is_some()
            && is_starting
            && level < Level::Error
            && topics.contains(&Topic::Listener)
            && let Some((ip, port)) = listener(line.rest)
        {
            sink.record(Record::LogListener(of, ip, port, span));
        }
        if is_starting && topics.contains(&Topic::Migration) {
            sink.record(Record::LogMigration(of, span));
        }
    }
}

/// The peers that a line shows without saying that its program connects.
fn other_peers<'a>(line: &Line<'a>, request: Option<Request<'a>>) -> Vec<Peer<'a>> {
    if let Some((backend, server, _)) = line.rest.split('"').next().and_then(haproxy_words) {
        return vec![Peer::Backend(backend, server)];
    }
    match request {
        // The hosts in a request are those that its client has sent.
        Some(request) if !request.is_probe && is_private(request.client) => vec![Peer::Client(request.client)],
        // Controllers log the addresses of the objects that they manage.
        None if line.body != Body::Klog => addressed(line.rest),
        _ => Vec::new(),
    }
}
