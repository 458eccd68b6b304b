//! The rules and the entries of the reference as JSON.

use porthole_base::i18n::{Lang, Phrase};
use porthole_base::order::SharedSort;
use porthole_diagnose::rules::RULES;
use porthole_explain::reference::entry::{entry, needs};
use serde_json::{Value, json};

/// Every rule, by id.
pub fn rules_json(lang: Lang) -> Value {
    let mut rules: Vec<_> = RULES.iter().collect();
    rules.order_by_key(|rule| rule.id);
    let rules = rules.into_iter().map(|it| json!({ "id": it.id, "summary": it.summary.get(lang), "needs": needs(it).get(lang) }));
    json!({ "schema": 1, "rules": rules.collect::<Vec<_>>() })
}

/// Everything about a name; `None` if it is unknown.
pub fn explanation_json(name: &str, lang: Lang) -> Option<Value> {
    let entry = entry(name)?;
    let texts = |all: &[Phrase]| all.iter().map(|it| it.get(lang).to_owned()).collect::<Vec<_>>();
    let article =
        entry.article.map(|it| json!({ "what": it.what.get(lang), "without": it.without.get(lang), "check": it.check.get(lang) }));
    let notes =
        entry.notes.iter().map(|it| json!({ "name": it.heading().get(lang), "text": texts(&it.text), "shown_by": texts(&it.shown_by) }));
    Some(json!({ "schema": 1, "name": entry.name.get(lang), "article": article, "notes": notes.collect::<Vec<_>>() }))
}
