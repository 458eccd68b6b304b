//! The metrics API does not answer.

use porthole_model::cluster::MessageClass;
use porthole_model::component::Role;
use porthole_model::query::pods::{pod_line, pods_of};

use crate::prelude::*;
use crate::texts::rules_metrics_api_missing_cascade as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "kubectl top",
    depth: Depth::Cause,
    is_symptom: true,
    check,
    explains: &[Consequence::new("hpa-unknown-metric", crate::families::metrics::explains_unread_metrics)],
    ..Rule::DEFAULT
};

fn check(input: &Input<'_>) -> Vec<Candidate> {
    let Some(error) = input.answers().find(|it| it.class == MessageClass::NoMetrics) else { return Vec::new() };
    let server = pods_of(input, Role::Metrics).next();
    let scaled: Vec<_> = input.others.values().filter(|it| it.id.kind == Kind::HorizontalPodAutoscaler).map(|it| it.id.clone()).collect();
    // Without metrics-server and HPAs this is only a note, unless the error was pasted alone.
    let alone = input.pods.is_empty() && input.nodes.is_empty() && input.others.is_empty();
    let needed = server.is_some() || !scaled.is_empty() || alone;
    let mut evidence = Proof::new(error.span, say!(note_kubectl_error));
    let why = match server {
        Some(pod) => {
            evidence = evidence.and(pod_line(pod), say!(note_metrics_server));
            // Source: kubernetes-sigs/metrics-server README.md, requirements; FAQ.md, `metric-resolution`.
            say!(why_exists_but, pod = pod.id.name)
        }
        None if input.scope.covers_all(&Kind::Pod) => say!(why_kubectl_top_missing),
        None => say!(why_kubectl_top_kubeadm),
    };
    let mut next = vec![command!("kubectl get apiservice v1beta1.metrics.k8s.io -o yaml").suggest(say!(shows_apiservice_exist))];
    let absent = server.is_none() && input.scope.covers_all(&Kind::Pod);
    if !absent {
        let (of, pod) = server.map_or((command!(" -n kube-system"), "deploy/metrics-server"), |it| (namespace_flag(&it.id), &it.id.name));
        next.push(command!("kubectl logs{of} {pod} --tail=30", of, pod).suggest(say!(shows_metrics_server)));
    }
    vec![
        Candidate::with_severity(if needed { Severity::Warning } else { Severity::Info }, say!(title))
            .also(scaled)
            .why(why)
            .fix(if absent { say!(fix_install_metrics) } else { say!(fix_check_why) })
            .steps(next)
            .proof(evidence),
    ]
}
