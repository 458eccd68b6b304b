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

/// The current context and namespace, if known.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct KubeContext {
    context: Option<String>,
    namespace: Option<String>,
}

impl KubeContext {
    /// Reads the context and the namespace from a prompt.
    pub fn read_prompt(&mut self, line: &str) {
        if let Some((context, namespace)) = after_wheel(line) {
            *self = Self { context: Some(context.to_owned()), namespace: Some(namespace.to_owned()).filter(|it| is_name(it)) };
        } else if let Some(namespace) = in_brackets(line) {
            self.namespace = Some(namespace.to_owned());
        }
    }

    /// Notes what a command selects, and adds earlier selections to it. Returns the command with explicit flags if it lacked them.
    pub fn add_selection(&mut self, kubectl: &mut KubectlCommand, command: &Command) -> Option<String> {
        let words: Vec<&str> = command.words.iter().map(String::as_str).skip_while(|word| *word == "sudo").collect();
        let tool = words.first().map(|it| program(it)).unwrap_or_default();
        match (tool, words.get(1..).unwrap_or_default()) {
            ("kubectx", [context]) | (_, ["config", "use-context", context]) => {
                *self = Self { context: Some((*context).to_owned()), namespace: None };
            }
            ("kubens", [name]) | ("oc", ["project" | "new-project", name, ..]) => self.namespace = Some((*name).to_owned()),
            (_, ["config", "set-context", ..]) => self.namespace = kubectl.namespace.take().or_else(|| self.namespace.take()),
            _ if kubectl.foreign.is_none() && kubectl.context.is_none() && !kubectl.verb.is_empty() => {
                let of_cluster = kubectl.resources.iter().any(|it| Kind::parse(it).namespaced() == Some(false));
                let open = kubectl.namespace.is_none() && !kubectl.all_namespaces && !of_cluster;
                let namespace = self.namespace.as_ref().filter(|_| open);
                let flags = [("--context", self.context.as_ref()), ("-n", namespace)];
                let flags: String = flags.iter().filter_map(|(flag, value)| Some(format!(" {flag} {}", value.as_ref()?))).collect();
                kubectl.namespace = kubectl.namespace.take().or_else(|| namespace.cloned());
                kubectl.context.clone_from(&self.context);
                let at = command.text.find(&format!(" {}", kubectl.verb)).filter(|_| !flags.is_empty())?;
                let (tool, rest) = command.text.split_at(at);
                return Some(format!("{tool}{flags}{rest}"));
            }
            _ => {}
        }
        None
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
                assert_eq!(KubectlCommand { access: Vec::new(), ..whole }, kubectl);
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
        ] {
            assert_eq!(place(line, typed), expected, "{line} {typed}");
        }
    }
}
