//! The Secret that `credentialName` names. Istio reads it in the namespace of the gateway's pods, not in that of the Gateway object.
//! Source: istio, `pkg/config/analysis/analyzers/gateway/secret.go`.

use std::collections::{BTreeMap, BTreeSet};

use porthole_base::strings::truncate;
use porthole_model::graph::is_similar;
use porthole_model::spec::{Node, Selector, may_be_same_namespace};

use super::{is_istio, show};
use crate::families::wiring::is_unchosen;
use crate::prelude::*;
use crate::texts::rules_istio_host_not_in_gateway_credential as texts;

const FIELD: &str = "spec.servers.*.tls.credentialName";
/// Among more Secrets than this, none is an evident counterpart.
const MAX_CANDIDATES: usize = 200;

/// What the credentials are compared with.
struct Pasted<'a> {
    /// The Secrets, and the Certificates that create them, by the name of the Secret.
    secrets: BTreeMap<&'a str, Vec<&'a Spec>>,
    /// Pods and workloads by each of their labels.
    by_label: BTreeMap<(&'a str, Option<&'a str>), Vec<&'a Spec>>,
    /// The names of all credentials.
    used: BTreeSet<&'a str>,
}

pub(super) fn findings(cluster: &Cluster) -> Vec<Candidate> {
    let gateways = cluster.graph.of_kind("Gateway").iter().filter(|it| is_istio(it) && !is_unchosen(cluster, it));
    let fields: Vec<(&Spec, &Node)> = gateways.flat_map(|it| it.root.select(FIELD).into_iter().map(move |field| (it, field))).collect();
    if fields.is_empty() {
        return Vec::new();
    }
    let used = fields.iter().filter_map(|it| it.1.text()).collect();
    let mut pasted = Pasted { secrets: BTreeMap::new(), by_label: BTreeMap::new(), used };
    for spec in cluster.graph.specs() {
        let secret = match spec.kind() {
            "Secret" => Some(spec.name()),
            "Certificate" => spec.root.text_at("spec.secretName"),
            _ => None,
        };
        if let Some(name) = secret {
            pasted.secrets.entry(name).or_default().push(spec);
        }
        for label in spec.pod_labels().map_or_default(Node::children) {
            pasted.by_label.entry((label.key.as_str(), label.text())).or_default().push(spec);
        }
    }
    let mut seen = BTreeSet::new();
    let distinct = fields.iter().copied().filter(|&(gateway, field)| seen.insert((&gateway.id, field.text())));
    distinct.filter_map(|(gateway, field)| finding(cluster, &pasted, gateway, field)).collect()
}

fn finding(cluster: &Cluster, pasted: &Pasted<'_>, gateway: &Spec, field: &Node) -> Option<Candidate> {
    let name = field.literal()?;
    let selector = Selector::new(gateway.root.at("spec.selector")?);
    let label = *selector.pairs.first()?;
    let labelled = pasted.by_label.get(&(label.key.as_str(), label.text())).into_iter().flatten().copied();
    let pods: Vec<&Spec> = labelled.filter(|it| selector.matches_node(it.pod_labels())).collect();
    let is_readable = |secret: &Spec| pods.is_empty() || pods.iter().any(|it| it.may_share_namespace(secret));
    let (draft, other, edit) = if let Some(secrets) = pasted.secrets.get(name) {
        // Without its pods, the default gateway is assumed to run where istioctl installs it.
        let is_default = pods.is_empty() && label.key == "istio" && label.text() == Some("ingressgateway");
        let home = if is_default { "istio-system" } else { pods.first()?.namespace()? };
        let may_be_home = |secret: &Spec| {
            may_be_same_namespace(secret.namespace(), Some(home))
                || secret.namespace().is_some_and(|it| ["istio", "ingress", "gateway"].iter().any(|word| it.contains(word)))
        };
        if secrets.iter().any(|it| if is_default { may_be_home(it) } else { is_readable(it) }) {
            return None;
        }
        let secret = *secrets.first()?;
        (misplaced(gateway, name, secret.namespace()?, home, is_default), secret, None)
    } else {
        let is_unused = |own: &str, secret: &Spec| !pasted.used.contains(own) && cluster.graph.references_to(&secret.id).next().is_none();
        let is_alike = |own: &str| is_similar(name, own) || own.contains('-') && name.rsplit_once('-').is_some_and(|it| it.0 == own);
        let all = Some(&pasted.secrets).filter(|it| it.len() <= MAX_CANDIDATES)?;
        let mut candidates = all.iter().filter_map(|(own, secrets)| Some((*own, *secrets.first()?)));
        let (own, secret) = candidates.find(|&(own, secret)| is_alike(own) && is_readable(secret))?;
        let is_evident = is_unused(own, secret);
        (misnamed(gateway, name, own, is_evident), secret, Edit::set(gateway, field, own).filter(|_| is_evident))
    };
    Some(
        draft
            .likely()
            .about(&gateway.id)
            .also(vec![other.id.clone()])
            .why(say!(why))
            .run(command!("kubectl get secrets -A").suggest(say!(shows)))
            .run(show(gateway, say!(gateway_selector_credentialname)))
            .proof(Proof::new(field.span, say!(note_secret_gateway)).and(other.span, say!(note_pasted_certificate)).with_edit(edit)),
    )
}

fn misplaced(gateway: &Spec, name: &str, namespace: &str, home: &str, is_assumed: bool) -> Draft {
    let title = say!(
        title_gateway_needs,
        gateway = gateway.name(),
        name = truncate(name, 80),
        home = if is_assumed { say!(usually, home) } else { Wording::value(home) },
        namespace
    );
    Candidate::warning(title).fix(say!(fix_create_secret))
}

fn misnamed(gateway: &Spec, name: &str, pasted: &str, is_evident: bool) -> Draft {
    let title = say!(title_gateway_credentialname, gateway = gateway.name(), name = truncate(name, 80), pasted = truncate(pasted, 80));
    Candidate::with_severity(if is_evident { Severity::Warning } else { Severity::Info }, title).fix(say!(fix_correct_credentialname))
}
