//! The title, reason, fix and commands of a candidate that the catalogue explains.

use std::collections::BTreeSet;

use porthole_base::template;
use porthole_catalogue::Meaning;
use porthole_catalogue::chain::Chain;
use porthole_catalogue::entry::Harm;
use porthole_catalogue::schema::Speaker;
use porthole_model::identity::{WorkloadId, scheduled_run, whole_of};
use porthole_model::query::pods::list_names;
use porthole_model::statement::Carrier;

use crate::advise::change::RECENT_CHANGE_SECS;
use crate::advise::mentioned;
use crate::advise::steps::{Advice, ask_speaker};
use crate::candidate::Reading;
use crate::families::dns;
use crate::prelude::*;
use crate::read::Message;
use crate::read::innermost_error::outermost;
use crate::read::standing::calls::unresolved_service;
use crate::texts::advise_entry as texts;
use crate::wording::duration::duration;
use crate::wording::entry_fix::{fix, hazards};
use crate::wording::entry_title;

/// Fills in the candidate from its catalogue match.
pub(super) fn fill(input: &Input<'_>, candidate: &mut Candidate, reading: &Reading, message: &Message<'_>) {
    let (cluster, chain) = (input.cluster, &reading.chain);
    // The commands of an entry are for the pod that logged it, also if the subject is what that pod calls.
    let caller = message.statement.object.as_ref().filter(|id| candidate.subject.kind == Kind::Service && candidate.also.contains(id));
    let subject = &caller.unwrap_or(&candidate.subject).clone();
    // The wrapper's own advice is better than a generic one if it was written for this cause.
    let advisor = if chain.outer.entry.covers(chain.cause().entry) || chain.cause().entry.has_tag(Tag::Status) || knows_more(chain) {
        &chain.outer
    } else {
        chain.cause()
    };
    let wording = |name: &str| {
        let of_subject = || match name {
            "name" => (subject.kind != Kind::Cluster).then_some(Wording::name(&subject.name)),
            "namespace" => subject.namespace.clone().map(Wording::Value),
            _ => None,
        };
        entry_title::slot(input, message, chain, advisor, name).or_else(|| chain.outer.slot(name)).map(Wording::Value).or_else(of_subject)
    };
    let value = |name: &str| match wording(name)? {
        Wording::Value(value) => Some(value),
        _ => None,
    };
    let why = Wording::entry_why(advisor.entry, &wording);
    let core = entry_title::without_subject(input, message, chain);
    if reading.is_only_reason {
        // The title of such an entry would call the failure harmless.
        if chain.harm() != Harm::None {
            // A rule that supersedes the wrapper has already said what failed.
            let inner = entry_title::of_inner(input, message, chain).filter(|_| chain.outer.entry.is_superseded_by(candidate.id));
            candidate.title = candidate.title.clone().with_reason(inner.unwrap_or(core));
        }
        // A rule that supersedes an entry has read more than the line.
        if !chain.cause().entry.is_superseded_by(candidate.id) && !chain.is_doubted() {
            (candidate.why, candidate.fix, candidate.hazards) = (why, fix(advisor, &wording), hazards(advisor, &wording));
        }
        return;
    }
    // If the text has nothing else, the user has pasted the message to ask about it.
    let is_alone = input.messages.len() == candidate.messages.len() && !cluster.shows_state();
    let is_noise = chain.harm() == Harm::None && !candidate.is_alarm() && !is_alone;
    candidate.title = core.about(who(input, candidate, message, chain), is_noise);
    if chain.is_doubted() {
        let guess = entry_title::of_one(input, message, chain, &chain.outer);
        (candidate.why, candidate.fix, candidate.other_causes) = (say!(why_doubted), say!(fix_doubted), vec![say!(resembles, guess, why)]);
        candidate.next = ask_speaker(message, subject).into_iter().collect();
        return;
    }
    // A fallback knows nothing about the operation that failed.
    let fixer = if advisor.entry.general && !chain.outer.entry.general { &chain.outer } else { advisor };
    (candidate.why, candidate.fix, candidate.hazards) = (why, fix(fixer, &wording), hazards(fixer, &wording));
    candidate.next = Advice { cluster, message, subject, value: &value }.steps(chain);
    if let Some(action) = outermost(message.statement.text).filter(|_| chain.inner.is_none() && chain.outer.entry.is_generic())
        && !has_matched(&chain.outer, action)
    {
        candidate.why = candidate.why.then(&say!(why_error_starts, action));
    }
    blame_lookup(input, candidate, message);
    if let Some(secs) = reading.overdue_secs {
        candidate.hazards.clear();
        candidate.title = say!(title_overdue, title = candidate.title, age = duration(secs));
        candidate.why = say!(why_overdue, age = duration(secs));
        candidate.fix = say!(fix_overdue);
    }
    if let Some((sentence, span)) = value("address").and_then(|it| mentioned::holder(cluster, &it)) {
        candidate.why = candidate.why.then(&sentence);
        candidate.evidence.add(span, say!(note_has_address));
    } else if advisor.entry.is_generic()
        && (advisor.entry.has_tag(Tag::Unreachable) || advisor.entry.has_tag(Tag::Symptom))
        && let Some(sentence) = value("address").and_then(|it| mentioned::usual_server(&it))
    {
        candidate.why = candidate.why.then(&sentence);
    }
}

/// Whether the wrapper is about one component of the cluster, and the advice of the cause inside it was written for applications.
fn knows_more(chain: &Chain) -> bool {
    let cause = chain.cause().entry;
    chain.outer.entry.is_about_cluster() && !chain.outer.entry.general && cause.is_generic() && !cause.is_true_for(Some(Speaker::Node))
}

/// If the name that a pod cannot resolve exists, the lookup is at fault and the name is not.
fn blame_lookup(input: &Input<'_>, candidate: &mut Candidate, message: &Message<'_>) {
    let Some(service) = unresolved_service(input, message).filter(|service| !service.is_headless()) else { return };
    let (name, of) = (service.name(), namespace_flag(&candidate.subject));
    candidate.why = say!(why_name_exists, name);
    candidate.fix = say!(fix_name_exists);
    candidate.evidence.add(service.span, say!(note_has_name));
    candidate.next = vec![
        command!("kubectl get {kind}{of} {name} -o yaml", kind = candidate.subject.kind.plural(), of, name = candidate.subject.name)
            .suggest(say!(shows_dns_settings)),
        command!("kubectl get networkpolicies{of} -o yaml", of).suggest(say!(shows_dns_policies)),
    ];
    let servers = command!("kubectl get deploy,rs,pods -n kube-system -l k8s-app=kube-dns -o yaml").suggest(say!(shows_dns_pods));
    let has_changed =
        |pod: &&Pod| input.rollouts.of(&whole_of(input, &pod.id)).is_some_and(|rollout| rollout.age_secs <= RECENT_CHANGE_SECS);
    let is_of_other = |other: &Message<'_>| {
        other.statement.object.as_ref().is_some_and(|id| !WorkloadId::of(id).is_same(WorkloadId::of(&candidate.subject)))
    };
    if dns::servers(input).iter().any(has_changed) || candidate.quotes(input).any(is_of_other) {
        candidate.fix = say!(fix_cluster_dns);
        let corefile = command!("kubectl get configmap -n kube-system coredns -o yaml").suggest(say!(shows_corefile));
        candidate.next.splice(..0, [servers, corefile]);
    } else {
        candidate.next.push(servers);
    }
}

/// Whether these words are part of one of the entry's own patterns.
fn has_matched(meaning: &Meaning, words: &str) -> bool {
    let words = words.to_lowercase();
    meaning.entry.says.iter().any(|pattern| template::fill(pattern, &|name| meaning.slot(name)).to_lowercase().contains(&words))
}

/// The name for the beginning of a title; empty if unknown. For a generic entry, it includes the program that wrote the message.
fn who(input: &Input<'_>, candidate: &Candidate, message: &Message<'_>, chain: &Chain) -> Wording {
    // An entry for any client of the API server names the kubelet, but no other service of a node.
    let is_other_service = message.speaker == Some(Speaker::Node) && message.statement.program != Some("kubelet");
    let is_of_client =
        is_other_service && chain.outer.entry.site().contains(&Site::ApiServer) && chain.outer.entry.is_true_for(Some(Speaker::Pod));
    let is_for_any_program = (chain.outer.entry.is_generic() || is_of_client) && message.statement.carrier != Carrier::Event;
    let program = match message.speaker {
        Some(Speaker::Tool | Speaker::Installer) => message.origin.map(|it| it.typed.program.as_str()).filter(|it| !it.is_empty()),
        Some(Speaker::Person) => None,
        _ => message.statement.program.filter(|_| message.statement.carrier == Carrier::Log),
    };
    let program = program.filter(|_| is_for_any_program);
    if candidate.subject.kind == Kind::Cluster || candidate.subject.is_stand_in() {
        return Wording::value(program.unwrap_or_default());
    }
    if candidate.subject.kind == Kind::Service && message.statement.object.as_ref().is_some_and(|id| candidate.also.contains(id)) {
        return say!(shared_service, name = candidate.subject.name);
    }
    // Objects that a rule added are affected, but did not report the message.
    let spoke: BTreeSet<&ObjectRef> = candidate.messages.iter().filter_map(|at| input.message(*at)?.statement.object.as_ref()).collect();
    let others = candidate.also.iter().filter(|id| spoke.contains(id) && !id.is_stand_in() && **id != candidate.subject);
    let objects: Vec<&ObjectRef> = std::iter::once(&candidate.subject).chain(others).collect();
    let workloads: BTreeSet<String> = objects.iter().map(|id| whole_of(input.cluster, id).name).collect();
    let names = match (objects.as_slice(), workloads.len()) {
        ([one], _) => one.name.clone(),
        (all, n @ 3..) if all.iter().all(|id| id.kind == Kind::Pod) => return say!(workloads, n),
        _ => list_names(workloads.iter().map(|it| scheduled_run(it).map_or(it.as_str(), |(name, _)| name))),
    };
    match program.filter(|_| candidate.subject.kind == Kind::Node) {
        Some(program) => say!(program_node, program, node = names),
        None => Wording::value(names),
    }
}
