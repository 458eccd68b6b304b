//! Commands that people write above their output without a prompt.

use porthole_base::command_line::CommandLine;

use crate::ingest::command::{find_tool, is_tool_command};

/// The marks around such a command.
pub(super) const MARKS: [char; 8] = ['#', '*', '_', '`', ' ', ':', '：', '-'];

/// The command on a line written by hand above its output: as a heading, in bold, as code, or at the end of a sentence.
pub(crate) fn find_bare_command(line: &str) -> Option<&str> {
    // `<details><summary>kubectl get pods</summary>`
    if line.starts_with('<')
        && let Some((_, title)) = line.split_once("<summary>")
    {
        let title = title.split("</summary>").next().unwrap_or(title);
        return Some(title.trim_matches(MARKS)).filter(|it| is_tool_command(it));
    }
    if !line.starts_with(MARKS) && !line.ends_with(MARKS) {
        return None;
    }
    let bare = line.trim_matches(MARKS);
    if is_tool_command(bare) && !bare.contains('`') {
        return Some(bare);
    }
    // Rules out nearly every line that ends in a colon.
    if !line.contains("kubectl ") && !line.contains("oc ") {
        return None;
    }
    let shows = |typed: &str| ["get ", "describe ", "top "].iter().any(|verb| typed.contains(verb)) && is_tool_command(typed);
    if let Some(sentence) = line.strip_suffix([':', '：']).filter(|it| !it.contains('`')) {
        // `Output of kubectl get pods -n shop:`
        let part = sentence.split(['：', '，', ',']).find(|part| find_tool(part).is_some() || is_tool_command(part.trim()))?.trim();
        let typed = part.get(find_tool(part).unwrap_or(0)..)?;
        // Verb, kind and name. More words would make it a sentence.
        return (CommandLine::parse(typed).operands.len() <= 2 && shows(typed)).then_some(typed);
    }
    let mut parts = line.split('`').filter(|part| !part.is_empty());
    let typed = parts.nth(1)?;
    let end = parts.next()?.trim();
    (parts.next().is_none() && end.chars().all(|c| MARKS.contains(&c)) && shows(typed)).then_some(typed)
}

/// Programs other than kubectl whose commands people copy without the prompt, in alphabetical order.
const OTHER_TOOLS: [&str; 24] = [
    "argocd",
    "aws",
    "az",
    "cilium",
    "crictl",
    "ctr",
    "docker",
    "eksctl",
    "etcdctl",
    "flux",
    "gcloud",
    "helm",
    "istioctl",
    "journalctl",
    "k3d",
    "kind",
    "kops",
    "kubeadm",
    "kustomize",
    "linkerd",
    "systemctl",
    "talosctl",
    "terraform",
    "velero",
];
/// A subcommand and its names take at most this many words before the first option.
const MAX_WORDS_BEFORE_OPTION: usize = 4;

/// Whether a line is a command of such a program: `helm upgrade shop ./chart --wait`. Only an option tells it from a sentence.
pub(super) fn is_other_command(line: &str) -> bool {
    let Some((program, rest)) = line.strip_prefix("sudo ").unwrap_or(line).split_once(' ') else { return false };
    if rest.starts_with(' ') || OTHER_TOOLS.binary_search(&program).is_err() || rest.contains(": ") || !rest.is_ascii() {
        return false;
    }
    let is_option = |word: &str| word.starts_with('-') && word.trim_start_matches('-').starts_with(|c: char| c.is_ascii_alphabetic());
    let is_prose = rest.split(' ').any(|word| matches!(word, "is" | "was" | "with" | "the" | "but" | "fails" | "failed" | "and"));
    !is_prose && rest.split(' ').take(MAX_WORDS_BEFORE_OPTION + 1).any(is_option)
}
