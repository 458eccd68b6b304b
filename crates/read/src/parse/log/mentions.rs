//! Finds out in one search which of the slower readers a log line is worth passing to.

use std::sync::LazyLock;

use porthole_base::strings::MIGRATION_WORDS;
use porthole_catalogue::literals::Literals;

use crate::parse::log::{listener, peer};

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Topic {
    Peer,
    Listener,
    Migration,
}

/// The topics of which a line has a word.
pub(super) fn topics(line: &str) -> Vec<Topic> {
    static MARKERS: LazyLock<(Vec<Topic>, Literals<'_>)> = LazyLock::new(|| {
        let of_peers = peer::markers().map(|word| (Topic::Peer, word));
        let others =
            listener::VERBS.map(|word| (Topic::Listener, word)).into_iter().chain(MIGRATION_WORDS.map(|word| (Topic::Migration, word)));
        let (topics, words): (Vec<Topic>, Vec<&str>) = of_peers.chain(others).unzip();
        (topics, Literals::new(words))
    });
    let (topics, words) = &*MARKERS;
    words.find_in(line).into_iter().filter_map(|at| topics.get(at).copied()).collect()
}
