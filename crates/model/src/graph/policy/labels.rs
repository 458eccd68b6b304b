//! Labels of which the text may show only some, and whether a selector matches them.

use std::collections::BTreeMap;

use crate::cluster::Cluster;
use crate::graph::policy::{Doubt, Match};
use crate::spec::{Form, Node, Selector, is_placeholder};

#[derive(Clone, Debug, Default)]
pub(super) struct Labels<'a> {
    pub known: BTreeMap<&'a str, &'a str>,
    /// Whether there are no others.
    pub is_complete: bool,
}

impl<'a> Labels<'a> {
    pub(super) fn new(pairs: impl IntoIterator<Item = (&'a str, &'a str)>, is_complete: bool) -> Self {
        let (unknown, known): (Vec<_>, Vec<_>) = pairs.into_iter().partition(|(key, value)| is_placeholder(key) || is_placeholder(value));
        Self { known: known.into_iter().collect(), is_complete: is_complete && unknown.is_empty() }
    }

    pub(super) fn of_map(map: Option<&'a Node>, is_complete: bool) -> Self {
        let pairs = map.into_iter().flat_map(Node::children).filter_map(|it| Some((it.key.as_str(), it.text()?)));
        Self::new(pairs, is_complete && !map.is_some_and(Node::has_placeholder))
    }

    /// The API server gives every namespace a label with its name.
    pub(super) fn of_namespace(cluster: &'a Cluster, name: Option<&'a str>) -> Self {
        let Some(name) = name.filter(|it| !is_placeholder(it)) else { return Self::default() };
        let spec = cluster.graph.named("Namespace", name).first();
        let mut labels = Self::of_map(spec.and_then(|it| it.labels()), spec.is_some_and(|it| it.form > Form::Row && !it.is_partial));
        labels.known.insert("kubernetes.io/metadata.name", name);
        labels
    }

    /// Whether a selector matches. A requirement on a label that the text does not show is answered with `doubt`.
    pub(super) fn compare(&self, selector: &Node, doubt: Doubt) -> Match {
        if selector.has_placeholder() {
            return Match::Maybe(Doubt::Rules);
        }
        let requirement = |key: &str, alone: Selector<'_>| {
            let is_shown = self.known.contains_key(key) || self.is_complete && !is_added_label(key);
            if is_shown { Match::from(alone.matches(&|key| self.known.get(key).copied())) } else { Match::Maybe(doubt) }
        };
        let Selector { pairs, expressions } = Selector::new(selector);
        let pairs = pairs.into_iter().map(|it| requirement(&it.key, Selector { pairs: vec![it], expressions: Vec::new() }));
        let expressions = expressions
            .into_iter()
            .map(|it| requirement(it.text_at("key").unwrap_or_default(), Selector { pairs: Vec::new(), expressions: vec![it] }));
        pairs.chain(expressions).min().unwrap_or(Match::Yes)
    }
}

/// The labels that a pod template must have to match a selector.
pub(super) fn required_labels(selector: Option<&Node>) -> impl Iterator<Item = (&str, &str)> {
    let selector = selector.filter(|it| !it.has_placeholder()).map_or_default(Selector::new);
    selector.pairs.into_iter().filter(|it| !is_added_label(&it.key)).filter_map(|it| Some((it.key.as_str(), it.text()?)))
}

/// Whether a controller adds this label to the pods that it creates, so that their template lacks it.
fn is_added_label(key: &str) -> bool {
    let prefixes = ["statefulset.kubernetes.io/", "apps.kubernetes.io/", "batch.kubernetes.io/"];
    key.ends_with("-hash") || key == "job-name" || prefixes.iter().any(|it| key.starts_with(it))
}
