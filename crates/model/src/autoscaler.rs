//! Detects autoscalers that are held back by their maximum.

use porthole_base::span::Span;

use crate::cluster::Other;
use crate::quantity::milli;

/// An autoscaler that is at its maximum and needs more replicas.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct AtMost<'a> {
    /// The maximum number of replicas.
    pub most: &'a str,
    /// The metric above its target, `cpu: 95%/70%`; empty if only the condition shows it.
    pub above: String,
    /// The line that shows it.
    pub span: Span,
}

impl Other {
    /// For a `HorizontalPodAutoscaler`: whether its maximum holds it back.
    pub fn at_most(&self) -> Option<AtMost<'_>> {
        let most = self.text_at("spec.maxReplicas");
        // `Deployment pods:  5 current / 5 desired`
        let described = || self.fields.iter().find(|(key, _)| key.ends_with(" pods"))?.1.value.split(' ').next();
        let now = self.at("status.currentReplicas").map(|it| it.value.as_str()).or_else(described)?;
        if now != most || matches!(now, "" | "0") {
            return None;
        }
        // Deviations within a tenth of the target are ignored. Source: kube-controller-manager, `--horizontal-pod-autoscaler-tolerance`.
        let wants_more = |now: i64, target: i64| now.saturating_mul(10) > target.saturating_mul(11);
        let above = self.metrics().into_iter().find_map(|(now, target, shown, span)| wants_more(now?, target?).then_some((shown, span)));
        // Source: the HPA controller's condition ScalingLimited.
        let limited = self.condition("ScalingLimited").filter(|it| it.status == "True" && it.reason == "TooManyReplicas");
        let (above, span) = above.or_else(|| Some((String::new(), limited?.span)))?;
        Some(AtMost { most, above, span })
    }

    /// Each metric with its value and target as printed, and the line.
    fn metrics(&self) -> Vec<(Option<i64>, Option<i64>, String, Span)> {
        let value = |it: &str| milli(it.trim_end_matches('%'));
        if let Some(cell) = self.column("summary.metrics") {
            // `cpu: 95%/70%, memory: 40%/80%`; without names before 1.29.
            let pairs = cell.value.split(", ").filter_map(|it| {
                let (now, target) = it.trim_end_matches(" (avg)").split_once('/')?;
                Some((value(now.rsplit(' ').next()?), value(target), it.to_owned(), cell.span))
            });
            return pairs.collect();
        }
        // `resource cpu on pods  (as a percentage of request):  143% (286m) / 60%`
        let lines =
            self.label("summary.metrics").into_iter().chain(self.below_label("summary.metrics").map(|(_, seen)| seen)).flat_map(|seen| {
                seen.value.lines().filter_map(|line| {
                    let (now, target) = line.rsplit_once(": ").map_or(line, |(_, it)| it).split_once(" / ")?;
                    let now = now.trim().split(' ').next()?;
                    Some((value(now), value(target), format!("{now}/{target}"), seen.span))
                })
            });
        // `status.currentMetrics.0.resource.current.averageUtilization` and `spec.metrics.0.resource.target.averageUtilization`
        let paths = self.fields.iter().filter_map(|(path, seen)| {
            let in_hundredths = path.contains("Utilization");
            let old = (path == "status.currentCPUUtilizationPercentage").then(|| "spec.targetCPUUtilizationPercentage".to_owned());
            let path =
                path.strip_prefix("status.currentMetrics.").map(|rest| format!("spec.metrics.{}", rest.replace(".current.", ".target.")));
            let target = &self.fields.get(old.or(path)?.as_str())?.value;
            let sign = if in_hundredths { "%" } else { "" };
            Some((value(&seen.value), value(target), format!("{}{sign}/{target}{sign}", seen.value), seen.span))
        });
        lines.chain(paths).collect()
    }
}
