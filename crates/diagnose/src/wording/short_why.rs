//! The sentences of an explanation that the short answer shows. They are chosen by their numbers, so both languages show the same facts.

use porthole_base::sentences::sentences;
use porthole_catalogue::entry::Entry;

use crate::prelude::*;
use crate::texts::SHORT_WHY;
use crate::wording::Joint;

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
            Wording::Template(templates, _) | Wording::Entry(templates, _) => self.add_template(part, *templates),
            _ if self.has_reason && !self.adds_value(part) => {}
            _ => {
                self.has_guess |= part.is_guess();
                self.add_sentence(part);
            }
        }
    }

    /// Without a declaration, the reason is the first sentence. What a rule or a stage has appended is shown if it is about this input.
    fn add_template(&mut self, part: &Wording, templates: [&'static str; 2]) {
        let [en, zh] = templates.map(sentences);
        let pairs = if en.len() == zh.len() { en.into_iter().zip(zh).map(Into::into).collect() } else { vec![templates] };
        let numbers = self.declared(templates[0]).or((!self.has_reason).then_some(&[1]));
        self.has_reason |= numbers.is_some_and(<[usize]>::is_empty);
        let entry = self.entry_of(templates[0]);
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

    /// The entry whose explanation has this text. Its sentences about other products may have been left out.
    fn entry_of(&self, template: &str) -> Option<&'static Entry> {
        let chain = &self.root.reading.as_ref()?.chain;
        [chain.outer.entry, chain.cause().entry].into_iter().find(|entry| entry.en.why.contains(template))
    }

    fn declared(&self, template: &str) -> Option<&'static [usize]> {
        if let Some(entry) = self.entry_of(template).filter(|entry| entry.en.why == template) {
            return entry.short_why().or(Some(&[1]));
        }
        SHORT_WHY.iter().find(|(text, _)| *text == template).map(|(_, numbers)| *numbers)
    }
}

/// Whether a text has a value, other than as a part of a longer word.
fn has_word(text: &str, value: &str) -> bool {
    let is_inner = |character: char| character.is_ascii_alphanumeric();
    let is_whole = |at: usize| !text.split_at(at).0.ends_with(is_inner) && !text.split_at(at + value.len()).1.starts_with(is_inner);
    text.match_indices(value).any(|(at, _)| is_whole(at))
}
