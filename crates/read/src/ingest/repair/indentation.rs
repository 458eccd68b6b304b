//! Restores the indentation of an object that kubectl printed in YAML.
//!
//! Without indentation, the place of a key follows from the known fields, and from the alphabetical order in which kubectl prints them.
//! Hand-written manifests are left alone, because wrong indentation there is the fault to report.

use crate::ingest::repair::fields::{Fields, is_free, is_known};
use crate::ingest::repair::section::yaml_key;
use crate::ingest::repair::{GUESSED, Line};

/// kubectl folds a scalar once its line is about this long, excluding indentation.
const MIN_FOLDED_LEN: usize = 56;
/// Deeper nesting means that the guesses went wrong.
const MAX_DEPTH: usize = 32;
/// How many lines ahead are searched for a second use of a key.
const LOOKAHEAD_LINES: usize = 24;

/// Restores indentation that was removed, halved or replaced by tabs.
pub(super) fn restore(lines: &mut [Line<'_>]) {
    let white = |line: &Line<'_>| line.text.len() - line.text.trim_ascii_start().len();
    let filled = || lines.iter().filter(|line| !line.is_removed && !line.is_blank());
    let first_step = filled().map(white).find(|it| *it > 0);
    let has_tabs = filled().any(|line| line.text.starts_with('\t'));
    if first_step.is_some_and(|it| it > 1) && !has_tabs || !filled().any(|line| is_live(line.text.trim())) {
        return;
    }
    if filled().all(|line| white(line) <= 1) {
        let texts: Vec<&str> = lines.iter().map(|line| if line.is_removed { "" } else { line.text.trim() }).collect();
        let Some(indented) = indent_flat(&texts) else { return };
        for (line, text) in lines.iter_mut().zip(indented) {
            line.text = text.into();
        }
        return;
    }
    // One character replaced each pair of spaces, or else a tab replaced each run of eight.
    let (tab, space) = if first_step == Some(1) { (2, 2) } else { (8, 1) };
    for line in lines {
        let depth: usize = line.text.bytes().take(white(line)).map(|it| if it == b'\t' { tab } else { space }).sum();
        line.text = format!("{:depth$}{}", "", line.text.trim_ascii_start()).into();
    }
}

/// Whether a line shows that the object comes from a cluster.
fn is_live(text: &str) -> bool {
    text == "status:" || text.starts_with("resourceVersion: ")
}

/// The lines with their indentation; `None` if they never had any.
pub(super) fn indent_flat(texts: &[&str]) -> Option<Vec<String>> {
    let mut nesting = Nesting::new();
    let mut indented = Vec::with_capacity(texts.len());
    let mut is_nested = false;
    for (at, text) in texts.iter().enumerate() {
        let (depth, is_guess) = nesting.place(text, texts.get(at + 1..).unwrap_or_default());
        is_nested |= nesting.open.len() > 1;
        indented.push(format!("{:depth$}{text}{}", "", if is_guess { GUESSED } else { "" }));
    }
    is_nested.then_some(indented)
}

/// A map, or the current item of a list.
struct Map<'t> {
    fields: Option<Fields>,
    is_free: bool,
    /// The first key of the first item, if this is a list. It is empty in a list of plain values.
    first_key: Option<&'t str>,
    /// Its latest keys.
    keys: Vec<&'t str>,
    /// The column of its keys.
    depth: usize,
}

impl<'t> Map<'t> {
    fn below(key: &str, depth: usize) -> Self {
        Self { fields: Fields::below(key), is_free: is_free(key), first_key: None, keys: Vec::new(), depth }
    }

    fn has_field(&self, key: &str) -> bool {
        self.fields.is_some_and(|fields| fields.contains(key))
    }

    fn lacks(&self, key: &str) -> bool {
        self.has_field(key) && !self.keys.contains(&key)
    }

    fn is_in_order(&self, key: &str) -> bool {
        self.first_key != Some("") && self.keys.last().is_none_or(|last| *last < key)
    }

    fn add(&mut self, key: &'t str) {
        if self.fields.is_none() || self.keys.len() > 4 * LOOKAHEAD_LINES {
            self.keys.clear();
        }
        self.keys.push(key);
    }
}

/// What the previous line left open.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Pending<'t> {
    Nothing,
    /// A key without a value.
    Key(&'t str),
    /// A plain scalar that may continue.
    Folded,
    /// A quoted scalar that continues up to this quote.
    Quoted(char),
    /// A block scalar.
    Block,
}

/// The maps that are open at a line, outermost first.
struct Nesting<'t> {
    open: Vec<Map<'t>>,
    pending: Pending<'t>,
}

impl<'t> Nesting<'t> {
    fn new() -> Self {
        Self { open: vec![Map::below("", 0)], pending: Pending::Nothing }
    }

    fn depth(&self) -> usize {
        self.open.last().map_or(0, |map| map.depth)
    }

    /// The indentation of a line, and whether it is a guess.
    fn place(&mut self, text: &'t str, below: &[&str]) -> (usize, bool) {
        if text == "---" {
            *self = Self::new();
        }
        if text.is_empty() || text == "---" {
            return (0, false);
        }
        let item = text.strip_prefix("- ");
        let pair = yaml_key(item.unwrap_or(text));
        if self.is_more_text(text, pair.map(|(key, _)| key)) {
            if matches!(self.pending, Pending::Quoted(quote) if text.ends_with(quote)) {
                self.pending = Pending::Nothing;
            }
            return (self.depth() + 2, false);
        }
        let (key, value) = pair.unwrap_or(("", item.unwrap_or(text)));
        let is_guess = match self.pending {
            Pending::Key(parent) if self.open.len() < MAX_DEPTH => {
                self.open.push(Map { first_key: item.map(|_| key), ..Map::below(parent, self.depth() + 2) });
                false
            }
            _ if item.is_some() => self.next_item(key),
            _ => self.next_key(key, value, below),
        };
        if let Some(map) = self.open.last_mut() {
            map.add(key);
        }
        self.pending = match value.chars().next() {
            None => Pending::Key(key),
            Some('|' | '>') => Pending::Block,
            Some(quote @ ('"' | '\'')) if value.len() == 1 || !value.ends_with(quote) => Pending::Quoted(quote),
            _ if text.len() >= MIN_FOLDED_LEN && value.contains(' ') => Pending::Folded,
            _ => Pending::Nothing,
        };
        (self.depth().saturating_sub(if item.is_some() { 2 } else { 0 }), is_guess)
    }

    /// Whether a line continues the value above it.
    fn is_more_text(&self, text: &str, key: Option<&str>) -> bool {
        let in_free_map = self.open.last().is_some_and(|map| map.is_free);
        match (self.pending, key) {
            (Pending::Quoted(_), key) => {
                !key.is_some_and(|key| matches!(key, "reason" | "status" | "spec") && text.split(' ').count() <= 2)
            }
            (Pending::Block, None) => !text.starts_with("- ") || self.open.last().is_some_and(|map| map.first_key != Some("")),
            (_, None) => !text.starts_with("- "),
            (Pending::Block, Some(key)) => !(self.open.iter().any(|map| map.has_field(key)) || in_free_map && key.contains(['/', '.'])),
            (Pending::Folded, Some(key)) => !is_known(key) && !in_free_map && !text.starts_with("- "),
            _ => false,
        }
    }

    /// Closes maps up to the list that gets a new item. Returns whether that list is a guess.
    fn next_item(&mut self, key: &str) -> bool {
        let is_list = |map: &Map<'_>| map.first_key.is_some();
        // Lists of objects and of files are both called `items`.
        let is_other_items = |map: &Map<'_>| key == "apiVersion" && map.first_key != Some(key);
        let known =
            self.open.iter().rposition(|map| map.first_key == Some(key) || is_list(map) && map.has_field(key) && !is_other_items(map));
        if let Some(at) = known.or_else(|| self.open.iter().rposition(is_list)) {
            self.open.truncate(at + 1);
        }
        if let Some(map) = self.open.last_mut() {
            map.keys.clear();
        }
        known.is_none()
    }

    /// Closes maps up to the one that gets a key. Returns whether that map is a guess.
    fn next_key(&mut self, key: &str, value: &str, below: &[&str]) -> bool {
        let top = self.open.len().saturating_sub(1);
        let in_free_map = self.open.last().is_some_and(|map| map.is_free);
        // A label may be called `name`, in which case the object's own name follows later.
        let plain_keys = below.iter().take(LOOKAHEAD_LINES).map_while(|text| yaml_key(text).filter(|(_, value)| !value.is_empty()));
        let comes_again = in_free_map && !value.is_empty() && plain_keys.into_iter().any(|(other, _)| other == key);
        // `status: "True"` is the field of a condition, and `status:` that of an object.
        let is_section = key == "status" && matches!(value, "" | "{}");
        let lacks = |map: &Map<'_>| map.lacks(key) && (key != "status" || map.has_field("kind") == is_section);
        // Editors and dashboards print keys in another order.
        let fits = |map: &Map<'_>| lacks(map) && (map.is_in_order(key) || !map.keys.is_sorted());
        let known = self.open.iter().rposition(fits).or_else(|| self.open.iter().rposition(lacks));
        let known = if comes_again { Some(top) } else { known.or(in_free_map.then_some(top)) };
        let at = known.or_else(|| self.open.iter().rposition(|map| map.is_in_order(key))).unwrap_or(top);
        self.open.truncate(at + 1);
        known.is_none()
    }
}
