//! A rule as the library shows it. The rules themselves use the type in `definition.rs`.

use crate::base::i18n::{Phrase, Text};
use crate::diagnose::finding::{Finding, Step};
use crate::model::cluster::Cluster;

#[doc(hidden)]
pub(crate) use crate::compat::explains::effects_of;
#[doc(hidden)]
pub use crate::compat::rules::prelude;

/// One rule. It only sees the cluster.
#[derive(Clone, Copy, Debug)]
pub struct Rule {
    /// The file name in `rules/`, in kebab-case, and the fixture folder in `tests/rules/`. Filled in by the list of rules.
    pub id: &'static str,
    /// What it finds, in one line.
    pub summary: Text,
    /// The outputs that can show it.
    pub needs: &'static str,
    /// All its findings. [`Rule::findings`] adds the id.
    pub check: fn(&Cluster) -> Vec<Finding>,
    /// Whether its findings are about hardening, not about faults.
    pub posture: bool,
    /// Some findings of other rules that its findings explain. A diagnosis derives further links from the objects.
    pub explains: &'static [Link],
    /// The impact and the alternative causes for an incident whose root is this rule's finding.
    pub story: fn(&Cluster, root: &Finding) -> Story,
}

impl Rule {
    /// Defaults for all fields.
    pub const DEFAULT: Self = Self {
        id: "",
        summary: Text::joined(""),
        needs: "",
        check: |_| Vec::new(),
        posture: false,
        explains: &[],
        story: |_, _| Story::default(),
    };

    /// Its findings in a cluster, with its id.
    pub fn findings(&self, cluster: &Cluster) -> Vec<Finding> {
        let mut found = (self.check)(cluster);
        for it in &mut found {
            self.id.clone_into(&mut it.rule);
        }
        found
    }
}

/// Why an effect follows from a cause; `None` if it does not.
pub type Because = fn(&Cluster, cause: &Finding, effect: &Finding) -> Option<Phrase>;

/// A causal link: the rule that declares it is the cause.
#[derive(Clone, Copy, Debug)]
pub struct Link {
    /// Id of the rule whose finding is the effect.
    pub effect: &'static str,
    pub because: Because,
}

/// What an incident says beyond its root finding.
#[derive(Clone, Debug, Default)]
pub struct Story {
    /// The impact, worst first.
    pub hit: Vec<Phrase>,
    /// What still works, and why.
    pub still_works: Vec<Phrase>,
    /// What one more failure would do.
    pub at_risk: Vec<Phrase>,
    /// Other causes that fit.
    pub alternatives: Vec<Phrase>,
    /// Commands that confirm the cause; the root's own steps if empty.
    pub settle: Vec<Step>,
}
