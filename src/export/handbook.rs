//! Answers of `porthole rules` and `porthole explain`: rules, articles, glossary and flags.

use crate::base::i18n::{Lang, Text};
use crate::base::order::SharedSort;
use crate::diagnose::rule::Rule;
use crate::diagnose::rules::RULES;
use crate::explain::reference::entry::{CHECK, SHOWN_BY, WITHOUT, entry, needs};
use crate::explain::reference::topics;
use crate::export::document::Block;
use crate::{phrase, text};

const RULE_LIST: Text = text!("What Porthole checks", "Porthole 检查的问题");
const RULES_ARE: Text = text!(
    "Each line gives a rule's id, what the rule detects and, in brackets, the output it needs.",
    "每一行依次是：规则的 id、检查的问题，括号中是能够显示该问题的输出。",
);

/// Every rule, by id.
pub fn rules(lang: Lang) -> Vec<Block> {
    let mut rules: Vec<&Rule> = RULES.iter().collect();
    rules.order_by_key(|rule| rule.id);
    let item = |rule: &Rule| {
        let (summary, needs) = (rule.summary.get(lang), needs(rule));
        let line =
            phrase!("{id}: {summary} ({needs})", "{id}：{summary}（{needs}）", id = rule.id, summary = summary, needs = needs.get(lang));
        Block::Item { depth: 0, text: line.get(lang).to_owned() }
    };
    let head = [Block::Title(RULE_LIST.get(lang).to_owned()), Block::Paragraph(RULES_ARE.get(lang).to_owned())];
    head.into_iter().chain(rules.into_iter().map(item)).collect()
}

/// The names that [`explain`] knows, to suggest one for a typo.
pub fn names() -> impl Iterator<Item = &'static str> {
    topics().iter().flat_map(|it| [it.name.en.as_str(), it.id.as_str()]).chain(RULES.iter().map(|rule| rule.id))
}

/// Everything about a component, kind, state, rule, message or flag; empty if the name is unknown.
pub fn explain(name: &str, lang: Lang) -> Vec<Block> {
    let Some(entry) = entry(name) else { return Vec::new() };
    let mut blocks = Vec::new();
    if let Some(it) = entry.article {
        blocks.push(Block::Title(it.name.get(lang).to_owned()));
        blocks.extend([it.what, it.picture].map(|it| Block::Paragraph(it.get(lang).to_owned())));
        for (label, text) in [(WITHOUT, it.without), (CHECK, it.check)] {
            blocks.extend([Block::Label(label.get(lang).to_owned()), Block::Paragraph(text.get(lang).to_owned())]);
        }
    }
    for note in entry.notes {
        blocks.push(Block::Heading { severity: None, text: note.heading().get(lang).to_owned() });
        blocks.extend(note.text.iter().map(|it| Block::Paragraph(it.get(lang).to_owned())));
        if !note.shown_by.is_empty() {
            blocks.push(Block::Label(SHOWN_BY.get(lang).to_owned()));
            blocks.extend(note.shown_by.iter().map(|it| Block::Item { depth: 0, text: it.get(lang).to_owned() }));
        }
    }
    blocks
}
