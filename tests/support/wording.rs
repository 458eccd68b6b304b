//! Wording errors that only appear once the values are filled in.

use porthole::export::document::Block;

const PLACEHOLDERS: [&str; 4] = ["NODE", "POD", "CONTAINER", "NAMESPACE"];
const COUNTED: &str = "pods nodes lines times restarts replicas containers members claims volumes workloads events objects outputs \
    minutes seconds hours days runs jobs endpoints namespaces incidents notes files addresses ports";
/// A title that ends in one of these words is incomplete.
const DANGLING: [&str; 9] = ["the", "a", "an", "and", "or", "because", "its", "than", "that"];

/// The wording errors in the English sentences of a report.
pub fn breaches(blocks: &[Block]) -> Vec<String> {
    let mut found = Vec::new();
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
