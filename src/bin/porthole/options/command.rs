//! The command and its words → the request.

use std::ffi::{OsStr, OsString};
use std::path::PathBuf;

use porthole::base::i18n::Phrase;
use porthole::phrase;

use super::given::Given;
use super::{Diagnose, Draw, Link, Request};

/// The request, or what is missing for it.
pub fn request(given: Given) -> Result<Request, Phrase> {
    if given.version {
        return Ok(Request::Version);
    }
    let mut words = given.words.into_iter();
    let Some(command) = words.next() else {
        return if given.help {
            Ok(Request::Help)
        } else {
            Err(phrase!("no command given; see: porthole --help", "没有给出命令；参见：porthole --help"))
        };
    };
    let words: Vec<OsString> = words.collect();
    if command == "help" {
        return Ok(help(words.first()));
    }
    if given.help {
        return Ok(help(Some(&command)));
    }
    let report = given.report;
    match command.to_str() {
        Some("diagnose") => Ok(Request::Diagnose(Diagnose { paths: paths("diagnose", words)?, ..report })),
        Some("draw") => {
            Ok(Request::Draw(Draw { paths: paths("draw", words)?, view: given.view, format: given.drawing, masks: report.masks }))
        }
        Some("link") => {
            Ok(Request::Link(Link { paths: paths("link", words)?, hide: given.hide, masks: report.masks, review: given.review }))
        }
        Some("open") => match words.first() {
            Some(link) => Ok(Request::Open(report, link.to_string_lossy().into_owned())),
            None => Err(phrase!(
                "open requires a link, or the part after the #, in quotes",
                "open 需要一个链接，或链接中 # 之后的部分，并用引号括起来",
            )),
        },
        Some("diff") if words.len() == 2 => Ok(Request::Diff(Diagnose { paths: paths("diff", words)?, ..report })),
        Some("diff") => Err(phrase!(
            "diff requires two paths, the earlier and the later output; see: porthole help diff",
            "diff 需要两个路径：较早的输出和较晚的输出；参见：porthole help diff",
        )),
        Some("licenses" | "licences") => Ok(Request::Licences),
        Some("lesson") => Ok(Request::Lesson(Diagnose { paths: paths("lesson", words)?, ..report }, given.set, given.key)),
        Some("whatif") => Ok(Request::Whatif(Diagnose { paths: paths("whatif", words)?, ..report }, given.failures.join(","))),
        Some("reach") => reach(words, report),
        Some("drill") => Ok(Request::Drill(paths("drill", words)?, report.masks)),
        Some("rules") => Ok(Request::Rules(report.format)),
        Some("explain") if words.is_empty() => Err(phrase!(
            "explain requires the name of a component, kind, state, rule or flag, for example: porthole explain etcd",
            "explain 需要一个名称：组件、资源类型、状态、规则或参数，例如：porthole explain etcd",
        )),
        Some("explain") => {
            let name: Vec<_> = words.iter().map(|word| word.to_string_lossy()).collect();
            Ok(Request::Explain(name.join(" "), report.format))
        }
        _ => Err(phrase!(
            "unknown command \"{word}\"; see: porthole --help",
            "没有 \"{word}\" 这个命令；参见：porthole --help",
            word = command.to_string_lossy(),
        )),
    }
}

/// Two names, then the paths.
fn reach(words: Vec<OsString>, report: Diagnose) -> Result<Request, Phrase> {
    let mut words = words.into_iter();
    let mut name = || words.next().map(|word| word.to_string_lossy().into_owned());
    let (Some(from), Some(to)) = (name(), name()) else {
        return Err(phrase!(
            "reach requires a source, a destination and a path; see: porthole help reach",
            "reach 需要来源、目标和路径；参见：porthole help reach",
        ));
    };
    Ok(Request::Reach(Diagnose { paths: paths("reach", words.collect())?, ..report }, from, to))
}

/// The help for a command; the general help if it has none.
fn help(command: Option<&OsString>) -> Request {
    match command.map(OsString::as_os_str).and_then(OsStr::to_str) {
        Some("diagnose") => Request::HelpDiagnose,
        Some("draw") => Request::HelpDraw,
        Some("diff") => Request::HelpDiff,
        Some("link") => Request::HelpLink,
        Some("lesson") => Request::HelpLesson,
        Some("whatif") => Request::HelpWhatif,
        Some("reach") => Request::HelpReach,
        Some("drill") => Request::HelpDrill,
        _ => Request::Help,
    }
}

/// The paths of a command, at least one.
fn paths(command: &str, words: Vec<OsString>) -> Result<Vec<PathBuf>, Phrase> {
    if words.is_empty() {
        return Err(phrase!(
            "{command} requires a file, a folder, or - for standard input; see: porthole --help",
            "{command} 需要一个文件、一个目录，或用 - 表示标准输入；参见：porthole --help",
            command = command,
        ));
    }
    Ok(words.into_iter().map(PathBuf::from).collect())
}
