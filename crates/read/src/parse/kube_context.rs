//! The context and namespace of commands without such flags, from earlier commands or the prompt.
//!
//! ```text
//! (⎈|prod:shop) ops@laptop:~$ kubectl get pods
//! $ kubectl config set-context --current --namespace=shop
//! ```

use porthole_base::command_line::CommandLine;
use porthole_base::command_line::effects::keeps_cluster;
use porthole_base::command_line::switch::Switch;
use porthole_base::kind::Kind;
use porthole_base::strings::is_name;

/// The current context and namespace, if known.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct KubeContext {
    context: Option<String>,
    kubeconfig: Option<String>,
    namespace: Option<String>,
    /// Whether a command has selected another cluster since the reader last reset this.
    pub(super) has_switched: bool,
    /// Whether an unknown command has run since the context was named.
    pub(super) is_stale: bool,
    /// The host in the last prompt that had one.
    pub(super) prompt_host: Option<String>,
    /// The destination of the `ssh` session that is open.
    pub(super) remote: Option<String>,
}

impl KubeContext {
    /// Reads the context and the namespace from a prompt.
    pub(crate) fn read_prompt(&mut self, line: &str) {
        if let Some((context, namespace)) = after_wheel(line) {
            (self.context, self.namespace) = (Some(context.to_owned()), Some(namespace.to_owned()).filter(|it| is_name(it)));
            self.is_stale = false;
        } else if let Some(namespace) = in_brackets(line) {
            self.namespace = Some(namespace.to_owned());
        }
    }

    /// Reads the context or the namespace from the first lines that a command printed.
    pub(crate) fn read_answer(&mut self, command: &CommandLine, answer: [&str; 2]) {
        let [first, second] = answer;
        // kubens first reports that it has modified the context.
        if let Some(switch) = Switch::confirmed_by(if first.starts_with("Context ") { second } else { first }) {
            self.apply(switch);
        } else if command.verb == "config" && command.has_operand("current-context") && is_literal(first.trim()) {
            (self.context, self.is_stale) = (Some(first.trim().to_owned()), false);
        }
    }

    fn apply(&mut self, switch: Switch<'_>) {
        let literal = |name: &str| is_literal(name).then(|| name.to_owned());
        self.is_stale &= matches!(switch, Switch::Namespace(_));
        match switch {
            Switch::Context(name) => (self.context, self.namespace, self.has_switched) = (literal(name), None, true),
            // Without the name, later outputs cannot be compared with earlier ones.
            Switch::Namespace(name) => (self.namespace, self.has_switched) = (literal(name), !is_literal(name)),
            Switch::Kubeconfig(file) => {
                // `--kubeconfig` takes no list of files, so a colon can only follow a drive letter.
                let kubeconfig = literal(&file.replace("$HOME/", "~/").replace('\\', "/")).filter(|file| file.rfind(':') <= Some(1));
                *self = Self { kubeconfig, has_switched: true, ..Self::default() };
            }
            Switch::Login(host) => *self = Self { remote: Some(host.to_owned()), ..Self::default() },
            Switch::Logout => *self = Self::default(),
        }
    }

    /// Notes a typed line and the host in its prompt. Returns whether kubectl may now reach another cluster.
    pub(super) fn note_move(&mut self, line: &str, command: &CommandLine, host: Option<&str>) -> bool {
        let is_other_host = host.is_some_and(|host| self.prompt_host.replace(host.to_owned()).is_some_and(|last| last != host));
        let has_moved = is_other_host || !keeps_cluster(line, command);
        self.is_stale |= has_moved && command.switch().is_none() && self.context.is_some();
        has_moved
    }

    /// Notes what a command selects, and adds earlier selections to it. Returns the command with explicit flags if it lacked them.
    pub fn add_selection(&mut self, kubectl: &mut CommandLine, text: &str) -> Option<String> {
        if let Some(switch) = kubectl.switch() {
            self.apply(switch);
            kubectl.namespace = None;
            return None;
        }
        if kubectl.is_foreign || kubectl.context.is_some() || kubectl.verb.is_empty() || kubectl.ssh_host.is_some() {
            return None;
        }
        let mut flags = String::new();
        for (flag, value) in [("--context", &self.context), ("--kubeconfig", &self.kubeconfig)] {
            let Some(value) = value else { continue };
            flags += &format!(" {flag} {value}");
            kubectl.context = Some(kubectl.context.take().map_or_else(|| value.clone(), |context| format!("{context}, {value}")));
            kubectl.access.push((flag.to_owned(), value.clone()));
        }
        let is_cluster_scoped = kubectl.resources.iter().any(|resource| Kind::parse(resource).namespaced() == Some(false));
        if let Some(namespace) =
            self.namespace.as_ref().filter(|_| kubectl.namespace.is_none() && !kubectl.has_all_namespaces() && !is_cluster_scoped)
        {
            flags += &format!(" -n {namespace}");
            kubectl.namespace = Some(namespace.clone());
        }
        // An alias may include the verb.
        let at = text.find(&format!(" {}", kubectl.verb)).or_else(|| text.find(' ')).unwrap_or(text.len());
        let (client, rest) = text.split_at(at);
        (!flags.is_empty()).then(|| format!("{client}{flags}{rest}"))
    }
}

/// Whether a word means the same in another command, unlike `-` or `$NAME`.
fn is_literal(word: &str) -> bool {
    !word.is_empty() && !word.starts_with('-') && word.chars().all(|c| c.is_alphanumeric() || "-_.:/@~<>".contains(c))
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
pub(crate) fn command_of_k9s_screen(line: &str) -> Option<String> {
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
            let mut kubectl = CommandLine::parse(typed);
            selection.read_prompt(line);
            if let Some(whole) = selection.add_selection(&mut kubectl, typed) {
                // The expanded command must parse to the same selection without the earlier lines.
                assert!(CommandLine::parse(&whole).has_target_of(&kubectl), "{whole}");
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
