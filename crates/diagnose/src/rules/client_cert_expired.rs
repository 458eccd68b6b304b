//! API servers reject a client whose certificate has expired, often a kubelet.

use porthole_base::time::Stamp;
use porthole_model::node::Node;
use porthole_model::object_ref::NODE;

use crate::families::log_findings;
use crate::prelude::*;
use crate::texts::rules_client_cert_expired as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "kubectl logs -n kube-system kube-apiserver-…",
    depth: Depth::Cause,
    phases: &[Phase::Run],
    check,
    ..Rule::DEFAULT
};

fn check(input: &Input<'_>) -> Vec<Candidate> {
    // The API server that logs this is healthy. The harm shows on the node of the client.
    let mut facts: Vec<_> = input.log_history().filter(|it| it.signature == "client-cert-expired").collect();
    facts.retain(|it| log_findings::is_from_program(it, "kube-apiserver"));
    let Some(first) = facts.first() else { return Vec::new() };
    let until = first.message.split_once("is after ").and_then(|(_, rest)| rest.split([' ', ',', ']', '"']).next()).unwrap_or("?");
    let node = silent_since(input, Stamp::parse(until));
    let (title, mut next) = match node {
        Some(node) => (
            say!(kubelet_certificate_probably, until, node = node.id.name),
            vec![
                command!("openssl x509 -noout -subject -dates -in /var/lib/kubelet/pki/kubelet-client-current.pem")
                    .suggest_on(&node.id.name, say!(shows_expiry_date, until)),
            ],
        ),
        None => (say!(client_using_certificate, until), Vec::new()),
    };
    next.push(command!("kubectl get nodes; kubectl get csr").suggest(say!(shows_nodes_not)));
    let mut found = log_findings::finding(
        input,
        &facts,
        Candidate::with_severity(if node.is_some() { Severity::Critical } else { Severity::Warning }, title)
            .confidence(if node.is_some() { Confidence::Possible } else { Confidence::Certain })
            .why(say!(why))
            // Source: kubernetes.io, "Troubleshooting kubeadm", "Kubelet client certificate rotation fails".
            .fix(say!(fix, name = node.map_or(NODE, |it| it.id.name.as_str())))
            .steps(next),
    );
    if let (Some(found), Some(node)) = (found.first_mut(), node) {
        found.also.insert(0, found.subject.clone());
        found.subject = node.id.clone();
        if let Some(status) = &node.status {
            found.evidence = found.evidence.clone().and(status.span, say!(note));
        }
    }
    found
}

/// The only node that is not Ready, if that began after `instant`.
fn silent_since(cluster: &Cluster, instant: Option<Stamp>) -> Option<&Node> {
    let mut silent = cluster.nodes.values().filter(|it| it.is_ready() == Some(false));
    let node = silent.next().filter(|_| silent.next().is_none())?;
    let ready = node.conditions.get("Ready");
    // A kubelet that reports "not ready" has a valid certificate.
    let speaks = ready.is_some_and(|it| it.value.status == "False");
    let before = matches!((ready.and_then(|it| it.value.since), instant), (Some(since), Some(until)) if since < until);
    (!speaks && !before).then_some(node)
}
