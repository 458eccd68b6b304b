//! Porthole in a terminal: the same core as the page, for files, folders and standard input.
//! Only this program touches files, the environment and exit codes.

mod diff;
mod drill;
mod gb18030;
mod help;
mod inputs;
mod lesson;
mod link;
mod options;
mod origins;
mod paint;
mod progress;
mod reach;
mod whatif;

use std::io::{self, Write};
use std::path::PathBuf;
use std::process::ExitCode;

use anstream::{AutoStream, ColorChoice};
use porthole::base::i18n::{Lang, Phrase};
use porthole::base::licences::PROGRAM;
use porthole::base::span::Span;
use porthole::catalogue::entries::entry;
use porthole::diagnose::finding::Severity;
use porthole::diagnose::rules::RULES;
use porthole::export::about;
use porthole::export::captions::caption_text;
use porthole::export::clean::printable;
use porthole::export::compose::compose;
use porthole::export::compose::summary::summary;
use porthole::export::document::Block;
use porthole::export::drawio::drawio;
use porthole::export::handbook;
use porthole::export::json::json;
use porthole::export::line::Line;
use porthole::export::markdown::markdown;
use porthole::export::mermaid::mermaid;
use porthole::export::text::{Piece, Tone, text};
use porthole::export::wrap::wrap;
use porthole::ingest::link_format::Payload;
use porthole::layout::layout;
use porthole::layout::request::LayoutRequest;
use porthole::link::contents::NAME;
use porthole::link::notes::Notes;
use porthole::phrase;
use porthole::redact::masks::Masks;
use porthole::report::{Report, stop_notices};
use porthole::session::Session;

use crate::options::{Diagnose, Draw, Drawing, Format, Request};

/// Columns of a text report.
const WIDTH: usize = 100;

/// Exit code: a usage or read error.
const FAILED: u8 = 1;
/// Exit code: nothing in the input was output of kubectl.
const NOT_KUBECTL: u8 = 2;
/// Exit code: a finding has the severity of `--fail-on` or a higher one, or `reach` found a hop that fails.
const FOUND: u8 = 3;

fn main() -> ExitCode {
    let arguments: Vec<_> = std::env::args_os().skip(1).collect();
    let (lang, request) = options::read(&arguments, preferred_lang());
    progress::start(lang);
    let code = match request {
        Ok(Request::Help) => print(help::HELP.get(lang), ColorChoice::Never, 0),
        Ok(Request::HelpDiagnose) => print(help::DIAGNOSE.get(lang), ColorChoice::Never, 0),
        Ok(Request::Version) => print(concat!("porthole ", env!("CARGO_PKG_VERSION"), "\n"), ColorChoice::Never, 0),
        Ok(Request::Licences) => print(&licences(lang), ColorChoice::Never, 0),
        Ok(Request::HelpDraw) => print(help::DRAW.get(lang), ColorChoice::Never, 0),
        Ok(Request::HelpLink) => print(help::LINK.get(lang), ColorChoice::Never, 0),
        Ok(Request::Link(options)) => link::link(&options, lang),
        Ok(Request::Open(options, given)) => open(&options, &given, lang),
        Ok(Request::Draw(options)) => draw(&options, lang),
        Ok(Request::Diagnose(options)) => diagnose(&options, lang),
        Ok(Request::HelpDiff) => print(help::DIFF.get(lang), ColorChoice::Never, 0),
        Ok(Request::Diff(options)) => diff::diff(&options, lang),
        Ok(Request::HelpLesson) => print(help::LESSON.get(lang), ColorChoice::Never, 0),
        Ok(Request::Lesson(options, set, key)) => lesson::lesson(&options, set, key, lang),
        Ok(Request::HelpWhatif) => print(help::WHATIF.get(lang), ColorChoice::Never, 0),
        Ok(Request::Whatif(options, failures)) => whatif::whatif(&options, &failures, lang),
        Ok(Request::HelpReach) => print(help::REACH.get(lang), ColorChoice::Never, 0),
        Ok(Request::Reach(options, from, to)) => reach::reach(&options, &from, &to, lang),
        Ok(Request::HelpDrill) => print(help::DRILL.get(lang), ColorChoice::Never, 0),
        Ok(Request::Drill(paths, masks)) => drill::drill(&paths, &masks, lang),
        Ok(Request::Rules(format)) => look_up(&handbook::rules(lang), format, lang),
        Ok(Request::Explain(name, format)) => match handbook::explain(&name, lang) {
            blocks if blocks.is_empty() => fail(
                &phrase!(
                    "no explanation for \"{name}\"; to list the rules, run: porthole rules",
                    "没有关于 \"{name}\" 的说明；执行 porthole rules 可列出所有规则",
                    name = name,
                ),
                lang,
            ),
            blocks => look_up(&blocks, format, lang),
        },
        Err(problem) => fail(&problem, lang),
    };
    progress::erase();
    ExitCode::from(code)
}

/// Creates a session with the inputs at these paths.
fn session(paths: &[PathBuf]) -> Result<Session, Phrase> {
    let mut session = Session::with_gb18030(gb18030::decoder);
    for input in inputs::read(paths)? {
        session.add_origin(&input.name, input.origin);
    }
    Ok(session)
}

/// Analyses a session and warns on standard error if reading stopped, for commands whose output does not show that.
fn analyze(session: &mut Session, masks: &Masks, lang: Lang) -> Report {
    let report = analyze_masked(session, masks, lang);
    warn_of_stops(&report, lang);
    report
}

/// Analyses a session, with the text of `--mask` masked in its inputs. Warns of each mask that matches nothing.
fn analyze_masked(session: &mut Session, masks: &Masks, lang: Lang) -> Report {
    warn_of_unused_masks(&apply_masks(session, masks), lang);
    analyze_with_progress(session)
}

fn analyze_with_progress(session: &mut Session) -> Report {
    progress::watch(session);
    let report = session.analyze();
    progress::erase();
    report
}

fn warn_of_stops(report: &Report, lang: Lang) {
    for stop in stop_notices(&report.sources) {
        notice(&Phrase::untranslated(printable(stop.get(lang), usize::MAX)), lang);
    }
}

/// Replaces a session by its masked copy and returns the number of occurrences of each mask.
fn apply_masks(session: &mut Session, masks: &Masks) -> Vec<usize> {
    if masks.is_empty() {
        return Vec::new();
    }
    progress::watch(session);
    session.read();
    let (copy, counts) = session.masked_copy(masks);
    *session = copy;
    counts
}

/// Masks are named by their position, because standard error often ends up in a log.
fn warn_of_unused_masks(counts: &[usize], lang: Lang) {
    for (index, _) in counts.iter().enumerate().filter(|(_, count)| **count == 0) {
        let warning = phrase!(
            "--mask value {number} was not found in the input, or is already masked",
            "第 {number} 个 --mask 的文本未找到，或已被遮盖",
            number = index + 1,
        );
        notice(&warning, lang);
    }
}

/// Reads and analyses the inputs. The error is an exit code.
fn analyzed(paths: &[PathBuf], masks: &Masks, lang: Lang) -> Result<(Session, Report), u8> {
    let mut session = session(paths).map_err(|problem| fail(&problem, lang))?;
    let report = analyze(&mut session, masks, lang);
    if report.understood() { Ok((session, report)) } else { Err(NOT_KUBECTL) }
}

/// The payload of a link, given whole or from its `#` on.
fn payload(given: &str) -> &str {
    given.split_once("d=").map_or(given, |(_, rest)| rest).split('&').next().unwrap_or_default()
}

/// Prints the report of a link.
fn open(options: &Diagnose, given: &str, lang: Lang) -> u8 {
    let shared = match Payload::of_link(payload(given)) {
        Ok(shared) => shared,
        Err(flaw) => return fail(&flaw.phrase(), lang),
    };
    let notes = Notes::read(&shared.notes, NAME);
    let mut session = Session::default();
    session.add(NAME, shared.file());
    session.correct(notes.corrections);
    let dismissals = notes.dismissals.into_iter().chain(options.dismissals.clone()).collect();
    print_report(session, &Diagnose { dismissals, ..options.clone() }, lang)
}

fn diagnose(options: &Diagnose, lang: Lang) -> u8 {
    match session(&options.paths) {
        Ok(session) => print_report(session, options, lang),
        Err(problem) => fail(&problem, lang),
    }
}

/// Analyses a session and prints the report.
fn print_report(mut session: Session, options: &Diagnose, lang: Lang) -> u8 {
    if let Some(what) = unknown_rule(options) {
        return fail(&what, lang);
    }
    session.dismiss(options.dismissals.clone());
    let report = analyze_masked(&mut session, &options.masks, lang);
    let quote = |span: Span| {
        let (source, number, text) = session.line_text(span);
        Line { source, number, text }
    };
    let (page, color) = match options.format {
        Format::Json => match serde_json::to_string_pretty(&json(&report, lang, &quote)) {
            Ok(page) => (page + "\n", ColorChoice::Never),
            Err(error) => return fail(&Phrase::untranslated(error.to_string()), lang),
        },
        Format::Markdown => (markdown(&compose(&report, lang, &quote), lang), ColorChoice::Never),
        Format::Text if options.verbose => (paint::paint(&text(&compose(&report, lang, &quote), lang, WIDTH)), options.color),
        Format::Text => {
            let (blocks, more) = summary(&report, lang, &quote);
            let mut pieces = text(&blocks, lang, WIDTH);
            if !more.en.is_empty() {
                let more = phrase!("Use --verbose to see: {more}", "加上 --verbose 可查看：{more}", more = more.get(lang));
                pieces.push(Piece { tone: Tone::Dim, text: format!("\n{}\n", wrap(more.get(lang), WIDTH).join("\n")) });
            }
            (paint::paint(&pieces), options.color)
        }
    };
    print(&page, color, verdict(&report, options.fail_on))
}

/// The error for a `--dismiss` value that is not a rule id.
fn unknown_rule(options: &Diagnose) -> Option<Phrase> {
    let it = options.dismissals.iter().find(|it| RULES.iter().all(|rule| rule.id != it.rule) && entry(&it.rule).is_none())?;
    Some(phrase!(
        "--dismiss expects a rule id (shown in brackets below each finding), not \"{given}\"",
        "--dismiss 的取值是结论下方括号中的 id，而不是 \"{given}\"",
        given = it.rule,
    ))
}

fn draw(options: &Draw, lang: Lang) -> u8 {
    let mut session = match session(&options.paths) {
        Ok(session) => session,
        Err(problem) => return fail(&problem, lang),
    };
    let report = analyze(&mut session, &options.masks, lang);
    let scene = layout(&report, &LayoutRequest { picture: options.view, ..LayoutRequest::default() });
    let translate = |caption: &_| caption_text(caption, lang);
    let page = match options.format {
        Drawing::Mermaid => mermaid(&scene, &translate, lang),
        Drawing::Drawio => drawio(&scene, &translate, lang),
    };
    print(&page, ColorChoice::Never, verdict(&report, None))
}

/// The licence of the program and the notices of the software in it.
fn licences(lang: Lang) -> String {
    let head = [about::HEADING.phrase(), about::WHAT.phrase(), about::version(), about::OTHERS.phrase(), about::OTHERS_WHY.phrase()];
    let lines = head.iter().flat_map(|it| [it.get(lang), ""]).chain(PROGRAM.lines());
    lines.map(|line| wrap(line, WIDTH).join("\n") + "\n").collect()
}

/// Prints the answer of `rules` or `explain`.
fn look_up(blocks: &[Block], format: Format, lang: Lang) -> u8 {
    match format {
        Format::Markdown => print(&markdown(blocks, lang), ColorChoice::Never, 0),
        Format::Text => print(&paint::paint(&text(blocks, lang, WIDTH)), ColorChoice::Auto, 0),
        Format::Json => fail(&phrase!("--format json is not supported by this command", "该命令不支持 --format json"), lang),
    }
}

/// The exit code for what was found.
fn verdict(report: &Report, fail_on: Option<Severity>) -> u8 {
    if !report.understood() {
        return NOT_KUBECTL;
    }
    let found = |least: Severity| report.clusters().iter().any(|(_, it)| it.findings.iter().any(|finding| finding.severity >= least));
    match fail_on {
        Some(least) if found(least) => FOUND,
        // A check must not pass because the fault is in the part that was not read.
        Some(_) if stop_notices(&report.sources).next().is_some() => FAILED,
        _ => 0,
    }
}

/// Writes to standard output and returns `code`. A closed pipe (`| head`) is not an error.
fn print(page: &str, color: ColorChoice, code: u8) -> u8 {
    let color = if color == ColorChoice::Auto { AutoStream::choice(&io::stdout()) } else { color };
    let mut out = AutoStream::new(io::stdout().lock(), color);
    match out.write_all(page.as_bytes()).and_then(|()| out.flush()) {
        Err(error) if error.kind() != io::ErrorKind::BrokenPipe => FAILED,
        _ => code,
    }
}

/// Writes one line to standard error.
fn notice(message: &Phrase, lang: Lang) {
    progress::erase();
    // If standard error is closed, there is nowhere left to report to.
    let _ = writeln!(io::stderr(), "porthole: {}", message.get(lang));
}

fn fail(problem: &Phrase, lang: Lang) -> u8 {
    notice(problem, lang);
    FAILED
}

/// The language of the locale, in the order that POSIX gives the variables; English by default.
#[expect(clippy::disallowed_methods, reason = "only the terminal program reads the environment")]
fn preferred_lang() -> Lang {
    let locale = ["LC_ALL", "LC_MESSAGES", "LANG"].into_iter().find_map(|name| std::env::var(name).ok().filter(|value| !value.is_empty()));
    locale.as_deref().and_then(|value| Lang::from_tag(value.split('.').next().unwrap_or_default())).unwrap_or_default()
}
