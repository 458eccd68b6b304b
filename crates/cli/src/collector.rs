//! Collects from a live cluster: lists its objects, diagnoses them, and fetches the logs and descriptions that the diagnosis suggests.

mod client;
pub(crate) mod flags;
mod kubectl;
mod other_kinds;
mod process;

use std::collections::BTreeSet;

use porthole_base::i18n::Phrase;
use porthole_base::phrase;
use porthole_base::strings::is_name;
use porthole_session::collect::chain::relatives;
use porthole_session::collect::follow_up::follow_ups;
use porthole_session::collect::logs::{
    MAX_SAMPLED_WORKLOADS, agent_logs, controller_logs, has_routes, lines_about_routes, longer_logs, unread_logs,
};
use porthole_session::collect::query::{Namespaces, Query};
use porthole_session::collect::resources::Resource;
use porthole_session::collect::table::table_of;
use porthole_session::collect::transcript::{Transcript, command_line};
use porthole_session::report::Report;

use self::kubectl::{Kubectl, Outcome, Stop};
use crate::analysis::{analyze, empty_session};
use crate::options::Options;

/// New logs can point to another workload, whose logs are then fetched too.
const FOLLOW_UP_ROUNDS: usize = 4;
/// The round that reads the logs that no incident has asked for.
const SAMPLING_ROUND: usize = 1;
/// The most logs and descriptions in one round.
const MAX_FOLLOW_UPS: usize = 30;
/// The most requests for related custom resources in one round.
const MAX_RELATIVES: usize = 15;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Ending {
    /// Everything was collected that the user may read.
    Complete,
    Incomplete,
    Interrupted,
}

/// Fails only if kubectl cannot be started.
pub(crate) fn collect(options: &Options) -> Result<(Transcript, Ending), Phrase> {
    let mut kubectl = Kubectl::new(options)?;
    let is_complete = gather(&mut kubectl, options)?;
    if let Some(message) = kubectl.stop_message() {
        kubectl.notice(&message);
    }
    let ending = match kubectl.stop {
        Some(Stop::Interrupted) => Ending::Interrupted,
        None if is_complete && !kubectl.has_gaps => Ending::Complete,
        _ => Ending::Incomplete,
    };
    Ok((kubectl.transcript, ending))
}

/// Returns whether the pods were listed, and every other list succeeded or was forbidden.
fn gather(kubectl: &mut Kubectl<'_>, options: &Options) -> Result<bool, Phrase> {
    // The total is an estimate until the cluster's resources are known.
    kubectl.expect(Resource::wanted("").len() + 5);
    let context = kubectl.run_one(Query::Context)?.text();
    let (own, context) = context.split_once(' ').unwrap_or_default();
    let own = Some(own).filter(|it| is_name(it) && *it != "default").map(str::to_owned);
    let mut namespaces =
        options.namespace.clone().or(own.clone()).filter(|_| !options.all_namespaces).map_or(Namespaces::All, Namespaces::One);
    kubectl.notice(&announcement(context, &namespaces));
    kubectl.client.pin_context(context.trim(), options);

    let problem = match kubectl.run_one(Query::Version)? {
        Outcome::Succeeded(_) | Outcome::Forbidden => None,
        Outcome::Stopped if kubectl.stop.is_some() => return Ok(false),
        Outcome::Stopped => Some(phrase!("the API server is not responding", "API Server 没有响应")),
        Outcome::Failed(_) => Some(phrase!("kubectl cannot use the API server", "kubectl 无法使用 API Server")),
    };
    if let Some(problem) = problem {
        kubectl.notice(&phrase!("{problem}, so no objects were collected", "{problem}，未收集到任何对象", problem = problem));
        return Ok(false);
    }
    // While etcd hangs, this still answers. After the lists have timed out, the kubelet may have restarted the API server.
    if matches!(kubectl.run_one(Query::Readiness)?, Outcome::Failed(_)) {
        kubectl.expect_hangs();
    }
    let mut pods = list_pods(kubectl, &namespaces)?;
    if pods == Outcome::Forbidden && namespaces == Namespaces::All {
        kubectl.notice(&phrase!(
            "listing pods in all namespaces is forbidden; trying the context's namespace instead",
            "无权列出所有命名空间的 Pod；改为收集上下文的命名空间"
        ));
        namespaces = own.map_or(Namespaces::Default, Namespaces::One);
        pods = list_pods(kubectl, &namespaces)?;
    }
    let served = kubectl.run_one(Query::ApiResources)?.text();
    let resources = Resource::wanted(&served);
    let others: Vec<&Resource> = resources.iter().filter(|it| **it != Resource::pods()).collect();
    let mut queries: Vec<Query> = others.iter().map(|it| Query::List((*it).clone(), namespaces.clone())).collect();
    // It reads the Services of kube-system.
    queries.extend((namespaces == Namespaces::All).then_some(Query::ClusterInfo));
    kubectl.expect(queries.len());
    let outcomes = list(kubectl, &queries)?;
    let lists: Vec<(&Resource, Outcome)> = others.into_iter().zip(outcomes).collect();

    if kubectl.stop.is_none() {
        other_kinds::list_states(kubectl, &served, &namespaces)?;
    }
    follow_up(kubectl, &served, &namespaces, options)?;
    if namespaces != Namespaces::All && kubectl.stop.is_none() {
        follow_routes(kubectl, options)?;
    }
    let forbidden: Vec<&str> = lists.iter().filter(|(_, it)| *it == Outcome::Forbidden).map(|(resource, _)| resource.name()).collect();
    if pods == Outcome::Forbidden {
        kubectl.notice(&phrase!(
            "listing pods is forbidden; choose a namespace that you may read with -n",
            "无权列出 Pod；请用 -n 选择有权读取的命名空间"
        ));
    } else if !forbidden.is_empty() {
        kubectl.notice(&phrase!("forbidden, so not shown: {kinds}", "无权列出，因此未显示：{kinds}", kinds = forbidden.join(", ")));
    }
    let is_answered = |it: &Outcome| matches!(it, Outcome::Succeeded(_) | Outcome::Forbidden);
    Ok(matches!(pods, Outcome::Succeeded(_)) && lists.iter().all(|(_, it)| is_answered(it)))
}

fn list_pods(kubectl: &mut Kubectl<'_>, namespaces: &Namespaces) -> Result<Outcome, Phrase> {
    Ok(list(kubectl, &[Query::List(Resource::pods(), namespaces.clone())])?.pop().unwrap_or(Outcome::Stopped))
}

/// Runs the queries, and then requests a table for each list that has timed out.
fn list(kubectl: &mut Kubectl<'_>, queries: &[Query]) -> Result<Vec<Outcome>, Phrase> {
    let outcomes = kubectl.run(queries)?;
    if kubectl.stop.is_none() {
        let stopped = queries.iter().zip(&outcomes).filter(|(_, it)| **it == Outcome::Stopped);
        kubectl.run(&stopped.filter_map(|(query, _)| table_of(query)).collect::<Vec<_>>())?;
    }
    Ok(outcomes)
}

/// Fetches what the incidents suggest, then the logs of the other workloads, and then what those suggest. Each round also follows
/// the chains of custom resources by one link.
fn follow_up(kubectl: &mut Kubectl<'_>, served: &str, namespaces: &Namespaces, options: &Options) -> Result<(), Phrase> {
    let resources = Resource::wanted(served);
    let (mut fetched, mut unknown_kinds) = (BTreeSet::new(), BTreeSet::new());
    for round in 0..FOLLOW_UP_ROUNDS {
        if kubectl.stop.is_some() {
            break;
        }
        let report = diagnose(kubectl.transcript.bytes().to_vec(), options);
        let (wanted, limit) = match round {
            SAMPLING_ROUND => (sample(kubectl, unread_logs(&report.cluster)), usize::MAX),
            _ => {
                let suggested = follow_ups(&report.diagnosis, &resources, namespaces);
                ([suggested, agent_logs(&report.cluster, &report.diagnosis), longer_logs(&report.cluster)].concat(), MAX_FOLLOW_UPS)
            }
        };
        let mut queries: Vec<Query> = wanted.into_iter().filter(|it| fetched.insert(it.clone())).take(limit).collect();
        let chain = relatives(&report.cluster, &report.diagnosis, served, namespaces);
        queries.extend(chain.queries.into_iter().filter(|query| fetched.insert(query.clone())).take(MAX_RELATIVES));
        for kind in chain.unknown_kinds.into_iter().take(MAX_RELATIVES).filter(|kind| unknown_kinds.insert(kind.clone())) {
            kubectl.transcript.add_gap(&command_line(["get", &kind]), "the cluster does not serve this kind");
        }
        if queries.is_empty() && round > SAMPLING_ROUND {
            break;
        }
        kubectl.expect(queries.len());
        kubectl.run(&queries)?;
    }
    Ok(())
}

/// Adds what the ingress controllers in other namespaces have logged about the collected routes.
fn follow_routes(kubectl: &mut Kubectl<'_>, options: &Options) -> Result<(), Phrase> {
    let collected = diagnose(kubectl.transcript.bytes().to_vec(), options).cluster;
    if !has_routes(&collected) {
        return Ok(());
    }
    let table = kubectl.peek(table_of(&Query::List(Resource::pods(), Namespaces::All)).as_slice())?.concat();
    let queries = controller_logs(&diagnose(table.into_bytes(), options).cluster, &collected);
    for (query, log) in queries.iter().zip(kubectl.peek(&queries)?) {
        // A colour code can come directly before the name of a route.
        let lines = lines_about_routes(&collected, &anstream::adapter::strip_str(&log).to_string());
        if !lines.is_empty() {
            kubectl.transcript.add(&kubectl.client.line(query), lines.as_bytes(), b"");
        }
    }
    Ok(())
}

fn diagnose(text: Vec<u8>, options: &Options) -> Report {
    let mut session = empty_session(options);
    session.dismiss(options.dismissals.clone());
    session.add("collection", text);
    analyze(&mut session)
}

/// The logs of as many workloads as the limit allows.
fn sample(kubectl: &Kubectl<'_>, workloads: Vec<Vec<Query>>) -> Vec<Query> {
    if workloads.len() > MAX_SAMPLED_WORKLOADS {
        kubectl.notice(&phrase!(
            "reading the logs of {n} of {total} workloads; choose a namespace with -n to read others",
            "读取 {total} 个工作负载中 {n} 个的日志；如需读取其他日志，请用 -n 选择命名空间",
            n = MAX_SAMPLED_WORKLOADS,
            total = workloads.len()
        ));
    }
    workloads.into_iter().take(MAX_SAMPLED_WORKLOADS).flatten().collect()
}

fn announcement(context: &str, namespaces: &Namespaces) -> Phrase {
    let what = match namespaces {
        Namespaces::One(name) => phrase!("namespace {name} (use -A for all)", "命名空间 {name}（用 -A 收集全部）", name = name),
        Namespaces::All | Namespaces::Default => phrase!("all namespaces", "所有命名空间"),
    };
    if context.is_empty() {
        return phrase!("collecting {what}", "正在收集{what}", what = what);
    }
    phrase!("context {context}: collecting {what}", "上下文 {context}：正在收集{what}", what = what, context = context)
}
