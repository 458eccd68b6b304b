//! Replaces placeholders in sentences about an object without a name: `POD cannot start` → `The pod cannot start`. Commands keep the
//! placeholder, for the user to fill in.

use crate::diagnose::diagnosis::Diagnosis;
use crate::diagnose::finding::Finding;
use crate::i18n::Phrase;
use crate::model::object_ref::{NAME, POD};

/// Replaces the placeholders in all texts of a diagnosis.
pub fn spell_out(diagnosis: &mut Diagnosis) {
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
