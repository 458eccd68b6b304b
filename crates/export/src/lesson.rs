//! The guided lesson and the worksheet as blocks, for a terminal or a printer.

use porthole_base::i18n::{Lang, Phrase, Text};
use porthole_base::{phrase, text};
use porthole_diagnose::result::finding::{Evidence, Place};
use porthole_teach::lesson::{Question, Step};

use crate::document::{Block, Command, Quotation};
use crate::line::Quote;

const LESSON: Text = text!("The lesson", "课程");
const SHEET: Text = text!("Worksheet", "练习题");
const KEY: Text = text!("Worksheet with answers", "练习题（附答案）");
const COVERED: Text = text!("Hidden until revealed", "先遮住，问过再揭示");

/// The steps, with the trainer's notes and the hidden answers.
pub fn steps(steps: &[Step], lang: Lang, quote: Quote<'_>) -> Vec<Block> {
    let minutes: u32 = steps.iter().map(|it| it.notes.minutes).sum();
    let title = phrase!(
        "{lesson}: {n} ‹step|steps›, {minutes} min",
        "{lesson}：{n} 步，{minutes} 分钟",
        lesson = LESSON.get(lang),
        n = steps.len(),
        minutes = minutes
    );
    let mut out = vec![Block::Title(title.get(lang).to_owned())];
    for (at, step) in steps.iter().enumerate() {
        out.push(Block::Heading {
            severity: None,
            text: format!("{}. {} · {}", at + 1, step.chapter.name().get(lang), step.title.get(lang)),
        });
        out.extend(step.screen.iter().map(|it| Block::Paragraph(it.get(lang).to_owned())));
        let notes = [
            (text!("Ask", "提问"), &step.notes.ask),
            (text!("Common mistake", "常见误答"), &step.notes.mistake),
            (text!("Show", "指给学员看"), &step.notes.point_at),
        ];
        out.extend(notes.into_iter().filter(|(_, note)| !note.en.is_empty()).map(|(label, note)| item(0, &labelled(label, note), lang)));
        if !step.covered.is_empty() {
            out.push(Block::Label(COVERED.get(lang).to_owned()));
        }
        for covered in &step.covered {
            out.push(item(0, &covered.text, lang));
            out.extend(quotes(&covered.evidence, lang, quote));
        }
        out.extend(step.run.iter().map(|it| {
            let node = match &it.place {
                Place::Kubectl => None,
                Place::Node(name) => Some(name.clone()),
            };
            Block::Commands(vec![Command { node, command: it.command.clone(), purpose: it.purpose.get(lang).to_owned() }])
        }));
    }
    out
}

/// The worksheet, with the answers if `key` is set.
pub fn sheet(questions: &[Question], key: bool, lang: Lang, quote: Quote<'_>) -> Vec<Block> {
    let mut out = vec![Block::Title(if key { KEY } else { SHEET }.get(lang).to_owned())];
    for (at, question) in questions.iter().enumerate() {
        out.push(Block::Heading { severity: None, text: format!("{}. {}", at + 1, question.ask.get(lang)) });
        for (letter, choice) in ('A'..='Z').zip(&question.choices) {
            out.push(Block::Item { depth: 0, text: format!("{letter}  {}", choice.text.get(lang)) });
            if key && !choice.why.en.is_empty() {
                out.push(item(1, &choice.why, lang));
            }
        }
        if key {
            let letter = ('A'..='Z').nth(question.correct).unwrap_or('?');
            let because = &question.because;
            let answer = Phrase { en: format!("→ {letter}. {}", because.en), zh: format!("→ {letter}。{}", because.zh) };
            out.push(Block::Paragraph(answer.get(lang).to_owned()));
            out.extend(quotes(&question.evidence, lang, quote));
        }
    }
    out
}

fn item(depth: usize, text: &Phrase, lang: Lang) -> Block {
    Block::Item { depth, text: text.get(lang).to_owned() }
}

fn labelled(label: Text, text: &Phrase) -> Phrase {
    Phrase { en: format!("{}: {}", label.en(), text.en), zh: format!("{}：{}", label.zh(), text.zh) }
}

fn quotes(evidence: &[Evidence], lang: Lang, quote: Quote<'_>) -> Option<Block> {
    let quoted = |it: &Evidence| {
        let line = quote(it.span);
        Quotation { place: format!("{}:{}", line.source, line.number), text: line.text, note: it.note.get(lang).to_owned() }
    };
    (!evidence.is_empty()).then(|| Block::Quotes(evidence.iter().map(quoted).collect()))
}
