//! The briefing, hints and solution of a drill, for the author's preview and for the page that plays it.

use porthole_base::i18n::Phrase;
use porthole_base::kind::Kind;
use porthole_base::order::SharedSort;
use porthole_model::query::workload::workload_name;
use porthole_share::quotes::Quote;
use serde::{Deserialize, Serialize};

use crate::drill::Drill;
use crate::drill::exercise::{Briefing, Exercise, Judgement, Solution};

/// Everything that the page needs to play a drill, except for command output.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Sheet {
    /// The introduction shown to the trainee.
    pub briefing: Briefing,
    /// The hints, from vague to specific.
    pub hints: Vec<Phrase>,
    /// The judgement for each choice in the briefing.
    pub judgements: Vec<Judgement>,
    /// Names that are accepted as the location of the fault; empty if the trainee is not asked for one.
    pub places: Vec<String>,
    pub solution: Solution,
}

impl Sheet {
    pub fn new(of: &Exercise) -> Self {
        let briefing = of.briefing();
        let judgements = (0..briefing.choices.len()).map(|it| of.judge(it)).collect();
        Self { briefing, hints: of.hints(), judgements, places: of.places(), solution: of.solution() }
    }

    /// Whether the input names the faulty object: `web`, `pod/web-1`, `deployment web -n shop`.
    pub fn is_place(&self, typed: &str) -> bool {
        names(typed).any(|it| self.places.contains(&it))
    }

    /// Whether the input has names, none of which is a prefix of a correct one.
    pub fn is_elsewhere(&self, typed: &str) -> bool {
        names(typed).count() > 0 && !names(typed).any(|it| self.places.iter().any(|place| place.starts_with(&it)))
    }
}

/// The words of an answer that may be names, skipping flags and kinds.
fn names(typed: &str) -> impl Iterator<Item = String> {
    let words = typed.split(|c: char| c.is_whitespace() || matches!(c, '/' | ',' | '`'));
    words.filter(|it| !it.is_empty() && !it.starts_with('-') && matches!(Kind::parse(it), Kind::Other(_))).map(str::to_lowercase)
}

impl Exercise {
    /// The names of the faulty objects. A missing Secret is not in the cluster, so names are also taken from the finding's title.
    fn places(&self) -> Vec<String> {
        let Some(root) = self.root().filter(|it| it.subject.kind != Kind::Cluster) else { return Vec::new() };
        // Objects of the same kind share the fault; objects of other kinds are only affected by it.
        let objects = root.objects().filter(|it| it.kind == root.subject.kind);
        let workloads = objects.clone().filter_map(|id| self.report().cluster.pods.get(id)).map(workload_name);
        let words = |text: &str| {
            let pieces = text.split(|c: char| !c.is_ascii_alphanumeric() && !matches!(c, '-' | '.'));
            pieces.map(|it| it.trim_matches('.').to_owned()).filter(|it| it.len() > 1).collect::<Vec<_>>()
        };
        // Names are lower case and appear in both translations of the title.
        let both = words(&root.title.zh);
        let is_name = |it: &String| both.contains(it) && it.chars().any(|c| c.is_ascii_lowercase()) && *it == it.to_lowercase();
        let titled = words(&root.title.en).into_iter().filter(is_name);
        let mut all: Vec<String> = objects.map(|it| it.name.as_str()).chain(workloads).map(str::to_lowercase).chain(titled).collect();
        all.order();
        all.dedup();
        // Do not ask for a name that the briefing already gives away.
        let revealed = words(&self.briefing().situation.en);
        if all.iter().any(|it| revealed.contains(it)) { Vec::new() } else { all }
    }
}

/// The result of opening a drill.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Opened {
    /// Why the drill cannot be played.
    pub flaw: Option<Phrase>,
    /// Set if the drill can be played.
    pub sheet: Option<Sheet>,
}

impl Opened {
    /// The result for a drill that cannot be played.
    pub fn flawed(why: Phrase) -> Self {
        Self { flaw: Some(why), sheet: None }
    }
}

/// A new drill, ready to share.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Made {
    /// The link payload.
    pub payload: String,
    /// The preview for the author.
    pub sheet: Sheet,
    /// What the author reviews.
    pub quotes: Vec<Quote>,
}

impl Made {
    /// Encodes a drill. A non-empty `question` replaces its situation.
    pub fn new(mut drill: Drill, question: &str) -> Self {
        if !question.trim().is_empty() {
            let own = question.trim().to_owned();
            drill.situation = Some(Phrase { en: own.clone(), zh: own });
        }
        Self { payload: drill.link(), sheet: Sheet::new(&Exercise::new(drill)), quotes: Vec::new() }
    }
}
