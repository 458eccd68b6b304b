//! Replaces placeholders in sentences about an object without a name: `POD cannot start` → `The pod cannot start`. Commands keep the
//! placeholder, for the user to fill in.

use crate::base::i18n::{Lang, Phrase};
use crate::diagnose::diagnosis::Diagnosis;
use crate::diagnose::finding::Finding;
use crate::model::object_ref::{NAME, NODE, POD};

/// Replaces the placeholders in all texts of a diagnosis.
pub fn spell_out(diagnosis: &mut Diagnosis) {
    let note = diagnosis.findings.iter().position(|it| Some(&it.title) == diagnosis.doubt.as_ref());
    spell_out_objects(diagnosis);
    if let Some(note) = note.and_then(|at| diagnosis.findings.get(at)) {
        diagnosis.doubt = Some(note.title.clone());
    }
}

fn spell_out_objects(diagnosis: &mut Diagnosis) {
    spell_out_node(diagnosis);
    let kind_of = |name: &str| {
        let mut objects = diagnosis.findings.iter().flat_map(Finding::objects);
        objects.find(|it| it.name == name).map(|it| it.kind.name().to_owned())
    };
    for (name, word, kind) in [(POD, ["the pod", "Pod"], kind_of(POD)), (NAME, ["", ""], kind_of(NAME))] {
        let Some(kind) = kind else { continue };
        let of_findings = diagnosis.findings.iter_mut().flat_map(|it| [&mut it.title, &mut it.why, &mut it.fix]);
        for Phrase { en, zh } in of_findings.chain(diagnosis.incidents.iter_mut().map(|it| &mut it.headline)) {
            *en = replaced(en, name, word[0], &["The ", &kind.to_lowercase()].concat());
            *zh = replaced(zh, name, word[1], &kind);
        }
    }
}

fn spell_out_node(diagnosis: &mut Diagnosis) {
    if diagnosis.findings.iter().flat_map(Finding::objects).all(|it| it.name != NODE) {
        return;
    }
    let of_findings = diagnosis.findings.iter_mut().flat_map(|it| [&mut it.title, &mut it.why, &mut it.fix]);
    let of_incidents = diagnosis.incidents.iter_mut().flat_map(|it| {
        let lists = [&mut it.hit, &mut it.still_works, &mut it.at_risk, &mut it.alternatives];
        lists.into_iter().flatten().chain(it.effects.iter_mut().map(|effect| &mut effect.because)).chain([&mut it.headline])
    });
    for Phrase { en, zh } in of_findings.chain(of_incidents) {
        *en = without_node(en, Lang::En);
        *zh = without_node(zh, Lang::Zh);
    }
}

/// `Node NODE is down` → `A node is down`, `pods on NODE` → `pods on the node`. Code spans, longer words and the NODE column are left
/// unchanged.
fn without_node(text: &str, lang: Lang) -> String {
    let is_in_word = |it: char| it.is_ascii_alphanumeric() || it == '_';
    let mut out = String::with_capacity(text.len());
    let mut rest = text;
    while let Some((before, after)) = rest.split_once(NODE) {
        out.push_str(before);
        rest = after;
        let is_code = out.matches('`').count() % 2 == 1;
        let is_column = after.starts_with(" column") || after.starts_with(" 列");
        if is_code || is_column || out.ends_with(is_in_word) || after.starts_with(is_in_word) {
            out.push_str(NODE);
            continue;
        }
        let nouns = ["The node ", "the node ", "Node ", "node ", "节点 "];
        let kept = nouns.into_iter().find_map(|noun| out.strip_suffix(noun)).map_or(out.len(), str::len);
        out.truncate(kept);
        if lang == Lang::Zh {
            out.truncate(out.trim_end().len());
            rest = after.strip_prefix(' ').filter(|it| it.starts_with(|next: char| !next.is_ascii())).unwrap_or(after);
        }
        let words = match lang {
            Lang::En if out.is_empty() => "A node",
            Lang::En if out.ends_with(". ") => "The node",
            Lang::En => "the node",
            Lang::Zh if out.is_empty() => "某个节点",
            Lang::Zh => "该节点",
        };
        out.push_str(words);
    }
    out.push_str(rest);
    out
}

/// Replaces a name outside backticks: by `first` at the beginning of the text, by `word` elsewhere.
fn replaced(text: &str, name: &str, word: &str, first: &str) -> String {
    let mut out = String::with_capacity(text.len() + first.len());
    for (at, piece) in text.split('`').enumerate() {
        if at > 0 {
            out.push('`');
        }
        if at % 2 == 1 {
            out.push_str(piece);
            continue;
        }
        for (place, part) in piece.split(name).enumerate() {
            if place > 0 && out.is_empty() {
                out.push_str(first);
            } else if place > 0 && word.is_empty() {
                // `Deployment NAME has` becomes `Deployment has`.
                out.truncate(out.trim_end().len());
            } else if place > 0 {
                out.push_str(word);
            }
            out.push_str(part);
        }
    }
    out
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_node_without_a_name_is_spelled_out() {
        for (text, lang, expected) in [
            ("Node NODE is down. NODE has pods", Lang::En, "A node is down. The node has pods"),
            ("Drain node NODE: `kubectl drain NODE`", Lang::En, "Drain the node: `kubectl drain NODE`"),
            ("Check NODE_NAME and the NODE column", Lang::En, "Check NODE_NAME and the NODE column"),
            ("节点 NODE 失联：检查 NODE 上的 Pod", Lang::Zh, "某个节点失联：检查该节点上的 Pod"),
        ] {
            assert_eq!(without_node(text, lang), expected);
        }
    }

    #[test]
    fn a_stand_in_is_spelled_out_but_for_commands() {
        for (text, name, word, expected) in [
            (
                "POD cannot start, since POD has no volume: `kubectl logs POD`",
                POD,
                "the pod",
                "The x cannot start, since the pod has no volume: `kubectl logs POD`",
            ),
            ("Deployment NAME has no pod", NAME, "", "Deployment has no pod"),
            ("web-1 is well", POD, "the pod", "web-1 is well"),
        ] {
            assert_eq!(replaced(text, name, word, "The x"), expected);
        }
    }
}
