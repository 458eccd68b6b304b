//! Paths → a session and its report, with progress and warnings on standard error.

use std::path::PathBuf;

use porthole_base::i18n::{Lang, Phrase};
use porthole_base::phrase;
use porthole_export::clean::printable;
use porthole_read::ingest::link_format::saved_page::is_page;
use porthole_read::ingest::link_format::wrapped::is_payload;
use porthole_redact::masks::Masks;
use porthole_session::Session;
use porthole_session::report::{Report, stop_notices};
use porthole_share::contents::{NAME, PREFIX};
use porthole_share::incoming::SHARED_HEAD_LEN;

use crate::inputs::{self, Input};
use crate::options::Options;
use crate::output::notice;
use crate::{memory, progress};

/// Creates a session with the inputs at these paths.
pub(crate) fn session(paths: &[PathBuf], options: &Options) -> Result<Session, Phrase> {
    Ok(session_of(inputs::read(paths)?, options))
}

pub(crate) fn empty_session(options: &Options) -> Session {
    let mut session = Session::default();
    session.limit_memory(memory::for_reading(options.max_memory));
    session
}

pub(crate) fn session_of(inputs: Vec<Input>, options: &Options) -> Session {
    let mut session = empty_session(options);
    for input in inputs {
        let head = input.bytes(SHARED_HEAD_LEN).ok().filter(|head| input.is_named && input.name != NAME && is_payload(head));
        if let Some(head) = head {
            // The name says that someone else has shared the text. A page in a folder would be skipped.
            let name = if is_page(&head) { NAME.to_owned() } else { [PREFIX, &input.name].concat() };
            session.add_named(&name, input.origin);
        } else if input.is_named {
            session.add_named(&input.name, input.origin);
        } else {
            session.add_origin(&input.name, input.origin);
        }
    }
    session
}

/// Reads and analyses the inputs, and warns if reading stopped, for commands whose output does not show that.
pub(crate) fn analyzed(paths: &[PathBuf], options: &Options) -> Result<(Session, Report), Phrase> {
    Ok(analyzed_inputs(inputs::read(paths)?, options))
}

pub(crate) fn analyzed_inputs(inputs: Vec<Input>, options: &Options) -> (Session, Report) {
    let mut session = session_of(inputs, options);
    let report = analyze_masked(&mut session, options);
    warn_of_stops(&report, options.lang);
    (session, report)
}

/// Analyses a session, with the text of `--mask` masked in its inputs. Warns of each mask that matches nothing.
pub(crate) fn analyze_masked(session: &mut Session, options: &Options) -> Report {
    warn_of_unused_masks(&apply_masks(session, &options.masks), options.lang);
    analyze(session)
}

pub(crate) fn analyze(session: &mut Session) -> Report {
    progress::watch(session);
    let report = session.analyze();
    progress::erase();
    report
}

pub(crate) fn warn_of_stops(report: &Report, lang: Lang) {
    for stop in stop_notices(&report.sources) {
        notice(&Phrase::untranslated(printable(stop.get(lang), usize::MAX)), lang);
    }
}

/// Replaces a session by its masked copy and returns the number of occurrences of each mask.
pub(crate) fn apply_masks(session: &mut Session, masks: &Masks) -> Vec<usize> {
    if masks.is_empty() {
        return Vec::new();
    }
    progress::watch(session);
    session.analyze();
    let (copy, counts) = session.masked_copy(masks);
    *session = copy;
    counts
}

/// Masks are named by their position, because standard error often ends up in a log.
pub(crate) fn warn_of_unused_masks(counts: &[usize], lang: Lang) {
    for (index, _) in counts.iter().enumerate().filter(|(_, count)| **count == 0) {
        let warning = phrase!(
            "--mask value {number} was not found in the input, or is already masked",
            "第 {number} 个 --mask 的文本未找到，或已脱敏",
            number = index + 1,
        );
        notice(&warning, lang);
    }
}
