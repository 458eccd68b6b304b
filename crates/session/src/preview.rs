//! What the beginning of a text shows about the whole: whether kubectl printed it, or whether it declares objects.

use porthole_base::span::SourceId;
use porthole_model::build::budget::{Amounts, Resource};
use porthole_read::parse::format::MatchCertainty;
use porthole_read::parse::kube_context::KubeContext;

use crate::report::BlockReport;
use crate::text::{Content, File, Role, Settings, read_text};

/// A text shows what it is within this many bytes.
pub(super) const HEAD_LEN: usize = 64 * 1024;
/// Output may follow a heading and a blank line.
const TOP_LINES: u32 = 3;

/// What kubectl may have printed, from the weakest sign to the strongest.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Output {
    /// An error in plain words, which a person could have written too.
    Sentence,
    /// A log line or an error of kubectl.
    Message,
    /// Objects, a table, a description, or anything below its command.
    Structured,
}

/// Whether a text begins like kubectl output of at least this kind. A manifest does not, because it is kubectl's input.
pub fn begins_like_output(text: &[u8], weakest: Output) -> bool {
    let mut head = text.get(..HEAD_LEN).unwrap_or(text);
    let file = File { id: SourceId::default(), input: 0, name: String::new(), role: Role::Text, selected: KubeContext::default() };
    let content = Content { bytes: &mut head, is_cut: &|| false };
    let (_, outcome) = read_text(Settings::default(), file, content, Amounts::default(), 0);
    let has_live_objects = outcome.used.of(Resource::Objects) > 0 && outcome.used.of(Resource::Manifests) == 0;
    outcome.report.blocks.iter().any(|block| is_output(block, has_live_objects) && kind_of(block) >= weakest)
}

fn kind_of(block: &BlockReport) -> Output {
    if block.command.is_some() || matches!(block.format.as_str(), "objects" | "table" | "describe") {
        Output::Structured
    } else if block.format == "log" && block.certainty < MatchCertainty::Certain {
        Output::Sentence
    } else {
        Output::Message
    }
}

fn is_output(block: &BlockReport, has_live_objects: bool) -> bool {
    match block.format.as_str() {
        "unknown" => false,
        "objects" => has_live_objects && block.resource.is_some() && block.certainty == MatchCertainty::Certain || is_at_top(block),
        "table" | "describe" => block.resource.is_some() && block.rows > 0,
        // Instructions and settings have commands and errors too, but do not begin with them.
        "log" => block.certainty > MatchCertainty::Guessed && block.lines.0 == 1 || is_at_top(block),
        _ => block.certainty > MatchCertainty::Guessed && (block.lines.0 <= TOP_LINES || block.command.is_some()),
    }
}

/// Whether a block is the output of a command on one of the first lines.
fn is_at_top(block: &BlockReport) -> bool {
    block.command.is_some() && block.lines.0 <= TOP_LINES
}

/// Whether the beginning of a file has the fields of a Kubernetes object at its top level.
pub fn declares_objects(head: &[u8]) -> bool {
    has_field(head, "apiVersion") && has_field(head, "kind")
}

/// Whether a file begins like `kubectl get -o yaml` or `-o json`, which print the `kind` of a list last.
pub(super) fn is_list(head: &[u8]) -> bool {
    let head = String::from_utf8_lossy(head.get(..64).unwrap_or(head));
    head.chars().filter(char::is_ascii_alphanumeric).collect::<String>().starts_with("apiVersionv1items")
}

fn has_field(head: &[u8], name: &str) -> bool {
    let head = String::from_utf8_lossy(head);
    let head = head.trim_start_matches('\u{feff}');
    if head.starts_with('{') {
        return head.contains(&format!("\"{name}\": \"")) || head.contains(&format!("\"{name}\":\""));
    }
    head.lines().any(|line| line.strip_prefix(name).is_some_and(|rest| rest.starts_with(':')))
}
