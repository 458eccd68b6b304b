//! A [`Wording`] → its sentence in both languages. Values are inserted last, so nothing here edits the user's words.

use porthole_base::i18n::Phrase;
use porthole_base::phrase;
use porthole_base::placeholders::as_rendered;
use porthole_base::template::fill;
use porthole_catalogue::entry::remove_spaces_in_chinese;
use porthole_model::object_ref::{NAME, NODE, POD};

use crate::command::complete::quote_in;
use crate::render::title::with_subject;
use crate::result::fix::Fix;
use crate::wording::{Joint, Noun, Values, Wording};

const POD_NOUNS: [&str; 4] = ["The pod ", "the pod ", "Pod ", "pod "];

impl Wording {
    pub fn phrase(&self) -> Phrase {
        match self {
            Self::Empty => Phrase::default(),
            Self::Value(value) => Phrase::untranslated(value),
            Self::Object(words) | Self::Cause(words) => words.phrase(),
            Self::Change(commands) => Fix::of_change(commands).phrase(),
            Self::Unknown(noun) => Phrase { en: noun.english("").to_owned(), zh: noun.chinese("").to_owned() },
            Self::Template(template, values) => {
                let (Phrase { en, zh }, known) = without_unknown_names(template.texts, values);
                let value = |slot: &str| known.iter().find(|it| it.0 == slot).map(|it| &it.1);
                let (en, zh) = (fill(&en, &|slot| Some(value(slot)?.en.clone())), fill(&zh, &|slot| Some(value(slot)?.zh.clone())));
                Phrase { en, zh: if template.is_of_catalogue() { remove_spaces_in_chinese(&zh) } else { zh } }
            }
            Self::Quoting(text, values) => {
                let mut phrase = text.phrase();
                quote_in(&mut phrase, values);
                phrase
            }
            Self::Joined(joint, parts) => {
                let [first, second] = parts.each_ref().map(Self::phrase);
                match joint {
                    Joint::Direct => Phrase { en: first.en + &second.en, zh: first.zh + &second.zh },
                    Joint::Sentences => join_sentences(&first, &second),
                    Joint::Reason => with_reason(first, &second),
                }
            }
            Self::About { title, who, is_harmless } => with_subject(title.phrase(), who, *is_harmless),
            Self::Finished(phrase) => phrase.clone(),
        }
    }
}

fn join_sentences(first: &Phrase, then: &Phrase) -> Phrase {
    Phrase { en: format!("{} {}", first.en, then.en), zh: format!("{}{}", first.zh, then.zh) }
}

/// Appends a reason to a title, unless the title already contains it.
fn with_reason(title: Phrase, reason: &Phrase) -> Phrase {
    if title.en.contains(&reason.en) { title } else { phrase!("{title}: {reason}", "{title}：{reason}", title = title, reason = reason) }
}

/// The templates with a noun for each unknown name, and the other values.
fn without_unknown_names([en, zh]: [&str; 2], values: &Values) -> (Phrase, Vec<(&'static str, Phrase)>) {
    let mut templates = Phrase { en: en.to_owned(), zh: zh.to_owned() };
    let mut known = Vec::new();
    for (slot, value) in values {
        if matches!(value, Wording::Object(_)) {
            let slot = format!("{{{slot}}}");
            for with_noun in POD_NOUNS.map(|noun| format!("{noun}{slot}")) {
                templates = Phrase { en: templates.en.replace(&with_noun, &slot), zh: templates.zh.replace(&with_noun, &slot) };
            }
        }
        if let Wording::Unknown(noun) = value {
            let slot = format!("{{{slot}}}");
            templates = Phrase { en: noun.replace(&templates.en, &slot, false), zh: noun.replace(&templates.zh, &slot, true) };
        } else {
            known.push((*slot, value.phrase()));
        }
    }
    (Phrase { en: as_rendered(&templates.en).into_owned(), zh: as_rendered(&templates.zh).into_owned() }, known)
}

impl Noun {
    /// `Node {node} is down` → `A node is down`, `pods on {node}` → `pods on the node`. Code keeps a placeholder for the user to fill in.
    fn replace(self, template: &str, slot: &str, is_chinese: bool) -> String {
        let (placeholder, own_nouns): (_, &[&str]) = match self {
            Self::Pod => (POD, &POD_NOUNS),
            Self::Node => (NODE, &["The node ", "the node ", "Node ", "node ", "节点 "]),
            Self::Other => (NAME, &[]),
        };
        let mut pieces = template.split(slot);
        let mut out = pieces.next().unwrap_or_default().to_owned();
        for mut after in pieces {
            if out.matches('`').count() % 2 == 1 {
                out.push_str(placeholder);
            } else if self == Self::Other && !out.is_empty() {
                // The kind precedes the name: `Deployment {name} has` becomes `Deployment has`.
                out.truncate(out.trim_end().len());
            } else {
                out.truncate(own_nouns.iter().find_map(|noun| out.strip_suffix(noun)).map_or(out.len(), str::len));
                if is_chinese {
                    out.truncate(out.trim_end().len());
                    after = after
                        .strip_prefix(' ')
                        .filter(|it| self != Self::Pod && !it.starts_with(|next: char| next.is_ascii()))
                        .unwrap_or(after);
                }
                out += if is_chinese { self.chinese(&out) } else { self.english(&out) };
            }
            out.push_str(after);
        }
        out
    }

    fn english(self, before: &str) -> &'static str {
        match (self, before.is_empty() || before.ends_with(". ")) {
            (Self::Node, _) if before.is_empty() => "A node",
            (Self::Node, true) => "The node",
            (Self::Node, false) => "the node",
            (Self::Pod, true) => "The pod",
            (Self::Pod, false) => "the pod",
            (Self::Other, _) => "The object",
        }
    }

    fn chinese(self, before: &str) -> &'static str {
        match self {
            Self::Node if before.is_empty() => "某个节点",
            Self::Node => "该节点",
            Self::Pod => "该 Pod",
            Self::Other => "该对象",
        }
    }
}

#[cfg(test)]
mod tests {
    use porthole_base::text;

    use super::*;

    #[test]
    fn an_unknown_name_becomes_a_noun_and_other_values_stay() {
        let text = text!("Node {node} lacks {key}. Drain node {node}: `drain {node}`", "节点 {node} 缺少 {key}：检查 {node} 上的 Pod");
        let Phrase { en, zh } = Wording::new(text.into(), &[("node", &NODE), ("key", &NODE)]).phrase();
        assert_eq!(en, "A node lacks NODE. Drain the node: `drain NODE`");
        assert_eq!(zh, "某个节点缺少 NODE：检查该节点上的 Pod");
        let text = text!("{pod} needs {key} of Deployment {name}.", "{pod} 需要 {key}");
        let phrase = Wording::new(text.into(), &[("pod", &POD), ("key", &"POD_CIDR"), ("name", &NAME)]).phrase();
        assert_eq!((phrase.en.as_str(), phrase.zh.as_str()), ("The pod needs POD_CIDR of Deployment.", "该 Pod 需要 POD_CIDR"));
    }
}
