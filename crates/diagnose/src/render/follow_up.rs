//! What a follow-up needs: the commands that widen a search, and the commands that were already run on nodes.

use std::collections::BTreeSet;

use porthole_base::kind::Kind;
use porthole_base::phrase;
use porthole_model::cluster::Cluster;
use porthole_model::identity::node_of_host;

use crate::command::command;
use crate::families::survey;
use crate::render::missing_input::application_pod;
use crate::result::finding::Step;
use crate::wording::Worded;

/// The overviews that the text lacks. Empty unless the text shows that kubectl works.
pub(super) fn wider_search(cluster: &Cluster) -> Vec<Step> {
    let scope = &cluster.scope;
    if !cluster.shows_state() && scope.listings.is_empty() || !scope.dumps.is_empty() {
        return Vec::new();
    }
    let overviews = [
        (
            scope.listings.iter().any(|it| it.kind == Kind::Node),
            command!("kubectl get nodes -o wide"),
            phrase!("whether a node is NotReady or cordoned", "是否有节点处于 NotReady 或不可调度状态"),
        ),
        (
            scope.covers_all(&Kind::Event),
            command!("kubectl get events -A --sort-by=.metadata.creationTimestamp"),
            phrase!("warnings for other objects around the same time", "同一时间其他对象的警告"),
        ),
        (
            scope.covers_all(&Kind::Pod),
            command!("kubectl get pods -A -o wide"),
            phrase!("whether other pods are also failing, and on which nodes", "是否还有其他 Pod 故障，以及它们所在的节点"),
        ),
    ];
    let missing = overviews.into_iter().filter(|(is_shown, ..)| !is_shown);
    let changes = application_pod(cluster).and_then(|pod| survey::objects(cluster, pod));
    let suggestions = changes.into_iter().chain(missing.map(|(_, command, purpose)| command.suggest(purpose.wording())));
    suggestions.filter_map(|suggestion| suggestion.fitted(cluster, None)).collect()
}

/// The typed commands of other programs than kubectl, each with the node in its prompt.
pub(super) fn shell_commands(cluster: &Cluster) -> Vec<(Option<String>, String)> {
    let typed = cluster.provenance.origins.iter().filter(|it| !it.command.is_empty() && !it.typed.is_kubectl());
    let distinct: BTreeSet<(Option<&str>, &str)> = typed.map(|it| (it.host.as_deref(), it.command.as_str())).collect();
    distinct.into_iter().map(|(host, command)| (node_of_host(cluster, host).map(str::to_owned), command.to_owned())).collect()
}
