//! The sentences of an explanation that the short answer shows. They are chosen by their numbers, so both languages show the same facts.

use porthole_base::sentences::sentences;
use porthole_catalogue::entry::Entry;

use crate::prelude::*;
use crate::wording::Joint;
use crate::wording::template::{Source, Template};

/// `is_in_proof` says whether a value is a quote that the answer already shows as a line of the text.
pub(crate) fn short_why(root: &Candidate, title: &str, is_in_proof: &dyn Fn(&str) -> bool) -> Vec<Wording> {
    choose(root, title, is_in_proof).chosen
}

/// Whether these sentences come from a text that offers a guess or several causes.
pub(crate) fn offers_guess(root: &Candidate) -> bool {
    choose(root, "", &|_| false).has_guess
}

fn choose<'a>(root: &'a Candidate, title: &'a str, is_in_proof: &'a dyn Fn(&str) -> bool) -> Choice<'a> {
    let mut choice = Choice { root, title, is_in_proof, has_reason: false, has_guess: false, chosen: Vec::new() };
    choice.add(&root.why);
    choice
}

struct Choice<'a> {
    root: &'a Candidate,
    title: &'a str,
    is_in_proof: &'a dyn Fn(&str) -> bool,
    /// Whether an earlier part has given the reason, or has declared that the title does.
    has_reason: bool,
    has_guess: bool,
    chosen: Vec<Wording>,
}

impl Choice<'_> {
    fn add(&mut self, part: &Wording) {
        match part {
            Wording::Empty => {}
            Wording::Joined(Joint::Sentences, parts) => parts.iter().for_each(|inner| self.add(inner)),
            Wording::Template(template, _) => self.add_template(part, *template),
            _ if self.has_reason && !self.adds_value(part) => {}
            _ => {
                self.has_guess |= part.is_guess();
                self.add_sentence(part);
            }
        }
    }

    /// Without a declaration, the reason is the first sentence. What a rule or a stage has appended is shown if it is about this input.
    fn add_template(&mut self, part: &Wording, template: Template) {
        let [en, zh] = template.texts.map(sentences);
        let pairs = if en.len() == zh.len() { en.into_iter().zip(zh).map(Into::into).collect() } else { vec![template.texts] };
        let numbers = self.declared(template).or((!self.has_reason).then_some(&[1]));
        self.has_reason |= numbers.is_some_and(<[usize]>::is_empty);
        let entry = self.entry_of(template);
        self.has_guess |= entry.is_some_and(|entry| !entry.is_certain());
        for (number, pair) in (1..).zip(pairs) {
            let sentence = part.excerpt(pair);
            if numbers.map_or_else(|| self.adds_value(&sentence), |numbers| numbers.contains(&number)) {
                self.has_guess |= part.is_guess();
                self.add_sentence(&sentence);
            }
        }
    }

    fn add_sentence(&mut self, sentence: &Wording) {
        if !sentence.has_value(&|_, value| (self.is_in_proof)(value)) {
            self.chosen.push(sentence.clone());
            self.has_reason = true;
        }
    }

    fn adds_value(&self, sentence: &Wording) -> bool {
        sentence.has_value(&|_, value| !value.is_empty() && !has_word(self.title, value))
    }

    /// The entry of the root's message, if the text is its explanation. Its sentences about other products may have been left out.
    fn entry_of(&self, template: Template) -> Option<&'static Entry> {
        match template.source {
            Source::EntryWhy(entry) | Source::PartOfEntryWhy(entry) if self.root.is_read_by(entry) => Some(entry),
            _ => None,
        }
    }

    fn declared(&self, template: Template) -> Option<&'static [usize]> {
        match template.source {
            Source::EntryWhy(entry) if self.root.is_read_by(entry) => entry.short_why().or(Some(&[1])),
            _ => template.declared()?.short_why,
        }
    }
}

/// Whether a text has a value, other than as a part of a longer word.
fn has_word(text: &str, value: &str) -> bool {
    let is_inner = |character: char| character.is_ascii_alphanumeric();
    let is_whole = |at: usize| !text.split_at(at).0.ends_with(is_inner) && !text.split_at(at + value.len()).1.starts_with(is_inner);
    text.match_indices(value).any(|(at, _)| is_whole(at))
}
