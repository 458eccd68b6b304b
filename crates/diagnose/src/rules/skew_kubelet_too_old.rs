//! A kubelet is older than the API server supports. Source: kubernetes.io, "Version Skew Policy": three minor releases from 1.28 on, two before.

use crate::families::name_list::name_list;
use crate::families::version_skew::{kubelets, server};
use crate::prelude::*;
use crate::texts::rules_skew_kubelet_too_old as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "kubectl version; kubectl get nodes",
    depth: Depth::Cause,
    site: &[Site::Kubelet],
    check: |input| finding(input).into_iter().collect(),
    ..Rule::DEFAULT
};

fn finding(cluster: &Cluster) -> Option<Candidate> {
    let (version, own) = server(cluster)?;
    let most = if own >= 28 { 3 } else { 2 };
    let (nodes, evidence) = kubelets(cluster, version, &|it| it + most < own)?;
    let which = name_list(nodes.iter().map(|node| node.id.name.as_str()));
    Some(
        Candidate::warning(say!(title, which, version = version.value))
            .also(nodes.iter().map(|node| node.id.clone()).collect())
            .why(say!(why))
            .fix(say!(fix))
            .run(command!("kubectl get nodes -o wide; kubectl version").suggest(say!(shows)))
            .proof(evidence),
    )
}
