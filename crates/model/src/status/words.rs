//! The words of states and conditions. They match whole, so `FailoverComplete` is no failure.

use memchr::memchr2_iter;

use crate::status::State;

/// Words for something that went wrong.
const FAILURES: &str = "aborted backoff broken corrupted crash crashed crashing critical degraded denied err error errored errors exceeded fail failed \
    failing failure failures fatal faulted forbidden invalid misconfigured rejected stalled stuck terminal timeout unrecoverable";
/// Further words for a bad state.
const PROBLEMS: &str = "blocked cannot conflict conflicted conflicts dangling disconnected exhausted expired incompatible insufficient lost mismatch missing \
    notready offline orphaned partial pressure problem problems recoverable red remaining throttled unable unavailable unbound unhealthy unreachable \
    unready unschedulable unsupported violated violation violations warn yellow";
/// A condition with one of these is only advice.
const ADVICE: &str = "deprecated low overlapping warning warnings";
const FINISHED: &str = "complete completed done finished succeeded successful";
const GOOD: &str = "accepted active admitted allowed applied approved archiving attached authenticated authorized available bound compatible \
    compliant configured connected created date deployed established exists found green health healthy initialized installed issued latest launched \
    loaded matched met normal ok online operational pass passed present programmed provided provisioned reachable ready reconciled refs registered \
    reserved resolved running satisfied scheduled serving stable started structural success supported sync synced up updated valid validated verified";
const IDLE: &str = "disabled halted hibernated hibernating hibernation idle paused stopped suspended";
/// Besides every other word that ends in `ing`.
const PROGRESS: &str = "init new progress queued";
/// An object is in these states only once, at the start of its life.
const INITIAL: &str = "creating initializing new pending provisioning";
const NEGATIONS: &str = "no non not out";

pub(super) fn is_in(list: &str, word: &str) -> bool {
    let (list, word) = (list.as_bytes(), word.as_bytes());
    let Some(initial) = word.first().filter(|_| !word.contains(&b' ')) else { return false };
    let is_edge = |byte: Option<&u8>| byte.is_none_or(|byte| *byte == b' ');
    // Every condition of every object is looked up, and splitting the list each time would take a third of a diagnosis.
    memchr2_iter(initial.to_ascii_lowercase(), initial.to_ascii_uppercase(), list).any(|start| {
        let (before, rest) = list.split_at(start);
        is_edge(before.last())
            && rest.split_at_checked(word.len()).is_some_and(|(listed, after)| is_edge(after.first()) && listed.eq_ignore_ascii_case(word))
    })
}

/// The words of a sentence, or of a name in any case: `DNSNotReady`, `HEALTH_WARN`, `cluster-ready`.
pub(super) fn split(text: &str) -> impl Iterator<Item = &str> {
    let mut rest = text;
    std::iter::from_fn(move || {
        rest = rest.trim_start_matches(|c: char| !c.is_ascii_alphabetic());
        let capitals = rest.bytes().take_while(u8::is_ascii_uppercase).count();
        let small = rest.bytes().skip(capitals).take_while(u8::is_ascii_lowercase).count();
        let word;
        (word, rest) = rest.split_at_checked(if capitals > 1 && small > 0 { capitals - 1 } else { capitals + small })?;
        (!word.is_empty()).then_some(word)
    })
}

fn state_of_word(word: &str) -> State {
    if is_in(FAILURES, word) || is_in(PROBLEMS, word) {
        State::Bad
    } else if is_in(GOOD, word) || is_in(FINISHED, word) {
        State::Good
    } else if is_in(IDLE, word) {
        State::Idle
    } else if is_in(PROGRESS, word) || (word.ends_with("ing") || word.ends_with("ING")) && !is_in(ADVICE, word) {
        State::Progressing
    } else {
        State::Unknown
    }
}

fn negated(state: State) -> State {
    match state {
        State::Good => State::Bad,
        State::Bad => State::Good,
        _ => State::Unknown,
    }
}

/// The worst state that a value names. A negation applies to the next known word.
pub(super) fn state_of(value: &str) -> State {
    let (mut worst, mut is_negated) = (State::Unknown, false);
    for word in split(value) {
        match state_of_word(word) {
            State::Unknown => is_negated |= is_in(NEGATIONS, word),
            state => worst = worst.max(if std::mem::take(&mut is_negated) { negated(state) } else { state }),
        }
    }
    worst
}

/// What a condition with this name means when it is True.
pub(crate) fn polarity(name: &str) -> State {
    let words: Vec<&str> = split(name.rsplit('/').next().unwrap_or(name)).collect();
    let has = |state: State| words.iter().any(|word| state_of_word(word) == state);
    let last = words.last().copied().unwrap_or_default();
    let state = match state_of_word(last) {
        _ if is_advice(name) => State::Bad,
        // `ErrorsFound` is bad, and `ConflictsResolved` is good.
        State::Good if has(State::Bad) && is_in("exists found present", last) => State::Bad,
        State::Unknown | State::Progressing if has(State::Bad) => State::Bad,
        State::Unknown if words.iter().any(|word| is_in("ready structural", word)) => State::Good,
        state => state,
    };
    if words.iter().any(|word| is_in(NEGATIONS, word)) { negated(state) } else { state }
}

pub(super) fn has_failure(text: &str) -> bool {
    split(text).take_while(|word| !word.eq_ignore_ascii_case("no")).any(|word| is_in(FAILURES, word))
}

pub(super) fn has_problem(text: &str) -> bool {
    state_of(text) == State::Bad && split(text).any(|word| state_of_word(word) == State::Bad)
}

pub(super) fn is_advice(name: &str) -> bool {
    split(name).any(|word| is_in(ADVICE, word))
}

pub(super) fn is_finished(value: &str) -> bool {
    is_in(FINISHED, value)
}

pub fn is_initial(value: &str) -> bool {
    is_in(INITIAL, value)
}
