//! `kubectl version` and `oc version` as text, as printed by any release.
//!
//! ```text
//! Client Version: v1.32.4
//! Kustomize Version: v5.5.0
//! Server Version: version.Info{Major:"1", Minor:"20", GitVersion:"v1.20.2", …}
//! ```

use porthole_base::phrase;

use crate::ingest::window::Lookahead;
use crate::parse::format::{Context, Format, Opened, Part, Reading, Sink};
use crate::parse::record::{Record, Version};

pub(crate) const FORMAT: Versions = Versions;

/// The entry in `formats!`.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Versions;

/// How many lines a wrapped `version.Info{…}` may span.
const MAX_LINES: usize = 12;

/// Which component a version belongs to.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Component {
    Kubectl,
    Server,
    /// Kustomize, or `OpenShift`, which has its own version numbers.
    Other,
}

const KEYS: &[(&str, Component)] = &[
    ("Client Version: ", Component::Kubectl),
    ("Server Version: ", Component::Server),
    ("Kubernetes Version: ", Component::Server),
    ("Kustomize Version: ", Component::Other),
];

/// The labels of `oc` 3: its own version, that of its kubectl, and that of the server.
const OLD_OC: &[&str] = &["oc v", "openshift v", "kubernetes v", "features: ", "Server https://"];

/// The version on a line.
fn version(line: &str) -> Option<(Component, &str)> {
    let line = line.trim();
    let (component, value) = KEYS.iter().find_map(|(key, component)| Some((*component, line.strip_prefix(key)?.trim())))?;
    let value = match value.split_once("GitVersion:") {
        Some((_, value)) => value,
        None if value.contains('{') => return None,
        None => value,
    };
    let value = value.trim_start_matches(['"', '\'']).split(|c: char| !c.is_ascii_alphanumeric() && !"._+-~".contains(c)).next()?;
    // OpenShift 4 reports its own version as the server's: 4.12.1.
    let own = value.starts_with(|c: char| c.is_ascii_digit());
    let number = value.strip_prefix('v').unwrap_or(value);
    (number.starts_with(|c: char| c.is_ascii_digit()) && number.contains('.'))
        .then_some((if own { Component::Other } else { component }, value))
}

/// The first line ahead joined with its wrapped continuation, and the number of lines.
fn whole(look: Lookahead<'_>) -> (String, usize) {
    let mut text = look.text(0).to_owned();
    let mut lines = 1;
    if text.contains("version.Info{") {
        while lines < look.len().min(MAX_LINES) && !text.contains('}') && !look.text(lines).is_empty() {
            text.push_str(look.text(lines));
            lines += 1;
        }
    }
    (text, lines)
}

impl Format for Versions {
    fn matches(&self, look: Lookahead<'_>, context: &Context) -> bool {
        let text = look.text(0).trim();
        let line = KEYS.iter().any(|(key, _)| text.starts_with(key)) && version(&whole(look).0).is_some();
        let legacy = text.starts_with("oc v") && look.text(1).trim().starts_with("kubernetes v");
        context.asked.may_show_kubectl() && (line || legacy)
    }

    fn open(&self, _look: Lookahead<'_>, _context: &Context) -> Opened {
        Opened::Lines(Box::new(Lines { rows: 0, of_server: false, kubectl: None, server: None }))
    }
}

struct Lines {
    rows: u32,
    /// Whether `kubernetes v1.11.0` now means the server, because a line that introduces the server has been read.
    of_server: bool,
    kubectl: Option<String>,
    server: Option<String>,
}

impl Reading for Lines {
    fn read_lines(&mut self, look: Lookahead<'_>, sink: &mut dyn Sink) -> usize {
        let (text, lines) = whole(look);
        let line = text.trim();
        if line.is_empty() {
            return usize::from(look.text(1).trim().starts_with("Server https://"));
        }
        let legacy = || {
            line.strip_prefix("kubernetes ").map(|version| (if self.of_server { Component::Server } else { Component::Kubectl }, version))
        };
        let Some((component, version)) = version(line).or_else(legacy) else {
            self.of_server |= line.starts_with("Server ") || line.starts_with("openshift ");
            let known =
                OLD_OC.iter().any(|begin| line.starts_with(begin)) || line.starts_with("WARNING: version difference between client");
            return usize::from(known);
        };
        let slot = match component {
            Component::Kubectl => &mut self.kubectl,
            Component::Server => &mut self.server,
            Component::Other => {
                self.rows += 1;
                return lines;
            }
        };
        // A repeated label starts another answer.
        if slot.is_some() {
            return 0;
        }
        *slot = Some(version.to_owned());
        self.rows += 1;
        sink.record(Record::Version(Version {
            server: component == Component::Server,
            version,
            span: look.span(0).to(look.span(lines - 1)),
        }));
        lines
    }

    fn close(self: Box<Self>, _sink: &mut dyn Sink) -> Part {
        let or_unknown = |version: &Option<String>| version.clone().unwrap_or_else(|| "?".to_owned());
        let words = phrase!(
            "versions: kubectl {kubectl}, server {server}",
            "版本：kubectl {kubectl}，服务器 {server}",
            kubectl = or_unknown(&self.kubectl),
            server = or_unknown(&self.server),
        );
        Part::new("version", self.rows, words)
    }
}
