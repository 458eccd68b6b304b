//! Makes the proofs of a short answer readable: a message without its wrapping, or a field with its value.

use std::collections::BTreeSet;

use porthole_base::span::Span;
use porthole_base::strings::MASK;
use porthole_diagnose::render::quote::{shorten_proof, without_padding};
use porthole_diagnose::result::answer::{Answer, Gist};
use porthole_diagnose::result::edit::Edit;
use porthole_diagnose::result::finding::Evidence;

const MAX_PROOFS: usize = 2;

/// At most two lines that differ, each with its text. That is empty if only the note says something.
/// The lines of `shown_edits` are left out, and so are those that `line_of` does not have yet.
pub fn proofs<'a>(answer: &'a Answer, shown_edits: &[Edit], line_of: &dyn Fn(Span) -> Option<String>) -> Vec<(&'a Evidence, String)> {
    // A diff is shown only if all of it fits its lines.
    let has_diff = shown_edits.iter().all(|edit| line_of(edit.span).is_none_or(|line| edit.apply(&line).is_some()));
    let shown_edits = if has_diff { shown_edits } else { &[] };
    let is_edited = |line: Span| shown_edits.iter().any(|edit| (edit.span.source, edit.span.line) == (line.source, line.line));
    let mut chosen: Vec<(&Evidence, String)> = Vec::new();
    for (evidence, gist) in answer.proof.iter().filter(|(evidence, _)| !is_edited(evidence.span)) {
        let text = match gist {
            Gist::Message(message) => Some(message.clone()),
            Gist::Field(field) => line_of(evidence.span).map(|line| shorten_proof(&readable(&line, Some(field)))),
            Gist::Unknown => line_of(evidence.span).map(|line| shorten_proof(&readable(&line, None))),
        };
        let Some(text) = text else { break };
        let is_needless = if text.is_empty() {
            evidence.note.en.is_empty() || !chosen.is_empty() && !answer.reason.en.is_empty()
        } else {
            chosen.iter().any(|(_, earlier)| repeats(&text, earlier))
        };
        if !is_needless {
            chosen.push((evidence, text));
        }
    }
    chosen.truncate(MAX_PROOFS - usize::from(!shown_edits.is_empty()));
    chosen
}

/// Whether a long line shares two thirds of its words with another, as the lines of two replicas do.
fn repeats(line: &str, earlier: &str) -> bool {
    const MIN_WORDS: usize = 4;
    let words = |text| str::split_whitespace(text).filter(|word| !word.contains(|c: char| c.is_ascii_digit()) || word.contains('/'));
    let known: BTreeSet<&str> = words(earlier).collect();
    let is_long = line.split_whitespace().count() >= MIN_WORDS;
    line == earlier || is_long && 3 * words(line).filter(|word| known.contains(word)).count() >= 2 * words(line).count()
}

pub fn is_table_header(text: &str) -> bool {
    text.starts_with("NAME ") || text.starts_with("NAMESPACE ")
}

/// `field` replaces a key that says nothing by itself.
fn readable(line: &str, field: Option<&str>) -> String {
    let text = without_log_prefix(line.trim());
    let Some((key, value)) = key_and_value(text) else {
        return if is_table_header(text) || !text.contains(char::is_alphanumeric) { String::new() } else { without_padding(text) };
    };
    match (key, field) {
        // A list begins like this.
        ("apiVersion", _) if value == "v1" => String::new(),
        _ if matches!(value.as_str(), "" | "{" | "[") => String::new(),
        ("message" | "Message", _) => value,
        ("name" | "Name", Some(kind)) => format!("{kind} {value}"),
        ("status" | "value", Some(field)) => format!("{field}: {value}"),
        // Of a configuration file, only the addresses are left unmasked.
        _ if value.contains('\n') => {
            format!("{key}: {}", value.split_whitespace().filter(|word| *word != MASK).collect::<Vec<_>>().join(" "))
        }
        _ => format!("{key}: {value}"),
    }
}

/// Removes what `kubectl logs` adds with `--prefix` and `--timestamps`.
fn without_log_prefix(line: &str) -> &str {
    let line = line.strip_prefix("[pod/").and_then(|rest| rest.split_once("] ")).map_or(line, |(_, rest)| rest);
    match line.split_once(' ') {
        Some((time, rest)) if time.len() == "2026-01-01T00:00:00.000000000Z".len() && time.starts_with("20") && time.ends_with('Z') => {
            rest.trim()
        }
        _ => line,
    }
}

/// A field of JSON, YAML or a description, without its quotes.
fn key_and_value(line: &str) -> Option<(&str, String)> {
    let (key, value) =
        line.strip_prefix("- ").unwrap_or(line).split_once(':').filter(|(_, value)| value.is_empty() || value.starts_with(' '))?;
    let (name, value) = (key.trim_matches('"'), value.trim());
    if name.is_empty() || !name.chars().all(|c| c.is_ascii_alphanumeric() || "./-_".contains(c)) {
        return None;
    }
    if name.len() < key.len() {
        let value = value.strip_suffix(',').unwrap_or(value);
        return Some((name, serde_json::from_str(value).unwrap_or_else(|_| value.to_owned())));
    }
    let unquoted =
        ['\'', '"'].into_iter().find_map(|quote| value.strip_prefix(quote)?.strip_suffix(quote).filter(|inner| !inner.contains(quote)));
    Some((name, unquoted.filter(|inner| !inner.is_empty()).unwrap_or(value).to_owned()))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_line_loses_its_syntax_and_keeps_its_words() {
        for (line, field, shown) in [
            (r#"      "message": "pods \"web\" is forbidden","#, None, r#"pods "web" is forbidden"#),
            (r#"      "status": "False","#, Some("Ready"), "Ready: False"),
            ("  - status: 'False'", Some("Ready"), "Ready: False"),
            ("      value: orders-db", Some("DB_HOST"), "DB_HOST: orders-db"),
            (r#"    "name": "app","#, Some("Endpoints"), "Endpoints app"),
            (r#"    "containerPort": 4000,"#, None, "containerPort: 4000"),
            ("      Reason:       OOMKilled", None, "Reason: OOMKilled"),
            ("[pod/web/app] 2026-12-27T21:16:57.620497809Z Error: unknown flag: -x", None, "Error: unknown flag: -x"),
            ("web-0     0/1     Error", None, "web-0  0/1  Error"),
            (r#"  "a.conf": "<redacted>\n  <redacted> proxy_pass http://api:80;\n","#, None, "a.conf: proxy_pass http://api:80;"),
            ("{", None, ""),
            ("  \"running\": {", None, ""),
            ("Events:", None, ""),
            ("NAME   READY", None, ""),
        ] {
            assert_eq!(readable(line, field), shown);
        }
    }
}
