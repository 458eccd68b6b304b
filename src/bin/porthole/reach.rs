//! `porthole reach`: whether one workload can connect to another, hop by hop.

use anstream::ColorChoice;
use porthole::base::i18n::{Lang, Phrase};
use porthole::diagnose::reach::{self, Hop, Outcome, Reach};
use porthole::export::clean::printable;
use porthole::export::document::{Block, Quotation};
use porthole::export::markdown::markdown;
use porthole::export::text::text;
use porthole::phrase;
use porthole::session::Session;
use serde_json::{Value, json};

use crate::options::{Diagnose, Format};
use crate::{FOUND, WIDTH, analyzed, fail, paint, print};

/// Exit code: the text does not show enough to decide.
const UNDECIDED: u8 = 4;
/// Characters of a sentence or a quoted line.
const MAX_CHARS: usize = 1000;

/// Prints each hop from `from` to `to`.
pub fn reach(options: &Diagnose, from: &str, to: &str, lang: Lang) -> u8 {
    let (session, report) = match analyzed(&options.paths, &options.masks, lang) {
        Ok(it) => it,
        Err(code) => return code,
    };
    let answer = match reach::reach(&report.cluster, from, to) {
        Ok(answer) => answer,
        Err(problem) => return fail(&Phrase::untranslated(translate(&problem, lang)), lang),
    };
    let code = match answer.outcome {
        Outcome::Passes => 0,
        Outcome::Fails => FOUND,
        _ => UNDECIDED,
    };
    match options.format {
        Format::Text => print(&paint::paint(&text(&blocks(&answer, &session, lang), lang, WIDTH)), options.color, code),
        Format::Markdown => print(&markdown(&blocks(&answer, &session, lang), lang), ColorChoice::Never, code),
        Format::Json => print(&format!("{:#}\n", to_json(&answer, &session, lang)), ColorChoice::Never, code),
    }
}

fn translate(phrase: &Phrase, lang: Lang) -> String {
    printable(phrase.get(lang), MAX_CHARS)
}

/// The file, the number and the text of the line of a hop.
fn line(hop: &Hop, session: &Session) -> Option<(String, u32, String)> {
    let (source, number, quoted) = session.line_text(hop.line?);
    Some((printable(&source, MAX_CHARS), number, printable(&quoted, MAX_CHARS)))
}

fn blocks(answer: &Reach, session: &Session, lang: Lang) -> Vec<Block> {
    let mut blocks = vec![Block::Title(translate(&answer.title, lang))];
    for hop in &answer.hops {
        let label =
            phrase!("{stage}: {outcome}", "{stage}：{outcome}", stage = hop.stage.label().phrase(), outcome = hop.outcome.label().phrase());
        blocks.extend([Block::Label(translate(&label, lang)), Block::Paragraph(translate(&hop.what, lang))]);
        if let Some((source, number, text)) = line(hop, session) {
            blocks.push(Block::Quotes(vec![Quotation { place: format!("{source}:{number}"), text, note: String::new() }]));
        }
    }
    blocks.push(Block::Label(translate(&phrase!("Assumptions (not shown in the input)", "以下为假设，文本中没有显示"), lang)));
    blocks.extend(answer.assumptions.iter().map(|it| Block::Item { depth: 0, text: translate(it, lang) }));
    blocks
}

fn to_json(answer: &Reach, session: &Session, lang: Lang) -> Value {
    let hop = |it: &Hop| {
        let evidence = line(it, session).map(|(source, number, text)| json!({ "source": source, "line": number, "text": text }));
        json!({ "stage": it.stage.id(), "outcome": it.outcome.id(), "what": translate(&it.what, lang), "evidence": evidence })
    };
    json!({
        "schema": 1,
        "title": translate(&answer.title, lang),
        "outcome": answer.outcome.id(),
        "hops": answer.hops.iter().map(hop).collect::<Vec<_>>(),
        "assumptions": answer.assumptions.iter().map(|it| translate(it, lang)).collect::<Vec<_>>(),
    })
}
