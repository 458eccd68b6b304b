//! Points a command at the cluster that the text came from. Without the flags of the pasted command, it would use the current context.

use porthole_base::strings::MASK;

use crate::command::{Command, FilePath, Program, command};

impl Command {
    /// Inserts the `access` flags after each `kubectl` and `helm`, except those that the command already sets.
    pub(crate) fn with_access(mut self, access: &[(String, String)]) -> Self {
        let wanted = access.iter().filter(|(flag, value)| !self.sets(flag) && !(flag == "--as" && self.grants_to(value)));
        let flags = wanted.fold(Self::default(), |all, (flag, value)| {
            // Without the flag, the command would go to another cluster. So a masked value becomes a placeholder.
            let value =
                if value.contains(MASK) { flag.replace("--as", "user").trim_start_matches('-').to_uppercase() } else { value.clone() };
            command!("{all} {flag} {value}", all, flag = Self::parse(flag), value = FilePath(&value))
        });
        for call in self.calls.iter_mut().filter(|call| call.program() == Program::Kubectl) {
            let at = call.program_at() + usize::from(call.has_separator());
            let with_flags = command!("{program}{flags}", program = Self::parse(call.texts().nth(at).unwrap_or_default()), flags);
            call.replace_word(at, with_flags);
        }
        for call in self.calls.iter_mut().filter(|call| call.arguments().first() == Some(&"helm") && call.verb() != Some("template")) {
            let at = call.program_at();
            call.replace_word(at, command!("helm{flags}", flags = flags.clone().for_helm()));
        }
        self
    }

    /// kubectl's flags under Helm's names. Helm has none for `--cluster`, and refuses the command instead of using another cluster.
    fn for_helm(mut self) -> Self {
        for word in self.calls.iter_mut().flat_map(|call| &mut call.words) {
            let name = match word.spelling.as_str() {
                "--context" => "--kube-context",
                "--as" => "--kube-as-user",
                "--as-group" => "--kube-as-group",
                _ => continue,
            };
            (word.text, word.spelling) = (name.to_owned(), name.to_owned());
        }
        self
    }

    fn sets(&self, flag: &str) -> bool {
        self.words().any(|word| word.split_once('=').is_some_and(|(name, _)| name == flag))
    }

    /// Whether the command grants permissions to `user`. Such a command cannot be run as that user.
    fn grants_to(&self, user: &str) -> bool {
        let subject = user.strip_prefix("system:serviceaccount:").map_or(("--user", user), |account| ("--serviceaccount", account));
        self.words().any(|word| word.split_once('=') == Some(subject))
    }
}

#[cfg(test)]
mod tests {
    use crate::command::Command;

    #[test]
    fn commands_go_where_the_text_is_from() {
        let as_bob: &[(&str, &str)] = &[("--kubeconfig", "~/my files/b.yaml"), ("--as", "bob")];
        let context: &[(&str, &str)] = &[("--context", "a")];
        for (access, line, expected) in [
            (as_bob, "kubectl get po | grep a", "kubectl --kubeconfig ~/'my files/b.yaml' --as bob get po | grep a"),
            (as_bob, "kubectl auth can-i get po --as=x", "kubectl --kubeconfig ~/'my files/b.yaml' auth can-i get po --as=x"),
            (as_bob, "kubectl create rolebinding a --user=bob", "kubectl --kubeconfig ~/'my files/b.yaml' create rolebinding a --user=bob"),
            (as_bob, "df -h", "df -h"),
            (context, "helm history shop", "helm --kube-context a history shop"),
            (&[("--as", "<redacted>")], "kubectl get po", "kubectl --as USER get po"),
            (context, "oc get po && kubectl get no", "oc --context a get po && kubectl --context a get no"),
            (context, "echo $(kubectl get ns) | xargs -n1 oc get", "echo $(kubectl --context a get ns) | xargs -n1 oc --context a get"),
            (context, "kubectl describe pod kubectl", "kubectl --context a describe pod kubectl"),
        ] {
            let access: Vec<(String, String)> = access.iter().map(|(flag, value)| ((*flag).to_owned(), (*value).to_owned())).collect();
            assert_eq!(Command::parse(line).with_access(&access).render(), expected);
        }
    }
}
