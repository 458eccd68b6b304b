//! Turns a pasted cluster into a drill, for the user or for others.

use std::collections::BTreeSet;

use porthole_base::kind::Kind;
use porthole_base::strings::without_ordinal;
use porthole_model::object_ref::ObjectRef;
use porthole_model::query::workload::workload_name;
use porthole_read::ingest::link_format::named::Named;
use porthole_read::ingest::prompt::prompted;
use porthole_read::parse::fence::is_fence;
use porthole_redact::aliases::HideOptions;
use porthole_session::Session;
use porthole_session::report::Report;
use porthole_share::names::aliases;
use porthole_share::outgoing::Outgoing;
use porthole_share::quotes::Quote;

use crate::drill::Drill;

/// Replaces every category of name with pseudonyms.
const ALL: HideOptions = HideOptions { addresses: true, hosts: true, namespaces: true, registries: true };

/// A drill with the whole text of a session, for the user alone.
pub fn make(session: &Session, report: &Report) -> Drill {
    Drill { texts: outputs(session, report), cluster: report.shown, ..Drill::default() }
}

/// A drill for others, with its quotes. Names are replaced by consistent pseudonyms. `report` is the trainer's.
pub fn shared_drill(outgoing: &Outgoing, report: &Report) -> (Drill, Vec<Quote>) {
    let cause = |report: &Report| {
        let root = report.diagnosis.incidents.first().map(|it| it.root);
        root.and_then(|at| report.diagnosis.findings.get(at)).map(|it| it.rule.clone())
    };
    let hidden = |workloads: bool| {
        let mut aliases = aliases(&[report], &outgoing.quotes, ALL);
        if workloads {
            aliases.workloads(own_workloads(report));
        }
        outgoing.with_aliases(&mut aliases)
    };
    // Some faults are recognised by the workload's name. Keep those names if replacing them changes the diagnosis.
    let hidden = Some(hidden(true)).filter(|all| cause(all.report()) == cause(outgoing.report())).unwrap_or_else(|| hidden(false));
    (Drill { texts: hidden.payload().texts.clone(), cluster: report.shown, ..Drill::default() }, hidden.quotes)
}

/// The names of the user's own workloads, including those without pods. Skips known products and the `kube-*` namespaces.
fn own_workloads(report: &Report) -> Vec<String> {
    const KINDS: [Kind; 5] = [Kind::Deployment, Kind::StatefulSet, Kind::DaemonSet, Kind::CronJob, Kind::Job];
    let own = |id: &ObjectRef| id.namespace.as_deref().is_none_or(|it| !it.starts_with("kube-"));
    let mut names: Vec<String> = Vec::new();
    let mut known: BTreeSet<&str> = BTreeSet::new();
    for (cluster, _) in report.clusters() {
        for pod in cluster.pods.values().filter(|pod| own(&pod.id)) {
            let workload = workload_name(pod);
            let name = without_ordinal(workload).unwrap_or(workload);
            if pod.component.is_some() {
                known.insert(name);
            } else if names.last().is_none_or(|last| last != name) {
                names.push(name.to_owned());
            }
        }
        let without = cluster.others.keys().filter(|id| KINDS.contains(&id.kind) && own(id) && !known.contains(id.name.as_str()));
        names.extend(without.map(|id| id.name.clone()));
    }
    names
}

/// Reduces each text to its commands and their outputs.
fn outputs(session: &Session, report: &Report) -> Vec<Named> {
    let mut texts: Vec<Named> = report.sources.iter().map(|it| Named { name: it.name.clone(), text: String::new() }).collect();
    session.walk(&mut |source, number, line| {
        let (Some(of), Some(into)) = (report.sources.get(source as usize), texts.get_mut(source as usize)) else { return };
        let block = of.blocks.iter().find(|it| (it.lines.0..=it.lines.1).contains(&number));
        let output = block.is_some_and(|it| it.format != "unknown" || it.command.is_some());
        if output || line.trim().is_empty() || is_fence(line) {
            into.text.push_str(line);
        } else if let Some(it) = prompted(line) {
            // Drop the prompt, which contains a user name and a hostname.
            into.text.push_str("$ ");
            into.text.push_str(it.typed);
        } else {
            return;
        }
        into.text.push('\n');
    });
    texts.retain(|it| !it.text.trim().is_empty());
    texts
}
