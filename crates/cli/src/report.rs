//! The report of `diagnose`, `collect` and `open`, and its exit code.

use std::borrow::Cow;

use porthole_base::i18n::Phrase;
use porthole_base::phrase;
use porthole_catalogue::entries::entry;
use porthole_diagnose::result::finding::Severity;
use porthole_diagnose::rules::RULES;
use porthole_export::clean::printable;
use porthole_export::compose::assistant::{Source, assistant_text, size_with_paste};
use porthole_export::compose::compose;
use porthole_export::compose::headlines::{closing_line, headlines};
use porthole_export::compose::summary::summary;
use porthole_export::document::Block;
use porthole_export::json::json;
use porthole_export::markdown::markdown;
use porthole_export::picture::steps::markdown_map;
use porthole_export::text::{Piece, Tone};
use porthole_export::words;
use porthole_export::words::dismissed_count;
use porthole_session::Session;
use porthole_session::report::excerpt::{cut_lines, is_incident_excerpt};
use porthole_session::report::{Report, stop_notices};
use porthole_session::unread::has_only_unrendered;
use porthole_share::outgoing::Outgoing;
use porthole_share::outgoing::contents::Scope;
use porthole_share::redacted::Redacted;

use crate::analysis::analyze_masked;
use crate::namespaces::namespaces;
use crate::options::{Format, Options};
use crate::output::{self, notice, print_blocks, print_json, print_pieces, print_report_text};
use crate::typos::{nearest, with_suggestion};
use crate::{FAILED, FOUND, NOT_KUBECTL, save, share};

/// Analyses a session, prints the report and writes the files of `--save` and `--open`.
pub(crate) fn print_report(mut session: Session, options: &Options) -> Result<u8, Phrase> {
    session.dismiss(options.dismissals.clone());
    let mut report = analyze_masked(&mut session, options);
    let namespace = options.only_namespace.as_deref().filter(|_| report.understood());
    namespace.map_or(Ok(()), |name| check_namespace(&report, name))?;
    let outgoing = for_others(&session, &report, options);
    if namespace.is_some() {
        session.judge_in(&mut report, namespace);
    }
    let code = exit_code_with_own_dismissals(&mut session, &report, options);
    let printed = print_report_of(&session, &report, outgoing.as_ref(), options);
    if let Some((kept, all)) = cut_lines(&report.sources).filter(|_| !is_incident_excerpt(&report.sources)) {
        let excerpt = phrase!(
            "this is an excerpt with {kept} of {all} lines; pods that the incidents do not affect were left out",
            "这是节选：共 {all} 行，只含其中 {kept} 行；与故障无关的 Pod 已略去",
            kept = kept,
            all = all
        );
        notice(&excerpt, options.lang);
    }
    if namespace.is_some() && (options.open || !options.saves.is_empty()) {
        session.judge_in(&mut report, None);
    }
    // A collection is saved even if its report could not be printed.
    if let Err(problem) = save::write(&session, &report, options) {
        notice(&problem, options.lang);
        return printed.map(|()| FAILED);
    }
    if options.fail_on.is_some() && has_only_unrendered(&report.sources) {
        for step in report.diagnosis.findings.iter().flat_map(|finding| &finding.next) {
            let advice = phrase!(
                "nothing was checked; in that folder, run: {render} | {program} diagnose --fail-on {level}",
                "没有检查任何内容；请在该目录中执行：{render} | {program} diagnose --fail-on {level}",
                render = printable(&step.command, usize::MAX),
                program = options.program(),
                level = if options.fail_on == Some(Severity::Critical) { "critical" } else { "warning" }
            );
            notice(&advice, options.lang);
        }
    }
    // The program exits next, which is faster than freeing each object.
    std::mem::forget((session, report));
    printed.map(|()| code)
}

/// The exit code, for which the findings that only a sender has dismissed may still count.
fn exit_code_with_own_dismissals(session: &mut Session, report: &Report, options: &Options) -> u8 {
    let Some(own) = options.own_dismissals.as_ref().filter(|own| options.fail_on.is_some() && **own != options.dismissals) else {
        return exit_code(report, options.fail_on);
    };
    let mut judged = report.clone();
    session.dismiss(own.clone());
    session.judge(&mut judged);
    session.dismiss(options.dismissals.clone());
    exit_code(&judged, options.fail_on)
}

fn check_namespace(report: &Report, name: &str) -> Result<(), Phrase> {
    let known = namespaces(report);
    if known.contains(name) {
        return Ok(());
    }
    let problem = phrase!("the input has no namespace \"{name}\"", "输入中没有命名空间 \"{name}\"", name = name);
    Err(with_suggestion(problem, nearest(name, known)))
}

/// `None` if the output is not made from a share.
fn for_others(session: &Session, report: &Report, options: &Options) -> Option<Outgoing> {
    if !share::is_for_others(options) || !report.understood() {
        return None;
    }
    let scope = if options.format == Format::Assistant && options.only_namespace.is_none() { Scope::Assistant } else { Scope::Needed };
    share::outgoing(session, report, &scope.into()).ok().filter(|outgoing| !outgoing.differs)
}

fn print_report_of(session: &Session, report: &Report, outgoing: Option<&Outgoing>, options: &Options) -> Result<(), Phrase> {
    if let Some(outgoing) = outgoing {
        let mut shared = Cow::Borrowed(outgoing.report());
        if let Some(name) = &options.only_namespace {
            outgoing.session().judge_in(shared.to_mut(), Some(name));
        }
        return print(&shared, &Source { quote: &|span| outgoing.line_text(span).into(), lines: None }, &outgoing.paste(), options);
    }
    if !share::is_for_others(options) {
        let source =
            Source { quote: &|span| session.line_text(span).into(), lines: Some(&|source, from, to| session.lines(source, from, to)) };
        return print(report, &source, &[], options);
    }
    // A fault inside a masked value is lost in every share. A summary must still agree with the exit code.
    let redacted = Redacted::new(session, report);
    print(redacted.report(), &Source { quote: &|span| redacted.line_text(span).into(), lines: None }, &[], options)
}

fn print(report: &Report, source: &Source<'_>, paste: &[String], options: &Options) -> Result<(), Phrase> {
    let (lang, quote) = (options.lang, source.quote);
    let note = (!options.note.is_empty()).then(|| options.masks.apply(&options.note).into_owned());
    // An assistant could take a note for an instruction.
    if let Some(note) = note.as_ref().filter(|_| !options.quiet && matches!(options.format, Format::Text | Format::Markdown)) {
        print_note(note, options)?;
    }
    match options.format {
        Format::Json => {
            let mut document = json(report, lang, &quote);
            document.note = note;
            print_json(&document)
        }
        Format::Text if options.quiet => print_headlines(report, options),
        Format::Text => {
            let (blocks, more) =
                if options.verbose { (compose(report, lang, &quote), Phrase::default()) } else { summary(report, lang, &quote) };
            print_report_text(&blocks, &more, &closing_line(report, lang), options)
        }
        Format::Markdown => output::print(&(markdown(&compose(report, lang, &quote), lang) + &markdown_map(report, lang))),
        Format::Assistant if !report.understood() => print_blocks(&compose(report, lang, &quote), options),
        Format::Assistant => {
            output::print(&assistant_text(report, lang, source, paste, options.size.unwrap_or_else(|| size_with_paste(paste))))
        }
    }
}

fn print_note(note: &str, options: &Options) -> Result<(), Phrase> {
    let line = phrase!("The sender wrote: \"{note}\"", "发送方留言：“{note}”", note = printable(note, usize::MAX));
    print_blocks(&[Block::Title(line.get(options.lang).to_owned())], options)?;
    output::print("\n")
}

/// Lines are not wrapped, so that other programs can count and search them.
fn print_headlines(report: &Report, options: &Options) -> Result<(), Phrase> {
    if let Some(dismissed) = dismissed_count(report.dismissed_count()) {
        notice(&dismissed, options.lang);
    }
    let mut pieces = Vec::new();
    for (severity, title) in headlines(report, options.lang) {
        pieces.extend(severity.map(|it| Piece { tone: Tone::Rank(it), text: format!("{}  ", words::severity(it).get(options.lang)) }));
        pieces.push(Piece { tone: Tone::Plain, text: title + "\n" });
    }
    print_pieces(&pieces, options.color)
}

/// Refuses a `--dismiss` value that is not a rule id.
pub(crate) fn check_dismissals(options: &Options) -> Result<(), Phrase> {
    let ids = || RULES.iter().map(|rule| rule.id);
    let Some(unknown) = options.dismissals.iter().find(|it| ids().all(|id| id != it.rule) && entry(&it.rule).is_none()) else {
        return Ok(());
    };
    let problem = phrase!(
        "--dismiss expects a rule id (shown in brackets below each finding), not \"{given}\"",
        "--dismiss 的取值是结论下方括号中的 id，而不是 \"{given}\"",
        given = unknown.rule,
    );
    Err(with_suggestion(problem, nearest(&unknown.rule, ids())))
}

/// The exit code for the answer that is printed.
pub(crate) fn exit_code(report: &Report, fail_on: Option<Severity>) -> u8 {
    if !report.understood() {
        return NOT_KUBECTL;
    }
    let clusters = report.clusters();
    let worst = clusters.iter().filter_map(|(_, diagnosis)| diagnosis.severity()).max();
    match fail_on {
        Some(least) if worst >= Some(least) => FOUND,
        Some(Severity::Info | Severity::Warning) if clusters.iter().any(|(_, it)| it.is_inconclusive()) => FAILED,
        // A check must not pass because the fault is in the part that was not read.
        Some(_) if stop_notices(&report.sources).next().is_some() || has_only_unrendered(&report.sources) => FAILED,
        _ => 0,
    }
}
