//! Writes a command as this user can run it: with their client, for their shell, and within their permissions.

use porthole_base::shell_kind::Shell;
use porthole_model::cluster::Cluster;

use crate::command::{Call, Command, Program, command};

/// The verbs that `oc` has below `adm`.
const ADMIN_VERBS: [&str; 6] = ["top", "cordon", "uncordon", "drain", "taint", "certificate"];
/// The shells of Windows lack these filters, or mean something else by them.
const UNIX_FILTERS: [&str; 8] = ["grep", "head", "tail", "sort", "cut", "awk", "sed", "wc"];

impl Command {
    /// `namespace` is that of the finding.
    pub fn for_user(mut self, cluster: &Cluster, namespace: Option<&str>) -> Self {
        let (client, is_change) = (&cluster.client, self.changes_cluster());
        if client.is_namespaced {
            self.limit_to(namespace.or(client.namespaces.first().map(String::as_str)));
        }
        if client.shell != Shell::Unix && self.first().is_some_and(|call| call.program() == Program::Kubectl) {
            self.replace_unix_filters(client.shell);
            self.calls.iter_mut().for_each(|call| call.spell_for(client.shell));
        }
        if let Some(program) = &client.program {
            self.calls.iter_mut().for_each(|call| call.use_client(program));
        }
        let mut access = cluster.access.clone();
        if is_change && !client.knows_cluster {
            // kubectl and Helm refuse the command until the user has filled this in.
            access.retain(|(flag, _)| flag != "--context");
            access.insert(0, ("--context".to_owned(), "CONTEXT".to_owned()));
        }
        self.with_access(&access)
    }

    /// `kubectl debug` alone only names a command. `kubectl config` and most verbs of Helm change local files.
    fn changes_cluster(&self) -> bool {
        let is_local = |call: &Call| match call.verb() {
            verb if call.arguments().first() == Some(&"helm") => {
                !matches!(verb, Some("install" | "upgrade" | "rollback" | "uninstall" | "test"))
            }
            verb => verb == Some("config"),
        };
        self.is_mutating() && self.words().nth(2).is_some() && !self.calls.iter().all(is_local)
    }

    /// Whether it pipes kubectl's output into a program that the user's shell lacks, and that does more than shorten it.
    pub(super) fn needs_unix(&self, cluster: &Cluster) -> bool {
        let is_missing = |call: &Call| call.follows("|") && matches!(call.arguments().first(), Some(&("base64" | "xargs")));
        cluster.client.shell != Shell::Unix && self.calls.iter().any(is_missing)
    }

    /// Replaces `-A`. Without a namespace, kubectl uses the current one.
    fn limit_to(&mut self, namespace: Option<&str>) {
        for call in self.calls.iter_mut().filter(|call| call.program() == Program::Kubectl) {
            let Some(at) = call.texts().position(|word| matches!(word, "-A" | "--all-namespaces")) else { continue };
            match namespace {
                Some(name) => call.replace_word(at, command!("-n {name}", name)),
                None => drop(call.words.remove(at)),
            }
        }
    }

    /// The other filters only shorten an output, so they are left out.
    fn replace_unix_filters(&mut self, shell: Shell) {
        for call in self.calls.iter_mut().filter(|call| call.follows("|")) {
            if let ["grep", pattern] | ["grep", "-E" | "-i", pattern] = call.arguments()[..] {
                // findstr separates alternatives with a space.
                call.replace(match shell {
                    Shell::Cmd => command!("findstr /i {pattern}", pattern = pattern.replace(' ', ".").replace('|', " ")),
                    _ => command!("Select-String {pattern}", pattern),
                });
            }
        }
        self.calls.retain(|call| !(call.follows("|") && call.arguments().first().is_some_and(|name| UNIX_FILTERS.contains(name))));
    }
}

impl Call {
    /// cmd.exe knows neither single quotes nor `;`, and Windows PowerShell lacks `&&`.
    fn spell_for(&mut self, shell: Shell) {
        for word in &mut self.words {
            if shell == Shell::Power {
                word.before = word.before.replace(" &&", ";");
                continue;
            }
            word.before = word.before.replace(';', " &");
            // Inside double quotes, cmd.exe still expands `%NAME%`, and a quote would end them.
            if word.spelling.contains('\'') && !word.text.contains(['"', '%']) {
                word.spelling = format!("\"{}\"", word.text);
            }
        }
    }

    fn use_client(&mut self, program: &str) {
        if self.texts().next() != Some("kubectl") {
            return;
        }
        let verb = self.verb().unwrap_or_default();
        match program {
            // `oc debug` has other options and another effect.
            "oc" if verb == "debug" => {}
            "oc" if ADMIN_VERBS.contains(&verb) => self.replace_word(0, command!("oc adm")),
            _ => self.replace_word(0, Command::parse(program)),
        }
    }
}
