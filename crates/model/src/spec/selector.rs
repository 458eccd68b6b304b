//! Label selectors. Source: k8s.io/apimachinery, `labels.Requirement`.

use std::cmp::Ordering;
use std::fmt;

use crate::spec::Node;

/// A label selector. One without requirements selects everything.
#[derive(Clone, Debug, Default)]
pub struct Selector<'a> {
    /// Labels that must have a value, one node each.
    pub pairs: Vec<&'a Node>,
    /// The items of `matchExpressions`.
    pub expressions: Vec<&'a Node>,
}

impl<'a> Selector<'a> {
    /// Reads either form: a plain map of labels, as a Service has, or `matchLabels` and `matchExpressions`.
    pub fn new(node: &'a Node) -> Self {
        let plain = node.children().iter().filter(|it| it.text().is_some());
        Self { pairs: plain.chain(node.select("matchLabels.*")).collect(), expressions: node.select("matchExpressions.*") }
    }

    pub fn is_empty(&self) -> bool {
        self.pairs.is_empty() && self.expressions.is_empty()
    }

    /// Whether it selects an object whose labels `label` looks up.
    pub fn matches<'l>(&self, label: &dyn Fn(&str) -> Option<&'l str>) -> bool {
        self.pairs.iter().all(|pair| label(&pair.key) == pair.text())
            && self.expressions.iter().all(|expression| {
                let value = label(expression.text_at("key").unwrap_or_default());
                let listed: Vec<&str> = expression.select("values.*").into_iter().filter_map(Node::text).collect();
                meets(value, expression.text_at("operator").unwrap_or_default(), &listed)
            })
    }

    /// Like [`Self::matches`] if only some labels are known; `None` if the result depends on the others.
    pub(crate) fn matches_partial<'l>(&self, label: &dyn Fn(&str) -> Option<&'l str>) -> Option<bool> {
        if self.pairs.iter().any(|pair| label(&pair.key).is_some_and(|it| Some(it) != pair.text())) {
            return Some(false);
        }
        (self.expressions.is_empty() && self.matches(label)).then_some(true)
    }

    /// Whether it selects an object with this map of labels.
    pub fn matches_node(&self, labels: Option<&Node>) -> bool {
        self.matches(&|key| labels?.get(key)?.text())
    }
}

impl fmt::Display for Selector<'_> {
    /// As `kubectl -l` takes it: `app=web,tier in (front,edge)`.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let pairs = self.pairs.iter().map(|it| format!("{}={}", it.key, it.text().unwrap_or_default()));
        let expressions = self.expressions.iter().map(|it| {
            let key = it.text_at("key").unwrap_or_default();
            let values = it.select("values.*").into_iter().filter_map(Node::text).collect::<Vec<_>>().join(",");
            match it.text_at("operator").unwrap_or_default() {
                "Exists" => key.to_owned(),
                "DoesNotExist" => format!("!{key}"),
                operator => format!("{key} {} ({values})", operator.to_ascii_lowercase()),
            }
        });
        f.write_str(&pairs.chain(expressions).collect::<Vec<_>>().join(","))
    }
}

/// Whether the value of a label meets one requirement. `Gt` and `Lt` compare whole numbers.
pub(crate) fn meets(value: Option<&str>, operator: &str, listed: &[&str]) -> bool {
    let is_listed = || value.is_some_and(|value| listed.contains(&value));
    let order = || Some(value?.parse::<i64>().ok()?.cmp(&listed.first()?.parse().ok()?));
    match operator {
        "In" => is_listed(),
        "NotIn" => !is_listed(),
        "Exists" => value.is_some(),
        "DoesNotExist" => value.is_none(),
        "Gt" => order() == Some(Ordering::Greater),
        "Lt" => order() == Some(Ordering::Less),
        _ => false,
    }
}
