//! Finds the workloads that a selector may match, without comparing it with each. A namespace can have thousands of both.

use std::collections::BTreeMap;
use std::ops::Bound;

use crate::cluster::Other;
use crate::spec::Selector;

/// The labels of a workload's pods, read once for any number of selectors.
pub struct Template<'a> {
    pub workload: &'a Other,
    labels: Option<Vec<(&'a str, &'a str)>>,
    is_complete: bool,
}

impl<'a> Template<'a> {
    pub(crate) fn of(workload: &'a Other) -> Self {
        let template = workload.labels_at("spec.template.metadata.labels");
        let is_complete = template.is_some();
        // The workload's own selector has some of the labels.
        let labels = template.or_else(|| workload.labels_at("spec.selector")).map(|(labels, _)| labels);
        Self { workload, labels, is_complete }
    }

    /// Whether a selector matches it; `None` if too few of its labels are known.
    pub fn matches(&self, selector: &Selector<'_>) -> Option<bool> {
        let labels = self.labels.as_ref()?;
        let label = |key: &str| labels.iter().find(|(own, _)| *own == key).map(|(_, value)| *value);
        if self.is_complete { Some(selector.matches(&label)) } else { selector.matches_partial(&label) }
    }
}

/// The templates of some workloads. The lists hold positions in `all`, ascending.
#[derive(Default)]
pub struct Templates<'a> {
    all: Vec<Template<'a>>,
    by_name: BTreeMap<&'a str, Vec<usize>>,
    by_label: BTreeMap<&'a str, BTreeMap<&'a str, Vec<usize>>>,
    /// Those of which only some labels are known, by the keys of these.
    incomplete: BTreeMap<Vec<&'a str>, Vec<usize>>,
}

impl<'a> Templates<'a> {
    pub fn new(workloads: impl IntoIterator<Item = &'a Other>) -> Self {
        let mut index = Self::default();
        for (at, template) in workloads.into_iter().map(Template::of).enumerate() {
            index.by_name.entry(&template.workload.id.name).or_default().push(at);
            let labels = template.labels.as_deref().unwrap_or_default();
            for (key, value) in labels {
                index.by_label.entry(key).or_default().entry(value).or_default().push(at);
            }
            if !template.is_complete {
                index.incomplete.entry(labels.iter().map(|(key, _)| *key).collect()).or_default().push(at);
            }
            index.all.push(template);
        }
        index
    }

    /// The first one that a Service's selector is known to match.
    pub fn first_selected(&self, selector: &Selector<'_>) -> Option<&Template<'a>> {
        let (_, labelled) = self.rarest_label(selector)?;
        self.at(labelled).find(|template| template.matches(selector) == Some(true))
    }

    /// Whether a Service's selector may match one. An unknown selector may match any.
    pub(crate) fn may_select_any(&self, selector: Option<&Selector<'_>>) -> bool {
        let Some((selector, (key, labelled))) = selector.and_then(|selector| Some((selector, self.rarest_label(selector)?))) else {
            return !self.all.is_empty();
        };
        let without_key = self.incomplete.iter().filter(|(keys, _)| !keys.contains(&key)).flat_map(|(_, places)| self.at(places));
        self.at(labelled).chain(without_key).any(|template| template.matches(selector) != Some(false))
    }

    /// Those whose names begin with `prefix`, by name.
    pub fn starting<'s>(&'s self, prefix: &'s str) -> impl Iterator<Item = &'s Template<'a>> {
        let later = self.by_name.range::<str, _>((Bound::Included(prefix), Bound::Unbounded));
        later.take_while(move |(name, _)| name.starts_with(prefix)).flat_map(|(_, places)| self.at(places))
    }

    pub fn named(&self, name: &str) -> Option<&Template<'a>> {
        self.at(self.by_name.get(name)?).next()
    }

    /// The key of the selector's label that the fewest templates have, and these templates.
    fn rarest_label<'s>(&self, selector: &Selector<'s>) -> Option<(&'s str, &[usize])> {
        let having = |key: &str, value: Option<&str>| self.by_label.get(key)?.get(value?).map(Vec::as_slice);
        let labels = selector.pairs.iter().map(|pair| (pair.key.as_str(), having(&pair.key, pair.text()).unwrap_or_default()));
        labels.min_by_key(|(_, places)| places.len())
    }

    fn at<'s>(&'s self, places: &'s [usize]) -> impl Iterator<Item = &'s Template<'a>> {
        places.iter().filter_map(|at| self.all.get(*at))
    }
}
