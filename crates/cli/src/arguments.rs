//! Arguments → the command and its options. Options may come before or after the command.
//!
//! clap does not parse them, because its error messages exist only in English and it cannot wrap Chinese help.

use std::ffi::OsString;
use std::path::Path;

use lexopt::Arg;
use porthole_base::i18n::Phrase;
use porthole_base::phrase;
use porthole_export::clean::printable;

use crate::commands::{self, COMMANDS, Command, about, collect, diagnose, explain, open};
use crate::flags::{COMMON, Flag, LANG, VERSION, Value};
use crate::options::Options;
use crate::typos::{nearest, with_suggestion};

/// The most characters of an argument that an error message repeats.
const MAX_QUOTED: usize = 200;

/// An option as it was typed, with its dashes.
struct Typed {
    name: String,
    value: Option<OsString>,
}

/// Fills in `options`, and returns the command to run. The language is set even if the arguments are invalid.
pub(crate) fn read(arguments: &[OsString], options: &mut Options) -> Result<&'static Command, Phrase> {
    let (mut words, typed) = split(arguments);
    for language in typed.iter().filter(|it| LANG.is_named(&it.name)) {
        apply(&LANG, language, options)?;
    }
    let named = words.first().and_then(|word| commands::named(&word.to_string_lossy()));
    if named.is_some() {
        words.remove(0);
    }
    let command = named.map_or_else(|| implied(&words, options.is_plugin), Ok);
    let is_general = named.is_none() && words.is_empty() && !options.is_plugin;
    options.command = command.as_ref().ok().filter(|_| !is_general).map_or("", |it| it.name);
    options.words = words;
    let own = command.as_ref().map_or(&[][..], |it| it.flags);
    let applied = typed.iter().try_for_each(|it| match find_flag(own, &it.name) {
        Some(flag) => apply(flag, it, options),
        None => Err(unknown_option(&it.name, own)),
    });
    if command.is_ok() || options.help || options.version {
        applied.map_err(|problem| options.usage_error(&problem))?;
    }
    if options.version {
        return Ok(&about::VERSION);
    }
    if options.help {
        if options.command != about::HELP.name {
            options.words = vec![options.command.into()];
        }
        return Ok(&about::HELP);
    }
    command.map_err(|problem| options.usage_error(&problem))
}

/// The option with this name, among those of a command and those that every command has.
fn find_flag(own: &'static [Flag], name: &str) -> Option<&'static Flag> {
    own.iter().chain(COMMON).chain([&VERSION]).find(|flag| flag.is_named(name))
}

/// Separates the options from the other words.
fn split(arguments: &[OsString]) -> (Vec<OsString>, Vec<Typed>) {
    let (mut words, mut typed) = (Vec::<OsString>::new(), Vec::new());
    let mut parser = lexopt::Parser::from_args(arguments);
    // lexopt fails only for a value that was not consumed, and every value is consumed below.
    while let Ok(Some(argument)) = parser.next() {
        let name = match argument {
            Arg::Value(word) => {
                words.push(word);
                continue;
            }
            Arg::Short(letter) => format!("-{letter}"),
            Arg::Long(name) => format!("--{name}"),
        };
        let is_long = name.starts_with("--");
        // In `porthole explain --kubeconfig`, the flag is the name to explain.
        let is_option = find_flag(explain::EXPLAIN.flags, &name).is_some();
        if is_long && words.first().is_some_and(|it| it == explain::EXPLAIN.name) && !is_option {
            drop(parser.optional_value());
            words.push(name.into());
            continue;
        }
        let value = match COMMANDS.iter().find_map(|command| find_flag(command.flags, &name)).map(|it| it.value) {
            // The rest of `-Ao` is another option.
            Some(Value::None) if parser.clone().next().is_ok() => None,
            Some(Value::None) | None => parser.optional_value(),
            Some(_) => parser.value().ok(),
        };
        typed.push(Typed { name, value });
    }
    (words, typed)
}

/// The command for arguments that do not name one.
fn implied(words: &[OsString], is_plugin: bool) -> Result<&'static Command, Phrase> {
    let Some(first) = words.first() else { return Ok(if is_plugin { &collect::COLLECT } else { &diagnose::DIAGNOSE }) };
    let word = first.to_string_lossy();
    if word.contains("#d=") {
        return Ok(&open::OPEN);
    }
    if word == "-" || word.contains(['/', '\\', '.']) || Path::new(first).exists() {
        return Ok(&diagnose::DIAGNOSE);
    }
    let problem = phrase!("unknown command \"{word}\"", "没有 \"{word}\" 这个命令", word = printable(&word, MAX_QUOTED));
    Err(with_suggestion(problem, nearest(&word, COMMANDS.iter().map(|it| it.name))))
}

fn apply(flag: &Flag, typed: &Typed, options: &mut Options) -> Result<(), Phrase> {
    let option = typed.name.as_str();
    let value = match (flag.value, &typed.value) {
        (Value::None, None) => Ok(OsString::new()),
        (Value::None, Some(_)) => Err(phrase!("{option} does not take a value", "{option} 不接受取值", option = option)),
        (_, None) => Err(phrase!("{option} requires a value", "{option} 需要一个值", option = option)),
        (_, Some(value)) => Ok(value.clone()),
    }?;
    (flag.apply)(options, &value).map_err(|expected| {
        let given = printable(&value.to_string_lossy(), MAX_QUOTED);
        let choices = if let Value::OneOf(names) = flag.value { names() } else { Vec::new() };
        let problem = phrase!(
            "{option} expects {expected}, not \"{given}\"",
            "{option} 的取值是 {expected}，而不是 \"{given}\"",
            option = option,
            expected = expected,
            given = given.as_str(),
        );
        with_suggestion(problem, nearest(&given, choices))
    })
}

fn unknown_option(name: &str, own: &[Flag]) -> Phrase {
    let option = printable(name, MAX_QUOTED);
    let owners: Vec<&str> = COMMANDS.iter().filter(|it| it.flags.iter().any(|flag| flag.is_named(name))).map(|it| it.name).collect();
    if !owners.is_empty() {
        let commands = owners.join(", ");
        return phrase!(
            "{option} is an option only of: {commands}",
            "{option} 只适用于以下命令：{commands}",
            option = option,
            commands = commands
        );
    }
    let suggestion = nearest(name, own.iter().chain(COMMON).map(|it| it.long).chain(["version"])).map(|long| format!("--{long}"));
    with_suggestion(phrase!("unknown option {option}", "没有 {option} 这个选项", option = option), suggestion.as_deref())
}

#[cfg(test)]
mod tests {
    use porthole_base::i18n::Lang;
    use porthole_diagnose::result::finding::Severity;

    use super::*;
    use crate::options::Format;

    /// The command and its words, or the error.
    fn parse(line: &str) -> (Result<String, Phrase>, Options) {
        let (is_plugin, line) = line.strip_prefix("kubectl").map_or((false, line), |rest| (true, rest));
        let arguments: Vec<OsString> = line.split_whitespace().map(OsString::from).collect();
        let mut options = Options { is_plugin, ..Options::default() };
        let command = read(&arguments, &mut options);
        let words: Vec<_> = options.words.iter().map(|it| it.to_string_lossy()).collect();
        (command.map(|it| format!("{} {}", it.name, words.join(" ")).trim().to_owned()), options)
    }

    #[test]
    fn options_may_come_anywhere() {
        let (command, it) = parse("--lang zh-CN diagnose a -ojson - --fail-on warning --verbose --mask -x");
        assert_eq!(command, Ok("diagnose a -".to_owned()));
        assert_eq!((it.lang, it.format, it.fail_on, it.verbose), (Lang::Zh, Format::Json, Some(Severity::Warning), true));
        let (_, it) = parse("kubectl -Ao markdown -n=shop --timeout 2m");
        assert_eq!((it.all_namespaces, it.format, it.namespace.as_deref()), (true, Format::Markdown, Some("shop")));
        assert_eq!(it.timeout.map(|it| it.as_secs()), Some(120));
    }

    #[test]
    fn the_command_is_named_or_implied() {
        for (line, expected) in [
            ("", "diagnose"),
            ("pods.txt nodes.txt", "diagnose pods.txt nodes.txt"),
            ("- -o json", "diagnose -"),
            ("https://example.com/#d=1d.abc", "open https://example.com/#d=1d.abc"),
            ("kubectl", "collect"),
            ("kubectl --context a", "collect"),
            ("kubectl explain etcd", "explain etcd"),
            ("kubectl --help", "help collect"),
            ("--help", "help"),
            ("nonsense --help", "help"),
            ("diff a --help", "help diff"),
            ("help link -h", "help link"),
            ("diagnose a -V", "version a"),
            ("--format svg draw a", "draw a"),
            ("licences", "licenses"),
            ("explain kubelet --kubeconfig --lang zh", "explain kubelet --kubeconfig"),
        ] {
            assert_eq!(parse(line).0, Ok(expected.to_owned()), "{line}");
        }
    }

    #[test]
    fn an_error_names_the_argument_and_the_nearest_name() {
        for (line, expected) in [
            ("diagnos x", "unknown command \"diagnos\" (did you mean diagnose?); see: porthole help"),
            ("what-if --if dns", "(did you mean whatif?)"),
            ("colect -n shop", "(did you mean collect?)"),
            ("frobnicate", "unknown command \"frobnicate\"; see"),
            ("diagnose x --verbos", "unknown option --verbos (did you mean --verbose?); see: porthole help diagnose"),
            ("diagnose x --silently", "unknown option --silently; see"),
            ("diagnose x --context a", "--context is an option only of: collect"),
            ("rules --if x", "--if is an option only of: whatif"),
            ("diagnose x --verbose=no", "--verbose does not take a value"),
            ("diagnose x --color", "--color requires a value"),
            ("diagnose x -o jsno", "text | markdown | json | assistant, not \"jsno\" (did you mean json?)"),
            ("draw x --format json", "mermaid | drawio | svg, not \"json\""),
            ("lesson a --set many", "a number, not \"many\""),
            ("link a --mask=", "--mask expects a non-empty value"),
            ("link a --hide everything", "not \"everything\""),
            ("kubectl -n --server=x", "the name of a namespace, not \"--server=x\"; see: kubectl porthole help collect"),
            ("collect --timeout 0", "between 1 and 86400 seconds"),
        ] {
            let problem = parse(line).0.expect_err(line);
            assert!(problem.en.contains(expected), "{line}: {}", problem.en);
        }
    }
}
