//! What the value of a slot must look like. The name of the slot is its type.

use crate::terms::named_in;

/// A pattern with this slot matches only the API server, even if no text shows the value.
pub(super) const API_ADDRESS: &str = "api_address";

/// Whether a value can be what its slot stands for. `text` is the whole message.
pub(super) fn accepts(slot: &str, value: &str, text: &str) -> bool {
    let is_word = !value.is_empty() && value.bytes().all(|byte| byte.is_ascii_alphabetic());
    let is_quoted = || ['"', '\'', '`'].iter().any(|quote| text.contains(&format!("{quote}{value}")));
    match slot {
        "host" | "address" | "server" | "registry" => {
            !(is_word && is_capitalised(value) && !is_quoted() && named_in(value).is_empty() || value.contains(": "))
        }
        API_ADDRESS => is_kubernetes_service(value) || KUBERNETES_PATHS.iter().any(|path| text.contains(path)),
        "port" => !is_word || !is_capitalised(value),
        "path" | "file" | "directory" => !is_word || is_quoted() || !ends_phrase(value, text),
        _ => true,
    }
}

/// Many servers have `/api`, but not these.
const KUBERNETES_PATHS: [&str; 5] = ["/api/v1/namespaces", "/api/v1/nodes", ".k8s.io/v1", "resourceVersion=", "?timeout=32s"];

/// The Service `kubernetes` has the first address of the Service range.
fn is_kubernetes_service(host: &str) -> bool {
    host.starts_with("kubernetes.default") || host.trim_end_matches(']').rsplit(['.', ':']).next() == Some("1")
}

/// `Failed` begins a sentence. Host names are in lower case, and placeholders in upper case.
fn is_capitalised(word: &str) -> bool {
    word.starts_with(|c: char| c.is_ascii_uppercase()) && word.bytes().skip(1).all(|byte| byte.is_ascii_lowercase())
}

/// The operations that programs print before a path.
const OPERATIONS: [&str; 16] = [
    "open",
    "stat",
    "lstat",
    "mkdir",
    "read",
    "write",
    "exec",
    "chown",
    "chmod",
    "chdir",
    "remove",
    "access",
    "create",
    "file",
    "directory",
    "path",
];

/// Whether a word before a colon is the last of several, as in `System error: permission denied`, or the call that has failed, as in
/// `open: No such file or directory`.
fn ends_phrase(word: &str, text: &str) -> bool {
    let text = format!(" {text}");
    let Some((before, _)) = text.rsplit_once(&format!(" {word}: ")) else { return false };
    let previous = before.rsplit(' ').next().unwrap_or_default();
    (previous.ends_with(char::is_alphabetic) || OPERATIONS.contains(&word)) && !OPERATIONS.contains(&previous)
}

#[cfg(test)]
mod tests {
    use super::accepts;

    #[test]
    fn a_file_is_neither_a_call_nor_the_end_of_a_phrase() {
        for (value, text, is_file) in [
            ("open", "beanstalkd: walg.c:416 in waldirlock: open: No such file or directory", false),
            ("chdir", "chdir: No such file or directory", false),
            ("error", "System error: permission denied", false),
            ("config", "config: No such file or directory", true),
            ("config", "cat: config: No such file or directory", true),
            ("access", "open access: no such file or directory", true),
            ("read", "ls: cannot access 'read': No such file or directory", true),
        ] {
            assert_eq!(accepts("file", value, text), is_file, "{text}");
        }
    }
}
