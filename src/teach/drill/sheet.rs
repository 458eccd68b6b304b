//! All that is said about a drill beside the answers to commands: to its maker, who checks it before it is sent, and to the page that plays it.

use serde::{Deserialize, Serialize};

use crate::base::i18n::Phrase;
use crate::base::kind::Kind;
use crate::model::query::workload::workload_name;
use crate::teach::drill::Drill;
use crate::teach::drill::exercise::{Briefing, Exercise, Judgement, Solution};

/// See the module.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Sheet {
    /// What the trainee is told at first.
    pub briefing: Briefing,
    /// Each hint tells more than the one before.
    pub hints: Vec<Phrase>,
    /// What is said to each choice of the briefing.
    pub judgements: Vec<Judgement>,
    /// The names that say where the fault is; none if it is no object's.
    pub places: Vec<String>,
    /// The solution.
    pub solution: Solution,
}

impl Sheet {
    /// That of an exercise.
    pub fn new(of: &Exercise) -> Self {
        let briefing = of.briefing();
        let judgements = (0..briefing.choices.len()).map(|it| of.judge(it)).collect();
        Self { briefing, hints: of.hints(), judgements, places: of.places(), solution: of.solution() }
    }

    /// Whether that names the object at fault: `web`, `pod/web-1`, `deployment web -n shop`.
    pub fn is_place(&self, typed: &str) -> bool {
        names(typed).any(|it| self.places.contains(&it))
    }

    /// Whether that names something else, and not the beginning of the object at fault.
    pub fn is_elsewhere(&self, typed: &str) -> bool {
        names(typed).count() > 0 && !names(typed).any(|it| self.places.iter().any(|place| place.starts_with(&it)))
    }
}

/// The words of an answer that may be names: no flags, no kinds.
fn names(typed: &str) -> impl Iterator<Item = String> {
    let words = typed.split(|c: char| c.is_whitespace() || matches!(c, '/' | ',' | '`'));
    words.filter(|it| !it.is_empty() && !it.starts_with('-') && matches!(Kind::parse(it), Kind::Other(_))).map(str::to_lowercase)
}

impl Exercise {
    /// The names of what is at fault. A Secret that is missing is no object of the cluster, but stands in the title.
    fn places(&self) -> Vec<String> {
        let Some(root) = self.root().filter(|it| it.subject.kind != Kind::Cluster) else { return Vec::new() };
        // Others of its kind have the same fault; those of another kind are hit by it.
        let objects = root.objects().filter(|it| it.kind == root.subject.kind);
        let workloads = objects.clone().filter_map(|id| self.report().cluster.pods.get(id)).map(workload_name);
        let words = |text: &str| {
            let pieces = text.split(|c: char| !c.is_ascii_alphanumeric() && !matches!(c, '-' | '.'));
            pieces.map(|it| it.trim_matches('.').to_owned()).filter(|it| it.len() > 1).collect::<Vec<_>>()
        };
        // Names are the same in both languages, and of small letters.
        let both = words(&root.title.zh);
        let is_name = |it: &String| both.contains(it) && it.chars().any(|c| c.is_ascii_lowercase()) && *it == it.to_lowercase();
        let titled = words(&root.title.en).into_iter().filter(is_name);
        let mut all: Vec<String> = objects.map(|it| it.name.as_str()).chain(workloads).map(str::to_lowercase).chain(titled).collect();
        all.sort();
        all.dedup();
        // What the question names is no question.
        let told = words(&self.briefing().situation.en);
        if all.iter().any(|it| told.contains(it)) { Vec::new() } else { all }
    }
}

/// A drill that was opened.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Opened {
    /// Why it cannot be played.
    pub flaw: Option<Phrase>,
    /// What there is to say about it, if it can.
    pub sheet: Option<Sheet>,
}

impl Opened {
    /// One that cannot be played.
    pub fn flawed(why: Phrase) -> Self {
        Self { flaw: Some(why), sheet: None }
    }
}

/// A drill that was made, ready to be sent.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Made {
    /// The payload of its link.
    pub payload: String,
    /// What its maker can check.
    pub sheet: Sheet,
}

impl Made {
    /// Packs a drill, with a question of its maker's own if that is not empty.
    pub fn new(mut drill: Drill, question: &str) -> Self {
        if !question.trim().is_empty() {
            let own = question.trim().to_owned();
            drill.situation = Some(Phrase { en: own.clone(), zh: own });
        }
        Self { payload: drill.link(), sheet: Sheet::new(&Exercise::new(drill)) }
    }
}
