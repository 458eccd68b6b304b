//! The meaning of a command, typed or suggested. This is the only parser for it, so that no spelling of a command changes an answer.
//!
//! `sudo k3s kubectl -nshop get po -lapp=web` and `k get po --selector app=web --namespace=shop` have the same verb, operands and options.

pub mod clients;
pub mod effects;
pub mod options;
mod output;
pub mod switch;
mod target;

use std::borrow::Cow;

use self::clients::{DISTRIBUTIONS, begins_with_client, count_wrappers, expand_alias, is_personal_alias, is_tool, next_operand, program};
use self::options::OptionTable;
use crate::kind::Kind;
use crate::shell;

/// Programs that show the logs of several pods.
pub const LOG_VIEWERS: [&str; 3] = ["stern", "kubetail", "kail"];
/// Programs that pass on every line of their input.
const HARMLESS_PIPES: [&str; 7] = ["cat", "tee", "less", "more", "sort", "column", "nl"];
/// The options of `ssh` that take a value.
const SSH_OPTIONS: [&str; 6] = ["-i", "-p", "-l", "-o", "-F", "-J"];
/// kubectl is looked for among this many arguments of another program, as in `docker exec NODE kubectl get pods`.
const MAX_LEADING_WORDS: usize = 16;

/// One command with the pipes that follow it. The default stands for a command that is not visible.
#[expect(clippy::struct_excessive_bools, reason = "independent facts about the command")]
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct CommandLine {
    /// The first program on the line, after wrappers such as `sudo`: `k3s`, `ssh`, `k`.
    pub launcher: String,
    /// The program that printed the output. Every client is `kubectl`, apart from `oc`.
    pub program: String,
    /// The distribution whose own kubectl was run, as in `k3s kubectl`.
    pub distribution: Option<&'static str>,
    /// The subcommand of a client. For other programs it is `logs` if they print logs, and otherwise empty.
    pub verb: String,
    /// The arguments that are no options, without a client's verb.
    pub operands: Vec<String>,
    /// Known options have their long name, without dashes. An option without a value has `true`.
    pub options: Vec<(Cow<'static, str>, String)>,
    /// The words after `--`, which kubectl passes to a container.
    pub passed_on: Vec<String>,
    /// The commands that the output is piped through, as typed.
    pub pipes: Vec<String>,
    /// The host after `ssh`.
    pub ssh_host: Option<String>,
    /// Whether the launcher may select any cluster: the user's own alias, or `minikube -p NAME kubectl`.
    pub has_personal_alias: bool,
    /// Whether another program runs the client, and may give it another cluster: `aws-vault exec prod -- kubectl`.
    pub is_wrapped: bool,
    /// Whether it runs as root, who has another kubeconfig.
    pub has_sudo: bool,
    /// The error with which kubectl would refuse the options.
    pub usage_error: Option<String>,
    /// The program, its verb and its operands in one spelling, with kinds in the plural.
    pub arguments: Vec<String>,
    /// Whether the launcher is known to print something other than kubectl output.
    pub is_foreign: bool,
    /// Resources, by their plural names: `["pods", "services"]`.
    pub resources: Vec<String>,
    /// The names of objects.
    pub names: Vec<String>,
    pub container: Option<String>,
    /// This field and the next two also take what earlier commands have selected.
    pub namespace: Option<String>,
    /// The context, kubeconfig or server.
    pub context: Option<String>,
    /// The flags that select cluster and user, with their values as typed.
    pub access: Vec<(String, String)>,
}

impl CommandLine {
    /// Parses a line without its prompt. Of several commands, it takes the first that runs kubectl, or else the first.
    pub fn parse(line: &str) -> Self {
        let (words, pipes) = shell::pipeline(main_command(line));
        Self::from_words(&words, pipes)
    }

    /// Each command of a line: `ls; df -h` has two.
    pub fn parse_all(line: &str) -> Vec<Self> {
        shell::commands(line).into_iter().map(Self::parse).collect()
    }

    /// Parses a command that has been split into words.
    pub fn from_words(words: &[String], pipes: Vec<String>) -> Self {
        let mut command = Self { pipes, ..Self::default() };
        let words: Vec<&str> = words.iter().map(String::as_str).collect();
        let mut rest = command.read_wrappers(&words);
        command.launcher = program(rest.first().and_then(|word| word.split(' ').next()).unwrap_or_default()).to_owned();
        if command.launcher == "ssh" {
            rest = command.read_ssh(rest);
        }
        // `watch` and `ssh` also take their command as one quoted word.
        if let [quoted] = rest {
            let (words, pipes) = shell::pipeline(main_command(quoted));
            command.pipes.splice(..0, pipes);
            command.read_call(&words.iter().map(String::as_str).collect::<Vec<_>>());
        } else {
            command.read_call(rest);
        }
        command.read_target();
        command.normalise_arguments();
        command
    }

    /// Whether the program is kubectl or `oc`, under any name.
    pub fn is_kubectl(&self) -> bool {
        matches!(self.program.as_str(), "kubectl" | "oc")
    }

    /// The value of an option, by its long name. If the option is repeated, the last value counts.
    pub fn option(&self, name: &str) -> Option<&str> {
        self.options.iter().rfind(|(own, _)| own == name).map(|(_, value)| value.as_str())
    }

    /// Whether an option is given, and not switched off as in `--previous=false`.
    pub fn has(&self, name: &str) -> bool {
        self.option(name).is_some_and(|value| value != "false")
    }

    pub fn has_operand(&self, wanted: &str) -> bool {
        self.operands.iter().any(|operand| operand == wanted)
    }

    /// A text that is equal for all spellings of this command, whatever its output format.
    pub fn canonical(&self) -> String {
        let mut options: Vec<String> =
            self.options.iter().filter(|(name, _)| name != "output").map(|(name, value)| format!("--{name}={value}")).collect();
        options.sort_unstable();
        let mut words = vec![self.program.clone(), self.verb.clone()];
        for word in self.operands.iter().flat_map(|operand| without_pod_kind(operand).split('/')) {
            let kind = Kind::parse(word);
            words.push(if self.is_kubectl() && !matches!(kind, Kind::Other(_)) { kind.plural() } else { word }.to_owned());
        }
        [words, options, self.passed_on.clone(), self.pipes.clone()].concat().join(" ")
    }

    /// Whether it is kubectl with a verb that prints objects, logs or metrics.
    pub fn is_read(&self) -> bool {
        self.is_kubectl() && matches!(self.verb.as_str(), "get" | "describe" | "events" | "top" | "logs")
    }

    /// The program whose output is shown, also if `kubectl exec` ran it.
    pub fn inner_program(&self) -> &str {
        self.passed_on.first().filter(|_| self.is_kubectl()).map_or(&self.program, |word| program(word))
    }

    pub fn is_dry_run(&self) -> bool {
        self.has("dry-run") && self.option("dry-run") != Some("none")
    }

    /// The pipes that may drop lines.
    pub fn filtering_pipes(&self) -> impl Iterator<Item = &str> {
        self.pipes.iter().map(String::as_str).filter(|pipe| !HARMLESS_PIPES.contains(&pipe.split(' ').next().unwrap_or_default()))
    }

    /// The options that may leave objects out of a list.
    pub fn filtering_options(&self) -> impl Iterator<Item = &str> {
        let is_list = matches!(self.verb.as_str(), "get" | "");
        self.options
            .iter()
            .map(|(name, _)| &**name)
            .filter(move |name| name.ends_with("selector") || (is_list && options::may_filter(name)))
    }

    pub fn is_filtered(&self) -> bool {
        self.filtering_options().chain(self.filtering_pipes()).next().is_some()
    }

    /// Returns the words from the program on.
    fn read_wrappers<'a>(&mut self, words: &'a [&'a str]) -> &'a [&'a str] {
        let (wrappers, rest) = words.split_at(count_wrappers(words.iter().copied()));
        self.has_sudo |= wrappers.contains(&"sudo");
        for word in wrappers {
            if let Some(file) = word.trim_start_matches("$env:").strip_prefix("KUBECONFIG=") {
                self.options.push(("kubeconfig".into(), file.to_owned()));
            }
        }
        rest
    }

    /// Returns the command that `ssh` runs, which is empty for a login.
    fn read_ssh<'a>(&mut self, words: &'a [&'a str]) -> &'a [&'a str] {
        let mut rest = words.iter();
        rest.next();
        while let Some(word) = rest.next() {
            if SSH_OPTIONS.contains(word) {
                rest.next();
            } else if !word.starts_with('-') {
                self.ssh_host = word.rsplit('@').next().map(str::to_owned);
                break;
            }
        }
        rest.as_slice()
    }

    fn read_call(&mut self, words: &[&str]) {
        let words = self.read_wrappers(words);
        let mut suffixes = (0..MAX_LEADING_WORDS).map_while(|at| words.get(at..));
        let call = suffixes.find(|rest| rest.first().is_some_and(|word| is_tool(word)) && begins_with_client(rest.iter().copied()));
        self.is_wrapped = call.is_some_and(|call| call.len() < words.len());
        let Some((first, mut arguments)) = call.unwrap_or(words).split_first() else {
            self.program = self.launcher.clone();
            return;
        };
        let mut name = program(first);
        self.distribution = DISTRIBUTIONS.into_iter().find(|known| name.split('.').next() == Some(known));
        let mut has_profile = false;
        if DISTRIBUTIONS.contains(&name)
            && let Some(at) = arguments.iter().position(|word| matches!(*word, "kubectl" | "kc"))
        {
            let own = arguments.get(at + 1..).unwrap_or_default();
            has_profile = at > 0;
            (name, arguments) = ("kubectl", own.strip_prefix(&["--"]).unwrap_or(own));
        }
        let alias = expand_alias(name);
        self.has_personal_alias = has_profile || is_personal_alias(name, arguments);
        if is_tool(name) || alias.is_some() || self.has_personal_alias {
            self.program = if name == "oc" || DISTRIBUTIONS.contains(&name) { name } else { "kubectl" }.to_owned();
            let arguments = alias.unwrap_or_default().split_whitespace().chain(arguments.iter().copied());
            let verb = next_operand(&mut arguments.clone()).unwrap_or_default();
            self.verb = if verb == "log" { "logs" } else { verb }.to_owned();
            self.read_arguments(arguments, OptionTable::of_verb(&self.verb));
            self.operands.drain(..self.operands.len().min(1));
        } else {
            self.program = name.to_owned();
            self.read_arguments(arguments.iter().copied(), OptionTable::of_program(name));
            if LOG_VIEWERS.contains(&name) || arguments.first() == Some(&"logs") {
                self.verb = "logs".to_owned();
            }
        }
    }

    fn read_arguments<'a>(&mut self, mut words: impl Iterator<Item = &'a str>, table: OptionTable) {
        while let Some(word) = words.next() {
            let mut error = None;
            if word == "--" {
                self.passed_on.extend(words.by_ref().map(str::to_owned));
            } else if let Some(option) = word.strip_prefix("--") {
                error = self.read_long_option(option, &mut words, table).err();
            } else if let Some(letters) = word.strip_prefix('-').filter(|letters| !letters.is_empty()) {
                error = self.read_short_options(letters, &mut words, table).err();
            } else {
                self.operands.push(word.to_owned());
            }
            if table.is_complete && self.usage_error.is_none() {
                self.usage_error = error;
            }
        }
    }

    /// Reads `--name`, `--name=value` or `--name value`. The error is in kubectl's words.
    fn read_long_option(&mut self, option: &str, rest: &mut dyn Iterator<Item = &str>, table: OptionTable) -> Result<(), String> {
        let (name, attached) = option.split_once('=').map_or((option, None), |(name, value)| (name, Some(value)));
        let Some(known) = table.find(name).filter(|known| known.name == name) else {
            self.options.push((name.to_owned().into(), attached.unwrap_or("true").to_owned()));
            return Err(format!("unknown flag: --{name}"));
        };
        let value = attached.or_else(|| if known.takes_value { rest.next() } else { Some("true") });
        self.options.push((known.name.into(), value.unwrap_or_default().to_owned()));
        value.map(drop).ok_or_else(|| format!("flag needs an argument: --{name}"))
    }

    /// Reads `-A`, `-n shop`, `-nshop`, `-n=shop` or `-Aowide`. The error is in kubectl's words.
    fn read_short_options(&mut self, letters: &str, rest: &mut dyn Iterator<Item = &str>, table: OptionTable) -> Result<(), String> {
        let mut unread = letters.chars();
        while let Some(letter) = unread.next() {
            let attached = unread.as_str();
            let Some(known) = table.find(letter.encode_utf8(&mut [0; 4])) else {
                self.options.push((format!("{letter}{attached}").into(), "true".to_owned()));
                return Err(format!("unknown shorthand flag: '{letter}' in -{letters}"));
            };
            if known.takes_value || attached.starts_with('=') {
                let value = if attached.is_empty() { rest.next() } else { Some(attached.strip_prefix('=').unwrap_or(attached)) };
                self.options.push((known.name.into(), value.unwrap_or_default().to_owned()));
                return value.map(drop).ok_or_else(|| format!("flag needs an argument: '{letter}' in -{letters}"));
            }
            self.options.push((known.name.into(), "true".to_owned()));
        }
        Ok(())
    }
}

/// The command of a line whose output is read: `kubectl get pods` in `date; kubectl get pods`.
pub fn main_command(line: &str) -> &str {
    let commands = shell::commands(line);
    let runs_client = |command: &&&str| command.split_whitespace().nth(count_wrappers(command.split_whitespace())).is_some_and(is_tool);
    commands.iter().find(runs_client).or(commands.first()).copied().unwrap_or_default()
}

/// `web-1` for `pod/web-1`.
pub fn without_pod_kind(target: &str) -> &str {
    target.split_once('/').filter(|(kind, _)| Kind::parse(kind) == Kind::Pod).map_or(target, |(_, name)| name)
}
