//! Where the API servers store the cluster's state, and how to restore it.

use porthole_base::i18n::Phrase;
use porthole_base::phrase;
use porthole_model::topology::EtcdLayout;

use crate::whatif::situation::Situation;

/// The kind of datastore.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Datastore {
    /// etcd on the control-plane nodes.
    Etcd,
    /// `SQLite` or an external database, on a k3s server without the etcd role. Source: docs.k3s.io, "Backup and Restore".
    Sql,
    /// A datastore on other machines, or one that the paste does not show.
    Other,
}

impl Datastore {
    /// The datastore of this cluster.
    pub(crate) fn of(s: &Situation<'_>) -> Self {
        let cluster = s.known.cluster;
        let has_role = cluster.nodes.values().any(|it| it.roles.contains("etcd"));
        let is_k3s = cluster.distribution.as_ref().is_some_and(|it| it.value == "k3s");
        if has_role || s.control.quorum.is_some() || cluster.topology.etcd == EtcdLayout::Stacked {
            Self::Etcd
        } else if is_k3s {
            Self::Sql
        } else {
            Self::Other
        }
    }

    /// Why nothing works without it.
    pub(crate) fn rule(self) -> Phrase {
        if self == Self::Etcd {
            phrase!(
                "API servers store all state in etcd, which accepts writes only while a majority of its members is available.",
                "API Server 把所有状态保存在 etcd 中，而 etcd 只在过半数成员可用时接受写入。"
            )
        } else {
            phrase!("Every change needs an API server and its datastore.", "任何更改都需要 API Server 及其数据存储。")
        }
    }

    /// How to recover from the loss of these nodes.
    pub(crate) fn recovery(self, nodes: &str) -> Phrase {
        match self {
            Self::Etcd => phrase!(
                "Bring {nodes} back. If the disks are lost, restore etcd from a snapshot.",
                "恢复 {nodes}。如果磁盘已丢失，则从快照恢复 etcd。",
                nodes = nodes
            ),
            Self::Sql => phrase!(
                "Bring {nodes} back. If the disk is lost, restore `token` and, with SQLite, `db` in /var/lib/rancher/k3s/server from a backup.",
                "恢复 {nodes}。如果磁盘已丢失，则从备份恢复 /var/lib/rancher/k3s/server 中的 `token`；使用 SQLite 时还要恢复 `db`。",
                nodes = nodes
            ),
            Self::Other => phrase!(
                "Bring {nodes} back. If the datastore was on a lost disk, restore it from a backup.",
                "恢复 {nodes}。如果数据存储位于已丢失的磁盘上，则从备份恢复。",
                nodes = nodes
            ),
        }
    }
}
