//! Rarely used fields. For plain JSON they stay unparsed until they are needed, because extracting them takes longer than reading the
//! object.

mod shared_text;

use std::cell::OnceCell;
use std::fmt;
use std::ops::Deref;
use std::rc::Rc;
use std::sync::Arc;

use porthole_base::order::Map;
use porthole_base::span::{Seen, Span};
use porthole_base::tree::{Place, Tree, Value, json};
use porthole_read::parse::objects::json_text::{FILTER, Straight};
use porthole_read::parse::record::Places;

pub(crate) use self::shared_text::LastText;
use self::shared_text::SharedText;
use crate::masking;

/// Extracts the fields of a value.
pub(crate) type Make = fn(Value<'_>, &dyn Places) -> Map<String, Seen<String>>;

/// Fields by path, masked like every string in the model.
#[derive(Clone, Default)]
pub struct Fields {
    made: OnceCell<Map<String, Seen<String>>>,
    unread: Option<Unread>,
}

/// What the fields will be extracted from.
#[derive(Clone)]
struct Unread {
    kept: Arc<KeptText>,
    /// Offset and line of the value in the kept text.
    from: usize,
    line: usize,
    make: Make,
    /// The fields that were set since, masked.
    added: Vec<(String, Seen<String>)>,
}

/// The text of a part of an object.
pub(crate) struct Kept(Arc<KeptText>);

/// It is shared by `Arc`, so that a pod can be read on another thread.
struct KeptText {
    text: SharedText,
    begin: Span,
    /// Its original position.
    place: Place,
}

impl Kept {
    /// Keeps the text of a value if it can be parsed again, and shares what it can with the last text.
    pub(crate) fn after(value: Value<'_>, places: &dyn Places, last: &mut LastText) -> Option<Rc<Self>> {
        places.begin()?;
        let (text, place) = value.as_map_text()?;
        Some(Rc::new(Self(Arc::new(KeptText { text: SharedText::new(text, last), begin: places.span(place), place }))))
    }
}

impl Fields {
    /// The fields of a value: extracted later if its text is kept, else now.
    pub(crate) fn read_or_defer(value: Value<'_>, places: &dyn Places, kept: Option<&Rc<Kept>>, make: Make) -> Self {
        let unread = kept.zip(value.as_map_text()).map(|(kept, (_, place))| Unread {
            kept: Arc::clone(&kept.0),
            from: place.start.saturating_sub(kept.0.place.start),
            line: place.line.saturating_sub(kept.0.place.line),
            make,
            added: Vec::new(),
        });
        if unread.is_some() { Self { unread, ..Self::default() } } else { make(value, places).into() }
    }

    /// Looks up a field. Rules query every pod for fields that few have, so nothing is extracted if the kept text lacks the key.
    pub fn get(&self, path: &str) -> Option<&Seen<String>> {
        let Some(unread) = self.unread.as_ref().filter(|_| self.made.get().is_none()) else { return (**self).get(path) };
        if let Some((_, added)) = unread.added.iter().rfind(|(own, _)| own == path) {
            return Some(added);
        }
        if unread.lacks(path) { None } else { (**self).get(path) }
    }

    /// A field that Porthole derives. No kept text has it, so none is searched.
    pub(super) fn derived(&self, name: &str) -> Option<&Seen<String>> {
        match self.unread.as_ref().filter(|_| self.made.get().is_none()) {
            Some(unread) => unread.added.iter().rfind(|(own, _)| own == name).map(|(_, added)| added),
            None => (**self).get(name),
        }
    }

    /// Whether the field exists.
    pub fn contains_key(&self, path: &str) -> bool {
        self.get(path).is_some()
    }

    /// The fields extracted so far, to be masked.
    pub(super) fn made_mut(&mut self) -> Option<&mut Map<String, Seen<String>>> {
        self.made.get_mut()
    }

    /// The fields, to be masked. They are not extracted if the kept text lacks this key.
    pub(super) fn with_key(&mut self, key: &str) -> Option<&mut Map<String, Seen<String>>> {
        self.get(key);
        self.made_mut()
    }

    /// The fields extracted so far.
    pub(super) fn made(&self) -> Option<&Map<String, Seen<String>>> {
        self.made.get()
    }

    /// The memory of the text that is kept for it. All fields of a pod share one text.
    pub(super) fn kept_len(&self) -> usize {
        self.unread.as_ref().map_or(0, |it| it.kept.text.own_bytes)
    }

    /// The fields that wait to be added to the extracted ones.
    pub(super) fn added(&self) -> &[(String, Seen<String>)] {
        self.unread.as_ref().map_or(&[], |it| &it.added)
    }

    /// Sets a field.
    pub fn insert(&mut self, path: String, mut seen: Seen<String>) {
        if let Some(unread) = self.unread.as_mut().filter(|_| self.made.get().is_none()) {
            masking::text(&path, &mut seen.value);
            return unread.added.push((path, seen));
        }
        let mut all = std::mem::take(self).into_map();
        all.insert(path, seen);
        *self = all.into();
    }

    /// Merges newer fields.
    pub(super) fn absorb(&mut self, newer: Self) {
        if self.is_none() {
            *self = newer;
        } else if !newer.is_none() {
            let mut all = std::mem::take(self).into_map();
            all.insert_all(newer.into_map());
            *self = all.into();
        }
    }

    /// Whether it is certainly empty.
    fn is_none(&self) -> bool {
        self.unread.is_none() && self.is_empty()
    }

    fn into_map(mut self) -> Map<String, Seen<String>> {
        self.made.take().or_else(|| self.unread.as_ref().map(Unread::read)).unwrap_or_default()
    }
}

impl Unread {
    /// Whether the text certainly lacks the key. This is only decidable for API keys, which start in lower case, in text without escaped letters.
    fn lacks(&self, path: &str) -> bool {
        let key = path.split('.').next().unwrap_or_default();
        key.starts_with(|it: char| it.is_ascii_lowercase()) && !self.kept.text.may_contain(key) && !self.kept.text.may_contain("\\u")
    }

    fn read(&self) -> Map<String, Seen<String>> {
        let (text, mut tree) = (self.kept.text.whole(), Tree::default());
        // Invalid JSON fails at the same place as in the first read.
        let _ = json::read(&text, self.from, self.line, FILTER, &mut tree);
        let mut made = tree.root(&text).map_or_default(|value| (self.make)(value, &Straight(self.kept.begin)));
        masking::fields(&mut made);
        made.insert_all(self.added.iter().cloned());
        made
    }
}

impl Deref for Fields {
    type Target = Map<String, Seen<String>>;

    fn deref(&self) -> &Self::Target {
        self.made.get_or_init(|| self.unread.as_ref().map_or_default(Unread::read))
    }
}

impl From<Map<String, Seen<String>>> for Fields {
    fn from(made: Map<String, Seen<String>>) -> Self {
        Self { made: made.into(), unread: None }
    }
}

impl PartialEq for Fields {
    fn eq(&self, other: &Self) -> bool {
        **self == **other
    }
}

impl Eq for Fields {}

impl fmt::Debug for Fields {
    /// Does not print the text, which may contain secrets.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Debug::fmt(&**self, f)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_is_made_later_is_what_would_be_made_now() {
        const POD: &str = "{\n  \"spec\": {\n    \"dnsPolicy\": \"Default\",\n    \"containers\": [\n      {\"name\": \"a\"},\n      \
            {\n        \"name\": \"b\\u002d1\",\n        \"stdin\": true\n      }\n    ]\n  }\n}";
        let make: Make = |value, places| {
            let scalars =
                value.children().filter_map(|it| Some((it.key().to_owned(), Seen::new(it.str()?.to_owned(), places.span(it.place())))));
            scalars.collect()
        };
        let mut tree = Tree::default();
        json::read(POD, 0, 0, FILTER, &mut tree).unwrap();
        let spec = tree.root(POD).unwrap().get("spec").unwrap();
        let places = Straight(Span { line: 7, last: 7, start: 100, ..Span::default() });
        let kept = Kept::after(spec, &places, &mut LastText::default());
        for value in spec.get("containers").unwrap().children().chain([spec]) {
            let (now, later) =
                (Fields::read_or_defer(value, &places, None, make), Fields::read_or_defer(value, &places, kept.as_ref(), make));
            assert!(later.made.get().is_none() && !now.is_empty());
            assert_eq!(now, later);
        }
    }
}
