//! What a typed line can do and show. The lists name harmless programs, so an unknown program is never taken for harmless.

use crate::command_line::CommandLine;
use crate::command_line::clients::{NETWORK_CLIENTS, VERBS};
use crate::command_line::switch::Switch;
use crate::shell;

/// Programs that change neither the shell's host and environment nor a kubeconfig.
const STAYING: &str = "base64 cat clear cls crictl date df diff dmesg docker du echo etcdctl free git grep head helm history hostname ip \
    journalctl jq less ls nano ps pwd sleep ss stern systemctl tail top uptime vi vim wc which whoami yq";
/// Programs whose output says nothing about the health of a cluster or an application.
const UNRELATED: &str = "alias cd clear cls date echo exit export git history hostname logout man pwd sleep source unset which whoami";
/// The same for the verbs of kubectl.
const UNRELATED_VERBS: &str = "api-resources api-versions completion config explain help options plugin";

/// Whether kubectl is known to reach the same cluster after this line as before it.
///
/// `parsed` is the line's main command. Most lines have no other.
pub fn keeps_cluster(line: &str, parsed: &CommandLine) -> bool {
    let is_single = !line.contains([';', '&', '|', '\n', '(', '`']);
    if is_single && parsed.is_kubectl() {
        return stays(line, parsed);
    }
    shell::commands(line).into_iter().all(|text| stays(text, &CommandLine::parse(text)))
}

fn stays(text: &str, command: &CommandLine) -> bool {
    if let Some(switch) = command.switch() {
        return matches!(switch, Switch::Namespace(_));
    }
    if !command.is_kubectl() {
        let is_known = is_listed(STAYING, &command.program) || NETWORK_CLIENTS.contains(&command.program.as_str());
        return is_known && !text.contains(".kube") && !text.contains("KUBECONFIG");
    }
    match command.verb.as_str() {
        "config" => command.operands.first().is_some_and(|word| matches!(word.as_str(), "view" | "current-context" | "get-contexts")),
        verb => VERBS.contains(&verb) || verb == "adm",
    }
}

/// Whether the output of this line says nothing about health, whatever it is.
pub fn is_unrelated_to_health(line: &str) -> bool {
    shell::commands(line).into_iter().all(|text| {
        let command = CommandLine::parse(text);
        if command.is_kubectl() {
            return is_listed(UNRELATED_VERBS, &command.verb) || command.switch().is_some();
        }
        // `echo $?` prints a result, and `echo | openssl …` the output of another program.
        let is_plain = command.pipes.is_empty() && !(command.program == "echo" && ["$?", "$(", "`"].iter().any(|mark| text.contains(mark)));
        // `ssh` takes several commands as one quoted word, and only the first is parsed.
        let is_single = command.ssh_host.is_none() || !text.contains([';', '&']);
        is_plain && is_single && (is_listed(UNRELATED, &command.program) || command.switch().is_some())
    })
}

fn is_listed(list: &str, word: &str) -> bool {
    list.split_ascii_whitespace().any(|listed| listed == word)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_known_commands_keep_the_cluster() {
        for (line, keeps) in [
            ("kubectl get pods | grep web", true),
            ("date; kubectl config current-context", true),
            ("kubens shop", true),
            ("ssh cp-1 df -h", true),
            ("ssh cp-1", false),
            ("cd ../prod && kubectl get pods", false),
            ("./use-prod.sh", false),
            ("sudo -i", false),
            ("vi ~/.kube/config", false),
            ("kubectl config set-cluster a --server=b", false),
            ("kubectl gs login", false),
        ] {
            assert_eq!(keeps_cluster(line, &CommandLine::parse(line)), keeps, "{line}");
        }
    }

    #[test]
    fn only_known_commands_are_unrelated_to_health() {
        for (line, is_unrelated) in [
            ("date", true),
            ("cd /tmp && pwd", true),
            ("aws eks update-kubeconfig --name prod", true),
            ("date; ./check.sh", false),
            ("ssh w-1 date", true),
            ("ssh w-1 'date; journalctl -u kubelet'", false),
            ("echo $?", false),
            ("echo | openssl s_client -connect shop:443", false),
            ("kubectl exec db-0 -- date", false),
        ] {
            assert_eq!(is_unrelated_to_health(line), is_unrelated, "{line}");
        }
    }
}
