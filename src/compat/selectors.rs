//! The released functions that compare one selector at a time. They forward to `Selector`.

use crate::base::span::Span;
use crate::model::cluster::{Cluster, Other};
use crate::model::pod::Pod;
use crate::model::query::services::{may_select_any, stopped_beside};
use crate::model::query::templates::Template;
use crate::model::spec::{Content, Node, Selector};

/// Whether a pod has all the labels.
#[deprecated(note = "compare with `Pod::labels`")]
pub fn matches(pod: &Pod, selector: &[(&str, &str)]) -> bool {
    Selector::new(&node(selector)).matches(&|key| pod.labels.get(key).map(String::as_str))
}

/// Whether a selector matches the pods of a workload; `None` if too few of their labels are known.
#[deprecated(note = "compare with the labels in `Other::fields`")]
pub fn selects_workload(selector: &[(&str, &str)], workload: &Other) -> Option<bool> {
    Template::of(workload).matches(&Selector::new(&node(selector)))
}

/// Whether a workload that the Service may select is scaled to 0.
#[deprecated(note = "use `workloads_beside` and `is_zero`")]
pub fn scaled_to_zero(cluster: &Cluster, service: &Other) -> bool {
    may_select_any(cluster, service, &stopped_beside(cluster, service))
}

fn node(pairs: &[(&str, &str)]) -> Node {
    let labels = pairs.iter().map(|(key, value)| Node::new(*key, Span::default(), Content::Text((*value).to_owned())));
    Node::new("", Span::default(), Content::Map(labels.collect()))
}
