//! Fields of objects and descriptions that nothing uses. They are left out with everything below them.

use porthole_base::scan;

/// Their keys in the API and in `kubectl describe`.
const KEYS: &[&str] = &[
    "Host Port",
    "HostPathType",
    "Image ID",
    "IPs",
    "Path",
    "Priority",
    "enableServiceLinks",
    "hostIP",
    "hostIPs",
    "imageID",
    "kubectl.kubernetes.io/last-applied-configuration",
    "kubernetes.io/config.hash",
    "kubernetes.io/config.mirror",
    "kubernetes.io/config.seen",
    "kubernetes.io/config.source",
    "lastProbeTime",
    "managedFields",
    "podIPs",
    "preemptionPolicy",
    "recursiveReadOnly",
    "resourceVersion",
    "selfLink",
    "terminationMessagePath",
    "terminationMessagePolicy",
];

/// Filters the lines of one block.
#[derive(Default)]
pub(crate) struct Needless {
    /// The indentation of the key whose content is being left out.
    below: Option<usize>,
    /// Whether the UIDs stay, because they tell an object from an earlier one with its name.
    keeps_uids: bool,
}

impl Needless {
    pub(crate) const fn new(keeps_uids: bool) -> Self {
        Self { below: None, keeps_uids }
    }

    /// Whether the next line is to be kept. A key that is cited keeps what is below it.
    pub(crate) fn keeps(&mut self, line: &str, is_cited: bool) -> bool {
        let text = scan::trim_start(line);
        let indent = line.len() - text.len();
        if let Some(below) = self.below {
            // List items and the closing bracket have the indentation of their key.
            if indent > below || indent == below && text.starts_with(['-', ']', '}']) || text.is_empty() {
                return false;
            }
            self.below = None;
        }
        let (key, value) = text.split_once(':').unwrap_or_default();
        let key = key.trim_matches('"');
        if !is_cited
            && (KEYS.contains(&key) || key == "uid" && !self.keeps_uids || key == "Type" && value.trim_start().starts_with("HostPath"))
        {
            self.below = Some(indent);
            return false;
        }
        true
    }
}
