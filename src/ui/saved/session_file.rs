//! The text format of a stored session, called a memo: the list of inputs, the user's edits and the view, but not the input texts.
//!
//! Each line is a keyword with percent-encoded fields, such as `dismiss <rule> <part> <reason>`. Unknown lines are skipped, so a
//! page can read what older and newer versions wrote.

use std::rc::Rc;

use porthole_base::time::Stamp;
use porthole_diagnose::result::dismissal::Dismissal;
use porthole_model::part::PartId;
use porthole_read::parse::correction::{CorrectedFields, Correction};
use porthole_redact as redact;
use porthole_redact::aliases::HideOptions;
use porthole_redact::masks::Masks;
use porthole_share::cover::Cover;

use crate::ui::input::{Input, Origin};
use crate::ui::route::{Route, decode, encode, parse_part, part_word};
use crate::ui::saved::state::SavedAs;
use crate::ui::state::AppState;
use crate::ui::state::view::View;
use crate::ui::table::state::TableState;
use crate::ui::theme::Theme;

/// Prefixes each line of the previous session, which undo restores.
const BEFORE: char = '<';
/// Starts the line of a mask.
const MASK: &str = "mask ";
/// Run numbers for a restored previous session. The restored current session has run 0, so `can_undo` holds for `JUST_NOW` and
/// not for `LONG_AGO`.
const JUST_NOW: u32 = u32::MAX;
const LONG_AGO: u32 = u32::MAX - 1;

const ORIGINS: [(Origin, &str); 4] =
    [(Origin::Paste, "paste"), (Origin::File, "file"), (Origin::Example, "example"), (Origin::Shared, "shared")];
const THEMES: [(Theme, &str); 3] = [(Theme::System, "system"), (Theme::Light, "light"), (Theme::Dark, "dark")];

fn word<T: PartialEq>(table: &[(T, &'static str)], value: &T) -> &'static str {
    table.iter().find(|(it, _)| it == value).map_or("", |(_, word)| word)
}

fn meaning<T: Copy>(table: &[(T, &str)], word: &str) -> Option<T> {
    table.iter().find(|(_, it)| *it == word).map(|(value, _)| *value)
}

fn input_words(input: &Input) -> [String; 4] {
    [input.id.to_string(), word(&ORIGINS, &input.origin).to_owned(), input.bytes.to_string(), input.name.clone()]
}

fn read_id(id: &str, first: u32) -> Option<u32> {
    id.parse::<u32>().ok()?.checked_add(first)
}

fn read_input([id, origin, bytes, name]: [&str; 4], first: u32) -> Option<Input> {
    Some(Input { id: read_id(id, first)?, name: name.to_owned(), bytes: bytes.parse().ok()?, origin: meaning(&ORIGINS, origin)? })
}

/// Serialises a session; empty if there is nothing to restore.
pub fn write(state: &AppState) -> String {
    let mut out = String::new();
    let mut line = |key: &str, fields: &[&str]| {
        out += key;
        for field in fields {
            out.push(' ');
            out += &encode(field);
        }
        out.push('\n');
    };
    if state.theme != Theme::default() {
        line("theme", &[word(&THEMES, &state.theme)]);
    }
    for paste in &state.pastes.undone {
        line("undone", &[]);
        for input in paste {
            line("undone", &input_words(input).each_ref().map(String::as_str));
        }
    }
    for input in state.inputs.iter().chain(state.pastes.undone.iter().flatten()) {
        if let Some(command) = state.pastes.command_of(input.id) {
            line("output", &[&input.id.to_string(), &masked(command)]);
        }
    }
    if !state.inputs.is_empty() {
        for input in &state.inputs {
            line("input", &input_words(input).each_ref().map(String::as_str));
        }
        for input in &state.beside {
            line("beside", &input_words(input).each_ref().map(String::as_str));
        }
        if state.wish.older || state.wish.turned {
            line("compared", &[flag(state.wish.older), flag(state.wish.turned)]);
        }
        for input in &state.inputs {
            if state.rounds.contains(&input.id) {
                line("round", &[&input.id.to_string()]);
            }
            if state.pastes.saved.contains(&input.id) && state.saved_as.is_some() {
                line("kept", &[&input.id.to_string()]);
            }
        }
        for Correction { source, line: at, fields } in &state.wish.corrections {
            let stamp = fields.at.map(|it| it.0.to_string());
            let values = [&fields.resource, &fields.namespace, &fields.cluster, &stamp].map(|it| it.as_deref().unwrap_or_default());
            line("correct", &[source, &at.to_string(), values[0], values[1], values[2], values[3], flag(fields.ignored)]);
        }
        for Dismissal { rule, subject, reason } in &state.wish.dismissals {
            let subject = subject.clone().map_or_default(|it| part_word(&PartId::Pod(it)));
            line("dismiss", &[rule, &subject, &masked(reason)]);
        }
        if let Some((version, payload)) = &state.shared_by {
            line("shared", &[version, payload.as_deref().unwrap_or_default()]);
        }
        if *state.received.cover != Cover::default() {
            line("cover", &[&state.received.cover.to_text()]);
        }
        if !state.note.is_empty() {
            line("note", &[&masked(&state.note)]);
        }
        for key in &state.struck {
            line("struck", &[key]);
        }
        if state.hide != HideOptions::default() {
            let HideOptions { addresses, hosts, namespaces, registries } = state.hide;
            line("hide", &[addresses, hosts, namespaces, registries].map(flag));
        }
        if let Some(SavedAs { key, name }) = &state.saved_as {
            line("saved", &[key, name]);
        }
        if state.homework.set > 0 {
            line("set", &[&state.homework.set.to_string()]);
        }
        for (question, choice) in &state.homework.answers {
            line("answer", &[question, &choice.to_string()]);
        }
        if let Some(incident) = state.incident {
            line("incident", &[&incident.to_string(), flag(state.tracing)]);
        }
        line("cluster", &[&state.wish.cluster.to_string()]);
        let route = Route {
            payload: None,
            view: Some(state.view),
            grouping: Some(state.grouping),
            toggled: state.toggled.clone(),
            find: state.query().map(masked),
            table: Some(TableState { filter: masked(&state.table.filter), ..state.table.chosen() }),
            look: state.look,
            set: (state.view == View::Lesson).then_some(state.homework.set),
            class: state.class_route(),
            failures: state.whatif.as_ref().map(|it| it.failures.clone()),
            selection: state.selected.clone(),
            reference: None,
            lang: Some(state.lang),
        };
        line("route", &[&route.fragment()]);
    }
    if let Some(before) = &state.before {
        if !state.can_undo() {
            line("since", &[]);
        }
        for line in write(before).lines() {
            out.push(BEFORE);
            out += line;
            out.push('\n');
        }
    }
    out
}

/// Like [`write()`], with the user's masks, which the worker's client holds. A mask must match exactly, so it is stored as it was typed.
pub fn write_with_masks(state: &AppState, masks: &Masks) -> String {
    let mut memo = write(state);
    if !state.all_ids().is_empty() {
        for text in masks.texts() {
            memo += MASK;
            memo += &encode(text);
            memo.push('\n');
        }
    }
    memo
}

/// Adds the masks of a memo to `masks`.
pub fn read_masks(memo: &str, masks: &mut Masks) {
    for line in memo.lines() {
        if let Some(text) = line.strip_prefix(MASK).and_then(decode) {
            masks.add(&text);
        }
    }
}

/// Masks secrets in text that the user typed.
fn masked(words: &str) -> String {
    redact::value("", words).into_owned()
}

fn flag(is: bool) -> &'static str {
    if is { "yes" } else { "" }
}

/// Parses a session, adding `first` to the id of each input.
pub fn read(memo: &str, first: u32) -> AppState {
    let mut state = AppState::default();
    let mut before = String::new();
    let mut since = false;
    for line in memo.lines() {
        if let Some(line) = line.strip_prefix(BEFORE) {
            before += line;
            before.push('\n');
            continue;
        }
        let Some(words) = line.split(' ').map(decode).collect::<Option<Vec<_>>>() else { continue };
        let words: Vec<&str> = words.iter().map(String::as_str).collect();
        since |= words == ["since"];
        // Malformed lines are skipped.
        let _ = state.parse_line(&words, first);
    }
    if !before.is_empty() {
        let run_no = if since { LONG_AGO } else { JUST_NOW };
        state.before = Some(Rc::new(AppState { run_no, ..read(&before, first) }));
    }
    state
}

impl AppState {
    fn parse_line(&mut self, words: &[&str], first: u32) -> Option<()> {
        match words {
            ["theme", theme] => self.theme = meaning(&THEMES, theme)?,
            ["input", id, origin, bytes, name] => self.inputs.push(read_input([id, origin, bytes, name], first)?),
            ["beside", id, origin, bytes, name] => self.beside.push(read_input([id, origin, bytes, name], first)?),
            ["compared", older, turned] => (self.wish.older, self.wish.turned) = (!older.is_empty(), !turned.is_empty()),
            ["round", id] => self.rounds.push(read_id(id, first)?),
            ["kept", id] => self.pastes.saved.push(read_id(id, first)?),
            ["output", id, command] => self.pastes.commands.push((read_id(id, first)?, (*command).to_owned())),
            ["undone"] => self.pastes.undone.push(Vec::new()),
            ["undone", id, origin, bytes, name] => self.pastes.undone.last_mut()?.push(read_input([id, origin, bytes, name], first)?),
            ["correct", source, line, resource, namespace, cluster, at, ignored] => {
                let non_empty = |field: &str| Some(field.to_owned()).filter(|it| !it.is_empty());
                let fields = CorrectedFields {
                    resource: non_empty(resource),
                    namespace: non_empty(namespace),
                    at: at.parse().ok().map(Stamp),
                    cluster: non_empty(cluster),
                    ignored: !ignored.is_empty(),
                };
                self.wish.corrections.push(Correction { source: (*source).to_owned(), line: line.parse().ok()?, fields });
            }
            ["dismiss", rule, subject, reason] => {
                let subject = match parse_part(subject) {
                    Some(PartId::Pod(subject)) => Some(subject),
                    _ if subject.is_empty() => None,
                    _ => return None,
                };
                self.wish.dismissals.push(Dismissal { rule: (*rule).to_owned(), subject, reason: (*reason).to_owned() });
            }
            ["cover", cover] => self.received.cover = Rc::new(Cover::read(cover)),
            ["note", note] => (*note).clone_into(&mut self.note),
            ["struck", key] => drop(self.struck.insert((*key).to_owned())),
            ["hide", addresses, hosts, namespaces, registries, ..] => {
                let [addresses, hosts, namespaces, registries] = [addresses, hosts, namespaces, registries].map(|it| !it.is_empty());
                self.hide = HideOptions { addresses, hosts, namespaces, registries };
            }
            ["saved", key, name] => self.saved_as = Some(SavedAs { key: (*key).to_owned(), name: (*name).to_owned() }),
            ["set", set] => self.homework.set = set.parse().ok()?,
            ["answer", question, choice] => self.homework.answers.push(((*question).to_owned(), choice.parse().ok()?)),
            ["shared", version, payload] => {
                self.shared_by = Some(((*version).to_owned(), Some(*payload).filter(|it| !it.is_empty()).map(Rc::from)));
            }
            ["incident", incident, tracing] => {
                self.incident = incident.parse().ok();
                self.tracing = !tracing.is_empty();
            }
            ["cluster", cluster] => self.wish.cluster = cluster.parse().ok()?,
            ["route", fragment] => {
                let route = Route::parse(fragment);
                self.lang = route.lang.unwrap_or_default();
                self.follow(route);
            }
            _ => return None,
        }
        Some(())
    }

    /// The ids of the inputs, including those of a comparison.
    pub fn ids(&self) -> Vec<u32> {
        self.inputs.iter().chain(&self.beside).map(|it| it.id).collect()
    }

    /// Like [`Self::ids`], plus the inputs that Undo and Redo can restore.
    pub fn all_ids(&self) -> Vec<u32> {
        let mut ids = self.ids();
        ids.extend(self.pastes.undone.iter().flatten().map(|input| input.id));
        ids.extend(self.before.iter().flat_map(|it| it.all_ids()));
        ids
    }

    /// An id above all those in use.
    pub fn next_id(&self) -> u32 {
        self.all_ids().into_iter().max().map_or(0, |it| it.saturating_add(1))
    }
}

#[cfg(test)]
mod tests;
