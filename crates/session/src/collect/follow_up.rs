//! Turns the commands that a diagnosis suggests into queries.
//!
//! A suggestion can contain text from the cluster, so it is never run as written. Only `logs` and `describe` with known options and valid
//! names become a query, whose arguments are built from those names.

use std::collections::BTreeSet;

use porthole_base::command_line::CommandLine;
use porthole_base::kind::Kind;
use porthole_base::strings::is_name;
use porthole_diagnose::result::diagnosis::Diagnosis;
use porthole_diagnose::result::finding::{Place, Step};

use crate::collect::query::{Containers, Detail, Namespaces, Query, Run, Subject, Target};
use crate::collect::resources::{Resource, without_group};

/// The logs and descriptions that the incidents and unexplained errors suggest, most important first and without duplicates.
/// `resources` are those that were listed.
pub fn follow_ups(diagnosis: &Diagnosis, resources: &[Resource], namespaces: &Namespaces) -> Vec<Query> {
    let own = diagnosis.incidents.iter().flat_map(|incident| &incident.settle);
    let findings = diagnosis.incidents.iter().flat_map(|incident| incident.findings()).filter_map(|at| diagnosis.findings.get(at));
    let steps = own.chain(findings.flat_map(|finding| &finding.next)).chain(diagnosis.unexplained.iter().flat_map(|it| &it.next));
    let mut seen = BTreeSet::new();
    let details = steps
        .flat_map(|step| details(step, resources))
        .filter(|it| is_within(it.namespace.as_deref(), namespaces))
        .flat_map(with_current_log);
    details.filter(|it| seen.insert(it.clone())).map(Query::Detail).collect()
}

/// Just after a crash, the error is in the current log, and the kubelet may have removed the previous container.
fn with_current_log(detail: Detail) -> impl Iterator<Item = Detail> {
    let mut current = detail.clone();
    let was_previous =
        if let Subject::Log { run, .. } = &mut current.subject { std::mem::replace(run, Run::Current) == Run::Previous } else { false };
    std::iter::once(detail).chain(was_previous.then_some(current))
}

fn details(step: &Step, resources: &[Resource]) -> Vec<Detail> {
    if step.place != Place::Kubectl {
        return Vec::new();
    }
    step.parsed().lines().iter().filter_map(|request| detail(request, resources)).collect()
}

fn detail(request: &CommandLine, resources: &[Resource]) -> Option<Detail> {
    let (mut namespace, mut selector, mut containers, mut run) = (None, None, Containers::Default, Run::Current);
    for (option, value) in request.output_options() {
        match option {
            "namespace" => namespace = Some(name(value)?),
            "selector" => selector = Some(label_selector(value)?),
            "container" => containers = Containers::Named(name(value)?),
            "all-containers" => containers = Containers::All,
            "previous" => run = Run::Previous,
            _ => return None,
        }
    }
    let words: Vec<&str> = request.arguments.iter().map(String::as_str).collect();
    let subject = match (words.as_slice(), selector) {
        (["kubectl", "logs"], Some(selector)) => Subject::Log { of: Target::Selected(selector), containers, run },
        (["kubectl", "logs", of], None) => Subject::Log { of: Target::Named(log_source(of)?), containers, run },
        (["kubectl", "describe", kind], Some(selector)) => Subject::Description(described(kind, resources)?, Target::Selected(selector)),
        (["kubectl", "describe", kind, of], None) => Subject::Description(described(kind, resources)?, Target::Named(name(of)?)),
        _ => return None,
    };
    let needs_namespace = !matches!(&subject, Subject::Description(resource, _) if resource.kind().namespaced() != Some(true));
    (namespace.is_some() || !needs_namespace).then_some(Detail { namespace, subject })
}

pub(super) fn is_within(namespace: Option<&str>, namespaces: &Namespaces) -> bool {
    !matches!((namespaces, namespace), (Namespaces::One(chosen), Some(own)) if chosen != own)
}

fn name(text: &str) -> Option<String> {
    is_name(text).then(|| text.to_owned())
}

/// `app=web,tier=front`.
fn label_selector(text: &str) -> Option<String> {
    let is_allowed = |c: char| c.is_ascii_alphanumeric() || "-._/=,".contains(c);
    (text.starts_with(|c: char| c.is_ascii_alphanumeric()) && text.chars().all(is_allowed)).then(|| text.to_owned())
}

/// A pod, or a workload that kubectl picks a pod of.
fn log_source(text: &str) -> Option<String> {
    let Some((kind, of)) = text.split_once('/') else { return name(text) };
    match Kind::parse(kind) {
        Kind::Pod => name(of),
        kind @ (Kind::Deployment | Kind::ReplicaSet | Kind::StatefulSet | Kind::DaemonSet | Kind::Job) => {
            Some(format!("{}/{}", kind.plural(), name(of)?))
        }
        _ => None,
    }
}

/// To describe a service account, kubectl lists the Secrets of its namespace.
fn described(kind: &str, resources: &[Resource]) -> Option<Resource> {
    // `nodes.longhorn.io` are not nodes.
    let kind = Some(without_group(kind)).filter(|it| matches!(it, Kind::Other(_))).unwrap_or_else(|| Kind::parse(kind));
    resources.iter().find(|it| *it.kind() == kind && kind != Kind::ServiceAccount).cloned()
}

#[cfg(test)]
mod tests {
    use porthole_base::i18n::Phrase;
    use porthole_diagnose::command::Command;

    use super::*;

    fn queries(suggested: &str) -> String {
        let resources = Resource::wanted("certificates.cert-manager.io");
        let step = Command::parse(suggested).step(Phrase::default());
        let details =
            details(&step, &resources).into_iter().filter(|it| is_within(it.namespace.as_deref(), &Namespaces::One("shop".to_owned())));
        let lines: Vec<String> = details.map(|it| Query::Detail(it).arguments().join(" ")).collect();
        lines.join("; ").replace(" --tail=200 --timestamps --limit-bytes=1000000", "")
    }

    #[test]
    fn logs_and_descriptions_become_queries() {
        for (suggested, expected) in [
            ("kubectl --context a logs -n shop web-1 -c app --previous --tail=50", "logs -n shop web-1 -c app --previous"),
            ("kubectl logs -n shop deploy/web --all-containers", "logs -n shop deployments/web --all-containers --prefix --ignore-errors"),
            ("kubectl logs -n shop -l app=web | grep -i error", "logs -n shop -l app=web --prefix --ignore-errors"),
            ("kubectl describe pod -n shop web-1; kubectl describe node w-1", "describe pods -n shop web-1; describe nodes w-1"),
            ("kubectl describe certificate -n shop tls", "describe certificates.cert-manager.io -n shop tls"),
            ("kubectl delete pod -n shop web-1 && kubectl describe pvc -n shop data", "describe persistentvolumeclaims -n shop data"),
        ] {
            assert_eq!(queries(suggested), expected, "{suggested}");
        }
    }

    #[test]
    fn the_current_log_is_fetched_with_the_previous_one() {
        for (suggested, expected) in [("kubectl logs -n a b --previous", &[true, false][..]), ("kubectl logs -n a b", &[false])] {
            let all = details(&Command::parse(suggested).step(Phrase::default()), &[]).into_iter().flat_map(with_current_log);
            assert_eq!(all.map(|it| matches!(it.subject, Subject::Log { run: Run::Previous, .. })).collect::<Vec<_>>(), expected);
        }
    }

    #[test]
    fn nothing_else_does() {
        for suggested in [
            "kubectl get secret -n shop db -o yaml",
            "kubectl describe secret -n shop db",
            "kubectl describe pods,secrets -n shop db",
            "kubectl describe pod -n shop secret/db",
            "kubectl describe serviceaccount -n shop web",
            "kubectl logs -n shop secret/db",
            "kubectl exec -n shop web-1 -- cat /etc/passwd",
            "kubectl logs -n shop web-1 --server=https://example.com",
            "kubectl logs -n shop web-1 -f",
            "kubectl logs -n shop 'web-1; id'",
            "kubectl logs -n shop web-1 -c --server=x",
            "kubectl logs -n shop POD",
            "kubectl logs -n kube-system coredns-1",
            "kubectl logs web-1",
            "kubectl describe nodes",
            "docker logs web-1",
        ] {
            assert_eq!(queries(suggested), "", "{suggested}");
        }
    }
}
