//! An open message with a meaning → a candidate, with the severity and confidence that the text supports.

use porthole_catalogue::chain::{Chain, Fit};
use porthole_catalogue::entry::Harm;
use porthole_catalogue::level::Level;
use porthole_catalogue::schema::{Role, Speaker};
use porthole_model::statement::Carrier;

use crate::RULES;
use crate::candidate::Reading;
use crate::collect::self_reported;
use crate::prelude::*;
use crate::read::standing::{RECENT_SECS, Standing, is_leftover_task};
use crate::read::{Input, Message, Record};
use crate::wording::entry_title;

/// A program that exits often logs a line or two about its shutdown.
const MIN_LATER_LINES: u32 = 3;

/// One candidate for each open message. Entries without a title only mark noise and are skipped.
pub(crate) fn candidates<'a>(input: &'a Input<'_>) -> impl Iterator<Item = Candidate> + 'a {
    input.messages.iter().enumerate().filter(|(_, message)| message.is_open()).filter_map(|(at, message)| {
        let chain = message.chain.clone().or_else(|| self_reported::chain(input.cluster, message))?;
        (!chain.outer.entry.en.title.is_empty()).then(|| candidate(input, at, message, chain))
    })
}

pub(super) fn candidate(input: &Input<'_>, at: usize, message: &Message<'_>, mut chain: Chain) -> Candidate {
    let has_carried_on = carried_on(input, at, message, &chain);
    if has_carried_on {
        chain.fit = Fit::Doubtful;
    }
    // "Normal for a minute" stops being normal when the text shows twenty.
    let is_wait = chain.harm() == Harm::Info && chain.outer.entry.role() == Role::State && message.standing != Standing::Recurring;
    let overdue_secs = message.lasted_secs(input.cluster).filter(|secs| is_wait && *secs >= RECENT_SECS);
    let severity = if overdue_secs.is_some() {
        Severity::Warning
    } else if has_carried_on {
        Severity::Info
    } else {
        severity(input, at, message, &chain)
    };
    let subject = subject(message, &chain).unwrap_or_else(ObjectRef::cluster);
    let title = entry_title::without_subject(input, message, &chain);
    let draft = Candidate::with_severity(severity, title).confidence(confidence(message, &chain)).about(&subject);
    let proved = draft.proof(Proof::new(message.statement.span, Wording::Empty));
    Candidate {
        id: chain.outer.entry.id,
        rule: RULES.iter().find(|rule| rule.is_entry && rule.id == chain.outer.entry.id),
        depth: chain.cause().entry.role().into(),
        reading: Some(Reading { message: at, chain, is_only_reason: false, overdue_secs }),
        messages: vec![at],
        ..proved
    }
}

fn severity(input: &Input<'_>, at: usize, message: &Message<'_>, chain: &Chain) -> Severity {
    let of_entry = match chain.harm() {
        Harm::Critical => Severity::Critical,
        Harm::Warning => Severity::Warning,
        Harm::Info | Harm::None => Severity::Info,
    };
    let ceiling = match message.standing {
        // A healthy object has no impact yet, and recurring log warnings are ordinary in a bundle.
        Standing::Recurring if message.is_collected() && message.statement.carrier == Carrier::Log && message.harm.is_none() => {
            Severity::Info
        }
        Standing::Recurring => Severity::Warning,
        // The line was collected in bulk, and no object state shows an impact.
        Standing::Unknown if message.is_collected() && message.statement.carrier == Carrier::Log => Severity::Warning,
        _ if installer_went_on(input, at, message) || is_leftover_task(input.cluster, &message.statement) => Severity::Info,
        _ if chain.fit == Fit::OtherProduct => Severity::Warning,
        _ => Severity::Critical,
    };
    of_entry.min(ceiling)
}

/// Whether the entry says that a program cannot run, although it logged the error once and then only ordinary lines.
fn carried_on(input: &Input<'_>, at: usize, message: &Message<'_>, chain: &Chain) -> bool {
    let Record::Log(fact) = message.record else { return false };
    let is_single =
        message.standing == Standing::Unknown && message.speaker == Some(Speaker::Pod) && fact.level == Level::Error && fact.count == 1;
    is_single
        && chain.cause().entry.is_superseded_by("crashloop")
        && input.observations.series(fact.span).is_some_and(|series| series.last.is_some() && series.lines_after >= MIN_LATER_LINES)
        && input.message(at + 1).is_none_or(|next| !next.statement.is_loud())
}

/// Whether an installer logged the line as a warning and then continued. Such a line is not why the run failed.
fn installer_went_on(input: &Input<'_>, at: usize, message: &Message<'_>) -> bool {
    let span = message.statement.span;
    let mut later = input.messages.iter().skip(at + 1).take_while(|it| input.provenance.timing.are_in_one_text(it.statement.span, span));
    let is_warning = message.statement.carrier == Carrier::Log && message.statement.level == Level::Warning;
    is_warning
        && matches!(message.speaker, None | Some(Speaker::Installer))
        && later.any(|it| it.speaker == Some(Speaker::Installer) && it.statement.level != Level::Warning)
}

/// Certain only if a specific cause is stated by a known speaker, and its object shows the harm or the user chose the message.
fn confidence(message: &Message<'_>, chain: &Chain) -> Confidence {
    let statement = &message.statement;
    let is_bare_line = statement.carrier == Carrier::Log && statement.level == Level::Unknown && statement.program.is_none();
    match Depth::from(chain.cause().entry.role()) {
        _ if chain.is_for_other_speaker || chain.is_doubted() => Confidence::Possible,
        Depth::Hearsay => Confidence::Possible,
        _ if is_bare_line || message.speaker == Some(Speaker::Person) || message.standing == Standing::Recurring => Confidence::Likely,
        _ if message.standing == Standing::Unknown && message.is_collected() => Confidence::Likely,
        Depth::Cause if !chain.is_vague() && chain.fit == Fit::Exact => Confidence::Certain,
        _ => Confidence::Likely,
    }
}

/// The object of the statement, or else one from a slot that is named after a kind.
fn subject(message: &Message<'_>, chain: &Chain) -> Option<ObjectRef> {
    let statement = &message.statement;
    let in_slot = || {
        if chain.is_doubted() {
            return None;
        }
        let slots = || chain.outer.slots.iter().chain(chain.inner.iter().flat_map(|it| &it.slots));
        let is_one = |kind: &Kind, value: &str| !matches!(kind, Kind::Other(_) | Kind::Namespace) && !value.contains(", ");
        let (kind, name) = slots().map(|(slot, value)| (Kind::parse(slot), value)).find(|(kind, value)| is_one(kind, value))?;
        let namespace = slots().find(|(slot, _)| *slot == "namespace").map(|(_, value)| value.as_str());
        let (namespace, name) = name.split_once('/').map_or((namespace, name.as_str()), |(namespace, name)| (Some(namespace), name));
        let namespace = namespace.or(statement.namespace).filter(|_| kind.namespaced() != Some(false)).map(str::to_owned);
        Some(ObjectRef { kind, namespace, name: name.to_owned() })
    };
    // A controller logs about other objects, and names them with their namespace.
    let is_reconciled = |id: &ObjectRef| {
        let path = ObjectRef::path(id.namespace.as_deref(), &id.name);
        statement.carrier == Carrier::Log && path != id.name && statement.text.contains(&path)
    };
    let reconciled = in_slot().filter(is_reconciled);
    reconciled.or_else(|| statement.object.clone().filter(|it| !it.is_stand_in())).or_else(in_slot).or_else(|| statement.object.clone())
}
