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
const DEFAULT_NAMESPACE: &str = "istio-system";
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

/// What is wrong with a credential, and the pasted Secret or Certificate that shows it.
struct Fault<'a> {
    draft: Draft,
    secret: &'a Spec,
    edit: Option<Edit>,
}

fn finding(cluster: &Cluster, pasted: &Pasted<'_>, gateway: &Spec, field: &Node) -> Option<Candidate> {
    let name = field.literal()?;
    let selector = Selector::new(gateway.root.at("spec.selector")?);
    let label = *selector.pairs.first()?;
    let labelled = pasted.by_label.get(&(label.key.as_str(), label.text())).into_iter().flatten().copied();
    let pods: Vec<&Spec> = labelled.filter(|pod| selector.matches_node(pod.pod_labels())).collect();
    let is_default = pods.is_empty() && label.key == "istio" && label.text() == Some("ingressgateway");
    let Fault { draft, secret, edit } = match pasted.secrets.get(name) {
        Some(secrets) => misplaced(gateway, name, secrets, &pods, is_default)?,
        None => misnamed(cluster, pasted, gateway, field, &pods)?,
    };
    Some(
        draft
            .likely()
            .about(&gateway.id)
            .also(vec![secret.id.clone()])
            .why(say!(why))
            .run(command!("kubectl get secrets -A").suggest(say!(shows)))
            .run(show(gateway, say!(gateway_selector_credentialname)))
            .proof(Proof::new(field.span, say!(note_secret_gateway)).and(secret.span, say!(note_pasted_certificate)).with_edit(edit)),
    )
}

/// The Secret has the right name, but another namespace. Without its pods, the default gateway is assumed to run where istioctl installs it.
fn misplaced<'a>(gateway: &Spec, name: &str, secrets: &[&'a Spec], pods: &[&Spec], is_default: bool) -> Option<Fault<'a>> {
    if secrets.iter().any(|secret| if is_default { may_be_beside_default_gateway(secret) } else { is_readable(secret, pods) }) {
        return None;
    }
    let secret = *secrets.first()?;
    let home = if is_default { say!(usually, home = DEFAULT_NAMESPACE) } else { Wording::value(pods.first()?.namespace()?) };
    let title = say!(title_gateway_needs, gateway = gateway.name(), name = truncate(name, 80), home, namespace = secret.namespace()?);
    Some(Fault { draft: Candidate::warning(title).fix(say!(fix_create_secret)), secret, edit: None })
}

/// A Secret with a similar name is evidently meant if nothing else uses it.
fn misnamed<'a>(cluster: &Cluster, pasted: &Pasted<'a>, gateway: &Spec, field: &Node, pods: &[&Spec]) -> Option<Fault<'a>> {
    let name = field.literal().filter(|_| pasted.secrets.len() <= MAX_CANDIDATES)?;
    for (&meant, secrets) in &pasted.secrets {
        let secret = *secrets.first()?;
        let lacks_suffix = meant.contains('-') && name.rsplit_once('-').is_some_and(|(start, _)| start == meant);
        if !(is_similar(name, meant) || lacks_suffix) || !is_readable(secret, pods) {
            continue;
        }
        let is_evident = !pasted.used.contains(meant) && cluster.graph.references_to(&secret.id).next().is_none();
        let title = say!(title_gateway_credentialname, gateway = gateway.name(), name = truncate(name, 80), pasted = truncate(meant, 80));
        let severity = if is_evident { Severity::Warning } else { Severity::Info };
        let draft = Candidate::with_severity(severity, title).fix(say!(fix_correct_credentialname));
        return Some(Fault { draft, secret, edit: Edit::set(gateway, field, meant).filter(|_| is_evident) });
    }
    None
}

fn is_readable(secret: &Spec, pods: &[&Spec]) -> bool {
    pods.is_empty() || pods.iter().any(|pod| pod.may_share_namespace(secret))
}

fn may_be_beside_default_gateway(secret: &Spec) -> bool {
    may_be_same_namespace(secret.namespace(), Some(DEFAULT_NAMESPACE))
        || secret.namespace().is_some_and(|namespace| ["istio", "ingress", "gateway"].iter().any(|word| namespace.contains(word)))
}
