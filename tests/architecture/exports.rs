//! Everything that is shared is made from an `Outgoing`.

use super::words;
use crate::support::source::product;

/// The functions that write a shared form from a report.
const WRITERS: [&str; 6] = ["summary_text", "assistant_text", "markdown_map", "Poster::new", "incident_blocks", "compose"];

#[test]
fn a_shared_form_is_written_only_from_an_outgoing_report() {
    let mut writers = 0;
    for source in product().iter().filter(|source| !source.path.starts_with("crates/export/src/")) {
        let code = source.product_code();
        let calls = |name: &&str| words(code, name).any(|at| code[at + name.len()..].starts_with('(') && !code[..at].ends_with("fn "));
        if let Some(name) = WRITERS.into_iter().find(calls) {
            writers += 1;
            // The page gets its pictures from the worker.
            assert!(code.contains("outgoing") || code.contains("SharedPicture"), "{} calls {name} without an Outgoing", source.path);
        }
    }
    assert!(writers > 3, "only {writers} files write a shared form");
}
