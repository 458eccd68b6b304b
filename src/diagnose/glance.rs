//! What is told of an incident before anything else: who is hit, since when, and what to run next.

#[doc(hidden)]
#[expect(deprecated, reason = "the released path")]
pub use crate::compat::statements::is_cause;
use crate::diagnose::diagnosis::Diagnosis;
use crate::diagnose::finding::{Finding, Severity, Step};
use crate::diagnose::incident::Incident;
use crate::i18n::Phrase;
use crate::kind::Kind;
use crate::model::cluster::Cluster;
use crate::model::moment::{self, Grade, MomentKind};
use crate::model::object_ref::ObjectRef;
use crate::phrase;
use crate::time::{Stamp, age};

/// Objects that are named one by one.
const NAMED: usize = 2;
/// Objects of an incident whose past is looked at.
const LOOKED_AT: usize = 8;

/// Who is hit: what was counted, else what the incident is about; nothing where the text does not tell.
pub fn impact(diagnosis: &Diagnosis, incident: &Incident) -> Vec<Phrase> {
    let Some(root) = diagnosis.findings.get(incident.root).filter(|_| incident.hit.is_empty()) else { return incident.hit.clone() };
    if root.subject.kind == Kind::Cluster {
        // A message that names no object may be about anything.
        let begins = |with: &[&str]| with.iter().any(|it| root.rule.starts_with(it));
        return if begins(&["kubectl-", "scope-forbidden", "unknown-authority"]) {
            vec![phrase!("whoever runs `kubectl` with this configuration", "使用这份配置运行 `kubectl` 的人")]
        } else if begins(&["apiserver-", "etcd-", "readyz-"]) {
            vec![phrase!("everyone who works with this cluster", "使用这个集群的所有人")]
        } else {
            Vec::new()
        };
    }
    // What is missing is not hit, but whoever needs it.
    let other = |it: &&Finding| it.subject != root.subject && it.subject.kind != Kind::Cluster && !it.subject.is_stand_in();
    let effects = incident.effects.iter().filter_map(|it| diagnosis.findings.get(it.finding));
    let root = effects.filter(|it| it.severity > Severity::Info).find(other).unwrap_or(root);
    if matches!(root.subject.kind, Kind::ConfigMap | Kind::Secret | Kind::ServiceAccount) {
        let (kind, name) = (root.subject.kind.name(), root.subject.name.as_str());
        return vec![phrase!("pods that need the {kind} {name}", "需要 {kind} {name} 的 Pod", kind = kind, name = name)];
    }
    if root.subject.is_stand_in() {
        return vec![phrase!("what this text is about; its name was not copied", "这段文本所说的对象，名称没有一并复制")];
    }
    let alike: Vec<&ObjectRef> = root.objects().filter(|it| it.kind == root.subject.kind).collect();
    let names: Vec<String> = alike.iter().take(NAMED).map(|it| ObjectRef::path(it.namespace.as_deref(), &it.name)).collect();
    let (kind, names, more) = (root.subject.kind.name(), names.join(", "), alike.len().saturating_sub(NAMED));
    vec![match more {
        0 => Phrase::untranslated(format!("{kind} {names}")),
        _ => phrase!("{kind} {names} and {more} more", "{kind} {names} 等，另有 {more} 个", kind = kind, names = names, more = more),
    }]
}

/// What to run next: the commands that settle the incident, else those of what follows from it, without those that were answered.
pub fn next_steps<'a>(diagnosis: &'a Diagnosis, incident: &'a Incident, answered: &dyn Fn(&str) -> bool) -> Vec<&'a Step> {
    let open = |steps: &'a [Step]| steps.iter().filter(|it| !answered(&it.command)).collect::<Vec<_>>();
    let of_others = || incident.effects.iter().filter_map(|it| diagnosis.findings.get(it.finding)).map(|it| open(&it.next));
    Some(open(&incident.settle)).filter(|it| !it.is_empty()).or_else(|| of_others().find(|it| !it.is_empty())).unwrap_or_default()
}

/// The first sign of an incident that the text dates. It may have begun earlier. Restarts tell only of the last one, and do not count.
pub fn first_sign(cluster: &Cluster, diagnosis: &Diagnosis, incident: &Incident) -> Option<Phrase> {
    let objects = incident.findings().filter_map(|at| diagnosis.findings.get(at)).flat_map(Finding::objects).take(LOOKED_AT);
    let moments = objects.flat_map(|it| moment::moments_of(cluster, it));
    let dated = moments.filter(|it| {
        it.grade > Grade::Normal && !matches!(it.what, MomentKind::Restarted | MomentKind::Ended(..) | MomentKind::Changed(_))
    });
    let first = dated.map(|it| it.from).min()?;
    let end = moment::newest_time(cluster);
    let ago = age(end.0.saturating_sub(first.0));
    Some(if end == Stamp(0) {
        phrase!("at least {ago} before this output", "至少在这份输出之前 {ago}", ago = ago)
    } else {
        phrase!("{at} at the latest ({ago} before this output)", "最迟 {at}（这份输出之前 {ago}）", at = first.utc(), ago = ago)
    })
}
