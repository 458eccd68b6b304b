//! Workloads → trees of cards, with captions and health.

use std::cmp::Reverse;

use crate::base::kind::Kind;
use crate::base::order::SharedSort;
use crate::layout::card::Card;
use crate::layout::health::{Ranked, Readiness, object_health, pod_health};
use crate::layout::objects::{object_ref, pod_image, ready_health, template_image};
use crate::layout::scene::{Caption, Drawn, Health};
use crate::layout::squares::Filled;
use crate::layout::workloads::gather::{Between, Draft};
use crate::layout::workloads::guards;
use crate::layout::workloads::tree::Tree;
use crate::model::cluster::Other;
use crate::model::object_ref::ObjectRef;
use crate::model::part::PartId;
use crate::model::pod::Pod;

type Squares<'a> = Vec<(&'a ObjectRef, Health)>;

/// The tree of a workload.
pub fn tree<'a>(report: &Ranked<'_>, namespace: Option<&str>, draft: &Draft<'a>) -> Tree<'a> {
    let kind = draft.place.kind.clone();
    let newest = newest(report, draft);
    let branches: Vec<Filled<'a>> = draft
        .sets
        .iter()
        .map(|((kind, name), it)| branch(report, namespace, kind, name, it, newest.as_deref(), draft.place.presence))
        .collect();
    let cells = squares(report, &draft.direct);
    let own = |id: &ObjectRef| PartId::Pod(id.clone());
    let first = draft.direct.first().map(|it| it.id.clone());
    let object = match &kind {
        Some(Kind::Pod | Kind::Node) | None => first,
        Some(kind) => Some(object_ref(kind.clone(), namespace, &draft.place.name)),
    };
    let id = match (&kind, &object) {
        (Some(Kind::Node), _) if namespace == Some("kube-system") => PartId::Product(draft.place.name.clone()),
        (_, Some(object)) => own(object),
        (_, None) => PartId::NotShown,
    };
    let mut captions = vec![Caption::Name(draft.place.name.clone())];
    captions.extend(kind_of(kind.as_ref()));
    let counted = counts(report, draft);
    let own_rank = counted.as_ref().map_or(Health::Ok, |it| it.1);
    captions.extend(counted.map(|(it, _)| it));
    if kind == Some(Kind::Deployment) && draft.sets.len() > 1 {
        captions.push(Caption::Rollout);
    }
    captions.extend(draft.listed.and_then(more));
    if branches.is_empty() {
        let shown = draft.direct.first().and_then(|it| pod_image(it)).or_else(|| draft.listed.and_then(template_image));
        captions.extend(shown.map(|it| Caption::Verbatim(it.to_owned())));
    }
    let worst = cells.iter().map(|it| it.1).max().unwrap_or_default();
    let health = object.as_ref().map_or(worst, |it| object_health(report, it, own_rank)).max(worst);
    let owned = matches!(kind, Some(Kind::Pod | Kind::Node) | None);
    let mut objects: Vec<ObjectRef> =
        if owned { draft.direct.iter().map(|it| it.id.clone()).collect() } else { object.into_iter().collect() };
    if !owned {
        objects.extend(Filled::ill(&cells));
    }
    let card = Card { health, presence: draft.place.presence, objects, ..Card::new(id, captions) };
    let scalers = draft.scalers.iter().map(|it| guards::scaler(report, it).0);
    let budgets = draft.budgets.iter().map(|(it, how)| Card { presence: *how, ..guards::budget(report, it) });
    Tree { owner: Filled { card, cells }, branches, guards: scalers.chain(budgets).collect() }
}

fn kind_of(kind: Option<&Kind>) -> Option<Caption> {
    Some(match kind {
        Some(Kind::Node) => Caption::StaticPods,
        Some(Kind::Pod) => Caption::BarePod,
        Some(kind) => Caption::Verbatim(kind.name().to_owned()),
        None => Caption::OwnerNotShown,
    })
}

/// Ready and wanted pods, and the resulting health.
fn counts(report: &Ranked<'_>, draft: &Draft<'_>) -> Option<(Caption, Health)> {
    if let (Some(Kind::Job), Some(job)) = (&draft.place.kind, draft.listed) {
        return completed(job).map(|it| (it, Health::Ok));
    }
    let count = Readiness::of(report, draft.direct.iter().chain(draft.sets.values().flat_map(|it| &it.pods)).copied());
    let runs = !matches!(draft.place.kind, Some(Kind::CronJob | Kind::Job | Kind::Pod));
    match draft.listed.and_then(ready_of) {
        Some((_, 0)) => Some((Caption::ScaledToZero, Health::Ok)),
        None if !runs || count.all == 0 => None,
        listed => Some(judge(count, listed)),
    }
}

/// The caption and health for some pods, with the ready and wanted pods that their owner reports.
fn judge(pods: Readiness, listed: Option<(u32, u32)>) -> (Caption, Health) {
    let count = listed.map_or(pods, |(ready, wanted)| pods.against(ready, wanted));
    // Otherwise the squares show the trouble, but an unreachable pod's square is only unknown.
    let is_judged = listed.is_some() || count.unreachable > 0;
    (count.caption(), if is_judged { ready_health(count.ready, count.all) } else { Health::Ok })
}

/// Ready and wanted pods, if the object shows both.
fn ready_of(it: &Other) -> Option<(u32, u32)> {
    let small = |n: u64| u32::try_from(n).unwrap_or(u32::MAX);
    it.replicas().map(|it| (small(it.ready), small(it.wanted)))
}

fn completed(job: &Other) -> Option<Caption> {
    let number = |names: &[&str]| job.field(names).and_then(|it| it.value.parse::<u32>().ok());
    if let Some((done, all)) = job.field(&["COMPLETIONS"]).and_then(|it| it.value.split_once('/')) {
        return Some(Caption::Completed(done.parse().ok()?, all.split(' ').next()?.parse().ok()?));
    }
    Some(Caption::Completed(number(&["status.succeeded"]).unwrap_or(0), number(&["spec.completions"])?))
}

/// The schedule of a `CronJob`, and whether it is suspended.
fn more(it: &Other) -> Option<Caption> {
    if it.field(&["SUSPEND", "Suspend", "spec.suspend"]).is_some_and(|it| it.value.eq_ignore_ascii_case("true")) {
        return Some(Caption::Suspended);
    }
    it.field(&["SCHEDULE", "Schedule", "spec.schedule"]).map(|it| Caption::Verbatim(it.value.clone()))
}

/// Pods that were last reported as ready, and all that should run.
#[doc(hidden)]
pub fn ready<'a>(pods: impl Iterator<Item = &'a Pod>) -> (u32, u32) {
    pods.filter(|pod| !pod.has_finished()).fold((0, 0), |(ready, all), pod| (ready + u32::from(pod.is_well() == Some(true)), all + 1))
}

fn squares<'a>(report: &Ranked<'_>, pods: &[&'a Pod]) -> Squares<'a> {
    pods.iter().map(|pod| (&pod.id, pod_health(report, pod))).collect()
}

fn branch<'a>(
    report: &Ranked<'_>,
    namespace: Option<&str>,
    kind: &Kind,
    name: &str,
    it: &Between<'a>,
    newest: Option<&str>,
    top: Drawn,
) -> Filled<'a> {
    let id = object_ref(kind.clone(), namespace, name);
    let cells = squares(report, &it.pods);
    let mut captions = vec![Caption::Name(name.to_owned())];
    let own = if *kind == Kind::Job {
        captions.extend(it.listed.and_then(completed));
        Health::Ok
    } else {
        let (caption, health) = judge(Readiness::of(report, it.pods.iter().copied()), it.listed.and_then(ready_of));
        captions.push(caption);
        health
    };
    captions.extend(newest.map(|newest| Caption::Revision(newest == name)));
    let shown = it.pods.first().and_then(|it| pod_image(it)).or_else(|| it.listed.and_then(template_image));
    captions.extend(shown.map(|it| Caption::Verbatim(it.to_owned())));
    if captions.len() == 1 {
        captions.push(Caption::Verbatim(kind.name().to_owned()));
    }
    let worst = cells.iter().map(|it| it.1).max().unwrap_or_default();
    let mut objects = vec![id.clone()];
    objects.extend(Filled::ill(&cells));
    let is_seen = it.listed.is_some() || it.pods.iter().any(|it| it.owner.is_some());
    let presence = if is_seen { Drawn::Seen } else { top.max(Drawn::Inferred) };
    let card = Card { health: object_health(report, &id, own).max(worst), presence, objects, ..Card::new(PartId::Pod(id), captions) };
    Filled { card, cells }
}

const REVISION: &str = "metadata.annotations.deployment.kubernetes.io/revision";

/// The newest ReplicaSet, if there are several and it is known.
fn newest(report: &Ranked<'_>, draft: &Draft<'_>) -> Option<String> {
    if draft.place.kind != Some(Kind::Deployment) || draft.sets.len() < 2 {
        return None;
    }
    let mut known = Vec::new();
    for ((_, name), it) in &draft.sets {
        let revision = it.listed.and_then(|it| it.fields.get(REVISION)?.value.parse::<i64>().ok());
        let of_pods = || it.pods.iter().filter_map(|pod| pod.age_secs.as_ref()).map(|it| it.value).max();
        let age = it.listed.and_then(|it| report.cluster.age_of(it)).or_else(of_pods);
        known.push((Reverse(revision), revision.map_or(age?, |_| 0), name));
    }
    known.order();
    match known.as_slice() {
        [first, second, ..] if (first.0, first.1) != (second.0, second.1) => Some(first.2.clone()),
        _ => None,
    }
}
