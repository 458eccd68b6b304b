//! A copy of a session without the text that the user has chosen to mask.
//!
//! The masks are applied to the input and not to the finished output, which wraps, shortens and escapes the text that it quotes.

use porthole_base::i18n::Phrase;
use porthole_diagnose::result::dismissal::Dismissal;
use porthole_read::parse::correction::Correction;
use porthole_redact::masks::Masks;

use crate::Session;
use crate::report::UNREAD_REST;

impl Session {
    /// The whole text of each source that was read, with the recognised secrets masked.
    pub fn masked_texts(&self) -> Vec<String> {
        let mut texts = vec![String::new(); self.sources.len()];
        let mut previous = None;
        self.walk(&mut |source, number, line| {
            let Some(text) = texts.get_mut(source as usize) else { return };
            // A very long line comes in pieces with the same number.
            if previous.replace((source, number)) == Some((source, number)) {
                text.pop();
            }
            text.push_str(line);
            text.push('\n');
        });
        texts
    }

    /// A session with the texts that this one has read, masked, and the number of occurrences of each mask. It has not been analysed yet.
    pub fn masked_copy(&self, masks: &Masks) -> (Self, Vec<usize>) {
        let texts = self.masked_texts();
        let mut copy = Self { successive: self.successive, first: self.first, ..self.another() };
        copy.inherited_secrets = self.recurring.clone();
        let mut counts = vec![0; masks.texts().len()];
        for (source, text) in self.sources.iter().zip(texts).filter(|(source, _)| source.problem.is_none()) {
            for (count, mask) in counts.iter_mut().zip(masks.texts()) {
                *count += text.matches(mask.as_str()).count() + source.name.matches(mask.as_str()).count();
            }
            copy.add(&masks.apply(&source.name), masks.apply(&text).into_owned().into_bytes());
        }
        let notices = self.sources.iter().filter(|it| it.name == UNREAD_REST).filter_map(|it| it.problem.as_ref());
        let masked = |it: &Phrase| Phrase { en: masks.apply(&it.en).into_owned(), zh: masks.apply(&it.zh).into_owned() };
        copy.inherited_notices = notices.map(masked).collect();
        copy.has_inherited_file = self.has_unread_file;
        let mask = |text: &mut String| *text = masks.apply(text).into_owned();
        copy.corrections = self.corrections.clone();
        for it in &mut copy.corrections {
            [&mut it.source].into_iter().chain(&mut it.fields.namespace).chain(&mut it.fields.cluster).for_each(mask);
        }
        copy.dismissals = self.dismissals.clone();
        for it in &mut copy.dismissals {
            mask(&mut it.reason);
            if let Some(subject) = &mut it.subject {
                [&mut subject.name].into_iter().chain(&mut subject.namespace).for_each(mask);
            }
        }
        (copy, counts)
    }

    /// The corrections and dismissals that apply to this session.
    #[doc(hidden)]
    pub fn notes(&self) -> (Vec<Correction>, Vec<Dismissal>) {
        (self.corrections.clone(), self.dismissals.clone())
    }
}
