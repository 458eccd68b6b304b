//! Wanted and existing pods of a workload, and the result of a Job.

use porthole_base::span::Span;

use crate::cluster::Other;

/// The number of pods of a workload.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Replicas {
    /// Wanted.
    pub wanted: u64,
    /// Ready or available; if the text only shows how many run, those.
    pub ready: u64,
    /// Updated to the newest version, if known.
    pub updated: Option<u64>,
    /// Created, whether ready or not, if known.
    pub created: Option<u64>,
    pub span: Span,
}

/// The result of a Job.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Outcome<'a> {
    Complete,
    /// It failed: the controller's reason, empty if unknown, and the line.
    Failed(&'a str, Span),
}

impl Other {
    /// The pods of a Deployment, StatefulSet, DaemonSet or ReplicaSet.
    pub fn replicas(&self) -> Option<Replicas> {
        let number = |paths: &[&str]| paths.iter().find_map(|path| self.number_at(path));
        let updated = number(&["status.updatedReplicas", "status.updatedNumberScheduled"]);
        let created = number(&["status.replicas", "status.currentNumberScheduled"]);
        if let Some(cell) = self.column("summary.replicas")
            && let Some((ready, wanted)) = cell.value.split_once('/')
        {
            return Some(Replicas { wanted: wanted.parse().ok()?, ready: ready.parse().ok()?, updated, created, span: cell.span });
        }
        if let Some(line) = self.label("summary.replicas") {
            // `4 desired | 2 updated | 5 total | 3 available | 2 unavailable`, `3 desired | 3 total`, `1 current / 3 desired`
            let part =
                |word: &str| line.value.split(['|', '/']).find_map(|part| part.trim().strip_suffix(word)?.trim_end().parse::<u64>().ok());
            let ready = part(" available").or_else(|| self.number_at("summary.pods"))?;
            let created = part(" total").or_else(|| part(" current"));
            return Some(Replicas { wanted: part(" desired")?, ready, updated: part(" updated"), created, span: line.span });
        }
        let path = ["status.desiredNumberScheduled", "spec.replicas"].into_iter().find(|path| self.at(path).is_some())?;
        let (span, wanted) = (self.at(path)?.span, self.number_at(path)?);
        let ready = number(&["status.numberReady", "status.numberAvailable", "status.availableReplicas", "status.readyReplicas"]);
        // The API omits the field if no replica is ready.
        let none = wanted == 0 || number(&["status.observedGeneration", "status.unavailableReplicas"]).is_some();
        Some(Replicas { wanted, ready: ready.or_else(|| none.then_some(0))?, updated, created, span })
    }

    /// The result of a Job; `None` if it is still running or the result is unknown.
    pub fn outcome(&self) -> Option<Outcome<'_>> {
        let is = |kind: &str| self.condition(kind).filter(|it| it.status == "True");
        let status = self.column("status.phase");
        // `0 Active (0 Ready) / 0 Succeeded / 7 Failed`
        let pods = self.at("summary.pods");
        let part = |word: &str| pods?.value.split(" / ").find(|part| part.contains(word))?.split(' ').next()?.parse::<u64>().ok();
        let (active, succeeded, failed) = (part("Active").or_else(|| part("Running")), part("Succeeded"), part("Failed"));
        let all = self.text_at("summary.completions").split_once('/').is_some_and(|(done, all)| done == all);
        let enough = succeeded.is_some_and(|it| it > 0 && it >= self.number_at("spec.completions").unwrap_or(1));
        if all || enough || is("Complete").is_some() {
            return Some(Outcome::Complete);
        }
        if let Some(stated) = is("Failed") {
            return Some(Outcome::Failed(stated.reason, stated.span));
        }
        if let Some(status) = status.filter(|it| it.value == "Failed") {
            return Some(Outcome::Failed("", status.span));
        }
        // No pod is running and there were more failures than allowed, so the Job has failed.
        let over = failed? > self.number_at("spec.backoffLimit")? && active == Some(0);
        over.then_some(Outcome::Failed("BackoffLimitExceeded", pods?.span))
    }
}
