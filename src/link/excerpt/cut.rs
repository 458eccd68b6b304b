//! Drops rows from lists that do not fit into a link. The command of such a list gets a filter, so that the dropped objects are not
//! reported as missing.

use crate::base::order::Set;
use crate::ingest::link_format::named::Named;
use crate::link::excerpt::is_prompt;
use crate::report::SourceReport;
use crate::report::excerpt::{self, FILTER};

/// The namespace where a missing pod is a fault by itself.
const SYSTEM: &str = "kube-system";

/// The objects whose rows are dropped.
#[derive(PartialEq, Eq)]
pub struct LeftOut<'a> {
    /// Pod names. Events that mention them are dropped too.
    pub pods: Set<&'a str>,
    /// Other objects, by namespace and name.
    pub others: Set<(&'a str, &'a str)>,
    /// Whether the list of `kube-system` pods stays complete.
    pub whole_system: bool,
}

impl LeftOut<'_> {
    /// Whether a line is dropped. Indented lines belong to a description, such as that of a node, and are kept.
    fn takes(&self, line: &str) -> bool {
        let mut cells = line.split_ascii_whitespace();
        !line.starts_with(' ')
            && (line.split([' ', '/']).any(|word| !word.is_empty() && self.pods.contains(word))
                || cells.next().zip(cells.next()).is_some_and(|(namespace, name)| {
                    let name = name.rsplit('/').next().unwrap_or(name);
                    self.others.contains(&(namespace, name))
                }))
    }
}

/// The texts without the rows of these objects.
pub fn cut(texts: &[Named], left_out: &LeftOut<'_>) -> Vec<Named> {
    let cut = |it: &Named| {
        let mut text = String::new();
        let mut rest = it.text.as_str();
        while !rest.is_empty() {
            let begins_part =
                |at: &usize| ["\n$ ", "\nroot@", "\n```\n"].iter().any(|start| rest.get(*at..).is_some_and(|tail| tail.starts_with(start)));
            let end = memchr::memchr_iter(b'\n', rest.as_bytes()).find(begins_part);
            let (part, more) = rest.split_at(end.map_or(rest.len(), |at| at + 1));
            output(part, left_out, &mut text);
            rest = more;
        }
        Named { name: it.name.clone(), text }
    };
    texts.iter().map(cut).collect()
}

/// The kept and the original number of lines of the cut lists in these sources.
pub fn cut_lines(sources: &[SourceReport]) -> Option<(u64, u64)> {
    excerpt::cut_lines(sources)
}

/// Appends one command with its filtered output.
fn output(part: &str, left_out: &LeftOut<'_>, out: &mut String) {
    let (command, body) = part.split_once('\n').filter(|it| is_prompt(it.0) || it.0 == "```").unwrap_or(("", part));
    let mut all = 0;
    let kept: Vec<&str> = body.lines().inspect(|_| all += 1).filter(|it| !left_out.takes(it)).collect();
    if kept.len() == all {
        return *out += part;
    }
    let header = body.lines().find(|line| line.contains("NAME")).unwrap_or_default();
    // `kubectl get all` prints tables of several kinds, each with its own columns.
    let alone = body.lines().filter(|it| it.starts_with("NAME")).count() == 1;
    let own = header
        .strip_prefix("NAMESPACE")
        .and_then(|it| Some(it.find("NAME")? + "NAMESPACE".len()))
        .filter(|_| left_out.whole_system && alone);
    if let Some(column) = own {
        *out += &format!("$ kubectl get pods -n {SYSTEM}\n");
        for line in body.lines().filter(|it| *it == header || it.starts_with(SYSTEM)) {
            *out += line.get(column..).unwrap_or_default();
            out.push('\n');
        }
    }
    *out += match command {
        "" | "```" if header.contains("REASON") => "$ kubectl get events",
        "" | "```" => "$ kubectl get pods",
        command => command,
    };
    if !command.starts_with('$') && header.starts_with("NAMESPACE") {
        *out += " -A";
    }
    *out += &format!("{FILTER}{} of {all} lines\n", kept.len());
    for line in kept.into_iter().filter(|it| own.is_none() || !it.starts_with(SYSTEM)) {
        *out += line;
        out.push('\n');
    }
}
