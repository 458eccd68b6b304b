//! The order of events in a table of pods, from AGE and RESTARTS.

use porthole_base::i18n::Phrase;
use porthole_base::kind::Kind;
use porthole_base::order::SharedSort;
use porthole_base::phrase;
use porthole_model::cluster::Cluster;
use porthole_model::pod::Pod;

use crate::result::diagnosis::Diagnosis;
use crate::result::finding::Finding;
use crate::result::incident::Incident;
use crate::views::moments::{KeyMoment, STILL_FAILING, Stage, When};

/// Pods that are this many times older than a failing one were there before it.
const MIN_AGE_RATIO: i64 = 5;
/// While an application is being installed, the ages of its pods differ by minutes.
const MIN_GAP_SECS: i64 = 1_800;
/// A large incident is dated by its first pods, and a large namespace by its first.
const MAX_PODS: usize = 200;

/// Empty unless the failing pods are much younger than the others. `alike` are the causes that are drawn with that of the incident.
pub fn moments(cluster: &Cluster, diagnosis: &Diagnosis, incident: &Incident, alike: &[&Finding]) -> Vec<KeyMoment> {
    let findings = incident.findings().filter_map(|at| diagnosis.findings.get(at)).chain(alike.iter().copied());
    let named = findings.flat_map(|finding| finding.objects()).filter(|id| id.kind == Kind::Pod).take(MAX_PODS);
    let mut failing: Vec<&Pod> = named.filter_map(|id| cluster.pods.get(id)).filter(|pod| pod.is_well() != Some(true)).collect();
    failing.order_by_key(|pod| (pod.printed_age_secs(), &pod.id));
    failing.dedup_by_key(|pod| &pod.id);
    let Some((youngest, age)) = failing.first().and_then(|pod| Some((*pod, pod.printed_age_secs()?))) else { return Vec::new() };
    // After a further paste, the ages count from different times. The ages of victims do not date a cause that is missing.
    let is_missing = diagnosis
        .findings
        .get(incident.root)
        .is_some_and(|root| root.subject.kind == Kind::Pod && !cluster.pods.contains_key(&root.subject));
    if !cluster.history.earlier.is_empty() || is_missing {
        return Vec::new();
    }
    let neighbours = cluster.pods_starting(youngest.id.namespace.as_deref(), "").take(MAX_PODS);
    let is_older = |older: &i64| *older >= age.saturating_mul(MIN_AGE_RATIO) && older - age >= MIN_GAP_SECS;
    let older = neighbours.filter(|pod| !pod.is_over() && pod.is_ready() == Some(true)).filter_map(Pod::printed_age_secs).filter(is_older);
    let Some(before) = older.min() else { return Vec::new() };
    let is_old = |pod: &Pod| pod.printed_age_secs().is_some_and(|own| is_older(&own));
    // A new pod does not date a fault that it shares with an old one, nor the crashes of an old cause.
    let of_cause =
        || diagnosis.findings.get(incident.root).into_iter().chain(alike.iter().copied()).flat_map(Finding::objects).take(MAX_PODS);
    let is_of_cause = of_cause().any(|id| *id == youngest.id);
    let is_undated = |pod: &Pod| is_old(pod) && (pod.state().is_crashing() || is_of_cause && pod.state() == youngest.state());
    if of_cause().filter_map(|id| cluster.pods.get(id)).any(is_undated) {
        return Vec::new();
    }

    let new: Vec<&&Pod> = failing.iter().filter(|pod| !is_old(pod)).collect();
    let created = if new.len() > 1 {
        phrase!("Failing pods created", "故障 Pod 创建")
    } else {
        phrase!("Failing pod created", "故障 Pod 创建")
    };
    let at = |secs: i64, stage: Stage, label: Phrase| KeyMoment { when: When::SecondsAgo(secs), stage, label };
    let oldest_new = new.iter().filter_map(|pod| pod.printed_age_secs()).max().unwrap_or(age);
    let mut moments =
        vec![at(before, Stage::Before, phrase!("Older pods created", "较早的 Pod 创建")), at(oldest_new, Stage::Change, created)];
    let last_restart = failing.iter().filter_map(|pod| pod.restarts.as_ref()?.value.last_ago_secs).min();
    moments.extend(
        last_restart
            .filter(|secs| (1..oldest_new).contains(secs))
            .map(|secs| at(secs, Stage::LastCrash, phrase!("Last restart", "最近一次重启"))),
    );
    moments.push(at(0, Stage::StillFailing, STILL_FAILING.phrase()));
    moments
}
