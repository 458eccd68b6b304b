//! How the user runs kubectl, so that a suggested command works as printed.

use porthole_base::command_line::clients::program;
use porthole_base::command_line::{CommandLine, main_command};
use porthole_base::shell_kind::Shell;
use porthole_base::strings::is_name;

use crate::cluster::Cluster;
use crate::failed_read::FailedRead;
use crate::observations::Observations;
use crate::provenance::Origin;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Client {
    /// The words that replace `kubectl`. They never come from the text, so they cannot hold a credential.
    pub program: Option<String>,
    pub(crate) distribution: Option<&'static str>,
    pub shell: Shell,
    /// Whether a list of all namespaces was forbidden.
    pub is_namespaced: bool,
    /// The namespaces in the user's commands, the last one first.
    pub namespaces: Vec<String>,
    /// Whether a suggested command is known to reach the cluster that the text came from.
    pub knows_cluster: bool,
}

impl Client {
    pub(super) fn new(cluster: &Cluster) -> Self {
        let origins = &cluster.provenance.origins;
        let silent: Vec<CommandLine> = cluster.observations.cautions.empty_logs.iter().map(|command| CommandLine::parse(command)).collect();
        let commands = origins.iter().rev().map(|origin| &origin.typed).chain(&silent).filter(|typed| typed.is_kubectl());
        let mut client = Self {
            shell: origins.iter().map(|origin| origin.shell).max().unwrap_or_default(),
            is_namespaced: cluster.failed_reads().any(|(_, failure)| failure == FailedRead::AllNamespaces),
            namespaces: commands
                .clone()
                .filter_map(|typed| typed.option("namespace"))
                .filter(|name| is_name(name))
                .map(str::to_owned)
                .collect(),
            ..Self::default()
        };
        client.namespaces.dedup();
        // Root has its own kubeconfig. If kubectl has failed under sudo, that may be the mistake.
        let has_failed =
            || cluster.messages.iter().filter_map(|error| cluster.provenance.origin(error.span)).any(|origin| origin.typed.has_sudo);
        if commands.clone().next().is_some_and(|last| last.has_sudo && last.ssh_host.is_none()) && !has_failed() {
            client.program = Some("sudo kubectl".to_owned());
        }
        // A link adds plain commands of its own, so those do not count.
        if let Some(last) = commands.into_iter().find(|typed| typed.distribution.is_some() || typed.program == "oc") {
            client.distribution = last.distribution;
            client.program = match last.distribution {
                Some("minikube") => Some("minikube kubectl --".to_owned()),
                // By default, only root can read the kubeconfig of a distribution.
                Some(name) => Some(format!("{}{name} kubectl", if last.has_sudo { "sudo " } else { "" })),
                None => Some("oc".to_owned()),
            };
        }
        client.knows_cluster = if cluster.names_context() {
            is_all_of_context(cluster)
        } else {
            !cluster.observations.remarks.is_received && client.has_stayed(cluster)
        };
        client
    }

    /// Whether the user's shell still reaches the cluster of a text that names no context.
    fn has_stayed(&self, cluster: &Cluster) -> bool {
        let last_move = cluster.observations.cautions.last_move;
        if cluster.access.iter().any(|(flag, _)| flag == "--kubeconfig") {
            return calls(cluster).all(|call| !call.lacks_context && last_move < Some(call.start));
        }
        last_move.is_none() && calls(cluster).next().is_some() && calls(cluster).all(|call| self.repeats(call))
    }

    /// Whether suggested commands start kubectl in the same way as this call did.
    fn repeats(&self, call: &Origin) -> bool {
        let typed = &call.typed;
        let has_sudo = self.program.as_deref().is_some_and(|program| program.starts_with("sudo"));
        let first = main_command(&call.command).split_whitespace().nth(usize::from(has_sudo)).map(program);
        let is_redirected = typed.is_wrapped || typed.has_personal_alias || typed.ssh_host.is_some() || typed.has("server");
        first == Some(&typed.launcher) && !is_redirected && typed.distribution == self.distribution
    }
}

impl Cluster {
    /// Whether suggested commands repeat a flag that names it.
    pub fn names_context(&self) -> bool {
        self.access.iter().any(|(flag, _)| flag == "--context" || flag == "--cluster")
    }
}

/// The outputs of kubectl that come from a cluster.
fn calls(cluster: &Cluster) -> impl Iterator<Item = &Origin> {
    cluster.provenance.origins.iter().filter(|origin| origin.typed.is_kubectl() && origin.typed.verb != "config")
}

/// Whether the outputs that do not name the cluster's context are from it too.
fn is_all_of_context(cluster: &Cluster) -> bool {
    let (origins, Observations { cautions, remarks, .. }) = (&cluster.provenance.origins, &cluster.observations);
    let is_current = origins.iter().any(|origin| origin.typed.has_operand("current-context"));
    let is_left_behind = |output: &Origin| cautions.last_move > Some(output.start);
    let has_other_call = calls(cluster).any(|call| call.lacks_context && (!is_current || is_left_behind(call)));
    let has_other_output = origins.iter().any(|output| output.command.is_empty() && is_left_behind(output));
    !has_other_call && !has_other_output && !cautions.has_stale_context && !remarks.is_context_unknown
}
