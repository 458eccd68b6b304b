//! Logs, recognised by `kubectl logs`, a dump, the file name or the shape of their lines.
//!
//! ```text
//! ==== START logs for container etcd of pod kube-system/etcd-node-1 ====
//! {"level":"warn","ts":"2026-11-23T19:55:38.1Z","caller":"etcdserver/util.go:170","msg":"apply request took too long", …}
//! ==== END logs for container etcd of pod kube-system/etcd-node-1 ====
//! ```

use crate::ingest::window::Lookahead;
use crate::parse::format::{Context, Format, Opened};
use crate::parse::log::begin::{LogEvidence, detect_log};
use crate::parse::log::containers::{ContainerLogs, PrefixedLogs, container_in_prefix};
use crate::parse::log::reading::LogReading;

pub(crate) const FORMAT: Log = Log;

/// The entry in `formats!`.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Log;

impl Format for Log {
    fn matches(&self, look: Lookahead<'_>, context: &Context) -> bool {
        detect_log(look, context).is_some()
    }

    fn open(&self, look: Lookahead<'_>, context: &Context) -> Opened {
        let how = detect_log(look, context).unwrap_or(LogEvidence::Shape);
        if how != LogEvidence::Block && (context.typed.command.has("prefix") || container_in_prefix(look.text(0)).is_some()) {
            return Opened::Lines(Box::new(PrefixedLogs { how, context: context.clone(), logs: ContainerLogs::default() }));
        }
        Opened::Lines(Box::new(LogReading::new(how, look, context)))
    }
}
