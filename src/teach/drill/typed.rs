//! Parses a typed command into its verb, arguments and flags, or into kubectl's usage error.

use crate::base::order::SharedSort;
use crate::base::shell;
use crate::base::span::Span;
use crate::ingest::command::{Command, is_tool, is_wrapper};

/// The flags of each supported verb, as `short:long`, with `=` if the flag takes a value. The first entry applies to all verbs.
/// Source: `kubectl options` and `kubectl … --help` of 1.34.
const FLAGS: &[(&str, &str)] = &[
    (
        "",
        "h:help n:namespace= context= kubeconfig= cluster= user= as= as-group= as-uid= token= s:server= request-timeout= v:v= \
        cache-dir= certificate-authority= client-certificate= client-key= disable-compression insecure-skip-tls-verify kuberc= \
        log-flush-frequency= match-server-version password= profile= profile-output= tls-server-name= username= vmodule= warnings-as-errors",
    ),
    (
        "get",
        "A:all-namespaces allow-missing-template-keys chunk-size= field-selector= f:filename= ignore-not-found k:kustomize= \
        L:label-columns= no-headers o:output= output-watch-events raw= R:recursive l:selector= server-print show-kind show-labels \
        show-managed-fields sort-by= subresource= template= w:watch watch-only",
    ),
    ("describe", "A:all-namespaces chunk-size= f:filename= k:kustomize= R:recursive l:selector= show-events"),
    (
        "logs",
        "all-containers all-pods c:container= f:follow ignore-errors insecure-skip-tls-verify-backend limit-bytes= max-log-requests= \
        pod-running-timeout= prefix p:previous l:selector= since= since-time= tail= timestamps",
    ),
    (
        "events",
        "A:all-namespaces allow-missing-template-keys chunk-size= for= no-headers o:output= show-managed-fields template= types= w:watch",
    ),
    ("top", "A:all-namespaces containers field-selector= no-headers l:selector= show-capacity show-swap sort-by= sum use-protocol-buffers"),
    (
        "rollout",
        "allow-missing-template-keys dry-run field-manager= f:filename= k:kustomize= o:output= R:recursive revision= l:selector= \
        show-managed-fields template= timeout= to-revision= w:watch",
    ),
    ("version", "client o:output="),
    ("api-resources", "api-group= cached categories= namespaced no-headers o:output= show-managed-fields sort-by= verbs="),
    ("explain", "api-version= o:output= recursive"),
    ("cluster-info", ""),
];

/// Flags that do not affect a drill's output.
const IGNORED_FLAGS: &str = " chunk-size ignore-not-found request-timeout v watch follow watch-only cache-dir server-print \
    allow-missing-template-keys use-protocol-buffers ignore-errors max-log-requests pod-running-timeout context kubeconfig cluster user ";

/// Splits a line into the commands that a shell would run in sequence.
pub fn commands(line: &str) -> Vec<&str> {
    let parts = shell::split(line, ';').into_iter().flat_map(|part| shell::split(part, '&'));
    parts.filter(|it| !it.trim().is_empty()).collect()
}

/// A parsed kubectl command.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Typed {
    /// The subcommand, such as `get`.
    pub verb: String,
    /// The positional arguments after the verb.
    pub args: Vec<String>,
    /// Long flag names with their values. Boolean flags default to `true`.
    pub flags: Vec<(&'static str, String)>,
    /// The commands that its output is piped through.
    pub pipes: Vec<String>,
}

/// The result of parsing a line.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Reading {
    /// A valid kubectl command.
    Kubectl(Typed),
    /// The name of another program.
    Program(String),
    /// An invalid kubectl command, with kubectl's error message.
    Wrong(String),
}

impl Typed {
    /// Parses a command line.
    pub fn read(line: &str) -> Reading {
        let command = Command::parse(line, Span::default());
        let mut words = command.words.iter().map(String::as_str).peekable();
        let mut watch = false;
        while let Some(word) = words.next_if(|word| is_wrapper(word) || word.starts_with(|c: char| c.is_ascii_digit())) {
            watch |= word == "watch";
        }
        let tool = words.peek().is_some_and(|word| is_tool(word));
        if tool {
            words.next();
            while words.next_if(|word| matches!(*word, "kubectl" | "kc" | "--")).is_some() {}
        }
        // The program name is optional: `get pods` works too.
        if !tool && !words.peek().is_some_and(|word| VERBS.contains(word)) {
            return Reading::Program(words.next().unwrap_or_default().to_owned());
        }
        let mut it = Self { pipes: command.pipes, ..Self::default() };
        if watch {
            it.flags.push(("watch", "true".to_owned()));
        }
        while let Some(word) = words.next() {
            let long = word.strip_prefix("--").filter(|it| !it.is_empty());
            let short = word.strip_prefix('-').filter(|it| long.is_none() && !it.is_empty() && *it != "-");
            let read = match (long, short) {
                (Some(long), _) => it.long(long, &mut words),
                (_, Some(short)) => it.short(short, &mut words),
                _ if it.verb.is_empty() => {
                    word.clone_into(&mut it.verb);
                    Ok(())
                }
                _ => {
                    it.args.push(word.to_owned());
                    Ok(())
                }
            };
            if let Err(message) = read {
                let of = if it.verb.is_empty() { String::new() } else { format!(" {}", it.verb) };
                return Reading::Wrong(format!("error: {message}\nSee 'kubectl{of} --help' for usage."));
            }
        }
        Reading::Kubectl(it)
    }

    fn long(&mut self, flag: &str, rest: &mut dyn Iterator<Item = &str>) -> Result<(), String> {
        let (name, given) = flag.split_once('=').map_or((flag, None), |(name, value)| (name, Some(value)));
        let Some((known, takes)) = self.find(&|_, long| long == name) else {
            return if self.is_listed() { Err(format!("unknown flag: --{name}")) } else { Ok(()) };
        };
        let value = if takes { given.or_else(|| rest.next()) } else { given.or(Some("true")) };
        self.flags.push((known, value.ok_or_else(|| format!("flag needs an argument: --{name}"))?.to_owned()));
        Ok(())
    }

    /// Parses shorthand flags: `-A`, `-nshop`, `-n=shop`, `-Aowide`.
    fn short(&mut self, letters: &str, rest: &mut dyn Iterator<Item = &str>) -> Result<(), String> {
        for (at, letter) in letters.char_indices() {
            let Some((known, takes)) = self.find(&|short, _| short.starts_with(letter)) else {
                return if self.is_listed() { Err(format!("unknown shorthand flag: '{letter}' in -{letters}")) } else { Ok(()) };
            };
            if !takes {
                self.flags.push((known, "true".to_owned()));
                continue;
            }
            let glued = letters.get(at + letter.len_utf8()..).unwrap_or_default();
            let value = if glued.is_empty() { rest.next() } else { Some(glued.strip_prefix('=').unwrap_or(glued)) };
            self.flags.push((known, value.ok_or_else(|| format!("flag needs an argument: '{letter}' in -{letters}"))?.to_owned()));
            break;
        }
        Ok(())
    }

    /// Whether `FLAGS` has an entry for the verb.
    fn is_listed(&self) -> bool {
        FLAGS.iter().any(|(verb, _)| *verb == self.verb)
    }

    /// The long name of the first matching flag, and whether it takes a value.
    fn find(&self, is: &dyn Fn(&str, &str) -> bool) -> Option<(&'static str, bool)> {
        let own = FLAGS.iter().filter(|(verb, _)| *verb == self.verb).chain(FLAGS.first());
        own.flat_map(|(_, flags)| flags.split(' ')).find_map(|flag| {
            let (short, long) = flag.split_once(':').unwrap_or(("", flag));
            let name = long.trim_end_matches('=');
            (!name.is_empty() && is(short, name)).then_some((name, name.len() < long.len()))
        })
    }

    /// The value of a flag. If the flag is repeated, the last value wins.
    pub fn flag(&self, name: &str) -> Option<&str> {
        self.flags.iter().rev().find(|(known, _)| *known == name).map(|(_, value)| value.as_str()).filter(|it| !it.is_empty())
    }

    /// Whether a boolean flag is set.
    pub fn is(&self, name: &str) -> bool {
        self.flag(name) == Some("true")
    }

    /// The flags that affect the output, sorted.
    pub fn output_flags(&self) -> Vec<String> {
        let matters =
            |(name, value): &&(&str, String)| !IGNORED_FLAGS.contains(&format!(" {name} ")) && value != "false" && *name != "namespace";
        let mut flags: Vec<String> = self.flags.iter().filter(matters).map(|(name, value)| format!("--{name}={value}")).collect();
        flags.order();
        flags
    }
}

/// All kubectl subcommands. Source: `kubectl --help` of 1.34.
pub const VERBS: &[&str] = &[
    "create",
    "expose",
    "run",
    "set",
    "explain",
    "get",
    "edit",
    "delete",
    "rollout",
    "scale",
    "autoscale",
    "certificate",
    "cluster-info",
    "top",
    "cordon",
    "uncordon",
    "drain",
    "taint",
    "describe",
    "logs",
    "attach",
    "exec",
    "port-forward",
    "proxy",
    "cp",
    "auth",
    "debug",
    "events",
    "diff",
    "apply",
    "patch",
    "replace",
    "wait",
    "kustomize",
    "label",
    "annotate",
    "completion",
    "api-resources",
    "api-versions",
    "config",
    "plugin",
    "version",
    "options",
    "help",
];
