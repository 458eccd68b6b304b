//! Fills in the templates of steps and questions, which have `{name}` placeholders for values from the cluster.

use porthole_base::CHECKED;
use porthole_base::i18n::{Phrase, Text};
use porthole_base::template;

use crate::lesson::case::{Case, Values};

/// Fills in both languages with the values of a case.
pub(crate) fn filled(template: Text, case: &Case) -> Phrase {
    filled_with(template, case, &Values::new())
}

/// Fills in both languages. Values in `more` take precedence over those of the case.
pub(crate) fn filled_with(template: Text, case: &Case, more: &Values) -> Phrase {
    let value = |name: &str| more.iter().chain(&case.values).find(|(it, _)| *it == name).map(|(_, value)| value);
    Phrase { en: fill_all(template.en(), &|name| Some(&value(name)?.en)), zh: fill_all(template.zh(), &|name| Some(&value(name)?.zh)) }
}

/// Fills in a term for further reading, which is not translated.
pub(crate) fn filled_term(template: &str, case: &Case) -> String {
    fill_all(template, &|name| case.values.iter().find(|(it, _)| *it == name).map(|(_, value)| &value.en))
}

/// Every slot of a lesson needs a value.
fn fill_all<'a>(template: &str, value: &dyn Fn(&str) -> Option<&'a String>) -> String {
    template::fill(template, &|name| {
        assert!(!CHECKED || value(name).is_some(), "nothing for {{{name}}} in {template}");
        value(name).cloned()
    })
}
