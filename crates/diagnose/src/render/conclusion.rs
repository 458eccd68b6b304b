//! Completes the answers, once the incidents and their findings are final: the headline, its label, the impact and the effects.

use std::collections::BTreeSet;

use porthole_base::i18n::Phrase;
use porthole_base::kind::Kind;
use porthole_base::phrase;
use porthole_catalogue::schema::Tag;
use porthole_model::identity::{Basis, WorkloadId};

use crate::result::answer::{Answer, EffectStep, Label};
use crate::result::diagnosis::Diagnosis;
use crate::result::finding::{Confidence, Finding, Role, Severity, Specificity};
use crate::result::incident::{Effect, Incident};
use crate::views::chain_steps::effect_groups;

pub(super) fn complete_answers(diagnosis: &mut Diagnosis) {
    let causes: BTreeSet<usize> = diagnosis.causes.iter().copied().collect();
    for at in 0..diagnosis.incidents.len() {
        let Some(mut answer) = diagnosis.incidents.get_mut(at).map(|incident| std::mem::take(&mut incident.answer)) else { continue };
        complete(diagnosis, at, &causes, &mut answer);
        if let Some(incident) = diagnosis.incidents.get_mut(at) {
            incident.answer = answer;
        }
    }
}

fn complete(diagnosis: &Diagnosis, at: usize, causes: &BTreeSet<usize>, answer: &mut Answer) {
    let Some(incident) = diagnosis.incidents.get(at) else { return };
    let Some(root) = diagnosis.findings.get(incident.root) else { return };
    answer.headline = incident.headline.clone();
    answer.label = label(diagnosis, incident, root);
    let has_several_causes = root.role == Role::Root(Specificity::General) && answer.fix.open_causes() > 1;
    answer.lacks_cause = !causes.contains(&incident.root) || incident.confidence == Confidence::Possible || has_several_causes;
    answer.risk = incident.at_risk.first().cloned();
    answer.impact = impact(diagnosis, incident);
    answer.short_impact = answer.impact.first().filter(|impact| !root.says_impact(impact)).cloned();
    let said_by_impact = answer.short_impact.as_ref().and_then(|impact| said_by(diagnosis, incident, impact));
    let has_impact = answer.short_impact.is_some();
    answer.effects = effect_groups(diagnosis, at).map(|group| effect_step(diagnosis, group, said_by_impact, has_impact)).collect();
}

fn label(diagnosis: &Diagnosis, incident: &Incident, root: &Finding) -> Label {
    if incident.findings().filter_map(|at| diagnosis.findings.get(at)).any(Finding::is_possible_effect) {
        Label::PossibleCommonCause
    } else if !root.names_no_cause() {
        Label::Confidence(incident.confidence)
    } else if root.evidence.iter().any(|line| line.span.is_end_of_log()) {
        Label::CauseNotRecognised
    } else {
        Label::CauseNotShown
    }
}

/// Who loses what: the computed impact, or else the workloads that fail because of the incident. Empty if the text does not show it.
fn impact(diagnosis: &Diagnosis, incident: &Incident) -> Vec<Phrase> {
    let Some(root) = diagnosis.findings.get(incident.root).filter(|_| incident.hit.is_empty()) else { return incident.hit.clone() };
    if root.subject.kind == Kind::Cluster && root.has_tag(Tag::BlocksKubectl) {
        return vec![phrase!("Every `kubectl` command with this configuration fails.", "使用这份配置的 `kubectl` 命令都会失败。")];
    }
    if root.subject.kind == Kind::Cluster && root.has_tag(Tag::BlocksApi) {
        return vec![phrase!(
            "Nobody can read or change objects through this API server.",
            "所有人都无法通过这个 API Server 读取或修改对象。"
        )];
    }
    let effects = incident.effects.iter().filter(|it| !it.has_ready_replica).filter_map(|it| diagnosis.findings.get(it.finding));
    let pods = effects
        .filter(|it| it.severity > Severity::Info)
        .map(|it| &it.subject)
        .filter(|it| it.kind == Kind::Pod && !it.is_stand_in() && !WorkloadId::of(it).is_same(WorkloadId::of(&root.subject)));
    let names: Vec<&str> = pods.map(|it| it.workload().1).collect::<BTreeSet<_>>().into_iter().collect();
    vec![match names.as_slice() {
        [] => return Vec::new(),
        [one] => phrase!("{one} fails as a result.", "{one} 因此出现故障。", one = one),
        [one, other] => phrase!("{one} and {other} fail as a result.", "{one} 和 {other} 因此出现故障。", one = one, other = other),
        [one, other, ..] => phrase!(
            "{n} workloads fail as a result, among them {one} and {other}.",
            "{one}、{other} 等 {n} 个工作负载因此出现故障。",
            n = names.len(),
            one = one,
            other = other
        ),
    }]
}

/// The effect that counts the same requests as the impact, or else reports the failed call of the caller that the impact names.
fn said_by(diagnosis: &Diagnosis, incident: &Incident, impact: &Phrase) -> Option<usize> {
    let find = |test: &dyn Fn(&Finding) -> bool| incident.findings().skip(1).find(|at| diagnosis.findings.get(*at).is_some_and(test));
    let caller = incident.affected_caller.as_ref().map(WorkloadId::of);
    let is_of_caller = |effect: &Finding| effect.is_relay && caller.is_some_and(|caller| caller.is_same(WorkloadId::of(&effect.subject)));
    find(&|effect| effect.says_impact(impact)).or_else(|| find(&is_of_caller))
}

fn effect_step(diagnosis: &Diagnosis, group: &[Effect], said_by_impact: Option<usize>, has_impact: bool) -> EffectStep {
    let finding = group.iter().map(|effect| effect.finding).find(|at| Some(*at) != said_by_impact);
    let shown = finding.and_then(|at| diagnosis.findings.get(at));
    let mut members = group.iter().filter_map(|effect| diagnosis.findings.get(effect.finding));
    let basis = if shown.is_some_and(Finding::is_possible_effect) {
        Basis::Usual
    } else if members.all(|member| member.role == Role::Effect(Basis::Proved)) {
        Basis::Proved
    } else {
        Basis::Guessed
    };
    let adds_to_impact =
        shown.is_some_and(|effect| effect.reported.is_some() || (effect.severity > Severity::Info && !(effect.is_relay && has_impact)));
    EffectStep { finding, count: group.len(), basis, adds_to_impact }
}
