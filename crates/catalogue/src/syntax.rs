//! A pattern of the catalogue: literals with slots between them. `build.rs` shares this file.
//!
//! In `Failed to pull image "{image}": … not found`, `{image}` captures one word and `…` skips any text. `{reason...}` captures any text.

/// What may appear between two literals.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Gap {
    /// One word, captured under this name.
    Word(&'static str),
    /// Any text, captured under this name; `None` for `…`.
    Any(Option<&'static str>),
    /// One captured word, then any text: `{image} …`.
    First(&'static str),
    /// Any text, then one captured word: `… {image}`.
    Last(&'static str),
}

/// A parsed pattern.
#[derive(Clone, Debug)]
pub(crate) struct Pattern {
    /// Folded with [`folded`].
    pub literals: Vec<String>,
    /// The gap before each literal, and one after the last.
    pub gaps: Vec<Option<Gap>>,
    /// Whether the pattern starts with `^`, so that the text must have no other words.
    pub alone: bool,
}

/// Other programs use the words of a pattern up to this weight with other meanings.
pub(crate) const MAX_SHORT_WEIGHT: usize = 24;
const STEM_LEN: usize = 6;

/// Placeholders for escaped braces while a pattern is parsed.
const BRACES: [&str; 2] = ["\u{1}", "\u{2}"];

impl Pattern {
    pub(crate) fn new(text: &'static str) -> Self {
        // `{{` is a literal brace.
        let has_braces = text.contains("{{");
        let text = if has_braces {
            let open = [BRACES[0], "{"].concat();
            let close = ["}", BRACES[1]].concat();
            &*String::leak(text.replace("{{{", &open).replace("}}}", &close).replace("{{", BRACES[0]).replace("}}", BRACES[1]))
        } else {
            text
        };
        let alone = text.starts_with('^');
        let (mut literals, mut gaps) = (Vec::new(), Vec::new());
        let (mut rest, mut gap) = (text.trim_start_matches('^'), None);
        loop {
            let next = rest.find(['{', '…']);
            let (literal, after) = next.and_then(|at| rest.split_at_checked(at)).unwrap_or((rest, ""));
            // The spaces around `…` are optional in the text.
            let literal = if matches!(gap, Some(Gap::Any(None) | Gap::First(_))) { literal.trim_start() } else { literal };
            let literal = if after.starts_with('…') { literal.trim_end() } else { literal };
            if !literal.is_empty() {
                let literal = folded(literal);
                literals.push(if has_braces { literal.replace(BRACES[0], "{").replace(BRACES[1], "}") } else { literal });
                gaps.push(gap.take());
            }
            if after.is_empty() {
                break;
            }
            if let Some(after) = after.strip_prefix('…') {
                gap = Some(match gap {
                    Some(Gap::Word(name)) => Gap::First(name),
                    Some(gap) => gap,
                    None => Gap::Any(None),
                });
                rest = after;
                continue;
            }
            let (slot, after) = after.get(1..).and_then(|it| it.split_once('}')).unwrap_or((after, ""));
            gap = Some(match (slot.strip_suffix("..."), gap) {
                (Some(name), _) => Gap::Any(Some(name)),
                (None, Some(Gap::Any(None))) => Gap::Last(slot),
                (None, _) => Gap::Word(slot),
            });
            rest = after;
        }
        gaps.push(gap);
        Self { literals, gaps, alone }
    }

    /// The total length of the literals.
    pub(crate) fn weight(&self) -> usize {
        self.literals.iter().map(String::len).sum()
    }

    /// The literal to search for first: the longest run without quotes, backslashes or line breaks, whose spelling varies between formats.
    pub(crate) fn anchor(&self) -> &str {
        let is_variable = |c: char| matches!(c, '"' | '\\' | '\n');
        let pieces = self.literals.iter().flat_map(|it| it.split(is_variable));
        pieces.map(str::trim).max_by_key(|it| it.len()).unwrap_or_default()
    }
}

/// Lower-cases ASCII letters and turns all quotes into `"`. The length stays the same.
pub(crate) fn folded(text: &str) -> String {
    let fold = |byte: u8| if matches!(byte, b'\'' | b'`') { b'"' } else { byte.to_ascii_lowercase() };
    String::from_utf8(text.bytes().map(fold).collect()).unwrap_or_default()
}

/// The beginning of a word in lower case; `None` for a very short word, a name or a number.
pub(crate) fn stem(word: &str) -> Option<String> {
    (word.len() > 2 && word.bytes().all(|byte| byte.is_ascii_alphabetic()))
        .then(|| word.get(..STEM_LEN).unwrap_or(word).to_ascii_lowercase())
}
