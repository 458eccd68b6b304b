//! Wording errors that only appear once the values are filled in.

use porthole_base::strings::is_generated;
use porthole_export::document::Block;

const PLACEHOLDERS: [&str; 4] = ["NODE", "POD", "CONTAINER", "NAMESPACE"];
const COUNTED: &str = "pods nodes lines times restarts replicas containers members claims volumes workloads events objects outputs \
    minutes seconds hours days runs jobs endpoints namespaces incidents notes files addresses ports";
/// A title that ends in one of these words is incomplete.
const DANGLING: [&str; 9] = ["the", "a", "an", "and", "or", "because", "its", "than", "that"];

/// Captions that would fit any command or line.
const STOCK_CAPTIONS: [&str; 16] = [
    "the rejection",
    "STATUS and RESTARTS",
    "the same",
    "same here",
    "also affected",
    "event",
    "log line",
    "its selector",
    "its events",
    "the pod labels",
    "more details",
    "related events",
    "errors in the log",
    "status and recent events",
    "the full spec and status",
    "which objects exist, and their status",
];

/// The wording errors in the English sentences of a report.
pub fn breaches(blocks: &[Block]) -> Vec<String> {
    let mut found = Vec::new();
    let steps = blocks.iter().take_while(|it| !matches!(it, Block::Heading { severity: None, .. })).filter_map(|block| match block {
        Block::Heading { text, .. } => Some((text, false)),
        Block::Item { text, .. } => Some((text, true)),
        _ => None,
    });
    for ((before, _), (step, is_effect)) in steps.clone().zip(steps.skip(1)) {
        found.extend((is_effect && step == before).then(|| format!("a step that repeats its predecessor: {step}")));
    }
    for block in blocks {
        let (texts, is_title) = match block {
            Block::Heading { text, .. } | Block::Statement { text, .. } => (vec![text], true),
            Block::Paragraph(text) | Block::Item { text, .. } => (vec![text], false),
            Block::Commands(commands) => (commands.iter().map(|it| &it.purpose).collect(), false),
            Block::Quotes(quotes) => (quotes.iter().map(|it| &it.note).collect(), false),
            Block::Title(_) | Block::Label(_) => continue,
        };
        found.extend(texts.into_iter().filter_map(|text| Some(format!("{}: {text}", breach(text, is_title)?))));
    }
    found
}

/// The first wording error in a text.
pub fn breach(text: &str, is_title: bool) -> Option<&'static str> {
    let prose = text.split('`').step_by(2).collect::<Vec<_>>().join("code");
    let words: Vec<&str> = prose.split_whitespace().map(|it| it.trim_matches(['(', ')', ',', '.', ':', ';'])).collect();
    if STOCK_CAPTIONS.contains(&text.rsplit(": ").next().unwrap_or_default()) {
        return Some("a stock caption");
    }
    // After a colon, a title quotes its message.
    let lead = prose.split(": ").next().unwrap_or_default();
    // A pod that a command asked for by name, and that does not exist or is out of reach, has no known workload.
    let is_asked_for = |word: &&str| word.starts_with("pods/") || lead.contains(&format!("no pod {word}"));
    if is_title && lead.split([' ', ',', '(', ')']).filter(|it| !is_asked_for(it)).any(is_pod_of_deployment) {
        return Some("a pod hash in a title");
    }
    let is_column = |at: usize| words.get(at + 1) == Some(&"column");
    if words.iter().enumerate().any(|(at, word)| PLACEHOLDERS.contains(word) && !is_column(at)) || prose.contains(['‹', '›']) {
        return Some("a placeholder in a sentence");
    }
    // In "0 of 1 pods" and "exit code 1, pods stop", the noun is not counted by the 1.
    let is_miscounted = |noun: &str| {
        let counted = format!(" 1 {noun} ");
        let padded = format!(" {} ", prose.replace(['(', ')'], " ").replace(". ", " . ").trim_end_matches('.').replace(", ", " , "));
        padded.match_indices(&counted).any(|(at, _)| !padded[..at].ends_with(" of"))
    };
    if COUNTED.split_whitespace().any(is_miscounted) {
        return Some("a plural after 1");
    }
    let breaks_off = text.ends_with([':', ',']) || text.ends_with(" …") || words.last().is_some_and(|it| DANGLING.contains(it));
    (is_title && breaks_off).then_some("a title that breaks off")
}

/// Whether the report shortens its quoted lines so far that none of the `decisive` phrases is left.
pub fn loses_decisive_words(blocks: &[Block], decisive: &[String]) -> bool {
    let quotes = blocks.iter().flat_map(|block| if let Block::Quotes(quotes) = block { quotes.as_slice() } else { &[] });
    let quoted = quotes.map(|it| it.text.to_lowercase()).collect::<Vec<_>>().join("\n");
    quoted.contains('…') && !decisive.is_empty() && !decisive.iter().any(|it| quoted.contains(it))
}

fn is_pod_of_deployment(word: &str) -> bool {
    let mut parts = word.rsplit('-');
    parts.next().is_some_and(|it| is_generated(it, 5..=5)) && parts.next().is_some_and(|it| is_generated(it, 8..=10))
}
