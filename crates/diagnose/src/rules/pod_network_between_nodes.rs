//! The user's own test from one pod gets no answer from a ready pod on another node.

use porthole_base::command_line::without_pod_kind;
use porthole_model::query::pods::pod_line;

use crate::prelude::*;
use crate::read::Message;
use crate::texts::rules_pod_network_between_nodes as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "kubectl get pods -o wide, kubectl exec … -- ping ADDRESS",
    depth: Depth::GenericCause,
    restates: NO_ANSWER,
    site: &[Site::Pod, Site::Network],
    tags: &[Tag::Unreachable],
    check: |input| input.messages.iter().rev().find_map(|message| finding(input, message)).into_iter().collect(),
    ..Rule::DEFAULT
};

/// A refused connection is not among them, because it shows that packets arrive.
const NO_ANSWER: &[&str] = &["ping-no-answer", "connection-timed-out", "no-route-to-host"];

fn finding(input: &Input<'_>, message: &Message<'_>) -> Option<Candidate> {
    let command = &message.origin.filter(|origin| origin.typed.verb == "exec")?.typed;
    let chain = message.chain.as_ref().filter(|_| message.is_open())?;
    if !NO_ANSWER.contains(&chain.inner.as_ref().unwrap_or(&chain.outer).entry.id) {
        return None;
    }
    let caller = input.pod_named(command.option("namespace"), without_pod_kind(command.operands.first()?))?;
    let callee = command.passed_on.iter().find_map(|word| input.pods_with_ip(host_in(word)).find(|pod| pod.is_ready() == Some(true)))?;
    let (from_node, to_node) = (caller.node_name()?, callee.node_name()?);
    // A policy drops packets just as a broken network does, and other rules examine it.
    if from_node == to_node || input.others_of(&Kind::NetworkPolicy).next().is_some() {
        return None;
    }
    let (from, to) = (caller.id.name.as_str(), callee.id.name.as_str());
    let proof = Proof::new(message.statement.span, Wording::Empty)
        .and(pod_line(caller), say!(note_caller))
        .and(pod_line(callee), say!(note_callee));
    Some(
        Candidate::warning(say!(title, from, from_node, to, to_node))
            .likely()
            .about(&caller.id)
            .why(say!(why, to))
            .fix(say!(fix, to, to_node))
            .run(command!("kubectl get networkpolicies -A").suggest(say!(shows_policies)))
            .run(command!("kubectl get daemonsets -A -o wide").suggest(say!(shows_agents)))
            .proof(proof),
    )
}

/// `10.244.2.7` in `http://10.244.2.7:8080/health`.
fn host_in(argument: &str) -> &str {
    let address = argument.split_once("://").map_or(argument, |(_, rest)| rest);
    address.split([':', '/']).next().unwrap_or_default()
}
