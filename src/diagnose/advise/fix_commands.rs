//! Adds the exact command to a fix where the text gives its values, and says where the change belongs if a tool manages the object.

use crate::diagnose::advise::rollback::rollback;
use crate::diagnose::candidate::FixCommands;
use crate::diagnose::edit::patch::target;
use crate::diagnose::prelude::*;
use crate::diagnose::texts::advise_fix_commands as texts;

/// The labels and annotations with which tools mark their objects. Flux comes first, because it also installs Helm charts.
/// Sources: fluxcd.io, "Kustomization" and `HelmRelease`; argo-cd.readthedocs.io, "Resource Tracking"; helm/helm, `pkg/action/validate.go`.
const MANAGERS: [(&str, &str); 5] = [
    ("helm.toolkit.fluxcd.io/name", "Flux"),
    ("kustomize.toolkit.fluxcd.io/name", "Flux"),
    ("argocd.argoproj.io/tracking-id", "Argo CD"),
    ("argocd.argoproj.io/instance", "Argo CD"),
    ("meta.helm.sh/release-name", "Helm"),
];

/// `root` is the root cause of an incident. An effect needs no change of its own.
pub(super) fn add(input: &Input<'_>, root: &mut Candidate) {
    let is_safe = |it: &FixCommands| it.commands.iter().all(Command::is_safe_to_suggest);
    let is_sure = root.confidence > Confidence::Possible;
    let own = root.fix_commands.clone().or_else(|| of_edits(input, root).filter(|_| is_sure)).filter(is_safe);
    let with_sentence = own.map(|it| {
        let sentence = match it.commands.as_slice() {
            [] => Wording::Empty,
            [command] => say!(run, command),
            [command, then, ..] => say!(run_both, command, then),
        };
        (it.object, sentence)
    });
    let Some((object, sentence)) = with_sentence.or_else(|| rollback(input, root).filter(|_| is_sure)) else { return };
    let source =
        input.graph.spec(&object).and_then(manager).map(|tool| say!(change_source, tool, kind = object.kind.name(), name = object.name));
    for sentence in [sentence].into_iter().chain(source).filter(|it| !it.is_empty()) {
        root.fix = root.fix.then(&sentence);
    }
}

fn manager(spec: &Spec) -> Option<&'static str> {
    let has = |key: &str| spec.annotation(key).or_else(|| spec.labels()?.get(key)).is_some();
    MANAGERS.iter().find(|(key, _)| has(key)).map(|(_, tool)| *tool)
}

/// The only edit of a candidate as a command. It is to one of its objects, or to a ConfigMap that its workload reads.
fn of_edits(input: &Input<'_>, candidate: &Candidate) -> Option<FixCommands> {
    let (graph, [edit]) = (&input.graph, candidate.evidence.edits()) else { return None };
    let workload = graph.workload_of(input, &candidate.subject);
    let configuration = workload
        .into_iter()
        .flat_map(|it| graph.links_from(&it.id))
        .flat_map(|it| it.targets.iter())
        .filter(|it| it.kind == Kind::ConfigMap);
    let mut holders = candidate.objects().chain(configuration).filter_map(|id| graph.spec(id)).chain(workload);
    let (holder, command) = holders.find_map(|spec| Some((spec, edit.command(spec)?)))?;
    let mut commands = vec![command];
    if holder.id.kind == Kind::ConfigMap {
        // Variables are read when a container starts.
        let reader = workload.filter(|it| matches!(it.id.kind, Kind::Deployment | Kind::DaemonSet))?;
        commands.push(command!("kubectl rollout restart {target}{of}", target = target(reader), of = namespace_flag(&reader.id)));
    }
    Some(FixCommands { object: holder.id.clone(), commands })
}
