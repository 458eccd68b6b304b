//! The list that the sender reviews, and what the sender can change: a quote is struck out, or names are hidden.

use std::collections::BTreeSet;
use std::rc::Rc;

use porthole_base::i18n::Phrase;
use porthole_base::kind::Kind;
use porthole_base::phrase;
use porthole_model::identity::WorkloadId;
use porthole_read::ingest::link_format::Payload;
use porthole_redact::aliases::Aliases;

use crate::draft::Draft;
use crate::notes::Notes;
use crate::outgoing::{Outgoing, without_false_all_clear};
use crate::quotes::{Found, Quote, QuoteKind};
use crate::reduce::outline::Outline;
use crate::reduce::quotes::without_struck;
use crate::story;

/// The key of the row with the file names.
const FILE_NAMES: &str = "/file names";

pub(super) fn quotes_of(draft: &Draft) -> Vec<Quote> {
    let outline = Outline::new(draft);
    let found = Found::in_outline(&outline);
    let mut quotes = found.rows(&outline);
    let reasons: BTreeSet<String> =
        Notes::read_own(&draft.payload.notes).dismissals.into_iter().map(|dismissal| dismissal.reason).collect();
    quotes.extend(reasons.into_iter().filter(|reason| !reason.is_empty()).map(|reason| Quote::new(QuoteKind::Dismissal, reason)));
    let names = found.unknown_names(draft.payload.texts.iter().map(|named| named.name.as_str()));
    if !names.is_empty() {
        quotes.push(Quote { key: FILE_NAMES.to_owned(), ..Quote::new(QuoteKind::FileName, names.join(", ")) });
    }
    quotes
}

impl Outgoing {
    /// Without the quotes that have these keys. They stay in the list, as struck out.
    #[must_use]
    pub fn without(&self, keys: &BTreeSet<String>) -> Self {
        let mut quotes = self.quotes.clone();
        for quote in &mut quotes {
            quote.is_struck = keys.contains(&quote.key);
        }
        if !quotes.iter().any(|quote| quote.is_struck) {
            return self.clone();
        }
        let mut draft = without_struck(&self.draft, keys);
        let payload = without_struck_notes(&draft, keys);
        if payload != draft.payload {
            draft = Draft::new(payload, draft.origins);
        }
        let draft = without_false_all_clear(draft, self.report());
        let differs = self.differs || story::of_incidents(&draft.report) != story::of_incidents(self.report());
        Self { draft: Rc::new(draft), quotes, differs, ..self.clone() }
    }

    /// With pseudonyms in its texts, its file names, its notes and its list.
    #[must_use]
    pub fn with_aliases(&self, aliases: &mut Aliases) -> Self {
        let mut payload = self.payload().clone();
        for named in &mut payload.texts {
            (named.name, named.text) = (aliases.text(&named.name), aliases.text(&named.text));
        }
        payload.notes = Notes::read_own(&payload.notes).with_values(&mut |value| aliases.text(value)).to_text();
        if payload == *self.payload() {
            return self.clone();
        }
        let replaced = aliases.replaced();
        let mut quotes = self.quotes.clone();
        for quote in &mut quotes {
            (quote.owner, quote.text) = (aliases.text(&quote.owner), aliases.text(&quote.text));
        }
        let draft = Draft::new(payload, self.draft.origins.clone());
        let differs = self.differs || draft.report.diagnosis.incidents.len() != self.report().diagnosis.incidents.len();
        Self { draft: Rc::new(draft), quotes, differs, replaced, ..self.clone() }
    }

    /// The sentence above the list.
    pub fn facts(&self) -> Phrase {
        let cluster = &self.report().cluster;
        let workloads: BTreeSet<WorkloadId<'_>> = cluster.pods.values().map(WorkloadId::around).collect();
        let (services, nodes) = (cluster.others_of(&Kind::Service).count(), cluster.nodes.len());
        let counts = [
            (workloads.len(), phrase!("{n} ‹workload|workloads›", "{n} 个工作负载", n = workloads.len())),
            (services, phrase!("{n} ‹Service|Services›", "{n} 个 Service", n = services)),
            (nodes, phrase!("{n} ‹node|nodes›", "{n} 个节点", n = nodes)),
        ];
        let counts = counts.into_iter().filter(|(count, _)| *count > 0).map(|(_, words)| words);
        match counts.reduce(|all, next| phrase!("{all}, {next}", "{all}、{next}", all = all, next = next)) {
            Some(counts) => {
                phrase!("It has the names, states and images of {counts}", "其中包含 {counts}的名称、状态和镜像", counts = counts)
            }
            None => phrase!("It has the names and states of objects", "其中包含对象的名称和状态"),
        }
    }
}

/// The payload without the struck reasons for dismissals, and with numbers for struck file names.
fn without_struck_notes(draft: &Draft, keys: &BTreeSet<String>) -> Payload {
    let (mut payload, mut notes) = (draft.payload.clone(), Notes::read_own(&draft.payload.notes));
    for dismissal in notes.dismissals.iter_mut().filter(|dismissal| keys.contains(&dismissal.reason)) {
        dismissal.reason.clear();
    }
    if keys.contains(FILE_NAMES) {
        let outline = Outline::new(draft);
        let unknown = Found::in_outline(&outline).unknown_names(draft.payload.texts.iter().map(|named| named.name.as_str()));
        let numbered = |name: &str| unknown.binary_search(&name).map_or_else(|_| name.to_owned(), |at| format!("input-{}", at + 1));
        let paths = payload
            .texts
            .iter_mut()
            .map(|named| &mut named.name)
            .chain(notes.corrections.iter_mut().map(|correction| &mut correction.source));
        for path in paths {
            *path = path.split('/').map(numbered).collect::<Vec<_>>().join("/");
        }
    }
    Payload { notes: notes.to_text(), ..payload }
}
