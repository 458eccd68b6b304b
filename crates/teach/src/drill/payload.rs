//! Encodes a drill for a link or a page: its texts, title and situation. The solution is not included; the recipient recomputes it from the
//! texts.

use porthole_base::i18n::Phrase;
use porthole_read::ingest::link_format::Payload;
use porthole_read::ingest::link_format::flaw::Flaw;
use porthole_read::ingest::link_format::wrapped::DRILL;

use crate::drill::Drill;

/// Replaces newlines, because each note must fit on one line.
const LINE_BREAK: &str = "\u{2028}";

/// Whether a link payload contains a drill.
pub fn is_drill(payload: &str) -> bool {
    payload.split('.').next() == Some(DRILL)
}

impl Drill {
    /// Encodes the drill as a link payload.
    pub fn link(&self) -> String {
        let mut notes = env!("CARGO_PKG_VERSION").to_owned();
        let plain = |text: &str| text.replace('\t', " ").replace('\n', LINE_BREAK);
        for (key, phrase) in [("title", &self.title), ("situation", &self.situation)] {
            if let Some(it) = phrase {
                notes.push_str(&format!("\n{key}\t{}\t{}", plain(&it.en), plain(&it.zh)));
            }
        }
        if self.cluster > 0 {
            notes.push_str(&format!("\ncluster\t{}", self.cluster));
        }
        Payload { notes, texts: self.texts.clone() }.drill_link()
    }

    /// Decodes a link payload. Unknown notes are skipped, so that later versions can add more.
    pub fn of_link(payload: &str) -> Result<Self, Flaw> {
        let decoded = Payload::of_drill_link(payload)?;
        let mut it = Self { texts: decoded.texts, ..Self::default() };
        let phrase = |en: &str, zh: &str| Some(Phrase { en: en.replace(LINE_BREAK, "\n"), zh: zh.replace(LINE_BREAK, "\n") });
        for line in decoded.notes.lines().skip(1) {
            match line.split('\t').collect::<Vec<_>>().as_slice() {
                ["title", en, zh, ..] => it.title = phrase(en, zh),
                ["situation", en, zh, ..] => it.situation = phrase(en, zh),
                ["cluster", at, ..] => it.cluster = at.parse().unwrap_or_default(),
                _ => {}
            }
        }
        Ok(it)
    }
}
