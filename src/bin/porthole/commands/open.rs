//! `porthole open`: the report of a link or a shared file.

use std::io::{self, IsTerminal};
use std::path::{Path, PathBuf};

use porthole::base::i18n::Phrase;
use porthole::ingest::link_format::Payload;
use porthole::ingest::link_format::flaw::Flaw;
use porthole::ingest::link_format::wrapped::is_parcel;
use porthole::internal::find_link;
use porthole::link::contents::NAME;
use porthole::link::notes::Notes;
use porthole::{phrase, text};

use super::diagnose::DIAGNOSE;
use super::{Command, Operands};
use crate::analysis::{empty_session, session_of};
use crate::inputs::{self, Input};
use crate::options::Options;
use crate::output::notice;
use crate::report::{check_dismissals, print_report};
use crate::save;

/// Enough bytes to recognise a link after a long address.
const HEAD_LEN: u64 = 4096;
/// A longer text is no chat message.
const MAX_MESSAGE_LEN: u64 = 256 << 10;

pub const OPEN: Command = Command {
    name: "open",
    operands: Operands::Paths(text!("LINK|FILE", "链接|文件")),
    summary: text!("show the diagnosis in a link or a .porthole file", "显示链接或 .porthole 文件中的诊断"),
    paragraphs: &[
        text!(
            "Shows the diagnosis in a link or a shared file. The link contains the input, so nothing is downloaded.",
            "显示链接或分享文件中的诊断。输入的内容就在链接里，不会下载任何数据。"
        ),
        text!(
            "LINK is a link in quotes, or its part from the # on. FILE is a .porthole file, a file with a link or a message that contains one, or - for standard input.",
            "链接要用引号括起来，也可以只给出从 # 开始的部分。文件可以是 .porthole 文件、保存了链接或含链接消息的文件，或用 - 表示标准输入。"
        ),
    ],
    examples: &["porthole open 'https://example.com/porthole.html#d=1d.…'", "porthole link outputs/ | porthole open -"],
    run: open,
    ..DIAGNOSE
};

/// The payload of a link, given whole or from its `#` on.
pub fn payload(given: &str) -> &str {
    given.split_once("d=").map_or(given, |(_, rest)| rest).split('&').next().unwrap_or_default()
}

fn open(options: &Options) -> Result<u8, Phrase> {
    check_dismissals(options)?;
    save::check_shared(options)?;
    let piped = (!io::stdin().is_terminal()).then(|| "-".into());
    let given = options.words.first().cloned().or(piped).ok_or_else(|| missing(options))?;
    let link = given.to_string_lossy();
    let shared = if link == "-" || Path::new(&given).exists() {
        let mut inputs = inputs::read(&[PathBuf::from(&given)])?;
        match (link_in(&mut inputs, options)?, inputs.as_slice()) {
            (Some(shared), _) => shared,
            (_, [one]) if one.origin.size() == 0 && options.words.is_empty() => return Err(missing(options)),
            (_, [one]) if is_parcel(&one.bytes(HEAD_LEN)?) => Payload::of_file(&one.bytes(u64::MAX)?),
            _ => return print_report(session_of(inputs, options), options),
        }
    } else {
        Payload::of_link(&find_link(&link).map_or_else(|| payload(&link).to_owned(), |found| found.payload))
    };
    print_shared(&shared.map_err(|flaw| flaw.phrase())?, options)
}

/// The link inside the only input, if that is a message. Beside kubectl output, the link is only mentioned.
pub fn link_in(inputs: &mut [Input], options: &Options) -> Result<Option<Result<Payload, Flaw>>, Phrase> {
    let [input] = inputs else { return Ok(None) };
    if input.origin.size() > MAX_MESSAGE_LEN {
        return Ok(None);
    }
    let text = String::from_utf8(input.bytes(MAX_MESSAGE_LEN)?).unwrap_or_default();
    let Some(found) = find_link(&text) else { return Ok(None) };
    let Some(output) = found.output else {
        return Ok(if is_parcel(text.as_bytes()) { None } else { Some(Payload::of_link(&found.payload)) });
    };
    input.origin = Box::new(output.into_bytes());
    let offer = phrase!(
        "the input also has a Porthole link; to see it, run: {program} open 'LINK'",
        "输入中还有一个 Porthole 链接；如需查看，请执行：{program} open '链接'",
        program = options.program()
    );
    notice(&offer, options.lang);
    Ok(None)
}

pub fn print_shared(shared: &Payload, options: &Options) -> Result<u8, Phrase> {
    let notes = Notes::read(&shared.notes, NAME);
    let mut session = empty_session(options);
    session.add(NAME, shared.file());
    session.correct(notes.corrections);
    let dismissals = notes.dismissals.into_iter().chain(options.dismissals.clone()).collect();
    print_report(session, &Options { dismissals, ..options.clone() })
}

fn missing(options: &Options) -> Phrase {
    options.usage_error(&phrase!("open requires a link in quotes, or a file", "open 需要一个用引号括起来的链接，或一个文件"))
}
