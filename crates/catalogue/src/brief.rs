//! The few words that stand for a title on a card.

/// The slots that hold a quote.
const QUOTE_SLOTS: [&str; 4] = ["reason", "error", "message", "said"];
/// A clause that begins with one of these gives a consequence or a guess.
const ASIDES: [&str; 6] = ["so ", "which ", "usually ", "probably ", "possibly ", "often "];

/// The templates of an entry's title, in English and in Chinese, without the article and without a quote or an aside at the end.
pub fn main_part([en, zh]: [&str; 2]) -> [&str; 2] {
    let en = ["the ", "a ", "an "].iter().find_map(|article| en.strip_prefix(article)).unwrap_or(en);
    let (en, zh) = (without_quote(en, ": {"), without_quote(zh, "：{"));
    // With one comma each, both languages have the same two clauses.
    let (en, zh) = match (only_split(en, ", "), only_split(zh, "，")) {
        (Some((fault, aside)), Some((chinese, _))) if ASIDES.iter().any(|word| aside.starts_with(word)) => (fault, chinese),
        _ => (en, zh),
    };
    [without_remark(en, " (", ')'), without_remark(zh, "（", '）')]
}

/// The two sides of a separator that appears once, and not in the default of a slot.
fn only_split<'a>(title: &'a str, separator: &str) -> Option<(&'a str, &'a str)> {
    title.split_once(separator).filter(|(before, after)| !after.contains(separator) && before.rfind('{') <= before.rfind('}'))
}

fn without_quote<'a>(title: &'a str, start: &str) -> &'a str {
    let Some((before, slot)) = title.strip_suffix('}').and_then(|rest| rest.rsplit_once(start)) else { return title };
    if QUOTE_SLOTS.contains(&slot.split('|').next().unwrap_or(slot)) { before } else { title }
}

fn without_remark<'a>(title: &'a str, start: &str, end: char) -> &'a str {
    title.strip_suffix(end).and_then(|rest| rest.rsplit_once(start)).map_or(title, |(before, _)| before)
}
