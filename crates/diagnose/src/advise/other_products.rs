//! Leaves out the sentences about a product, language, runtime or distribution that the input rules out. Only templates are read.

use porthole_base::sentences::sentences;
use porthole_catalogue::terms::{Family, TERMS, Term, named_in};

use crate::read::facts::Facts;
use crate::wording::Wording;

/// How a sentence begins that applies to some systems only.
const CONDITIONS: [&str; 5] = ["For ", "With ", "On ", "In ", "If "];
/// How a sentence begins that needs the one before it.
const SEQUELS: [&str; 9] = ["Otherwise", "Then ", "It ", "Its ", "This ", "That ", "Elsewhere", "For other", "On other"];

pub(super) fn leave_out(facts: &Facts<'_>, text: &mut Wording) {
    text.replace_templates(&mut |[english, chinese], whole| {
        let (kept, dropped) = sort_sentences(facts, english);
        if kept.is_empty() || dropped.is_empty() {
            return None;
        }
        let [own, translated] = [english, chinese].map(sentences);
        if own.len() == translated.len() && own.len() == english.split(". ").count() {
            let pairs = own.into_iter().zip(translated).filter(|(sentence, _)| kept.iter().any(|kept| kept.trim() == *sentence));
            return pairs.map(|pair| whole.excerpt(pair.into())).reduce(|all, next| all.then(&next));
        }
        // In a fix, the languages may divide their sentences differently.
        let is_dropped = |sentence: &str| {
            let terms = named_in(sentence);
            !terms.is_empty() && terms.iter().all(|term| dropped.contains(term)) && !kept.iter().any(|own| named_in(own) == terms)
        };
        let translated: Vec<&str> = chinese.split_inclusive(['。', '；']).filter(|sentence| !is_dropped(sentence)).collect();
        let ((last, before), (last_translated, before_translated)) = kept.split_last().zip(translated.split_last())?;
        let pieces = before.iter().map(|sentence| [*sentence, ""]).chain(before_translated.iter().map(|sentence| ["", *sentence]));
        let ending = [[last.trim_end(), last_translated.trim_end_matches(['。', '；'])], ["", "。"]];
        pieces.chain(ending).map(|templates| whole.with_templates(templates)).reduce(Wording::followed_by)
    });
}

/// The sentences to keep, and the terms of the others.
fn sort_sentences(facts: &Facts<'_>, text: &'static str) -> (Vec<&'static str>, Vec<&'static Term>) {
    let (mut kept, mut dropped) = (Vec::new(), Vec::new());
    let mut sentences = text.split_inclusive(". ").peekable();
    while let Some(sentence) = sentences.next() {
        let has_sequel = sentences.peek().is_some_and(|next| SEQUELS.iter().any(|start| next.starts_with(start)));
        if !has_sequel && is_about_term(sentence) && named_in(sentence).iter().all(|term| facts.rules_out(term)) {
            dropped.extend(named_in(sentence));
        } else {
            kept.push(sentence);
        }
    }
    (kept, dropped)
}

/// Whether the term is the condition or the subject of every clause, and not an example.
fn is_about_term(sentence: &str) -> bool {
    if CONDITIONS.iter().any(|start| sentence.starts_with(start)) {
        return sentence.split("; ").all(|clause| !named_in(clause.split([',', '(']).next().unwrap_or_default()).is_empty());
    }
    !sentence.contains(", and ") && TERMS.iter().any(|term| term.family == Family::Store && term.begins(sentence))
}
