//! `porthole open`: the report of a link, a shared file or a saved page.

use std::io::{self, IsTerminal};
use std::path::{Path, PathBuf};

use porthole_base::i18n::Phrase;
use porthole_base::{phrase, text};
use porthole_diagnose::result::dismissal::Dismissal;
use porthole_export::shared_comparison::second_side;
use porthole_read::ingest::link_format::Payload;
use porthole_read::ingest::link_format::flaw::Flaw;
use porthole_read::ingest::link_format::wrapped::{file_of_link, is_payload};
use porthole_session::Session;
use porthole_share::contents::NAME;
use porthole_share::cover::Cover;
use porthole_share::incoming::{SHARED_HEAD_LEN, find_shared, may_be_shared};
use porthole_share::message::find_link;
use porthole_share::notes::Notes;
use porthole_teach::drill::payload::is_drill;

use super::diagnose::DIAGNOSE;
use super::diff::print_comparison;
use super::drill::{play, shared_drill};
use super::{Command, Operands};
use crate::analysis::analyze_masked;
use crate::analysis::{empty_session, session_of};
use crate::inputs::{self, Input};
use crate::options::{Format, Options};
use crate::output::notice;
use crate::report::{check_dismissals, print_report};
use crate::save;

pub(crate) const OPEN: Command = Command {
    name: "open",
    operands: Operands::Paths(text!("LINK|FILE", "链接|文件")),
    summary: text!("show the diagnosis in a link, a .porthole file or a saved page", "显示链接、.porthole 文件或保存的页面中的诊断"),
    paragraphs: &[
        text!(
            "Shows a shared diagnosis with the sender's note, or starts a shared drill. A link contains the input, so nothing is downloaded.",
            "显示分享的诊断和发送方的留言，或开始分享的演练。输入的内容就在链接里，不会下载任何数据。"
        ),
        text!(
            "LINK is a link in quotes, or its part from the # on. FILE is a .porthole file, a saved page, a file with a link or a message that contains one, or - for standard input.",
            "链接要用引号括起来，也可以只给出从 # 开始的部分。文件可以是 .porthole 文件、保存的页面、保存了链接或含链接消息的文件，或用 - 表示标准输入。"
        ),
    ],
    examples: &["porthole open 'https://example.com/porthole.html#d=1d.…'", "porthole link outputs/ | porthole open -"],
    run: open,
    ..DIAGNOSE
};

/// The payload of a link, given whole or from its `#` on.
pub(crate) fn payload(given: &str) -> &str {
    given.split_once("d=").map_or(given, |(_, rest)| rest).split('&').next().unwrap_or_default()
}

fn open(options: &Options) -> Result<u8, Phrase> {
    check_dismissals(options)?;
    save::check_shared(options)?;
    let piped = (!io::stdin().is_terminal()).then(|| "-".into());
    let given = options.words.first().cloned().or(piped).ok_or_else(|| missing(options))?;
    let link = given.to_string_lossy();
    if link != "-" && !Path::new(&given).exists() {
        return open_payload(&find_link(&link).map_or_else(|| payload(&link).to_owned(), |found| found.payload), options);
    }
    let mut inputs = inputs::read(&[PathBuf::from(&given)])?;
    match (shared_payload(&mut inputs, options)?, inputs.as_slice()) {
        (Some(shared), _) => open_payload(&shared.map_err(Flaw::phrase)?, options),
        (_, [one]) if one.origin.size() == 0 && options.words.is_empty() => Err(missing(options)),
        (_, [one]) if is_foreign(one)? => Err(Flaw::Foreign.phrase()),
        _ => print_report(session_of(inputs, options), options),
    }
}

/// Whether an input only begins like a link or a shared file.
fn is_foreign(input: &Input) -> Result<bool, Phrase> {
    let head = input.bytes(SHARED_HEAD_LEN)?;
    Ok(is_payload(&head) && Payload::of_file(&head) == Err(Flaw::Foreign))
}

/// The payload of the only input, if that is a shared form. Beside kubectl output, a link is removed and only mentioned.
pub(crate) fn shared_payload(inputs: &mut [Input], options: &Options) -> Result<Option<Result<String, Flaw>>, Phrase> {
    let [input] = inputs else { return Ok(None) };
    if !may_be_shared(&input.bytes(SHARED_HEAD_LEN)?, input.origin.size()) {
        return Ok(None);
    }
    let found = match find_shared(&input.bytes(u64::MAX)?) {
        Some(Ok(found)) => found,
        Some(Err(flaw)) => return Ok(Some(Err(flaw))),
        None => return Ok(None),
    };
    let Some(output) = found.output else { return Ok(Some(Ok(found.payload))) };
    input.origin = Box::new(output.into_bytes());
    let offer = phrase!(
        "the input also has a Porthole link; to see it, run: {program} open 'LINK'",
        "输入中还有一个 Porthole 链接；如需查看，请执行：{program} open '链接'",
        program = options.program()
    );
    notice(&offer, options.lang);
    Ok(None)
}

/// Whether a payload is a drill that can start now. A drill needs a user, so a script gets an error instead.
pub(crate) fn starts_drill(payload: &str, options: &Options) -> bool {
    is_drill(payload) && io::stdin().is_terminal() && io::stdout().is_terminal() && options.format == Format::Text
}

/// Prints the report of a payload, or starts its drill.
pub(crate) fn open_payload(payload: &str, options: &Options) -> Result<u8, Phrase> {
    if starts_drill(payload, options) {
        return play(shared_drill(payload, options)?, None, options.lang);
    }
    let (mut session, shared, dismissals) = opened(payload, options)?;
    let options = &Options { dismissals, note: Cover::read(&shared.notes).note, ..options.clone() };
    let Some((second_payload, is_turned)) = second_side(&shared) else { return print_report(session, options) };
    session.dismiss(options.dismissals.clone());
    let first = analyze_masked(&mut session, options);
    let (mut other, ..) = opened(second_payload, options)?;
    other.number_from(u32::try_from(first.sources.len()).unwrap_or(u32::MAX));
    other.dismiss(options.dismissals.clone());
    let second = analyze_masked(&mut other, options);
    let names = [text!("first output", "第一份输出"), text!("second output", "第二份输出")].map(|name| name.get(options.lang));
    print_comparison([(&session, &first), (&other, &second)], names, is_turned, options)
}

/// The session of a payload, its content, and its dismissals with the user's own.
fn opened(payload: &str, options: &Options) -> Result<(Session, Payload, Vec<Dismissal>), Phrase> {
    let shared = Payload::of_link(payload).map_err(Flaw::phrase)?;
    let notes = Notes::read(&shared.notes, NAME);
    let mut session = empty_session(options);
    session.add(NAME, file_of_link(payload));
    session.correct(notes.corrections);
    Ok((session, shared, notes.dismissals.into_iter().chain(options.dismissals.clone()).collect()))
}

fn missing(options: &Options) -> Phrase {
    options.usage_error(&phrase!("open requires a link in quotes, or a file", "open 需要一个用引号括起来的链接，或一个文件"))
}
