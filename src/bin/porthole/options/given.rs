//! Arguments → options and other words, in any order.

use std::ffi::{OsStr, OsString};

use anstream::ColorChoice;
use lexopt::Arg::{Long, Short, Value};
use porthole::base::i18n::{Lang, Phrase};
use porthole::diagnose::dismissal::Dismissal;
use porthole::diagnose::finding::Severity;
use porthole::layout::request::Picture;
use porthole::phrase;
use porthole::redact::aliases::HideOptions;
use porthole::redact::masks::Masks;

use super::{Diagnose, Drawing, Format};

/// The parsed options and positional arguments, before the command is interpreted.
#[expect(clippy::struct_excessive_bools, reason = "one for each flag")]
pub struct Given {
    /// The command and its positional arguments.
    pub words: Vec<OsString>,
    /// `--help`.
    pub help: bool,
    /// `--version`.
    pub version: bool,
    /// The options of a report; its paths are among the words.
    pub report: Diagnose,
    /// `--hide`.
    pub hide: HideOptions,
    /// `--review`.
    pub review: bool,
    /// `--set`.
    pub set: u32,
    /// `--key`.
    pub key: bool,
    /// `--if`, each as given.
    pub failures: Vec<String>,
    /// `--view`.
    pub view: Picture,
    /// `--format`, for a drawing.
    pub drawing: Drawing,
}

/// Reads every argument; sets `lang` at `--lang`, so that later errors are in that language.
pub fn read(arguments: &[OsString], lang: &mut Lang) -> Result<Given, Phrase> {
    let mut parser = lexopt::Parser::from_args(arguments);
    let mut given = Given {
        words: Vec::new(),
        help: false,
        version: false,
        report: Diagnose {
            paths: Vec::new(),
            format: Format::Text,
            fail_on: None,
            dismissals: Vec::new(),
            color: ColorChoice::Auto,
            verbose: false,
            masks: Masks::default(),
        },
        hide: HideOptions::default(),
        review: false,
        set: 0,
        key: false,
        failures: Vec::new(),
        view: Picture::default(),
        drawing: Drawing::Mermaid,
    };
    while let Some(argument) = parser.next().map_err(usage_error)? {
        match argument {
            Short('h') | Long("help") => given.help = true,
            Long("verbose") => given.report.verbose = true,
            Short('V') | Long("version") => given.version = true,
            Long("lang") => *lang = choice(&mut parser, "--lang", &[("en", Lang::En), ("zh", Lang::Zh)])?,
            Long("format") if given.words.first().is_some_and(|word| word == "draw") => {
                given.drawing = choice(&mut parser, "--format", &[("mermaid", Drawing::Mermaid), ("drawio", Drawing::Drawio)])?;
            }
            Long("format") => {
                given.report.format =
                    choice(&mut parser, "--format", &[("text", Format::Text), ("markdown", Format::Markdown), ("json", Format::Json)])?;
            }
            Long("key") => given.key = true,
            Long("set") => given.set = number(&mut parser)?,
            Long("if") => given.failures.push(parser.value().map_err(usage_error)?.to_string_lossy().into_owned()),
            Long("hide") => given.hide = hidden(&parser.value().map_err(usage_error)?)?,
            Long("mask") => given.report.masks.add(&mask(&mut parser)?),
            Long("review") => given.review = true,
            Long("view") => given.view = choice(&mut parser, "--view", &VIEWS)?,
            Long("fail-on") => {
                given.report.fail_on =
                    Some(choice(&mut parser, "--fail-on", &[("warning", Severity::Warning), ("critical", Severity::Critical)])?);
            }
            Long("dismiss") => {
                let value = parser.value().map_err(usage_error)?.to_string_lossy().into_owned();
                let (rule, reason) = value.split_once('=').unwrap_or((&value, ""));
                given.report.dismissals.push(Dismissal { rule: rule.to_owned(), subject: None, reason: reason.to_owned() });
            }
            Long("color") => {
                let choices = [("auto", ColorChoice::Auto), ("always", ColorChoice::Always), ("never", ColorChoice::Never)];
                given.report.color = choice(&mut parser, "--color", &choices)?;
            }
            Value(word) => given.words.push(word),
            // In `porthole explain --etcd-servers`, the flag is the name to explain.
            Long(name) if given.words.first().is_some_and(|word| word == "explain") => given.words.push(format!("--{name}").into()),
            other => return Err(usage_error(other.unexpected())),
        }
    }
    Ok(given)
}

/// The value of `--set`.
fn number(parser: &mut lexopt::Parser) -> Result<u32, Phrase> {
    let given = parser.value().map_err(usage_error)?;
    given.to_str().and_then(|it| it.parse().ok()).ok_or_else(|| {
        phrase!("--set expects a number, not \"{given}\"", "--set 的取值是一个数字，而不是 \"{given}\"", given = given.to_string_lossy())
    })
}

/// The value of `--mask`. An empty one is refused, because it usually comes from an unset shell variable.
fn mask(parser: &mut lexopt::Parser) -> Result<String, Phrase> {
    let text = parser.value().map_err(usage_error)?.to_string_lossy().into_owned();
    if text.trim().is_empty() {
        return Err(phrase!("--mask requires a non-empty value", "--mask 需要一段文本，但给出的值为空"));
    }
    Ok(text)
}

/// The comma-separated values of `--hide`.
fn hidden(words: &OsStr) -> Result<HideOptions, Phrase> {
    let mut hide = HideOptions::default();
    for word in words.to_string_lossy().split(',') {
        match word {
            "addresses" => hide.addresses = true,
            "hosts" => hide.hosts = true,
            "namespaces" => hide.namespaces = true,
            "registries" => hide.registries = true,
            _ => {
                return Err(phrase!(
                    "--hide expects a comma-separated list of addresses, hosts, namespaces or registries, not \"{given}\"",
                    "--hide 的取值是 addresses、hosts、namespaces 和 registries，用逗号分隔，而不是 \"{given}\"",
                    given = word,
                ));
            }
        }
    }
    Ok(hide)
}

/// The values of `--view`.
const VIEWS: [(&str, Picture); 5] = [
    ("architecture", Picture::Architecture),
    ("nodes", Picture::Nodes),
    ("traffic", Picture::Traffic),
    ("workloads", Picture::Workloads),
    ("timeline", Picture::Timeline),
];

/// One of the values that an option takes.
fn choice<T: Copy>(parser: &mut lexopt::Parser, option: &str, choices: &[(&str, T)]) -> Result<T, Phrase> {
    let given = parser.value().map_err(usage_error)?;
    if let Some((_, value)) = choices.iter().find(|(name, _)| given == *name) {
        return Ok(*value);
    }
    let (given, names) = (given.to_string_lossy(), choices.iter().map(|(name, _)| *name).collect::<Vec<_>>());
    Err(phrase!(
        "{option} expects {names}, not \"{given}\"",
        "{option} 的取值是 {names}，而不是 \"{given}\"",
        option = option,
        names = names.join(" | "),
        given = given,
    ))
}

/// A usage error, in both languages.
fn usage_error(error: lexopt::Error) -> Phrase {
    match error {
        lexopt::Error::UnexpectedOption(option) => {
            phrase!("unknown option {option}; see: porthole --help", "没有 {option} 这个选项；参见：porthole --help", option = option,)
        }
        lexopt::Error::MissingValue { option: Some(option) } => {
            phrase!("{option} requires a value; see: porthole --help", "{option} 需要一个值；参见：porthole --help", option = option)
        }
        other => phrase!("invalid arguments: {why}", "无法读取参数：{why}", why = other),
    }
}
