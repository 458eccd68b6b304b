//! Commands that people write above their output without a prompt.

use crate::ingest::command::{find_tool, is_tool_command, takes_value};

/// The command on a line written by hand above its output: as a heading, in bold, as code, or at the end of a sentence.
pub fn find_bare_command(line: &str) -> Option<&str> {
    let marks = ['#', '*', '_', '`', ' ', ':', '：', '-'];
    // `<details><summary>kubectl get pods</summary>`
    if line.starts_with('<')
        && let Some((_, title)) = line.split_once("<summary>")
    {
        let title = title.split("</summary>").next().unwrap_or(title);
        return Some(title.trim_matches(marks)).filter(|it| is_tool_command(it));
    }
    if !line.starts_with(marks) && !line.ends_with(marks) {
        return None;
    }
    let bare = line.trim_matches(marks);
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
        let mut words = typed.split(' ').skip(1).peekable();
        let mut plain = 0;
        while let Some(word) = words.next() {
            if !word.starts_with('-') {
                plain += 1;
            } else if takes_value(word, "") {
                words.next();
            }
        }
        return (plain <= 3 && shows(typed)).then_some(typed);
    }
    let mut parts = line.split('`').filter(|part| !part.is_empty());
    let typed = parts.nth(1)?;
    let end = parts.next()?.trim();
    (parts.next().is_none() && end.chars().all(|c| marks.contains(&c)) && shows(typed)).then_some(typed)
}
