//! Arguments → the request. Knows the command line; reads no file.

use std::ffi::OsString;
use std::path::PathBuf;

use anstream::ColorChoice;
use porthole::base::i18n::{Lang, Phrase};
use porthole::diagnose::dismissal::Dismissal;
use porthole::diagnose::finding::Severity;
use porthole::layout::request::Picture;
use porthole::redact::aliases::HideOptions;
use porthole::redact::masks::Masks;

mod command;
mod given;

/// What to do.
#[derive(Debug, PartialEq, Eq)]
pub enum Request {
    /// `--help`.
    Help,
    /// `help diagnose`, `diagnose --help`.
    HelpDiagnose,
    /// `help draw`, `draw --help`.
    HelpDraw,
    /// `--version`.
    Version,
    /// `licenses`.
    Licences,
    /// `diagnose`.
    Diagnose(Diagnose),
    /// `link`.
    Link(Link),
    /// `help link`, `link --help`.
    HelpLink,
    /// `open`, and a link.
    Open(Diagnose, String),
    /// `draw`.
    Draw(Draw),
    /// `help diff`, `diff --help`.
    HelpDiff,
    /// `diff`: two paths, and the rest as for `diagnose`.
    Diff(Diagnose),
    /// `lesson`: the report options, the question set, and whether to include the answers.
    Lesson(Diagnose, u32, bool),
    /// `help lesson`, `lesson --help`.
    HelpLesson,
    /// `whatif`: the report options and the failures to simulate; empty to list the single points of failure.
    Whatif(Diagnose, String),
    /// `help whatif`, `whatif --help`.
    HelpWhatif,
    /// `reach`: the options of a report, the caller and the callee.
    Reach(Diagnose, String, String),
    /// `help reach`, `reach --help`.
    HelpReach,
    /// `drill`: the paths, and the text to mask.
    Drill(Vec<PathBuf>, Masks),
    /// `help drill`, `drill --help`.
    HelpDrill,
    /// `rules`.
    Rules(Format),
    /// `explain`, and the name.
    Explain(String, Format),
}

/// The options of `diagnose`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Diagnose {
    /// Files, folders, or `-`.
    pub paths: Vec<PathBuf>,
    /// How the report is written.
    pub format: Format,
    /// The lowest severity that makes the program fail.
    pub fail_on: Option<Severity>,
    /// The findings to ignore.
    pub dismissals: Vec<Dismissal>,
    /// Whether text is coloured.
    pub color: ColorChoice,
    /// Whether the text report is complete, or fits one screen.
    pub verbose: bool,
    /// The text to mask.
    pub masks: Masks,
}

/// The options of `link`.
#[derive(Debug, Default, PartialEq, Eq)]
pub struct Link {
    /// Files, folders, or `-`.
    pub paths: Vec<PathBuf>,
    /// What is replaced by pseudonyms.
    pub hide: HideOptions,
    /// The text to mask.
    pub masks: Masks,
    /// Whether to print the link's text instead of the link.
    pub review: bool,
}

/// The options of `draw`.
#[derive(Debug, PartialEq, Eq)]
pub struct Draw {
    /// Files, folders, or `-`.
    pub paths: Vec<PathBuf>,
    /// The view to draw.
    pub view: Picture,
    /// The output format.
    pub format: Drawing,
    /// The text to mask.
    pub masks: Masks,
}

/// The output format of a drawing.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Drawing {
    /// Mermaid.
    Mermaid,
    /// draw.io.
    Drawio,
}

/// The output format of a report.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Format {
    /// For people at a terminal.
    Text,
    /// For an issue or a chat.
    Markdown,
    /// For programs.
    Json,
}

/// Parses the arguments after the program name. Returns the language even if they are invalid.
pub fn read(arguments: &[OsString], preferred: Lang) -> (Lang, Result<Request, Phrase>) {
    let mut lang = preferred;
    let request = given::read(arguments, &mut lang).and_then(command::request);
    (lang, request)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn ask(line: &str) -> (Lang, Result<Request, Phrase>) {
        let arguments: Vec<OsString> = line.split_whitespace().map(OsString::from).collect();
        read(&arguments, Lang::En)
    }

    #[test]
    fn options_stand_anywhere() {
        let (lang, request) = ask("--lang zh diagnose a --format json - --fail-on warning --verbose --color=never");
        assert_eq!(lang, Lang::Zh);
        let paths = vec![PathBuf::from("a"), PathBuf::from("-")];
        let expected = Diagnose {
            paths,
            format: Format::Json,
            fail_on: Some(Severity::Warning),
            dismissals: Vec::new(),
            color: ColorChoice::Never,
            verbose: true,
            masks: Masks::default(),
        };
        assert_eq!(request, Ok(Request::Diagnose(expected)));
    }

    #[test]
    fn help_and_version_need_nothing_else() {
        for (line, request) in [
            ("--help", Request::Help),
            ("help", Request::Help),
            ("help diagnose", Request::HelpDiagnose),
            ("diagnose -h", Request::HelpDiagnose),
            ("help draw", Request::HelpDraw),
            ("draw -h", Request::HelpDraw),
            ("help diff", Request::HelpDiff),
            ("lesson --help", Request::HelpLesson),
            ("help drill", Request::HelpDrill),
            ("drill a", Request::Drill(vec!["a".into()], Masks::default())),
            ("diff a --help", Request::HelpDiff),
            ("help whatif", Request::HelpWhatif),
            (
                "draw a --view nodes --format drawio",
                Request::Draw(Draw { paths: vec!["a".into()], view: Picture::Nodes, format: Drawing::Drawio, masks: Masks::default() }),
            ),
            ("-V", Request::Version),
            ("licenses", Request::Licences),
            ("licences", Request::Licences),
            ("rules --format markdown", Request::Rules(Format::Markdown)),
            ("link a b", Request::Link(Link { paths: vec!["a".into(), "b".into()], ..Link::default() })),
            ("link --help", Request::HelpLink),
            (
                "link a --hide hosts,addresses",
                Request::Link(Link {
                    paths: vec!["a".into()],
                    hide: HideOptions { addresses: true, hosts: true, ..HideOptions::default() },
                    ..Link::default()
                }),
            ),
            ("explain kube-apiserver --etcd-servers --lang zh", Request::Explain("kube-apiserver --etcd-servers".into(), Format::Text)),
        ] {
            assert_eq!(ask(line).1, Ok(request), "{line}");
        }
    }

    #[test]
    fn what_is_wrong_is_named() {
        for (line, word) in [
            ("", "no command"),
            ("diagnoze x", "\"diagnoze\""),
            ("diagnose", "requires a file"),
            ("explain", "requires the name"),
            ("draw", "requires a file"),
            ("lesson", "requires a file"),
            ("drill", "requires a file"),
            ("lesson a --set many", "not \"many\""),
            ("whatif --if dns", "requires a file"),
            ("link", "requires a file"),
            ("link a --mask=", "--mask requires a non-empty value"),
            ("open", "requires a link"),
            ("link a --hide everything", "not \"everything\""),
            ("diff a", "requires two paths"),
            ("diff a b c", "requires two paths"),
            ("draw x --format json", "mermaid | drawio, not \"json\""),
            ("draw x --view table", "timeline, not \"table\""),
            ("diagnose x --format yaml", "text | markdown | json, not \"yaml\""),
            ("diagnose x --color", "--color requires a value"),
            ("diagnose x --quiet", "--quiet"),
        ] {
            let problem = ask(line).1.expect_err(line);
            assert!(problem.en.contains(word), "{line}: {}", problem.en);
        }
    }
}
