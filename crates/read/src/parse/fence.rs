//! Lines that only mark quoted output: Markdown fences, markup of trackers and forums.

use crate::ingest::clean::{CODE_INDENT, indent};

/// Whether the line is such a mark.
pub fn is_fence(line: &str) -> bool {
    let depth = indent(line);
    let line = line.trim();
    // Fast path for nearly every line.
    if !line.starts_with(['`', '~', '{', '[', '<']) {
        return false;
    }
    if line.starts_with("```") {
        return true;
    }
    if line.starts_with("~~~") {
        // Tracebacks and compilers underline code with tildes: `    ~~~~~~^^^^`.
        return depth < CODE_INDENT && !line.contains('^');
    }
    let lower = line.to_ascii_lowercase();
    [
        "{code",
        "{noformat",
        "{panel",
        "[code",
        "[/code",
        "<pre",
        "</pre",
        "<code",
        "</code",
        "<details",
        "</details",
        "<summary",
        "</summary",
    ]
    .iter()
    .any(|mark| lower.starts_with(mark) && line.len() < 120 && line.ends_with(['}', ']', '>']))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn marks_of_trackers_and_forums() {
        for line in ["```bash", "   ~~~", "{code:bash}", "{noformat}", "[code]", "</pre>", "<details><summary>kubectl get po</summary>"] {
            assert!(is_fence(line), "{line}");
        }
        for line in ["NAME   READY", "{", "[root@node ~]# ls", "{\"kind\":\"Pod\"}", "<none>", "    ~~~~~~~~", "~~~~^^"] {
            assert!(!is_fence(line), "{line}");
        }
    }
}
