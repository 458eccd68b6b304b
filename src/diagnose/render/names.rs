//! Names the objects of a title as an operator does: a pod by its workload, and with its namespace if the input has several.

use std::collections::BTreeMap;
use std::ops::Range;

use crate::base::i18n::Phrase;
use crate::base::kind::Kind;
use crate::base::strings::{has_random_end, without_generated, without_minute};
use crate::diagnose::finding::Finding;
use crate::model::cluster::Cluster;
use crate::model::component::Placement;
use crate::model::object_ref::ObjectRef;
use crate::model::pod::Pod;
use crate::model::query::workload::{pods_of_workload, workload_name};
use crate::phrase;

/// A finding can have thousands of objects, and its title names only the first few.
const MAX_OBJECTS: usize = 8;

/// Rewrites the titles of one cluster's findings.
pub(super) struct Names<'a> {
    cluster: &'a Cluster,
    has_several_namespaces: bool,
    /// Whether a workload has a healthy pod, by namespace and name.
    is_partly_healthy: BTreeMap<(Option<&'a str>, &'a str), bool>,
}

/// What a title calls a pod.
struct Workload {
    name: String,
    /// The node, if the workload has a pod on every node.
    node: Option<String>,
    /// Whether other pods of the workload are healthy.
    is_partly_healthy: bool,
}

impl<'a> Names<'a> {
    pub(super) fn new(cluster: &'a Cluster) -> Self {
        let mut namespaces = cluster.pods.keys().chain(cluster.others.keys()).filter_map(|it| it.namespace.as_deref());
        let first = namespaces.next();
        Self { cluster, has_several_namespaces: namespaces.any(|it| Some(it) != first), is_partly_healthy: BTreeMap::new() }
    }

    /// Replaces each generated name of a pod or ReplicaSet. The evidence and the commands keep it.
    pub(super) fn name_workloads(&mut self, finding: &mut Finding) {
        if finding.subject.kind == Kind::ReplicaSet {
            let set = &finding.subject.name;
            for text in [&mut finding.title.en, &mut finding.title.zh] {
                if let Some(at) = find(text, set).filter(|at| at.start == 0) {
                    text.replace_range(at, without_generated(set, false));
                }
            }
        }
        let objects: Vec<ObjectRef> = finding.objects().take(MAX_OBJECTS).cloned().collect();
        self.replace_pods(&mut finding.title, &objects);
    }

    /// Replaces the pods of the cluster, and those among `objects`, the subject first.
    pub(super) fn replace_pods(&mut self, title: &mut Phrase, objects: &[ObjectRef]) {
        let pods: Vec<String> =
            words(&title.en).filter_map(|at| title.en.get(at)).filter(|it| has_random_end(it)).map(str::to_owned).collect();
        for pod in pods {
            if let Some(workload) = self.workload(objects, &pod) {
                replace_pod(title, &pod, &workload);
            }
        }
    }

    /// Writes the subject as `shop/cart`. The components in `kube-system` are known by their names alone.
    pub(super) fn name_namespace(&self, finding: &mut Finding) {
        let Finding { subject, also, title, .. } = finding;
        let is_needed = |namespace: &&str| self.has_several_namespaces && *namespace != "kube-system";
        let Some(namespace) = subject.namespace.as_deref().filter(is_needed) else { return };
        let is_said = [format!("{namespace}/"), format!("amespace {namespace}")].iter().any(|it| title.en.contains(it));
        if is_said {
            return;
        }
        let workload =
            self.cluster.pods.get(subject).map_or_else(|| without_generated(&subject.name, subject.kind == Kind::Pod), workload_name);
        let is_subject = |name: &&str| find(&title.en, name).and_then(|at| title.en.get(..at.start)).is_some_and(introduces_name);
        match [subject.name.as_str(), without_minute(workload).unwrap_or(workload)].into_iter().find(is_subject) {
            Some(name) => {
                for text in [&mut title.en, &mut title.zh] {
                    if let Some(at) = find(text, name) {
                        text.insert_str(at.start, &format!("{namespace}/"));
                    }
                }
            }
            None if also.iter().all(|it| it.namespace.is_none() || it.namespace == subject.namespace) => {
                *title =
                    phrase!("{title} (namespace {namespace})", "{title}（命名空间 {namespace}）", title = title, namespace = namespace);
            }
            None => {}
        }
    }

    fn workload(&mut self, objects: &[ObjectRef], name: &str) -> Option<Workload> {
        let cluster = self.cluster;
        let own = objects.iter().find(|it| it.name == name);
        let namespace = objects.first().and_then(|it| it.namespace.as_deref());
        let pod = match own {
            Some(id) if id.kind != Kind::Pod => return None,
            Some(id) => cluster.pods.get(id),
            None => Some(cluster.pod_named(namespace, name).or_else(|| cluster.pod_named(None, name))?),
        };
        let workload = pod.map(workload_name).or_else(|| own.map(|id| ObjectRef::workload(id).1)).filter(|it| *it != name)?;
        let node = pod.filter(|it| is_on_every_node(it)).and_then(|it| Some(it.node.as_ref()?.value.clone()));
        let is_partly_healthy = pod.is_some_and(|it| it.is_well() == Some(false) && self.has_healthy_sibling(it));
        Some(Workload {
            name: without_minute(workload).unwrap_or(workload).to_owned(),
            node: node.filter(|it| it != "<none>"),
            is_partly_healthy,
        })
    }

    fn has_healthy_sibling(&mut self, pod: &'a Pod) -> bool {
        let (cluster, namespace, name) = (self.cluster, pod.id.namespace.as_deref(), workload_name(pod));
        let search = || pods_of_workload(cluster, namespace, name).any(|it| it.is_ready() == Some(true));
        *self.is_partly_healthy.entry((namespace, name)).or_insert_with(search)
    }
}

fn is_on_every_node(pod: &Pod) -> bool {
    pod.owner.as_ref().is_some_and(|it| it.value.kind == Kind::DaemonSet)
        || pod.component.as_ref().is_some_and(|it| it.placement == Placement::PerNode)
}

/// Whether the next word is a name, and not an ordinary word that happens to be one too.
fn introduces_name(before: &str) -> bool {
    let last = before.split_whitespace().next_back().unwrap_or_default();
    before.is_empty()
        || ["of", "for", "claim"].contains(&last)
        || last.starts_with(char::is_uppercase) && !["The", "A", "No"].contains(&last)
}

fn replace_pod(title: &mut Phrase, pod: &str, workload: &Workload) {
    let Some(at) = find(&title.en, pod) else { return };
    let (before, name) = (title.en.get(..at.start).unwrap_or_default(), &workload.name);
    // In a list, the workload is named once.
    if before.ends_with(&format!("{name}, ")) {
        for text in [&mut title.en, &mut title.zh] {
            *text = text.replacen(&format!(", {pod}"), "", 1);
        }
        return;
    }
    let has_noun = before.to_ascii_lowercase().ends_with("pod ");
    let is_in_list = before.ends_with(", ") || title.en.get(at.end..).is_some_and(|it| it.starts_with(", "));
    let words = match workload.node.as_ref().filter(|node| !is_in_list && find(&title.en, node).is_none()) {
        Some(node) => phrase!("{name} on {node}", "{node} 上的 {name}", name = name, node = node),
        None if has_noun || workload.is_partly_healthy && !is_in_list && (before.is_empty() || before.ends_with("for ")) => {
            phrase!("a pod of {name}", "{name} 的一个 Pod", name = name)
        }
        None => Phrase::untranslated(name),
    };
    for (text, words) in [(&mut title.en, words.en), (&mut title.zh, words.zh)] {
        let Some(at) = find(text, pod) else { continue };
        let before = text.get(..at.start).unwrap_or_default();
        let start = ["the pod ", "The pod ", "Pod ", "pod "].iter().find_map(|noun| before.strip_suffix(noun)).map_or(at.start, str::len);
        let words = words.strip_prefix("a pod ").filter(|_| start == 0).map_or_else(|| words.clone(), |rest| format!("A pod {rest}"));
        text.replace_range(start..at.end, &words);
    }
}

/// The first place at which a name is a whole word.
fn find(text: &str, name: &str) -> Option<Range<usize>> {
    words(text).find(|at| text.get(at.clone()) == Some(name))
}

/// The words that can be names. Text between quotes or backticks is the user's own, and stays as it is.
fn words(text: &str) -> impl Iterator<Item = Range<usize>> {
    let is_inside = |it: char| it.is_ascii_alphanumeric() || matches!(it, '-' | '.' | '/' | '_' | '=');
    let (mut start, mut is_quoted) = (0, false);
    let ends = text.char_indices().filter(move |(_, it)| !is_inside(*it)).chain([(text.len(), ' ')]);
    ends.filter_map(move |(end, separator)| {
        let word = (start < end && !is_quoted).then_some(start..end);
        is_quoted ^= matches!(separator, '`' | '"' | '“' | '”');
        start = end + separator.len_utf8();
        word
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_pod_is_called_by_its_workload() {
        for (title, node, is_partly_healthy, expected) in [
            ("web-x2k4p is crash-looping", None, false, "web is crash-looping"),
            ("web-x2k4p is crash-looping", None, true, "A pod of web is crash-looping"),
            ("web-x2k4p is crash-looping", Some("n1"), true, "web on n1 is crash-looping"),
            ("Node n1 fails: its agent web-x2k4p exits", Some("n1"), false, "Node n1 fails: its agent web exits"),
            ("Service a: Pod web-x2k4p has no port", None, false, "Service a: a pod of web has no port"),
            ("2 pods fail: web, web-x2k4p", None, true, "2 pods fail: web"),
            ("pods \"web-x2k4p\" not found", None, false, "pods \"web-x2k4p\" not found"),
        ] {
            let mut phrase = Phrase::untranslated(title);
            replace_pod(&mut phrase, "web-x2k4p", &Workload { name: "web".to_owned(), node: node.map(str::to_owned), is_partly_healthy });
            assert_eq!(phrase.en, expected);
        }
    }
}
