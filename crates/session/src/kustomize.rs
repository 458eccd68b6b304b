//! Follows Kustomizations that only list resources and set a namespace. Their manifests are complete objects, so no renderer is needed.

use std::collections::{BTreeMap, BTreeSet};

use porthole_base::tree::{Tree, Value, yaml};
use porthole_model::build::Placement;
use porthole_model::build::budget::Resource;

use crate::preview::HEAD_LEN;

/// Any other field changes or generates objects. `bases` is the old name for folders in `resources`.
const PLAIN_FIELDS: [&str; 6] = ["apiVersion", "kind", "metadata", "namespace", "resources", "bases"];

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Kustomization {
    /// The paths of the files and folders that it includes.
    resources: Vec<String>,
    namespace: Option<String>,
    is_plain: bool,
}

impl Kustomization {
    pub(super) fn parse(folder: &str, head: &[u8]) -> Self {
        let text = String::from_utf8_lossy(head);
        let lines = text.trim_start_matches('\u{feff}').lines().filter(|line| line.trim_end() != "---");
        let text = lines.collect::<Vec<_>>().join("\n");
        let mut tree = Tree::default();
        let is_whole = yaml::read(&text, 0, &mut tree).unread_lines == 0 && head.len() < HEAD_LEN;
        let Some(root) = tree.root(&text) else { return Self::default() };
        let lists = ["resources", "bases", "components"].into_iter().filter_map(|key| root.get(key));
        let is_component = root.get("kind").and_then(Value::str) == Some("Component");
        Self {
            resources: lists.flat_map(Value::children).filter_map(Value::str).map(|path| join(folder, path)).collect(),
            namespace: root.get("namespace").and_then(Value::str).map(str::to_owned),
            is_plain: is_whole && !is_component && root.children().all(|field| PLAIN_FIELDS.contains(&field.key())),
        }
    }
}

/// What the Kustomizations of an input include.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Roots {
    /// The roots that include each manifest.
    pub placements: BTreeMap<String, Vec<Placement>>,
    /// The folders whose Kustomization was followed to all its resources.
    pub followed: BTreeSet<String>,
}

impl Roots {
    /// `by_folder` has every Kustomization, and `files` the path of every file. A root is a Kustomization that no other includes.
    pub(super) fn find(by_folder: &BTreeMap<String, Kustomization>, files: &BTreeSet<&str>) -> Self {
        let included: BTreeSet<&String> = by_folder.values().flat_map(|kustomization| &kustomization.resources).collect();
        let mut waiting: Vec<&String> = by_folder.keys().filter(|folder| !included.contains(folder)).collect();
        let (mut roots, mut tried) = (Self::default(), BTreeSet::new());
        while let Some(root) = waiting.pop() {
            let Some(kustomization) = by_folder.get(root).filter(|kustomization| kustomization.is_plain) else { continue };
            if tried.len() >= Resource::Clusters.limit() || !tried.insert(root) {
                continue;
            }
            let Some(paths) = included_paths(by_folder, root) else {
                // It gathers several environments with a common base, so each of those is a root.
                waiting.extend(&kustomization.resources);
                continue;
            };
            let is_present = |path: &String| files.contains(path.as_str()) || by_folder.contains_key(path);
            for (path, namespace) in paths {
                if files.contains(path) {
                    let placement = Placement { root: root.clone(), namespace: namespace.map(str::to_owned) };
                    roots.placements.entry(path.to_owned()).or_default().push(placement);
                } else if by_folder.get(path).is_some_and(|inner| inner.is_plain && inner.resources.iter().all(is_present)) {
                    roots.followed.insert(path.to_owned());
                }
            }
        }
        roots
    }
}

/// The paths that a root leads to, each with the outermost namespace above it. `None` if it leads to a path twice.
fn included_paths<'a>(by_folder: &'a BTreeMap<String, Kustomization>, root: &'a str) -> Option<BTreeMap<&'a str, Option<&'a str>>> {
    let mut paths = BTreeMap::new();
    let mut waiting = vec![(root, None)];
    while let Some((path, namespace)) = waiting.pop() {
        if paths.insert(path, namespace).is_some() {
            return None;
        }
        if let Some(kustomization) = by_folder.get(path).filter(|kustomization| kustomization.is_plain) {
            let namespace = namespace.or(kustomization.namespace.as_deref());
            waiting.extend(kustomization.resources.iter().map(|resource| (resource.as_str(), namespace)));
        }
    }
    Some(paths)
}

fn join(folder: &str, relative: &str) -> String {
    let mut steps: Vec<&str> = folder.split('/').collect();
    for step in relative.split('/') {
        match step {
            "" | "." => {}
            ".." => drop(steps.pop()),
            _ => steps.push(step),
        }
    }
    steps.join("/")
}
