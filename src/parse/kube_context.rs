//! The context and namespace of commands without such flags, from earlier commands or the prompt.
//!
//! ```text
//! (⎈|prod:shop) ops@laptop:~$ kubectl get pods
//! $ kubectl config set-context --current --namespace=shop
//! ```

use crate::base::kind::Kind;
use crate::ingest::command::{Command, program};
use crate::parse::cell::is_name;
use crate::parse::kubectl_command::KubectlCommand;

/// What kubectl, kubectx, `aws eks update-kubeconfig` and `az aks get-credentials` print before the name of the new context.
const SWITCH_MESSAGES: [&str; 4] = ["Switched to context ", "Updated context ", "Added new context ", "Merged \""];

/// The current context and namespace, if known.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct KubeContext {
    context: Option<String>,
    kubeconfig: Option<String>,
    namespace: Option<String>,
    /// Whether a command has selected another cluster since the reader last reset this.
    pub(super) has_switched: bool,
    /// The destination of the `ssh` session that is open.
    pub(super) remote: Option<String>,
}

impl KubeContext {
    /// Reads the context and the namespace from a prompt.
    pub fn read_prompt(&mut self, line: &str) {
        if let Some((context, namespace)) = after_wheel(line) {
            (self.context, self.namespace) = (Some(context.to_owned()), Some(namespace.to_owned()).filter(|it| is_name(it)));
        } else if let Some(namespace) = in_brackets(line) {
            self.namespace = Some(namespace.to_owned());
        }
    }

    /// Reads the context from the first line that a command printed.
    pub(crate) fn read_answer(&mut self, typed: &str, answer: &str) {
        let named = SWITCH_MESSAGES.iter().find_map(|words| answer.trim_start_matches(['✔', ' ']).strip_prefix(words)?.split(' ').next());
        if let Some(name) = named {
            self.switch_to(Some(name.trim_end_matches('.').trim_matches('"')));
        } else if typed.ends_with(" config current-context") && is_literal(answer.trim()) {
            self.context = Some(answer.trim().to_owned());
        }
    }

    /// `None` is a context whose name the text does not show.
    fn switch_to(&mut self, context: Option<&str>) {
        self.has_switched = true;
        (self.context, self.namespace) = (context.filter(|name| is_literal(name)).map(str::to_owned), None);
    }

    /// Notes what a command selects, and adds earlier selections to it. Returns the command with explicit flags if it lacked them.
    pub fn add_selection(&mut self, kubectl: &mut KubectlCommand, command: &Command) -> Option<String> {
        let words: Vec<&str> = command.words.iter().map(String::as_str).skip_while(|word| *word == "sudo").collect();
        let tool = words.first().map(|it| program(it)).unwrap_or_default();
        if let Some(file) = exported_kubeconfig(&words) {
            // `--kubeconfig` takes no list of files, so a colon can only follow a drive letter.
            let file = Some(file.replace("$HOME/", "~/").replace('\\', "/")).filter(|file| is_literal(file) && file.rfind(':') <= Some(1));
            *self = Self { kubeconfig: file, has_switched: true, ..Self::default() };
            return None;
        }
        match (tool, words.get(1..).unwrap_or_default()) {
            ("kubectx", ["-c" | "--current"]) => {}
            ("kubectx", [context]) | (_, ["config", "use-context" | "use", context] | ["ctx", context]) => self.switch_to(Some(context)),
            ("oc", ["login", ..]) => self.switch_to(None),
            _ if words.contains(&"get-credentials") || words.contains(&"update-kubeconfig") => self.switch_to(None),
            // The other machine has its own kubeconfig.
            ("ssh", _) if !kubectl.verb.is_empty() => {}
            ("ssh", [destination]) => *self = Self { remote: Some((*destination).to_owned()), ..Self::default() },
            ("exit" | "logout", []) => *self = Self::default(),
            ("kubens", [name]) | ("oc", ["project" | "new-project", name, ..]) => self.namespace = Some((*name).to_owned()),
            (_, ["config", "set-context", ..]) => self.namespace = kubectl.namespace.take().or_else(|| self.namespace.take()),
            _ if kubectl.foreign.is_none() && kubectl.context.is_none() && !kubectl.verb.is_empty() => {
                let of_cluster = kubectl.resources.iter().any(|it| Kind::parse(it).namespaced() == Some(false));
                let open = kubectl.namespace.is_none() && !kubectl.all_namespaces && !of_cluster;
                let namespace = self.namespace.as_ref().filter(|_| open);
                let selection = [("--context", self.context.as_ref()), ("--kubeconfig", self.kubeconfig.as_ref())];
                let access: Vec<_> = selection.iter().filter_map(|(flag, value)| Some(((*flag).to_owned(), value.cloned()?))).collect();
                let flags: String = selection
                    .into_iter()
                    .chain([("-n", namespace)])
                    .filter_map(|(flag, value)| Some(format!(" {flag} {}", value?)))
                    .collect();
                kubectl.namespace = kubectl.namespace.take().or_else(|| namespace.cloned());
                kubectl.context = access.iter().map(|(_, value)| value.clone()).reduce(|context, file| format!("{context}, {file}"));
                kubectl.access.extend(access);
                let at = command.text.find(&format!(" {}", kubectl.verb)).filter(|_| !flags.is_empty())?;
                let (tool, rest) = command.text.split_at(at);
                return Some(format!("{tool}{flags}{rest}"));
            }
            _ => {}
        }
        None
    }
}

/// Whether a word means the same in another command, unlike `-` or `$NAME`.
fn is_literal(word: &str) -> bool {
    !word.is_empty() && !word.starts_with('-') && word.chars().all(|c| c.is_alphanumeric() || "-_.:/@~<>".contains(c))
}

/// The new value of `KUBECONFIG`, if a command sets it for later commands; empty if it unsets it.
fn exported_kubeconfig<'a>(words: &[&'a str]) -> Option<&'a str> {
    match *words {
        ["unset", "KUBECONFIG"] => Some(""),
        ["$env:KUBECONFIG", "=", file] => Some(file),
        ["export" | "set", setting] | [setting] => setting.trim_start_matches("$env:").strip_prefix("KUBECONFIG="),
        _ => None,
    }
}

/// Context and namespace after the symbol of Kubernetes: `(⎈|prod:shop)` of kube-ps1, `☸ prod (shop)` of Starship, `⎈ prod/shop` of
/// Powerlevel10k.
fn after_wheel(line: &str) -> Option<(&str, &str)> {
    let (_, rest) = line.split_once(['⎈', '☸'])?;
    let mut words = rest.trim_start_matches(['|', ' ', '\u{fe0f}']).split(' ');
    let first = words.next()?;
    let place = first.split([')', ']']).next()?;
    if let Some(namespace) = words.next().filter(|_| place == first).and_then(|it| it.strip_prefix('(')?.strip_suffix(')')) {
        return Some((place, namespace));
    }
    // The name of an EKS context is an ARN, which has both separators.
    let is_bare_arn = place.starts_with("arn:") && !place.rsplit('/').next()?.contains(':');
    if is_bare_arn { Some((place, "")) } else { place.rsplit_once(':').or_else(|| place.rsplit_once('/')) }
}

/// The namespace in a prompt without that symbol: `(prod:shop)` or `[prod|shop]`. The context may be abbreviated there.
fn in_brackets(line: &str) -> Option<&str> {
    let (prompt, _) = line.split_once(['$', '#', '%', '❯', '>'])?;
    [('(', ':', ')'), ('[', '|', ']')].into_iter().find_map(|(open, separator, close)| {
        let inside = prompt.rsplit_once(open)?.1.split_once(close)?.0;
        let (context, namespace) = inside.split_once(separator)?;
        let is_word = |it: &str| is_name(it) && it.starts_with(|c: char| c.is_ascii_lowercase());
        // Other segments name their tool first.
        let is_other_tool = matches!(context, "git" | "hg" | "svn" | "aws" | "venv" | "conda" | "py" | "env" | "docker" | "chroot");
        (is_word(context) && is_word(namespace) && !is_other_tool).then_some(namespace)
    })
}

/// The kubectl command for a screen of k9s, from its title: `┌───── Pods(shop)[12] ─────┐`.
pub fn command_of_k9s_screen(line: &str) -> Option<String> {
    let title = line.trim().strip_prefix('┌')?.trim_matches(['─', '┐', ' ']);
    let (kind, rest) = title.split_once('(')?;
    let namespace = rest.split_once(")[")?.0;
    let known = kind.chars().all(|c| c.is_ascii_alphabetic()) && is_name(namespace);
    let place = if namespace == "all" { "-A".to_owned() } else { format!("-n {namespace}") };
    known.then(|| format!("kubectl get {} {place}", kind.to_ascii_lowercase()))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::span::Span;

    #[test]
    fn titles_of_screens() {
        assert_eq!(command_of_k9s_screen(" ┌──── Pods(shop)[12] ────┐").as_deref(), Some("kubectl get pods -n shop"));
        assert_eq!(command_of_k9s_screen("┌── Pods(all)[7] ──┐").as_deref(), Some("kubectl get pods -A"));
        assert_eq!(command_of_k9s_screen("┌─ a table ─┐"), None);
    }

    #[test]
    fn a_selection_applies_to_later_commands() {
        let mut selection = KubeContext::default();
        let mut place = |line: &str, typed: &str| {
            let command = Command::parse(typed, Span::default());
            let mut kubectl = KubectlCommand::parse(&command);
            selection.read_prompt(line);
            if let Some(whole) = selection.add_selection(&mut kubectl, &command) {
                // The expanded command must parse to the same selection without the earlier lines.
                let whole = KubectlCommand::parse(&Command::parse(&whole, Span::default()));
                assert_eq!(whole, kubectl);
            }
            format!("{}/{}", kubectl.context.unwrap_or_default(), kubectl.namespace.unwrap_or_default())
        };
        for (line, typed, expected) in [
            ("", "kubectl get pods", "/"),
            ("(⎈|arn:aws:eks:eu-west-1:1:cluster/prod:shop) ~ $", "kubectl get pods", "arn:aws:eks:eu-west-1:1:cluster/prod/shop"),
            ("[⎈ staging:N/A] $", "kubectl get pods", "staging/"),
            ("", "kubectl config set-context --current --namespace=web", "/"),
            ("", "kubectl get pods", "staging/web"),
            ("", "kubectl get pods -n kube-system", "staging/kube-system"),
            ("", "kubectl get pods -A", "staging/"),
            ("", "kubectl get nodes", "staging/"),
            ("", "kubectl --context=prod get pods", "prod/"),
            ("", "kubectl config use-context dev", "/"),
            ("", "kubectl get pods", "dev/"),
            ("", "kubens db", "/"),
            ("", "kubectl get pods", "dev/db"),
            ("~/app on ☸ prod (shop) ❯", "kubectl get pods", "prod/shop"),
            ("⎈ test/web ❯", "kubectl get pods", "test/web"),
            ("[ops@box ~ (test:mail)]$", "kubectl get pods", "test/mail"),
            ("ops@box (git:main) $", "kubectl get pods", "test/mail"),
            ("", "kubectx -", "/"),
            ("", "kubectl get pods", "/"),
            ("", "export KUBECONFIG=$HOME/quay.yaml", "/"),
            ("", "kubectx dev", "/"),
            ("", "kubectl get pods", "dev, ~/quay.yaml/"),
            ("", "ssh cp-1 kubectl get pods", "/"),
        ] {
            assert_eq!(place(line, typed), expected, "{line} {typed}");
        }
    }
}
