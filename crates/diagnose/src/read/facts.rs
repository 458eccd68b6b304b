//! What the input shows about one message or object. Each fact is true, false or unknown.

mod answers;

use std::cell::OnceCell;

use porthole_base::kind::Kind;
use porthole_base::strings::contains_word;
use porthole_catalogue::fact::{Fact, Topic};
use porthole_catalogue::schema::Speaker;
use porthole_catalogue::target::{Target, kubelet_in};
use porthole_catalogue::terms::{Family, TERMS, Term, shown_in};
use porthole_model::cluster::Cluster;
use porthole_model::component::Role;
use porthole_model::graph::Policies;
use porthole_model::object_ref::ObjectRef;
use porthole_model::pod::{Container, Pod};
use porthole_model::recognise::base_name;
use porthole_model::statement::Statement;

use crate::read::speaker::{container_of, is_outside_pods};
use crate::read::standing::RECENT_SECS;
use crate::read::{Message, Record};

pub(crate) struct Facts<'a> {
    cluster: &'a Cluster,
    object: Option<&'a ObjectRef>,
    message: Option<(&'a Statement<'a>, Record<'a>, Option<Speaker>)>,
    /// The value of a slot.
    value: &'a dyn Fn(&str) -> Option<String>,
    shown: OnceCell<Vec<(Family, &'a str)>>,
}

impl<'a> Facts<'a> {
    pub(crate) fn new(
        cluster: &'a Cluster,
        object: &'a ObjectRef,
        message: Option<&'a Message<'a>>,
        value: &'a dyn Fn(&str) -> Option<String>,
    ) -> Self {
        let message = message.map(|message| (&message.statement, message.record, message.speaker));
        Self { cluster, object: Some(object), message, value, shown: OnceCell::new() }
    }

    pub(super) fn of_statement(cluster: &'a Cluster, statement: &'a Statement<'a>, record: Record<'a>, speaker: Option<Speaker>) -> Self {
        Self {
            cluster,
            object: statement.object.as_ref(),
            message: Some((statement, record, speaker)),
            value: &|_| None,
            shown: OnceCell::new(),
        }
    }

    /// Whether a fact is known to be true.
    pub(crate) fn holds(&self, fact: &Fact) -> bool {
        self.truth(fact.topic, &fact.values) == Some(!fact.is_negated)
    }

    /// `None` if the input shows no member of the term's family.
    pub(crate) fn shows(&self, term: &Term) -> Option<bool> {
        self.shows_any(term.family, &|id| id == term.id)
    }

    /// Whether advice for this term does not apply: the input shows another of its family, or the pod is known to run something else.
    pub(crate) fn rules_out(&self, term: &Term) -> bool {
        let is_known = || self.containers().next().is_some() || self.pod().is_some_and(|pod| pod.component.is_some());
        self.shows(term).map_or_else(|| term.is_product() && is_known(), |is_shown| !is_shown)
    }

    fn shows_any(&self, family: Family, is_wanted: &dyn Fn(&str) -> bool) -> Option<bool> {
        self.shown.get_or_init(|| self.terms()).iter().filter(|(own, _)| *own == family).map(|(_, id)| is_wanted(id)).max()
    }

    fn truth(&self, topic: Topic, values: &[String]) -> Option<bool> {
        let any = |test: &dyn Fn(&str) -> bool| values.iter().any(|value| test(value));
        let is_listed = |id: &str| any(&|value| value == id);
        let cluster = self.cluster;
        match topic {
            Topic::Product => self.shows_any(TERMS.iter().find(|term| is_listed(term.id))?.family, &is_listed),
            Topic::Language => self.shows_any(Family::Language, &is_listed),
            Topic::Runtime => self.shows_any(Family::Runtime, &is_listed),
            Topic::Distribution => self.shows_any(Family::Distribution, &is_listed),
            Topic::Image => (self.value)("image").map(|image| any(&|part| image.contains(part))),
            Topic::Address => self.address().map(|address| any(&|start| address.starts_with(start))),
            Topic::Port => Some(is_listed(&self.port()?)),
            // The resources of a pod apply to all its containers.
            Topic::Field if self.pod()?.fields.keys().any(|path| path.starts_with("resources.") && any(&|part| path.contains(part))) => {
                Some(true)
            }
            Topic::Field => self
                .containers()
                .map(|container| any(&|part| container.fields.keys().chain(container.probes.keys()).any(|path| path.contains(part))))
                .max(),
            Topic::Says => self.message.map(|_| any(&|words| contains_word(self.text(), words))),
            Topic::Logged => answers::has_logged(cluster, self.object?, values),
            Topic::Sets => values.iter().map(|setting| answers::sets(cluster, self.object?, setting)).reduce(either)?,
            Topic::Listed => values.iter().map(|resource| answers::is_listed(cluster, self.object?, resource)).reduce(either)?,
            Topic::Container => self.container().map(is_listed),
            Topic::InitContainer => Some(self.own_container()?.init),
            Topic::Restarted => Some(self.pod()?.restarts.as_ref()?.value.count > 0),
            Topic::PathOnVolume => answers::is_on_volume(self.own_container(), self.pod()?, &(self.value)("path")?),
            Topic::TargetReady => answers::is_target_ready(cluster, self.object?, self.text(), (self.value)("host")),
            Topic::NodesBusy => cluster.are_nodes_busy(),
            Topic::CrdInstalled => answers::has_crd(cluster, &(self.value)("kind")?, &(self.value)("version")?),
            Topic::Typed => Some(self.command().split([' ', '=']).any(is_listed)),
            Topic::Slot => Some(any(&|slot| (self.value)(slot).is_some())),
            Topic::Lasting => Some(self.message?.1.lasted_secs(cluster)? >= RECENT_SECS),
            Topic::OutsidePods => self.is_outside_pods(),
            Topic::PullSecret => pull_secret(cluster, self.object?).map(|_| true),
            Topic::AwsHost => self.object.map(|id| [".compute.internal", ".ec2.internal"].iter().any(|end| id.name.ends_with(end))),
            Topic::WorkloadOrResource => Some(!matches!(self.object?.kind, Kind::Pod | Kind::Node)),
            Topic::SeveralContainers => Some(self.pod()?.ready.as_ref()?.value.total > 1),
            Topic::InCluster => is_in_cluster(&(self.value)("host").or_else(|| self.address())?),
            Topic::DnsReady => cluster.pods_of(Role::Dns).map(Pod::is_ready).min()?,
            Topic::NetworkPolicy => self.has_policy(),
            Topic::EgressDenied => cluster.policy_denying_egress(self.object?).map(|_| true),
            Topic::WrongCase => {
                let kind = (self.value)("kind")?;
                let known = Kind::parse(&kind);
                let is_miscased = kind.starts_with(char::is_lowercase) || known.name() != kind && known.name().eq_ignore_ascii_case(&kind);
                Some(is_miscased || (self.value)("version")?.contains(char::is_uppercase))
            }
            Topic::EksAutoMode => cluster.is_eks_auto_mode(),
            Topic::BareImage => Some(is_bare_image(&(self.value)("image")?)),
            Topic::CallsKubelet => Some(kubelet_in(self.text()).is_some() || matches!(self.port()?.as_str(), "10248" | "10250")),
        }
    }

    /// A client's message names the server that it calls, so only the pod's own image says in which language a product is written.
    fn terms(&self) -> Vec<(Family, &'a str)> {
        let images: Vec<&str> = self.containers().filter_map(|container| Some(base_name(&container.image.as_ref()?.value))).collect();
        let program = self.message.and_then(|(statement, ..)| statement.program).unwrap_or_default();
        let name = self.object.map_or("", |id| &id.name);
        let words = [self.text(), program, self.command(), name, &images.join(" ")].join(" ");
        let mut terms: Vec<(Family, &str)> = shown_in(&words).into_iter().map(|term| (term.family, term.id)).collect();
        for image in images {
            let product = shown_in(image).into_iter().find(|term| term.is_product() && !image.contains('-'));
            terms.extend(
                product.map(|term| term.language).or((image == "node").then_some(image)).map(|language| (Family::Language, language)),
            );
        }
        for (family, inferred) in [(Family::Runtime, &self.cluster.runtime), (Family::Distribution, &self.cluster.distribution)] {
            let Some(inferred) = inferred else { continue };
            terms.retain(|(own, _)| *own != family);
            terms.push((family, &inferred.value));
        }
        terms
    }

    fn text(&self) -> &'a str {
        self.message.map_or("", |(statement, ..)| statement.text)
    }

    fn command(&self) -> &'a str {
        self.message.and_then(|(statement, ..)| self.cluster.provenance.origin(statement.span)).map_or("", |origin| &origin.command)
    }

    fn pod(&self) -> Option<&'a Pod> {
        self.cluster.pods.get(self.object?)
    }

    fn container(&self) -> Option<&'a str> {
        container_of(self.cluster, self.message?.0)
    }

    fn own_container(&self) -> Option<&'a Container> {
        let name = self.container()?;
        self.pod()?.containers.iter().find(|container| container.name == name)
    }

    /// Those that are shown with their image. A fragment of a description proves nothing about their other fields.
    fn containers(&self) -> impl Iterator<Item = &'a Container> {
        self.pod().into_iter().flat_map(|pod| &pod.containers).filter(|container| container.image.is_some() && !container.init)
    }

    fn address(&self) -> Option<String> {
        Target::in_message(self.text()).address.or_else(|| (self.value)("address"))
    }

    fn port(&self) -> Option<String> {
        Some(self.address()?.rsplit_once([':', ' '])?.1.to_owned())
    }

    pub(crate) fn is_outside_pods(&self) -> Option<bool> {
        let (statement, _, speaker) = self.message?;
        if speaker == Some(Speaker::Pod) {
            return Some(false);
        }
        is_outside_pods(speaker, statement, self.cluster.provenance.origin(statement.span)).then_some(true)
    }

    fn has_policy(&self) -> Option<bool> {
        let namespace = self.object?.namespace.as_deref();
        if Policies::all(self.cluster).next().is_some() {
            return Some(true);
        }
        self.cluster.scope.covering(&Kind::parse("networkpolicies"), namespace).map(|_| false)
    }
}

/// True if one is true, and false only if both are false.
fn either(one: Option<bool>, other: Option<bool>) -> Option<bool> {
    match (one, other) {
        (Some(true), _) | (_, Some(true)) => Some(true),
        (Some(false), Some(false)) => Some(false),
        _ => None,
    }
}

/// A runtime completes a bare name to that of an official image on Docker Hub.
fn is_bare_image(image: &str) -> bool {
    !image.trim_start_matches("docker.io/").trim_start_matches("library/").contains('/')
}

/// A name with a public ending and a public IP address are outside. A private address or `a.b` can be either.
fn is_in_cluster(address: &str) -> Option<bool> {
    let host = address.split([':', ' ']).next()?.trim_end_matches('.');
    if let Ok(ip) = host.parse::<core::net::Ipv4Addr>() {
        // Pod and Service networks also use 100.64.0.0/10, 198.18.0.0/15 and, on GKE, 34.118.224.0/20.
        return (!ip.is_private()
            && !ip.is_loopback()
            && !matches!(ip.octets(), [100, 64..=127, ..] | [198, 18 | 19, ..] | [34, 118, ..] | [240..=255, ..]))
        .then_some(false);
    }
    if !host.contains('.') || host.contains(".svc") {
        return Some(true);
    }
    matches!(host.rsplit('.').next(), Some("com" | "org" | "net" | "io" | "cn")).then_some(false)
}

/// The values that any text can use, beside the slots of its pattern.
pub(crate) fn value_about(cluster: &Cluster, object: Option<&ObjectRef>, slot: &str) -> Option<String> {
    match slot {
        "pull_secret" => pull_secret(cluster, object?),
        "denying_policy" => cluster.policy_denying_egress(object?).map(str::to_owned),
        _ => None,
    }
}

fn pull_secret(cluster: &Cluster, object: &ObjectRef) -> Option<String> {
    let named = cluster.pods.get(object).and_then(|pod| pod.fields.get("imagePullSecrets.0.name"));
    named.map(|it| it.value.clone()).or_else(|| {
        let mut secrets = cluster.others_of(&Kind::Secret).filter(|it| it.id.namespace == object.namespace);
        let asked_for = cluster.scope.covering(&Kind::Secret, object.namespace.as_deref()).is_none();
        secrets.find(|it| asked_for && it.text_at("type").contains("/docker")).map(|it| it.id.name.clone())
    })
}
