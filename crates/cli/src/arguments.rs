//! Arguments → the command and its options. Options may come before or after the command, and errors are in both languages.

use std::ffi::{OsStr, OsString};
use std::path::Path;

use clap::ArgMatches;
use clap::error::{ContextKind, ErrorKind};
use clap::parser::ValueSource;
use porthole_base::i18n::Phrase;
use porthole_base::phrase;
use porthole_export::clean::printable;

use crate::commands::{self, COMMANDS, Command, about, collect, diagnose, explain, open};
use crate::definition::{WORDS, bare_command, bare_option, words};
use crate::flags::{COMMON, Flag, LANG, VERSION, Value};
use crate::options::Options;
use crate::typos::{nearest, with_suggestion};

/// The most characters of an argument that an error message repeats.
const MAX_QUOTED: usize = 200;

/// Fills in `options`, and returns the command to run. The language is set even if a later argument is invalid.
pub(crate) fn read(arguments: &[OsString], options: &mut Options) -> Result<&'static Command, Phrase> {
    // The first word names the command, and only the options of all commands show which word that is.
    let mut every: Vec<&Flag> = COMMANDS.iter().flat_map(|command| flags_of(command.flags)).collect();
    every.sort_by_key(|flag| flag.long);
    every.dedup_by_key(|flag| flag.long);
    let general = parser(&every).ignore_errors(true).try_get_matches_from(arguments).unwrap_or_default();
    apply(&[&LANG], &general, options)?;

    options.words = values(&general, WORDS).map(OsStr::to_owned).collect();
    let named = options.words.first().and_then(|word| commands::named(&word.to_string_lossy()));
    if named.is_some() {
        options.words.remove(0);
    }
    let command = named.map_or_else(|| implied(&options.words, options.is_plugin), Ok);
    let is_general = named.is_none() && options.words.is_empty() && !options.is_plugin;
    options.command = command.as_ref().ok().filter(|_| !is_general).map_or("", |it| it.name);

    let own: Vec<&Flag> = flags_of(command.as_ref().map_or(&[], |it| it.flags)).collect();
    // In `porthole explain kubelet --kubeconfig`, the flag is the name to explain.
    let explains = options.command == explain::EXPLAIN.name;
    let (explained, arguments): (Vec<&OsString>, Vec<&OsString>) = arguments.iter().partition(|it| explains && is_foreign(it, &own));
    let applied = match parser(&own).try_get_matches_from(arguments) {
        Ok(matches) => {
            options.words = values(&matches, WORDS).skip(named.iter().len()).map(OsStr::to_owned).collect();
            options.words.extend(explained.into_iter().map(|flag| flag_name(flag).into()));
            apply(&own, &matches, options)
        }
        Err(error) => Err(usage_problem(&error, &own)),
    };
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

/// The options of a command, and those that every command has.
fn flags_of(own: &'static [Flag]) -> impl Iterator<Item = &'static Flag> {
    own.iter().chain(COMMON).chain([&VERSION])
}

fn parser(flags: &[&Flag]) -> clap::Command {
    bare_command("porthole").args(flags.iter().copied().map(bare_option)).no_binary_name(true).arg(words())
}

fn values<'a>(matches: &'a ArgMatches, id: &str) -> impl Iterator<Item = &'a OsStr> + use<'a> {
    let is_typed = matches.try_contains_id(id).is_ok() && matches.value_source(id) == Some(ValueSource::CommandLine);
    is_typed.then(|| matches.get_raw(id)).flatten().into_iter().flatten()
}

fn flag_name(argument: &OsStr) -> String {
    argument.to_string_lossy().split('=').next().unwrap_or_default().to_owned()
}

/// Whether an argument is a long option that is not among these.
fn is_foreign(argument: &OsStr, own: &[&Flag]) -> bool {
    let name = flag_name(argument);
    name.len() > 2 && name.starts_with("--") && !own.iter().any(|flag| flag.is_named(&name))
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

/// Applies the options in the order in which they were typed, because two can set the same field.
fn apply(flags: &[&Flag], matches: &ArgMatches, options: &mut Options) -> Result<(), Phrase> {
    let mut typed = Vec::new();
    for flag in flags {
        for (number, value) in values(matches, flag.long).enumerate() {
            typed.push((matches.indices_of(flag.long).and_then(|mut indices| indices.nth(number)), flag, value));
        }
    }
    typed.sort_by_key(|(index, ..)| *index);
    for (_, flag, value) in typed {
        (flag.apply)(options, value).map_err(|expected| unexpected_value(flag, value, expected))?;
    }
    Ok(())
}

fn unexpected_value(flag: &Flag, value: &OsStr, expected: Phrase) -> Phrase {
    let given = printable(&value.to_string_lossy(), MAX_QUOTED);
    let choices = if let Value::OneOf(names) = flag.value { names() } else { Vec::new() };
    let problem = phrase!(
        "--{option} expects {expected}, not \"{given}\"",
        "--{option} 的取值是 {expected}，而不是 \"{given}\"",
        option = flag.long,
        expected = expected,
        given = given.as_str(),
    );
    with_suggestion(problem, nearest(&given, choices))
}

/// clap's own messages exist only in English.
fn usage_problem(error: &clap::Error, own: &[&Flag]) -> Phrase {
    let argument = error.get(ContextKind::InvalidArg).map_or_default(ToString::to_string);
    let option = argument.split([' ', '=']).next().unwrap_or_default();
    match error.kind() {
        ErrorKind::UnknownArgument => unknown_option(option, own),
        ErrorKind::TooManyValues => phrase!("{option} does not take a value", "{option} 不接受取值", option = option),
        ErrorKind::InvalidValue => phrase!("{option} requires a value", "{option} 需要一个值", option = option),
        other => Phrase::untranslated(other.to_string()),
    }
}

fn unknown_option(name: &str, own: &[&Flag]) -> Phrase {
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
    let suggestion = nearest(name, own.iter().map(|it| it.long)).map(|long| format!("--{long}"));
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
    fn the_last_option_counts() {
        assert_eq!(parse("a.txt --json -o markdown").1.format, Format::Markdown);
        assert_eq!(parse("a.txt -o text -o markdown --json").1.format, Format::Json);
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
            ("diagnose -v -v --mask explain -- --odd", "diagnose --odd"),
            ("a.txt --mask explain --verbose", "diagnose a.txt"),
            ("explain --v=4 kubelet --json", "explain kubelet --v"),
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
