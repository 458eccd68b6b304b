//! A pod requests an extended resource, such as a GPU, that no node offers.

use crate::families::pending::{Stuck, Verdict, Words, check};
use crate::prelude::*;
use crate::read::scheduler::{Reason, RefusalReason};
use crate::texts::rules_extended_resource_missing as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "kubectl describe pod …, kubectl describe nodes",
    depth: Depth::Cause,
    site: &[Site::Scheduler, Site::Node],
    check: |input| check(input, Verdict::NotOffered, words),
    ..Rule::DEFAULT
};

fn words(cluster: &Cluster, stuck: &Stuck<'_>) -> Words {
    let resource =
        stuck.refusal.of_kind(RefusalReason::Insufficient).filter_map(Reason::resource).find(|it| it.contains('/')).unwrap_or_default();
    let plugin = |pod: &&Pod| pod.id.name.contains("device-plugin");
    let why = match cluster.pods.values().find(plugin) {
        Some(pod) => say!(why_device_plugin_exists, resource, name = pod.id.name),
        None => say!(why_device_plugin_none, resource),
    };
    Words { tail: say!(title, resource), why, fix: say!(fix), next: vec![command!("kubectl get daemonsets -A").suggest(say!(shows))] }
}
