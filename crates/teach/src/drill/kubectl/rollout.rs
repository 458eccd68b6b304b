//! `kubectl rollout status` and `kubectl rollout history`, derived from lists and descriptions.
//! Source of the messages: `rollout_status.go` and `history.go` in k8s.io/kubectl.

use porthole_base::command_line::CommandLine;
use porthole_base::kind::Kind;
use porthole_base::phrase;

use crate::drill::answer::{Answer, Line};
use crate::drill::kubectl::targets::{prefixed, targets};
use crate::drill::kubectl::{Kubectl, Namespaces};
use crate::drill::pasted::{Form, Sighting};

impl Kubectl {
    /// The answer for one workload; `None` if the outputs show too little of it.
    pub(super) fn rollout(&self, typed: &CommandLine) -> Option<Answer> {
        let (action, rest) = typed.operands.split_first()?;
        let named = targets(rest).ok()?;
        let [target] = named.as_slice() else { return None };
        let scope = self.scope(typed);
        let found = self.named(&target.kind, std::slice::from_ref(target.name.as_ref()?), scope);
        if let Some(error) = found.errors.first() {
            return Some(Answer::failed(error));
        }
        let workload = *found.all.first()?;
        match (action.as_str(), &target.kind) {
            ("status", Kind::Deployment) => self.deployment_status(workload, scope),
            ("status", Kind::DaemonSet) => self.daemon_set_status(workload),
            ("status", Kind::StatefulSet) => self.stateful_set_status(workload),
            ("history", Kind::Deployment) if typed.option("revision").is_none() => self.deployment_history(workload, scope),
            _ => None,
        }
    }

    fn deployment_status(&self, it: &Sighting, scope: Namespaces<'_>) -> Option<Answer> {
        let name = &it.name;
        if self.text_after(it, "ProgressDeadlineExceeded").is_some() {
            return Some(Answer::failed(&format!("error: deployment \"{name}\" exceeded its progress deadline")));
        }
        let (ready, desired) = self.ready_of(it)?;
        let (updated, available) = (self.number_in(it, "UP-TO-DATE")?, self.number_in(it, "AVAILABLE")?);
        let current: u32 = self.replica_sets(it, scope).into_iter().filter_map(|set| self.number_in(set, "CURRENT")).sum();
        let old = current.max(ready).saturating_sub(updated);
        let waiting = if updated < desired {
            format!("{updated} out of {desired} new replicas have been updated")
        } else if old > 0 {
            format!("{old} old replicas are pending termination")
        } else if available < updated {
            format!("{available} of {updated} updated replicas are available")
        } else {
            return Some(printed(vec![format!("deployment \"{name}\" successfully rolled out")]));
        };
        Some(printed(vec![format!("Waiting for deployment \"{name}\" rollout to finish: {waiting}...")]))
    }

    fn daemon_set_status(&self, it: &Sighting) -> Option<Answer> {
        let name = &it.name;
        let desired = self.number_in(it, "DESIRED")?;
        let (updated, available) = (self.number_in(it, "UP-TO-DATE")?, self.number_in(it, "AVAILABLE")?);
        let waiting = if updated < desired {
            format!("{updated} out of {desired} new pods have been updated")
        } else if available < desired {
            format!("{available} of {desired} updated pods are available")
        } else {
            return Some(printed(vec![format!("daemon set \"{name}\" successfully rolled out")]));
        };
        Some(printed(vec![format!("Waiting for daemon set \"{name}\" rollout to finish: {waiting}...")]))
    }

    fn stateful_set_status(&self, it: &Sighting) -> Option<Answer> {
        let (ready, desired) = self.ready_of(it)?;
        let line = if ready < desired {
            format!("Waiting for {} pods to be ready...", desired - ready)
        } else {
            format!("partitioned roll out complete: {desired} new pods have been updated...")
        };
        Some(printed(vec![line]))
    }

    /// One row for each ReplicaSet. Only its description shows the revision and the change cause.
    fn deployment_history(&self, it: &Sighting, scope: Namespaces<'_>) -> Option<Answer> {
        self.listing(&Kind::ReplicaSet, scope)?;
        let sets = self.replica_sets(it, scope);
        let revision = |of: &Sighting| self.text_after(of, "deployment.kubernetes.io/revision")?.parse::<usize>().ok();
        let row = |set: &&Sighting| Some((revision(set)?, self.text_after(set, "kubernetes.io/change-cause").unwrap_or("<none>")));
        let known: Option<Vec<(usize, &str)>> = sets.iter().map(row).collect();
        let counted = known.is_none();
        let newest = revision(it).unwrap_or_default().max(sets.len());
        let mut rows = known.unwrap_or_else(|| (0..sets.len()).map(|back| (newest - back, "?")).collect());
        if rows.is_empty() {
            return None;
        }
        rows.sort_unstable();
        let mut lines = vec![format!("{} ", prefixed(&it.kind, &it.name)), "REVISION  CHANGE-CAUSE".to_owned()];
        lines.extend(rows.iter().map(|(number, cause)| format!("{number:<10}{cause}")));
        let mut answer = printed(lines);
        if counted {
            answer.note = phrase!(
                "Inferred from the ReplicaSets, so the actual revision numbers may differ. `kubectl get rs -o wide` shows their images.",
                "按 ReplicaSet 的数量推算，实际的修订号可能不同。`kubectl get rs -o wide` 可以查看各自的镜像。",
            );
        }
        Some(answer)
    }

    /// The `ReplicaSets` of a Deployment, which are named after it with a hash.
    fn replica_sets(&self, of: &Sighting, scope: Namespaces<'_>) -> Vec<&Sighting> {
        let mut sets = self.list(&Kind::ReplicaSet, scope).all;
        sets.retain(|set| set.name.rsplit_once('-').is_some_and(|(owner, _)| owner == of.name));
        sets
    }

    /// The two numbers of the READY column.
    fn ready_of(&self, it: &Sighting) -> Option<(u32, u32)> {
        let cell = self.cell(it, "READY")?;
        let (ready, desired) = cell.split_once('/')?;
        Some((ready.parse().ok()?, desired.parse().ok()?))
    }

    fn number_in(&self, it: &Sighting, column: &str) -> Option<u32> {
        self.cell(it, column)?.parse().ok()
    }

    /// The rest of the first line that contains `key` in the object's description or YAML.
    fn text_after(&self, it: &Sighting, key: &str) -> Option<&str> {
        let id = self.id(it);
        let at = self.sightings(&id).find(|seen| matches!(seen.form, Form::Described | Form::Object))?.at;
        (at.from..=at.to).find_map(|line| {
            Some(self.line(at.text, line).split_once(key).filter(|(_, rest)| !rest.starts_with('-'))?.1.trim_matches([' ', ':', '"', ',']))
        })
    }
}

fn printed(lines: Vec<String>) -> Answer {
    Answer { lines: lines.into_iter().map(|text| Line { text, at: None }).collect(), ..Answer::default() }
}
