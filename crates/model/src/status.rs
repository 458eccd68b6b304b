//! What any object says about itself, read by the shape of its status: conditions, state words, errors and counts.
//!
//! Each field gives a [`Sign`]. The worst current one decides, except that a detail does not outweigh a ready object.

pub mod conditions;
mod counts;
mod fields;
pub mod words;

use std::cmp::Reverse;

use porthole_base::order::SharedSort;
use porthole_base::span::Span;
use porthole_base::time::Stamp;

pub(crate) use self::counts::Count;
pub use self::counts::WANTED;
use crate::cluster::Other;

/// Settings with which a user stops an object, and their values.
pub const SWITCHES: [(&str, &str); 6] = [
    ("spec.suspend", "true"),
    ("spec.paused", "true"),
    ("spec.shutdown", "true"),
    ("spec.running", "false"),
    ("spec.runStrategy", "Halted"),
    ("spec.replicas", "0"),
];

/// When a task that runs once, such as a backup, has ended.
pub const END_TIMES: [&str; 4] = ["status.completionTime", "status.completionTimestamp", "status.finishedAt", "status.stoppedAt"];

/// Of two signs, the later state wins.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum State {
    Unknown,
    Good,
    Progressing,
    /// Stopped on purpose.
    Idle,
    Bad,
}

/// How much of the object a sign is about.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Weight {
    /// It never decides the state.
    Remark,
    /// It decides unless the object is good as a whole.
    Detail,
    Whole,
}

/// One condition, column or field.
#[derive(Clone, Copy, Debug)]
pub struct Sign<'a> {
    state: State,
    weight: Weight,
    /// Such as `Ready`, `PHASE` or `status.health.status`.
    pub field: &'a str,
    pub value: &'a str,
    /// Empty if there is none.
    pub(crate) reason: &'a str,
    /// The message beside it, or else the reason or the value.
    pub text: &'a str,
    pub span: Span,
    pub since: Option<Stamp>,
}

pub struct Status<'a> {
    pub state: State,
    /// The signs of that state, the most informative first.
    pub signs: Vec<Sign<'a>>,
    /// Problems that do not decide the state.
    pub remarks: Vec<Sign<'a>>,
    /// The replicas, if too few of them are ready and nothing else decides.
    pub shortage: Option<Count>,
}

/// How controllers say that an optional feature is not in use.
const UNSET: [&str; 3] = ["been specified yet", "been configured yet", "not configured yet"];

impl Other {
    fn is_switched_off(&self) -> bool {
        SWITCHES.iter().any(|(path, off)| self.text_at(path).eq_ignore_ascii_case(off))
    }

    /// Whether a sign only says that nobody has configured the object. A controller calls a missing value an error if it needs one.
    fn reports_unset_feature(&self, sign: &Sign<'_>) -> bool {
        let has_empty_field = || self.below("spec").any(|(_, field)| field.value.is_empty());
        let is_unset = UNSET.iter().any(|words| sign.text.contains(words)) || sign.text.ends_with(" is empty") && has_empty_field();
        is_unset && sign.state == State::Bad && !sign.names_failure() && !words::has_failure(sign.text)
    }

    /// The generation that its newest condition describes, and that of its spec, if the first is behind.
    pub fn outdated_conditions(&self) -> Option<(u64, u64)> {
        let current = self.number_at("metadata.generation")?;
        let observed = self.below("status").filter(|(path, _)| path.ends_with("observedGeneration"));
        let (path, newest) =
            observed.filter_map(|(path, seen)| Some((path, seen.value.parse::<u64>().ok()?))).max_by_key(|(_, number)| *number)?;
        // Some controllers write 0 instead of leaving the field out.
        (path.contains("onditions.") && (1..current).contains(&newest)).then_some((newest, current))
    }

    pub fn status(&self) -> Status<'_> {
        let mut signs = fields::signs(self);
        // A finished task is no longer ready, and keeps the errors of the attempts that it has repeated.
        if signs.iter().any(|sign| sign.is_whole(State::Good) && words::is_finished(sign.value)) {
            signs.retain(|sign| sign.weight == Weight::Whole);
            let failures = conditions::signs(self).filter(Sign::names_failure);
            signs.extend(failures.map(|sign| Sign { weight: Weight::Remark, ..sign }));
        } else {
            signs.extend(conditions::signs(self));
        }
        let is_unset = signs.iter().any(|sign| self.reports_unset_feature(sign));
        let is_idle = is_unset || self.is_switched_off() && !signs.is_empty() || signs.iter().any(|sign| sign.is_whole(State::Idle));
        if is_idle {
            signs.retain(|sign| sign.state != State::Bad || sign.names_failure());
        }
        demote_outdated(&mut signs);
        let overall = signs.iter().filter(|sign| sign.weight == Weight::Whole).map(|sign| sign.state).max();
        let least = if overall == Some(State::Good) { Weight::Whole } else { Weight::Detail };
        let (mut signs, mut remarks): (Vec<_>, Vec<_>) = signs.into_iter().partition(|sign| sign.weight >= least);
        remarks.retain(|sign| sign.state == State::Bad || sign.state == State::Progressing && sign.value == "False");

        let mut state = signs.iter().map(|sign| sign.state).chain(is_idle.then_some(State::Idle)).max().unwrap_or(State::Unknown);
        let count = counts::of(self).filter(|count| state < State::Idle && (overall != Some(State::Good) || count.ready == 0));
        state = state.max(count.map_or(State::Unknown, Count::state));
        if state == State::Good && overall != Some(State::Good) && count.is_none() && signs.iter().any(|sign| sign.state == State::Unknown)
        {
            state = State::Unknown;
        } else if state == State::Good && is_changing(self) {
            state = State::Progressing;
        }
        signs.retain(|sign| sign.state == state);
        remarks.retain(|remark| state == State::Good || !remark.has_message() || signs.iter().all(|sign| sign.text != remark.text));
        // A bare state such as `Error` takes its reason from a detail.
        if state == State::Bad && !signs.iter().any(Sign::has_message) {
            signs.extend(remarks.extract_if(.., |remark| remark.state == State::Bad && remark.has_message()));
        }
        signs.order_by_key(|sign| Reverse((sign.has_message(), sign.weight, sign.text.len())));
        Status { state, signs, remarks, shortage: count.filter(|count| count.ready < count.wanted) }
    }
}

impl Status<'_> {
    /// Whether a field about the whole object is bad, and not only a condition or state of one of its tasks.
    pub fn fails_as_whole(&self) -> bool {
        let is_overall = |sign: &Sign<'_>| {
            !matches!(sign.value, "True" | "False") || conditions::is_summary(sign.field) || words::split(sign.field).count() == 1
        };
        self.signs.iter().any(|sign| sign.is_whole(State::Bad) && is_overall(sign))
    }
}

impl<'a> Sign<'a> {
    fn new(field: &'a str, value: &'a str, span: Span) -> Self {
        Self { state: State::Unknown, weight: Weight::Detail, field, value, reason: "", text: value, span, since: None }
    }

    fn is_whole(&self, state: State) -> bool {
        self.weight == Weight::Whole && self.state == state
    }

    pub(crate) fn has_message(&self) -> bool {
        self.text.contains(' ')
    }

    /// Whether it says more than that the object is not ready.
    pub fn names_failure(&self) -> bool {
        [self.field, self.value, self.reason].into_iter().any(words::has_failure)
    }
}

/// Whether the status describes an earlier spec, replicas are missing, or the object is being deleted.
fn is_changing(object: &Other) -> bool {
    let generations = object.number_at("status.observedGeneration").zip(object.number_at("metadata.generation"));
    generations.is_some_and(|(observed, current)| observed < current)
        || object.outdated_conditions().is_some()
        || counts::of(object).is_some_and(|count| count.ready < count.wanted)
        || object.at("metadata.deletionTimestamp").is_some()
}

/// Many controllers never clear a failure. It is outdated if the object has become ready since.
fn demote_outdated(signs: &mut [Sign<'_>]) {
    let ready_since = signs.iter().find(|sign| sign.field == "Ready" && sign.state == State::Good).and_then(|sign| sign.since);
    for sign in signs.iter_mut().filter(|sign| sign.since.is_some() && sign.since < ready_since && !conditions::is_summary(sign.field)) {
        sign.weight = sign.weight.min(Weight::Detail);
    }
}
