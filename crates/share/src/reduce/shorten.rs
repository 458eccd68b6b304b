//! Shortens the log lines that an answer needs, so that they carry no record beside the error and repeats are one quote.

use std::collections::BTreeMap;

use porthole_base::strings::{is_variant, template_of};
use porthole_model::graph::Address;
use porthole_model::log_fact::{LogFact, code_names_of, meaning_of};
use porthole_read::parse::log::line::{Body, Line};
use porthole_read::parse::log::said::{message_of_line, time_of_line};
use porthole_read::parse::log::shapes;
use porthole_read::parse::record::Level;
use porthole_redact::personal::is_request_id;
use porthole_redact::replace_ranges;
use porthole_session::report::Report;

use crate::quotes::logs::{split_prefix, times};
use crate::reduce::{Edit, Selection};

/// A longer message would take too many searches of the catalogue.
const MAX_WORDS: usize = 150;
/// More kinds of line are not compared with each other.
const MAX_KINDS: usize = 200;

/// Folders whose subfolders are named by programs, not by their users.
const SYSTEM_FOLDERS: [&str; 8] = ["app", "dev", "etc", "opt", "run", "srv", "usr", "var"];

/// Cuts each known message to the words that its entry matches, the addresses that it calls, the system folder of its file, its request id
/// and its names from code.
pub(super) fn to_matched_words(selection: &Selection<'_>, report: &Report, lines: &[usize]) -> Vec<Edit> {
    let mut facts: BTreeMap<u64, &LogFact> = BTreeMap::new();
    for fact in report.states().flat_map(|state| &state.logs).filter(|fact| !fact.signature.is_empty()) {
        facts.insert(template_of(&fact.message), fact);
    }
    let (mut edits, mut buffer, mut known) = (Vec::new(), String::new(), BTreeMap::new());
    for at in lines {
        let line = selection.line(*at);
        let parsed = shapes::line(line).unwrap_or_else(|| Line { rest: line, ..Line::default() });
        let message = message_of_line(&parsed, &mut buffer);
        let fact = facts.get(&template_of(message)).copied();
        let Some(words) = known.entry(message.to_owned()).or_insert_with(|| matched_words(message, fact)) else { continue };
        let short = match line.find(message).filter(|_| matches!(parsed.body, Body::Plain | Body::Klog)) {
            Some(start) => replace_ranges(line, vec![(start..start + message.len(), words.clone().into())]).into_owned(),
            None => {
                let time = time_of_line(&parsed).map_or_default(|time| time.utc().replace(" UTC", "Z ").replacen(' ', "T", 1));
                let level = match parsed.level {
                    Level::Fatal => "FATAL",
                    Level::Error => "ERROR",
                    Level::Warning => "WARN",
                    _ => "INFO",
                };
                let id = line.split([' ', ',', '{', '}']).find(|field| is_request_id(field) && !words.contains(field));
                format!("{}{time}{level} {}{words}", split_prefix(line).0, id.map_or_default(|id| id.replace('"', "") + " "))
            }
        };
        if short != line {
            edits.push(Edit::rewrite(*at..at + 1, short));
        }
    }
    edits
}

/// `None` if the catalogue does not know the message.
fn matched_words(message: &str, fact: Option<&LogFact>) -> Option<String> {
    let mut words: Vec<&str> = message.split(' ').collect();
    let meaning = meaning_of(message, fact).filter(|_| words.len() <= MAX_WORDS)?;
    let (names, called) = (code_names_of(message), addresses(message));
    for at in 0..words.len() {
        let is_id = words.get(at.saturating_sub(1)..=at).is_some_and(|pair| is_request_id(&pair.join(" ")));
        let Some(word) = words.get_mut(at).filter(|word| !is_id && !names.iter().any(|name| word.contains(&name.value))) else { continue };
        let removed = std::mem::replace(word, "…");
        let short = joined(&words);
        if (addresses(&short) != called || meaning_of(&short, fact).as_ref() != Some(&meaning))
            && let Some(word) = words.get_mut(at)
        {
            *word = removed;
        }
    }
    let folders: Vec<Option<String>> = message.split(' ').map(system_folder).collect();
    for (word, folder) in words.iter_mut().zip(&folders) {
        if let Some(folder) = folder.as_deref().filter(|_| *word == "…") {
            *word = folder;
        }
    }
    Some(joined(&words))
}

/// `/var/uploads/…` for `'/var/uploads/letter.pdf'`.
fn system_folder(word: &str) -> Option<String> {
    let (top, rest) = word.trim_start_matches(['"', '\'']).strip_prefix('/')?.split_once('/')?;
    let (folder, _) = rest.split_once('/')?;
    (SYSTEM_FOLDERS.contains(&top) && folder.bytes().all(|c| c.is_ascii_lowercase())).then(|| format!("/{top}/{folder}/…"))
}

fn addresses(message: &str) -> Vec<Address<'_>> {
    Address::all_in_message(message).collect()
}

fn joined(words: &[&str]) -> String {
    let mut words = words.to_vec();
    words.dedup_by(|next, before| *next == "…" && *before == "…");
    words.join(" ")
}

/// Gives the lines that differ only in numbers or in one word the wording of the last one. Each keeps its pod and its times.
pub(super) fn to_one_wording(selection: &Selection<'_>, lines: &[usize]) -> Vec<Edit> {
    let (mut edits, mut models, mut kinds) = (Vec::new(), BTreeMap::new(), Vec::<&str>::new());
    for at in lines.iter().rev() {
        let (prefix, text) = split_prefix(selection.line(*at));
        let model = *models.entry(template_of(text)).or_insert_with(|| {
            let variant = kinds.iter().find(|kind| is_variant(kind, text)).copied();
            kinds.extend((variant.is_none() && kinds.len() < MAX_KINDS).then_some(text));
            variant.unwrap_or(text)
        });
        let (own_times, places) = (times(text), times(model));
        if own_times.len() != places.len() {
            continue;
        }
        let own_times = own_times.into_iter().filter_map(|time| text.get(time)).map(|time| time.to_owned().into());
        let same = replace_ranges(model, places.into_iter().zip(own_times).collect());
        if same != text {
            edits.push(Edit::rewrite(*at..at + 1, format!("{prefix}{same}")));
        }
    }
    edits
}
