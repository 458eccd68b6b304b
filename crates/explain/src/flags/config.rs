//! Settings in the `ConfigMaps` of kubeadm: `kubelet-config` for every kubelet, `kube-proxy` for every kube-proxy.

use porthole_base::i18n::Phrase;
use porthole_base::kind::Kind;
use porthole_diagnose::result::finding::Evidence;
use porthole_model::cluster::{Cluster, Other};

use crate::explanation::FlagNote;
use crate::flags::command::{Command, Given};
use crate::flags::{find, in_file, noted, risks_first};

/// Explains the known fields that the cluster's `ConfigMaps` set for a component; risks first.
pub(crate) fn explain_config(component: &str, cluster: &Cluster) -> Vec<FlagNote> {
    cluster.others.values().find(|it| configured_component(it) == Some(component)).map_or_default(explain_map)
}

/// The component whose configuration an object holds. Before Kubernetes 1.24 the name `kubelet-config` ended in the release.
pub(crate) fn configured_component(it: &Other) -> Option<&'static str> {
    let mine = it.id.kind == Kind::ConfigMap && it.id.namespace.as_deref() == Some("kube-system");
    match it.id.name.as_str() {
        _ if !mine => None,
        "kube-proxy" => Some("kube-proxy"),
        name if name.starts_with("kubelet-config") => Some("kubelet"),
        _ => None,
    }
}

/// Explains the known fields of such a ConfigMap; risks first.
pub(crate) fn explain_map(it: &Other) -> Vec<FlagNote> {
    let Some(component) = configured_component(it) else { return Vec::new() };
    let key = if component == "kubelet" { "data.kubelet" } else { "data.config.conf" };
    let Some(file) = it.fields.get(key) else { return Vec::new() };
    let fields = fields(&file.value);
    let command = Command { given: fields.iter().map(|(name, value)| Given { name, value, span: file.span }).collect() };
    risks_first(command.given.iter().filter_map(|it| note(component, it, &command)).collect())
}

fn note(component: &str, &Given { name: path, value, span }: &Given<'_>, all: &Command<'_>) -> Option<FlagNote> {
    let known = |name: &str| in_file(component, name).or_else(|| find(component, name));
    let flag = known(path).or_else(|| known(path.split_once('.')?.0))?;
    let opinion = flag.judge.and_then(|judge| judge(value, all));
    let shown = Phrase::untranslated(format!("`{path}: {value}`"));
    Some(FlagNote {
        field: true,
        value: value.to_owned(),
        evidence: Some(Evidence { span, note: shown }),
        ..noted(path, Some(flag), opinion)
    })
}

/// The scalars of a YAML file as kubeadm writes it, by path; list items are joined. Empty and zero values are left out: they mean the default.
fn fields(text: &str) -> Vec<(String, String)> {
    // For each open key: its indentation, and the length of the path before it.
    let mut open: Vec<(usize, usize)> = Vec::new();
    let mut path = String::new();
    let mut fields: Vec<(String, String)> = Vec::new();
    for line in text.lines() {
        let (indent, line) = (line.len() - line.trim_start().len(), line.trim());
        let (item, value) = match (line.strip_prefix("- "), line.split_once(':')) {
            (Some(item), _) => (true, item),
            (None, Some((key, value))) => {
                while let Some((_, length)) = open.pop_if(|(at, _)| *at >= indent) {
                    path.truncate(length);
                }
                open.push((indent, path.len()));
                if !path.is_empty() {
                    path.push('.');
                }
                path.push_str(key);
                (false, value.trim())
            }
            _ => continue,
        };
        let value = plain(value);
        match fields.last_mut().filter(|(last, _)| item && *last == path) {
            Some((_, before)) => *before = format!("{before},{value}"),
            None if matches!(value, "" | "0s" | "null" | "{}" | "[]") => {}
            None => fields.push((path.clone(), value.to_owned())),
        }
    }
    fields
}

fn plain(value: &str) -> &str {
    value.trim_matches('"').trim_matches('\'')
}

#[cfg(test)]
mod tests {
    use porthole_base::span::Span;

    use super::*;
    use crate::explanation::Verdict;

    #[test]
    fn a_file_by_paths() {
        let text = "apiVersion: kubelet.config.k8s.io/v1beta1\nauthentication:\n  anonymous:\n    enabled: false\n  webhook:\n    cacheTTL: 0s\nclusterDNS:\n- 10.96.0.10\n- 10.96.0.11\nevictionHard:\n  memory.available: \"200Mi\"\nmaxPods: 250\n";
        let all = fields(text);
        let pairs: Vec<_> = all.iter().skip(1).map(|(path, value)| (path.as_str(), value.as_str())).collect();
        assert_eq!(
            pairs,
            [
                ("authentication.anonymous.enabled", "false"),
                ("clusterDNS", "10.96.0.10,10.96.0.11"),
                ("evictionHard.memory.available", "200Mi"),
                ("maxPods", "250"),
            ]
        );
        let command = Command { given: all.iter().map(|(name, value)| Given { name, value, span: Span::default() }).collect() };
        let verdicts: Vec<_> = command.given.iter().map(|given| note("kubelet", given, &command).map(|it| it.verdict)).collect();
        assert_eq!(verdicts, [None, Some(Verdict::Good), Some(Verdict::Plain), Some(Verdict::Notable), Some(Verdict::Notable)]);
    }
}
