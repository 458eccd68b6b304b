//! The runs of a `CronJob` do not finish: they pile up, or one of them blocks all later ones.

use std::collections::BTreeMap;

use porthole_base::span::Span;
use porthole_base::time::{age, parse_age};
use porthole_model::identity::{WorkloadId, scheduled_run};
use porthole_model::query::pods::{pod_line, pod_status};
use porthole_model::workload::Outcome;

use crate::prelude::*;
use crate::texts::rules_cron_runs_pile_up as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "kubectl get cronjobs,jobs",
    depth: Depth::State,
    site: &[Site::Controllers],
    check: |input| runs(input).iter().filter_map(|(id, runs)| finding(input, id, runs)).collect(),
    ..Rule::DEFAULT
};

/// Two runs overlap whenever one takes a little longer than the interval.
const MIN_RUNS: u64 = 3;
/// A run that blocks the next ones for less than this may just be slow.
const MIN_BLOCKED_SECS: i64 = 3_600;

/// The runs of a `CronJob` that the text shows.
#[derive(Default)]
struct Runs<'a> {
    /// The unfinished Jobs by the minute of their schedule: name and line.
    active: BTreeMap<u64, (&'a str, Span)>,
    /// Their pods.
    pods: Vec<ObjectRef>,
    /// Seconds since the oldest of them began.
    oldest_secs: Option<i64>,
    /// The longest time that a completed run took.
    longest_secs: Option<i64>,
}

fn runs(cluster: &Cluster) -> BTreeMap<ObjectRef, Runs<'_>> {
    let mut all: BTreeMap<ObjectRef, Runs<'_>> = cluster.others_of(&Kind::CronJob).map(|it| (it.id.clone(), Runs::default())).collect();
    let cron_job = |of: &ObjectRef, name: &str| ObjectRef { kind: Kind::CronJob, namespace: of.namespace.clone(), name: name.to_owned() };
    for job in cluster.others_of(&Kind::Job) {
        let Some((name, minute)) = scheduled_run(&job.id.name) else { continue };
        let runs = all.entry(cron_job(&job.id, name)).or_default();
        let is_suspended = job.text_at("status.phase") == "Suspended" || job.text_at("spec.suspend") == "true";
        match job.outcome() {
            Some(Outcome::Complete) => runs.longest_secs = runs.longest_secs.max(parse_age(job.text_at("summary.duration"))),
            None if !is_suspended => {
                runs.active.insert(minute, (job.id.name.as_str(), job.sightings.first().copied().unwrap_or_default()));
                runs.oldest_secs = runs.oldest_secs.max(cluster.age_of(job));
            }
            _ => {}
        }
    }
    // Few pods belong to a CronJob, and the first byte that is no digit rules out the others.
    let has_minute = |pod: &&Pod| pod.id.name.bytes().rev().skip_while(|it| *it != b'-').skip(1).take(7).all(|it| it.is_ascii_digit());
    let may_be_of_job = |pod: &&Pod| pod.owner.as_ref().is_none_or(|owner| owner.value.kind == Kind::Job);
    for pod in cluster.pods.values().filter(has_minute).filter(may_be_of_job) {
        let Some((job, _)) = pod.id.name.rsplit_once('-') else { continue };
        let Some((name, minute)) = scheduled_run(job).filter(|_| WorkloadId::of(&pod.id).name() != pod.id.name) else { continue };
        let runs = all.entry(cron_job(&pod.id, name)).or_default();
        if !pod.has_ended() && !pod.is_over() && !pod_status(pod).is_empty() {
            runs.active.entry(minute).or_insert_with(|| (job, pod_line(pod)));
            runs.pods.push(pod.id.clone());
            runs.oldest_secs = runs.oldest_secs.max(pod.printed_age_secs());
        } else if pod.is_well() == Some(false) && !runs.pods.iter().any(|id| id.name.starts_with(job)) {
            // Old tables show a failed Job like a running one.
            runs.active.remove(&minute);
        }
    }
    all
}

/// The number of active Jobs that a `CronJob` reports, and its line.
fn active(cron: &Other) -> Option<(u64, Span)> {
    if let Some(cell) = cron.column("status.active") {
        return Some((cell.value.parse().ok()?, cell.span));
    }
    if let Some(line) = cron.label("status.active") {
        return Some((line.value.split(", ").filter(|it| *it != "<none>").count() as u64, line.span));
    }
    let names = || cron.below("status.active").filter(|(path, _)| path.rsplit('.').next() == Some("name"));
    Some((names().count() as u64, names().next()?.1.span))
}

/// The seconds between two runs, for schedules that repeat at least daily.
fn interval_secs(schedule: &str) -> Option<i64> {
    let step = |field: &str| if field == "*" { Some(1) } else { field.strip_prefix("*/")?.parse::<i64>().ok().filter(|it| *it < 60) };
    match schedule.split_whitespace().collect::<Vec<_>>().as_slice() {
        ["@hourly"] => Some(3_600),
        ["@daily" | "@midnight"] => Some(86_400),
        [minute, "*", "*", "*", "*"] => Some(step(minute).unwrap_or(60) * 60),
        [_, hour, "*", "*", "*"] => Some(step(hour).unwrap_or(24) * 3_600),
        _ => None,
    }
}

/// For how long an active run has kept later ones from starting, as it does with `concurrencyPolicy: Forbid`.
fn blocked_secs(cron: &Other) -> Option<i64> {
    let since = parse_age(&cron.column("status.lastScheduleTime")?.value).filter(|_| cron.text_at("spec.suspend") == "False")?;
    let interval = interval_secs(cron.text_at("spec.schedule"))?;
    (since >= MIN_BLOCKED_SECS && since > interval * 3).then_some(since)
}

fn finding(cluster: &Cluster, id: &ObjectRef, runs: &Runs<'_>) -> Option<Candidate> {
    let cron = cluster.others.get(id);
    let oldest = runs.active.values().next();
    let (count, line) = cron.and_then(active).or_else(|| Some((runs.active.len() as u64, oldest?.1)))?;
    let blocked = cron.and_then(blocked_secs).filter(|_| count > 0);
    let is_usual = runs.longest_secs.zip(runs.oldest_secs).is_some_and(|(longest, oldest)| oldest <= longest + longest / 4);
    if is_usual || count < MIN_RUNS && blocked.is_none() {
        return None;
    }
    let (name, of) = (id.name.as_str(), namespace_flag(id));
    let (title, why) = match blocked.filter(|_| count < MIN_RUNS) {
        Some(secs) => (say!(cronjob_not_started, name, time = age(secs)), say!(why_concurrencypolicy_forbid)),
        None => (say!(cronjob_active_runs, name, count), say!(why_each_run)),
    };
    let mut evidence = Proof::new(line, say!(note_still_active));
    let mut next = vec![command!("kubectl get jobs,pods{of}", of).suggest(say!(shows))];
    if let Some((job, span)) = oldest {
        evidence = evidence.and(*span, say!(note_oldest_active));
        let log = say!(where_oldest_run);
        next.insert(0, command!("kubectl logs{of} job/{job} --all-containers --tail=50", of, job).suggest(log));
    }
    Some(Candidate::warning(title).likely().about(id).also(runs.pods.clone()).why(why).fix(say!(fix)).steps(next).proof(evidence))
}
