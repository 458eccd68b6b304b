//! Installers all report the same three things in different frames: a command, its host and its output.

use porthole_base::strings::truncate;
use porthole_catalogue::complaint::tells_of_failure;
use porthole_catalogue::{Circumstances, find};

use crate::ingest::clean::ANSIBLE_FATAL;
use crate::ingest::window::Lookahead;
use crate::parse::log::said::unescape;
use crate::parse::log::shapes::json::Pairs;
use crate::parse::log::shapes::line;
use crate::parse::message::classify;

/// A longer command does not fit a title.
const MAX_COMMAND_CHARS: usize = 90;
/// Of a long output, the end has the error.
const MAX_OUTPUT_BYTES: usize = 700;
/// The words with which the frames end or begin. Other lines are ruled out quickly.
const MARKS: [&str; 4] = ["ailed", "FAILED", "exit", "run command"];

/// Entries that are less specific than the parsed report.
const FRAME_ENTRIES: [&str; 2] = ["ansible-task-failed", "installer-step-failed"];

/// A command that an installer ran.
pub(super) struct FailedCommand<'a> {
    /// The installer; `installer` if several print this frame.
    pub tool: &'static str,
    pub host: Option<&'a str>,
    pub command: String,
    pub output: String,
    /// How many lines the report has.
    pub lines: usize,
}

/// The fixed words around the parts of a report.
struct Frame {
    tool: &'static str,
    /// `{host}`, `{command}` and `{output}` with the words between them. `{}` is anything else.
    parts: &'static [&'static str],
}

const FRAMES: &[Frame] = &[
    Frame { tool: "sealos", parts: &["to execute command(", "{command}", ") on host(", "{host}", "): output(", "{output}", "), error("] },
    Frame { tool: "sealos", parts: &["to execute command(", "{command}", ") on host(", "{host}", "): ", "{output}"] },
    Frame { tool: "sealos", parts: &["to exec remote ", "{host}", " shell: ", "{command}", " output: ", "{output}", "error: "] },
    Frame { tool: "sealos", parts: &["run command `", "{command}", "` on ", "{host}", ", output: ", "{output}", ", error: "] },
    Frame { tool: "sealos", parts: &["run command `", "{command}", "` on ", "{host}", ", output: ", "{output}"] },
    Frame { tool: "kk", parts: &["failed: [", "{host}", "] ", "{}", "Failed to exec command: ", "{command}"] },
    Frame { tool: "kk", parts: &["Failed to exec command: ", "{command}"] },
    Frame { tool: "kind", parts: &["command \"docker exec --privileged ", "{host}", " ", "{command}", "\" failed with error: "] },
    Frame { tool: "installer", parts: &["/bin/bash -c \"", "{command}", "\": Process exited with status "] },
    Frame { tool: "installer", parts: &["/bin/bash -c \"", "{command}", "\": exit status "] },
    Frame { tool: "installer", parts: &[": sudo ", "{command}", ": Process exited with status "] },
    Frame { tool: "installer", parts: &["rror running command '", "{command}", "': exit status ", "{}", "Output: ", "{output}"] },
];

/// A line with Ansible's frame, of which cleaning leaves only the standard error.
pub(super) fn whole_line(look: Lookahead<'_>, at: usize) -> &str {
    Some(look.as_it_stands(at)).filter(|it| it.starts_with(ANSIBLE_FATAL)).unwrap_or_else(|| look.text(at))
}

/// The report that begins at the first line ahead.
pub(super) fn failed_command(look: Lookahead<'_>) -> Option<FailedCommand<'_>> {
    let text = whole_line(look, 0).trim();
    if !MARKS.iter().any(|mark| text.contains(mark)) {
        return None;
    }
    let mut found = of_ansible(look).or_else(|| FRAMES.iter().find_map(|frame| in_frame(frame, look)))?;
    // An entry that matches this specific report is more informative than the frame.
    let entry_of = |text: &str| find(text, Circumstances::default()).map(|it| it.entry);
    let cleaned = look.text(0).trim();
    let specific = entry_of(cleaned).filter(|it| !it.general && !it.is_generic() && !FRAME_ENTRIES.contains(&it.id));
    // The rules about kubectl and kubeadm read the standard error alone.
    if cleaned != text && (specific.is_some() || classify(cleaned).is_some() || cleaned.starts_with("error execution phase")) {
        return None;
    }
    let is_in_journal = line(text).is_some_and(|it| !it.host.is_empty());
    if is_in_journal || specific.is_some_and(|it| entry_of(&found.output).is_none_or(|inner| inner.id != it.id)) {
        return None;
    }
    if found.tool == "installer" && text.contains("minikube") {
        found.tool = "minikube";
    }
    found.host = found.host.and_then(|it| it.split([' ', ':']).next()).filter(|it| !matches!(*it, "" | "localhost" | "LocalHost"));
    found.command = truncate(bare_command(&found.command), MAX_COMMAND_CHARS);
    let output = found.output.trim();
    found.output = output.get(output.ceil_char_boundary(output.len().saturating_sub(MAX_OUTPUT_BYTES))..).unwrap_or_default().to_owned();
    Some(found).filter(|it| !it.command.is_empty())
}

fn in_frame<'a>(frame: &Frame, look: Lookahead<'a>) -> Option<FailedCommand<'a>> {
    let mut found = FailedCommand { tool: frame.tool, host: None, command: String::new(), output: String::new(), lines: 1 };
    let mut rest = look.text(0).split_once(frame.parts.first()?)?.1;
    for pair in frame.parts.get(1..)?.chunks(2) {
        let (value, after) = pair.get(1).map_or(Some((rest, "")), |end| rest.split_once(end))?;
        match *pair.first()? {
            "{host}" => found.host = Some(value),
            "{command}" => value.clone_into(&mut found.command),
            "{output}" => value.clone_into(&mut found.output),
            _ => {}
        }
        rest = after;
    }
    // KubeKey prints the output below the command. The output of kubeadm is read separately.
    let below = look.text(1).trim().split_once(": Process exited with status").filter(|_| frame.tool == "kk");
    if let Some((output, _)) = below {
        (found.output, found.lines) = (output.to_owned(), 2);
    }
    Some(found)
}

/// The result of a failed Ansible task or of one of its items, from the host on.
pub(super) fn strip_failure_mark(line: &str) -> Option<&str> {
    line.strip_prefix(ANSIBLE_FATAL).or_else(|| line.strip_prefix("failed: ["))
}

/// `fatal: [host]: FAILED! => {…}`, with the result on one line or on several, as JSON or as YAML.
fn of_ansible(look: Lookahead<'_>) -> Option<FailedCommand<'_>> {
    let text = whole_line(look, 0).trim();
    let (host, rest) = strip_failure_mark(text)?.split_once(']')?;
    let (_, result) = rest.split_once(" => ")?;
    let lines = 1 + (1..look.len()).take_while(|at| !result.ends_with('}') && look.text(*at).starts_with([' ', '}'])).count();
    let below = || (1..lines).map(|at| look.text(at).trim());
    let json = std::iter::once(result).chain(below()).collect::<Vec<_>>().join(" ");
    let field = |name: &str| {
        let mut value = String::new();
        if result.starts_with('{') {
            unescape(Pairs::new(&json).find(|(key, _)| *key == name)?.1, &mut value);
        } else {
            let (at, first) =
                (1..lines).find_map(|at| Some((at, look.text(at).strip_prefix("  ")?.strip_prefix(name)?.strip_prefix(':')?)))?;
            let more = (at + 1..lines).map(|at| look.text(at)).take_while(|it| it.starts_with("   ") || it.starts_with("  - "));
            let parts = std::iter::once(first).chain(more).map(|it| it.trim().trim_start_matches("- ").trim_matches('\''));
            value = parts.filter(|it| !matches!(*it, "" | "|-" | "|")).collect::<Vec<_>>().join(" ");
        }
        Some(value).filter(|it| !it.trim().is_empty())
    };
    let command = field("cmd")?;
    // The module `command` prints a list of words.
    let command = if command.starts_with("[\"") || command.starts_with("[ \"") {
        command.split('"').skip(1).step_by(2).collect::<Vec<_>>().join(" ")
    } else {
        command
    };
    let message = || field("msg").filter(|it| tells_of_failure(it) || it.starts_with("[Errno"));
    let output = field("stderr").or_else(|| field("stdout")).or_else(message).unwrap_or_default();
    Some(FailedCommand { tool: "ansible", host: Some(host), command, output, lines })
}

/// A command without the shell, `sudo` and the variables before it.
fn bare_command(command: &str) -> &str {
    let command = command.split_once("sh -c ").map_or(command, |(_, inner)| inner.trim().trim_matches(['"', '\'', '\\']));
    let mut rest = command.trim();
    while let Some((word, after)) = rest.split_once(' ')
        && (matches!(word, "sudo" | "-E" | "env") || word.contains('=') && !word.starts_with('-'))
    {
        rest = after.trim_start();
    }
    // `/usr/local/bin/kubeadm init` is `kubeadm init`.
    let program = rest.split(' ').next().unwrap_or_default();
    program.rfind("bin/").and_then(|at| rest.get(at + "bin/".len()..)).unwrap_or(rest)
}
