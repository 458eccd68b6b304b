//! A workload calls a host or port that no Service has, by its variables, its arguments or its own error.

use std::collections::BTreeSet;

use porthole_model::graph::{Address, Break, Reference, Relation, State, closest, is_sibling};
use porthole_model::log_fact::LogFact;
use porthole_model::spec::{Content, Node};

use crate::families::broken_names::{ask_if_meant, has_other_user, meant_port, misnamed, printed_ports};
use crate::families::init_wait::running_init_container;
use crate::families::log_findings::{log_note, log_object};
use crate::families::wiring::{SAME_WORKLOAD, described, is_unchosen, list};
use crate::prelude::*;
use crate::texts::rules_call_target_broken as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "manifests; kubectl get svc,deploy -o yaml; kubectl logs …",
    depth: Depth::Cause,
    site: &[Site::Pod, Site::Service],
    check,
    explains: &[Consequence::new("host-unknown", SAME_WORKLOAD), Consequence::new("connection-refused", SAME_WORKLOAD)],
    ..Rule::DEFAULT
};

fn check(input: &Input<'_>) -> Vec<Candidate> {
    let failed: Vec<_> = input.logs_meaning("host-unknown").collect();
    let calls = input.graph.references().iter().filter(|it| it.relation == Relation::Calls);
    let mut refused: Vec<(Reference, &LogFact)> = input.failed_calls().filter_map(|it| Some((to_closed_port(input, it)?, it))).collect();
    let mut proved = BTreeSet::new();
    refused.retain(|(reference, _)| proved.insert((reference.from.clone(), reference.wanted.clone())));
    let declared = calls.filter(|it| it.broken().is_some() && !proved.contains(&(it.from.clone(), it.wanted.clone())));
    let with_errors = declared
        .map(|reference| (reference, failed_lookup(input, reference, &failed)))
        .chain(refused.iter().map(|(reference, fact)| (reference, Some(*fact))));
    let mut all: Vec<_> = with_errors.filter_map(|(reference, error)| Some((reference, of_reference(input, reference, error)?))).collect();
    // A workload can name the same missing Service in several fields. A misspelt name or a wrong port has a fix for each.
    let mut reported = BTreeSet::new();
    all.retain(|(reference, it)| {
        !matches!(reference.broken(), Some(Break::Missing(_))) || reported.insert((&reference.from, &reference.wanted, it.severity))
    });
    let mut found: Vec<Candidate> = all.into_iter().map(|(_, it)| it).collect();
    let mut callers: BTreeSet<ObjectRef> = found.iter().flat_map(Candidate::objects).cloned().collect();
    let of_errors = failed.iter().filter_map(|fact| of_error(input, fact));
    found.extend(of_errors.filter(|it| callers.insert(it.subject.clone())));
    found
}

/// The words of a message that may be host names.
fn hosts(fact: &LogFact) -> impl Iterator<Item = &str> {
    let words = fact.message.split(|c: char| !c.is_ascii_alphanumeric() && !matches!(c, '.' | '-'));
    words.filter_map(|word| Address::host(word.trim_end_matches('.'))).map(|it| it.host)
}

fn failed_lookup<'a>(cluster: &Cluster, reference: &Reference, failed: &[&'a LogFact]) -> Option<&'a LogFact> {
    let is_own = |fact: &&LogFact| cluster.graph.workload_of(cluster, &log_object(cluster, fact)).is_some_and(|it| it.id == reference.from);
    failed.iter().copied().filter(is_own).find(|fact| hosts(fact).any(|host| host.split('.').next() == Some(&reference.wanted.name)))
}

/// Whether the address is a setting of an init container that is still running. Such a container usually waits for it.
fn is_awaited(cluster: &Cluster, caller: &Spec, reference: &Reference) -> bool {
    let running = cluster.graph.pods_of(cluster, caller).find_map(running_init_container);
    let declared = caller.pod_spec().map_or_default(|pod| pod.select("initContainers.*"));
    let container = declared.into_iter().find(|it| running.is_some_and(|running| it.text_at("name") == Some(&running.name)));
    container
        .is_some_and(|it| it.select("env.*.value").into_iter().chain(it.select("command|args.*")).any(|it| it.span == reference.field.span))
}

fn of_reference(cluster: &Cluster, reference: &Reference, error: Option<&LogFact>) -> Option<Candidate> {
    let (why_broken, caller) = (reference.broken()?, cluster.graph.spec(&reference.from)?);
    // Applications often name optional Services that are not installed.
    if error.is_none()
        && !is_awaited(cluster, caller, reference)
        && (matches!(why_broken, Break::Missing(_)) || is_unchosen(cluster, caller))
    {
        return None;
    }
    let mut finding =
        if *why_broken == Break::NoPort { of_port(cluster, caller, reference)? } else { of_name(cluster, caller, reference)? };
    if let Some(fact) = error {
        finding.also.extend(Some(log_object(cluster, fact)).filter(|id| *id != caller.id));
        finding.evidence = finding.evidence.and(fact.last_span, log_note(fact));
        finding.severity = Severity::Critical;
    } else {
        // The program may never use the address.
        finding.confidence = Confidence::Likely;
    }
    Some(finding)
}

/// A call as a log shows it, if it failed on a port that its Service lacks. Settings that the text hides may have chosen that port.
fn to_closed_port(cluster: &Cluster, fact: &LogFact) -> Option<Reference> {
    let graph = &cluster.graph;
    let service = graph.spec(graph.named_in(cluster, fact.namespace.as_deref(), &fact.message)?)?;
    let caller = graph.workload_of(cluster, &log_object(cluster, fact))?;
    let reference = graph.references_from(&caller.id).iter().find(|it| it.relation.is_call() && it.targets.contains(&service.id))?;
    let is_service = |it: &Address<'_>| graph.resolve(cluster, fact.namespace.as_deref(), it) == Some(&service.id);
    let apart = || fact.message.split_once(", port ")?.1.split(' ').next()?.parse().ok();
    let port = Address::all_in(&fact.message).filter(is_service).find_map(|it| it.port).or_else(apart)?.to_string();
    let ports = service.service_ports();
    if ports.is_empty() || ports.iter().any(|it| it.is(&port)) || service.is_headless() || service.is_external_name() {
        return None;
    }
    let logged = Node::new("", fact.last_span, Content::Plain(port));
    let field = if reference.port.as_ref().and_then(Node::text) == logged.text() { reference.field.clone() } else { logged.clone() };
    Some(Reference { field, port: Some(logged), state: State::Broken(Break::NoPort), ..reference.clone() })
}

/// The only Service beside the caller that has the port of a broken call, unless that is a port of any web server.
fn by_port<'a>(cluster: &'a Cluster, reference: &Reference) -> Option<&'a Spec> {
    let port = reference.port.as_ref()?.text().filter(|it| !matches!(*it, "80" | "443" | "8080" | "8443" | "8000" | "3000"))?;
    let beside = cluster.graph.of_kind("Service").iter().filter(|it| it.id.namespace == reference.wanted.namespace);
    let mut fitting = beside.filter(|it| it.service_ports().iter().any(|own| own.is(port)));
    fitting.next().filter(|_| fitting.next().is_none() && matches!(reference.broken(), Some(Break::Missing(_))))
}

fn of_name(cluster: &Cluster, caller: &Spec, reference: &Reference) -> Option<Candidate> {
    let mut it = misnamed(cluster, caller, reference)?;
    if let Some(service) = by_port(cluster, reference) {
        let (host, name) = (reference.wanted.name.as_str(), service.name());
        it.proof.add(service.span, say!(note_actual_service));
        if is_sibling(host, name) || has_other_user(cluster, reference, &service.id) {
            it.fix = ask_if_meant(reference, name);
        } else {
            it.fix = say!(fix_by_port, host, name, port = reference.port.as_ref()?.text()?);
            it.proof = it.proof.with_edit(Edit::replace(caller, &reference.field, host, name));
        }
    }
    let title = say!(title_calls, caller = described(&caller.id), host = reference.wanted.name, but = it.but);
    Some(draft(title, &caller.id, &reference.wanted).confidence(it.confidence).also(it.also).fix(it.fix).proof(it.proof))
}

fn draft(title: Wording, caller: &ObjectRef, wanted: &ObjectRef) -> Draft {
    Candidate::warning(title)
        .about(caller)
        .calls(caller, wanted)
        .why(say!(why_hostname_must, name = wanted.name))
        .run(list(wanted, say!(existing_services)))
}

fn of_port(cluster: &Cluster, caller: &Spec, reference: &Reference) -> Option<Candidate> {
    let service = cluster.graph.spec(reference.targets.first()?)?;
    // A workload that names its own Service usually announces its address, and does not call it.
    if cluster.graph.services_of(&caller.id).any(|it| *it == service.id) {
        return None;
    }
    let port = reference.port.as_ref()?.text()?;
    let meant = meant_port(service, port);
    let title = say!(title_calls_port, caller = described(&caller.id), port, name = service.name(), ports = printed_ports(service));
    let written = format!(":{port}");
    let edit = meant.filter(|_| reference.field.text().is_some_and(|it| it.contains(&written)));
    let right = meant.and_then(|it| it.number.text());
    // The port can have a variable of its own.
    let variables = caller.containers().into_iter().flat_map(|it| it.select("env.*"));
    let mut ports = variables.filter(|it| it.text_at("name").is_some_and(|name| name.ends_with("_PORT"))).filter_map(|it| it.get("value"));
    let apart =
        ports.find(|it| it.text() == Some(port) && edit.is_none()).zip(right).and_then(|(field, right)| Edit::set(caller, field, right));
    let proof = Proof::new(reference.field.span, say!(note_address_being))
        .with_edit(apart)
        .and(meant.or(service.service_ports().first().copied())?.number.span, say!(note_port_service))
        .with_edit(edit.and_then(|it| Edit::replace(caller, &reference.field, &written, &format!(":{}", it.number.text()?))));
    Some(
        Candidate::warning(title)
            .about(&caller.id)
            .calls(&caller.id, &service.id)
            .also(vec![service.id.clone()])
            .why(say!(why_service_accepts))
            .fix(say!(fix_use_port, port))
            .run(list(&service.id, say!(ports_each_service)))
            .proof(proof),
    )
}

/// A failed lookup of a name that the list of Services lacks, while it has a similar one.
fn of_error(cluster: &Cluster, fact: &LogFact) -> Option<Candidate> {
    let caller = cluster.pods.get(&log_object(cluster, fact))?;
    let namespace = caller.id.namespace.as_deref();
    let target = fact.meaning()?.slots.into_iter().find(|(slot, _)| *slot == "host")?.1;
    let wanted = cluster.graph.service_name(namespace, &target)?;
    cluster.scope.covering(&Kind::Service, wanted.namespace.as_deref()).filter(|_| !cluster.others.contains_key(&wanted))?;
    let services = cluster.graph.of_kind("Service").iter().filter(|it| it.id.namespace == wanted.namespace);
    let name = closest(&wanted.name, services.map(Spec::name))?;
    let service = cluster.graph.find("Service", wanted.namespace.as_deref(), name)?;
    let title = say!(title_cannot_resolve, caller = caller.id.name, host = target, name);
    Some(
        draft(title, &caller.id, &wanted)
            .likely()
            .also(vec![service.id.clone()])
            .fix(say!(fix_change_caller, host = wanted.name, name))
            .proof(Proof::new(fact.last_span, log_note(fact)).and(service.span, say!(note_actual_service))),
    )
}
