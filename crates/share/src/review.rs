//! The content of a link or a file as plain text, for the user to review before sharing it.

use porthole_base::visible::reveal_for_page;
use porthole_read::ingest::link_format::Payload;

/// The notes (corrections, dismissals and the cover), then each text under its name. Invisible characters are made visible.
pub fn review_text(payload: &Payload) -> String {
    let mut out = String::new();
    // The first line of the notes is the version.
    if let Some((_, notes)) = payload.notes.split_once('\n') {
        out.push_str(&format!("==> notes <==\n{}\n\n", readable(notes)));
    }
    for text in &payload.texts {
        out.push_str(&format!("==> {} <==\n{}\n", text.name, text.text));
    }
    out.trim_end().lines().flat_map(|line| [reveal_for_page(line), "\n".to_owned()]).collect()
}

/// The second side of a comparison is packed, and is reviewed on its own.
fn readable(notes: &str) -> String {
    notes.lines().filter(|line| !line.starts_with("compared\t")).collect::<Vec<_>>().join("\n")
}
