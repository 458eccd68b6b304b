//! Fills in the templates of steps and questions, which have `{name}` placeholders for values from the cluster.

use porthole_base::CHECKED;
use porthole_base::i18n::{Phrase, Text};

use crate::lesson::case::{Case, Values};

/// Fills in both languages with the values of a case.
pub(crate) fn filled(template: Text, case: &Case) -> Phrase {
    filled_with(template, case, &Values::new())
}

/// Fills in both languages. Values in `more` take precedence over those of the case.
pub(crate) fn filled_with(template: Text, case: &Case, more: &Values) -> Phrase {
    let value = |name: &str| more.iter().chain(&case.values).find(|(it, _)| *it == name).map(|(_, value)| value);
    Phrase { en: fill(template.en(), &|name| Some(&value(name)?.en)), zh: fill(template.zh(), &|name| Some(&value(name)?.zh)) }
}

/// Fills in a term for further reading, which is not translated.
pub(crate) fn filled_term(template: &str, case: &Case) -> String {
    fill(template, &|name| case.values.iter().find(|(it, _)| *it == name).map(|(_, value)| &value.en))
}

/// Replaces each `{name}` in a single pass.
fn fill<'a>(template: &str, value: &dyn Fn(&str) -> Option<&'a String>) -> String {
    let mut out = String::new();
    let mut rest = template;
    while let Some((before, after)) = rest.split_once('{') {
        let (name, after) = after.split_once('}').unwrap_or_default();
        let value = value(name);
        assert!(!CHECKED || value.is_some(), "nothing for {{{name}}} in {template}");
        out.push_str(before);
        out.push_str(value.map_or("", String::as_str));
        rest = after;
    }
    out.push_str(rest);
    out
}
