//! Looks up the name of an object, a key or a host.

use porthole_base::span::Span;
use porthole_base::strings::without_generated;
use porthole_catalogue::mention::missing;
use porthole_catalogue::schema::{Role, Speaker};
use porthole_catalogue::target::PORTS;
use porthole_model::failed_read::pod_not_found;
use porthole_model::graph::{Address, Break, closest, is_sibling};
use porthole_model::identity::WorkloadId;
use porthole_model::object_ref::POD;
use porthole_model::provenance::Origin;
use porthole_model::query::pods::pod_line;
use porthole_model::scope::Reach;
use porthole_model::statement::Carrier;

use crate::advise::lookup::Lookup;
use crate::advise::settled::Settled;
use crate::families::name_list::name_list;
use crate::families::wiring::described;
use crate::prelude::*;
use crate::read::Message;
use crate::texts::advise_lookup_name as texts;

const UNKNOWN_HOST: [&str; 2] = ["host-unknown", "nginx-host-unknown"];

/// Where an object is that an error does not find.
enum Whereabouts<'a> {
    Present(&'a Spec),
    Similar(&'a Spec),
    /// In another namespace.
    Elsewhere(&'a Spec),
    /// A complete list, which begins at this line, lacks it.
    Absent(Span),
}

impl<'a> Lookup<'a> {
    fn find(&self, message: &Message<'_>, from: &ObjectRef, wanted: &ObjectRef) -> Option<Whereabouts<'a>> {
        let (cluster, graph) = (self.input.cluster, &self.input.cluster.graph);
        let is_live = |spec: &&Spec| spec.form != Form::Manifest;
        if let Some(spec) = graph.find(wanted.kind.name(), wanted.namespace.as_deref(), &wanted.name) {
            return Some(spec).filter(|spec| is_live(spec) && spec.id == *wanted).map(Whereabouts::Present);
        }
        if graph.operators.producer(wanted).is_some() {
            return None;
        }
        let broken = self.loose_ends().look_up(cluster, from, wanted);
        if let Some(Break::NearMiss(similar)) = &broken {
            return graph.spec(similar).map(Whereabouts::Similar);
        }
        if let Some(elsewhere) = graph.named(wanted.kind.name(), &wanted.name).iter().find(is_live) {
            return Some(Whereabouts::Elsewhere(elsewhere));
        }
        let list = match broken {
            Some(Break::Missing(list)) => list,
            _ => list_of_context(cluster, message, wanted)?,
        };
        let mut listed = graph.of_kind(wanted.kind.name()).iter().filter(|spec| list.has_line(spec.span));
        Some(listed.find(|spec| is_extension(&wanted.name, spec.name())).map_or(Whereabouts::Absent(list), Whereabouts::Similar))
    }

    /// `configmap "x" not found`. Only Kubernetes' own messages say in which namespace it was expected.
    pub(super) fn missing_object(&self, root: &Candidate) -> Option<Settled> {
        let mut messages = root.quotes(self.input).filter(|message| message.statement.carrier != Carrier::Log);
        let (message, (resource, name)) = messages.find_map(|message| Some((message, missing(message.statement.text)?)))?;
        let from = message.statement.object.as_ref().unwrap_or(&root.subject);
        let kind = Some(Kind::parse(resource)).filter(|kind| !matches!(kind, Kind::Pod | Kind::Node | Kind::Other(_)))?;
        let is_answer = message.statement.carrier == Carrier::Answer;
        if from.kind.is_custom() || !is_answer && from.kind.namespaced() != Some(true) {
            return None;
        }
        let namespace = message.statement.namespace.or(from.namespace.as_deref()).filter(|_| kind.namespaced() != Some(false));
        let wanted = ObjectRef { kind, namespace: namespace.map(str::to_owned), name: name.to_owned() };
        let (kind, object) = (wanted.kind.name(), described(&wanted));
        let found = self.find(message, from, &wanted);
        if !matches!(found, Some(Whereabouts::Present(_)))
            && let Some(other) = namesake(self.input, &wanted)
        {
            let settled =
                Settled::new(say!(why_other_kind, name, kind, other = other.kind()), say!(fix_other_kind, object, other = other.kind()));
            return Some(settled.because(say!(is_other_kind, other = other.kind())).shown_by(other.span, say!(note_exists)));
        }
        Some(match found? {
            Whereabouts::Present(spec) if from.kind == Kind::Pod => present(&object).shown_by(spec.span, say!(note_exists)),
            Whereabouts::Present(_) => return None,
            Whereabouts::Similar(spec) => {
                // A similar name is no reason to change who has a permission.
                let is_doubtful = may_be_another(name, spec.name()) || wanted.kind == Kind::ServiceAccount;
                let fix =
                    if is_doubtful { say!(fix_ask, object, other = spec.name()) } else { say!(fix_rename, name, other = spec.name()) };
                let settled = Settled::new(say!(why_similar, kind, name, other = spec.name()), fix);
                let settled = if is_doubtful { settled } else { settled.because(say!(is_named, other = spec.name())) };
                settled.shown_by(spec.span, say!(note_exists))
            }
            Whereabouts::Elsewhere(spec) => {
                let (own, other) = (wanted.namespace.as_deref()?, spec.namespace()?);
                let fix = if is_answer { say!(fix_flag, other) } else { say!(fix_elsewhere, object, own) };
                Settled::new(say!(why_elsewhere, object, own, other), fix)
                    .because(say!(is_elsewhere, other))
                    .shown_by(spec.span, say!(note_exists))
            }
            Whereabouts::Absent(_) if is_answer || wanted.kind.namespaced() == Some(false) => return None,
            Whereabouts::Absent(list) => {
                // An account has no content, so the message's own advice has the whole command.
                let fix = if wanted.kind == Kind::ServiceAccount { root.fix.clone() } else { say!(fix_create, object) };
                Settled::new(say!(why_absent, kind, name), fix).shown_by(list, say!(note_list))
            }
        })
    }

    /// A name that a pod cannot resolve.
    pub(super) fn unknown_host(&self, root: &Candidate) -> Option<Settled> {
        let (message, caller) = root.quotes(self.input).find_map(|message| Some((message, pod_of(message)?)))?;
        let caller = &caller;
        let cause = root.chain().filter(|chain| !chain.is_doubted() && UNKNOWN_HOST.contains(&chain.cause().entry.id))?.cause();
        let written = cause.slot("host").or_else(|| Some(Address::all_in(message.statement.text).next()?.host.to_owned()))?;
        let host = written.split(':').next()?.trim_end_matches('.');
        let wanted = self.service_for(caller, host)?;
        let name = wanted.name.as_str();
        Some(match self.find(message, caller, &wanted)? {
            // `blame_lookup` covers this.
            Whereabouts::Present(_) => return None,
            Whereabouts::Similar(spec) => {
                let (kind, other) = ("Service", spec.name());
                let fix = if may_be_another(name, other) {
                    say!(fix_ask, object = described(&wanted), other)
                } else {
                    say!(fix_host, name, other)
                };
                Settled::new(say!(why_similar, kind, name, other), fix).shown_by(spec.span, say!(note_exists))
            }
            Whereabouts::Elsewhere(spec) => {
                let (own, other) = (wanted.namespace.as_deref()?, spec.namespace()?);
                // A program with its own resolver may ignore the search domains, and its entry says so.
                let fix = if cause.entry.role() == Role::Generic { say!(fix_host_elsewhere, name, own, other) } else { root.fix.clone() };
                let settled = Settled { meant: Some(spec.id.clone()), ..Settled::new(say!(why_host_elsewhere, name, own, other), fix) };
                settled.because(say!(service_elsewhere, other)).shown_by(spec.span, say!(note_exists))
            }
            Whereabouts::Absent(list) => {
                let settled =
                    Settled::new(say!(why_absent, kind = "Service", name), say!(fix_no_service, name)).because(say!(no_service, name));
                match with_port(self.input, message, &wanted) {
                    Some((service, port)) => Settled { fix: say!(fix_by_port, name, other = service.name(), port), ..settled }
                        .shown_by(service.span, say!(note_port, port)),
                    None => settled.shown_by(list, say!(note_list)),
                }
            }
        })
    }

    /// `db.data` means a Service if the text shows a namespace `data`, also if that Service is missing.
    fn service_for(&self, caller: &ObjectRef, host: &str) -> Option<ObjectRef> {
        let cluster = self.input.cluster;
        cluster.graph.service_name(caller.namespace.as_deref(), host).or_else(|| {
            let (name, namespace) = host.split_once('.')?;
            cluster.pods_in(Some(namespace)).next().map(|_| ObjectRef::namespaced(Kind::Service, namespace, name))
        })
    }
}

/// Two commands without `-n` are about the same namespace.
fn list_of_context(cluster: &Cluster, message: &Message<'_>, wanted: &ObjectRef) -> Option<Span> {
    let is_in_context =
        |origin: &Origin| !origin.typed.verb.is_empty() && !origin.typed.has("namespace") && !origin.typed.has("all-namespaces");
    if wanted.namespace.is_some() && !message.origin.is_some_and(is_in_context) {
        return None;
    }
    let mut lists = cluster.scope.listings.iter().filter(|list| list.kind == wanted.kind && list.complete && list.command_seen);
    lists.find(|list| list.reach == Reach::Unknown).map(|list| list.span)
}

/// Whether a name is the other one with more words after it, as `web-tls-cert` is.
fn is_extension(name: &str, other: &str) -> bool {
    name.contains('-') && other.strip_prefix(name).is_some_and(|rest| rest.starts_with('-'))
}

/// Whether a similar name can be that of an object with its own purpose.
fn may_be_another(name: &str, other: &str) -> bool {
    is_sibling(name, other) || is_extension(name, other)
}

/// The error is older or newer than the output that shows the object.
fn present(object: &str) -> Settled {
    Settled::new(say!(why_present, object), say!(fix_present, object)).because(say!(is_present))
}

/// The pod that has logged a message, or a stand-in for the one in which `kubectl exec` ran.
fn pod_of(message: &Message<'_>) -> Option<ObjectRef> {
    if let Some(object) = &message.statement.object {
        return Some(object.clone()).filter(|id| id.kind == Kind::Pod && matches!(message.speaker, Some(Speaker::Pod) | None));
    }
    let command = &message.origin.filter(|origin| origin.typed.verb == "exec")?.typed;
    Some(ObjectRef::pod(command.option("namespace"), POD))
}

/// A Secret with the name of a missing ConfigMap, or the reverse.
fn namesake<'a>(cluster: &'a Cluster, wanted: &ObjectRef) -> Option<&'a Spec> {
    let kind = match wanted.kind {
        Kind::ConfigMap => Kind::Secret,
        Kind::Secret => Kind::ConfigMap,
        _ => return None,
    };
    cluster.graph.spec(&ObjectRef { kind, ..wanted.clone() })
}

/// The only Service in the namespace with the port of a call. Without a port in the message, a host such as `postgres` implies one.
fn with_port<'a>(cluster: &'a Cluster, message: &Message<'_>, wanted: &ObjectRef) -> Option<(&'a Spec, String)> {
    let is_named_after = |server: &str| wanted.name.len() >= 5 && server.to_ascii_lowercase().starts_with(&wanted.name);
    let written = Address::all_in(message.statement.text).find_map(|address| address.port).map(|port| port.to_string());
    // Any web server has the common ports, so only those of known servers count.
    let (port, _) =
        PORTS.iter().find(|(port, server)| written.as_ref().map_or_else(|| is_named_after(server), |written| written == port))?;
    let beside = cluster.graph.of_kind("Service").iter().filter(|service| service.id.namespace == wanted.namespace);
    let mut fitting = beside.filter(|service| service.service_ports().iter().any(|own| own.is(port)));
    fitting.next().filter(|_| fitting.next().is_none()).map(|service| (service, (*port).to_owned()))
}

/// A pod that the user's command has not found, but that a list shows in another namespace or under another name of its workload.
pub(super) fn missing_pod(input: &Input<'_>, root: &Candidate) -> Option<Settled> {
    let message = root.lead(input).filter(|message| message.statement.carrier == Carrier::Answer)?;
    let name = pod_not_found(message.statement.text)?;
    let searched = message.statement.namespace.or(message.origin?.typed.option("namespace")).unwrap_or("default");
    if let Some(pod) = input.pod_named(None, name) {
        let other = pod.id.namespace.as_deref().filter(|other| *other != searched)?;
        let settled = Settled::new(say!(why_pod_elsewhere, name, other), say!(fix_flag, other)).because(say!(is_elsewhere, other));
        return Some(settled.shown_by(pod_line(pod), say!(note_exists)));
    }
    let is_near = |pod: &&Pod| pod.id.namespace.as_deref().is_none_or(|own| own == searched);
    let workload = without_generated(name, true);
    let pod = input.pods_anywhere_starting(workload).filter(is_near).find(|pod| WorkloadId::around(pod).name() == workload)?;
    let why = if workload == name { say!(why_workload, name) } else { say!(why_replaced, workload) };
    let settled = Settled::new(why, say!(fix_pod_name, other = pod.id.name));
    Some(settled.shown_by(pod_line(pod), say!(note_exists)))
}

/// Source: kubelet, `makeEnvironmentVariables`: `couldn't find key url in ConfigMap shop/settings`.
pub(super) fn missing_key(input: &Input<'_>, root: &Candidate) -> Option<Settled> {
    let words = root.quotes(input).find_map(|message| message.statement.text.split_once("couldn't find key "))?.1;
    let [key, "in", kind, path, ..] = words.split_whitespace().collect::<Vec<_>>()[..] else { return None };
    let (namespace, name) = path.trim_end_matches(['"', ',', '.']).split_once('/')?;
    let holder = input.graph.find(kind, Some(namespace), name)?;
    let (entries, object) = (holder.data_entries(), described(&holder.id));
    let keys = || entries.iter().map(|entry| entry.key.as_str());
    if let Some(entry) = entries.iter().find(|entry| entry.key == key) {
        return Some(present(&format!("{object}/{key}")).shown_by(entry.span, say!(note_key)));
    }
    let similar = closest(key, keys()).and_then(|similar| entries.iter().find(|entry| entry.key == similar));
    let why = say!(why_keys, object, keys = name_list(keys()));
    Some(match similar {
        Some(entry) => Settled::new(why, say!(fix_rename, name = key, other = entry.key))
            .because(say!(key_is_named, other = entry.key))
            .shown_by(entry.span, say!(note_key)),
        None => Settled::new(why, say!(fix_key, key, object)).shown_by(entries.first()?.span, say!(note_key)),
    })
}
