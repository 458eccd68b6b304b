//! Names of exported files.

use porthole_base::visible::hides;

/// Longest cluster name in a file name.
const MAX_NAME_CHARS: usize = 60;

/// `porthole-prod-nodes.svg`, from the name of the cluster, what the file shows, and the extension. The first two may be empty. Safe in
/// every file system.
pub fn file_name(cluster_name: &str, what: &str, extension: &str) -> String {
    let safe = |c: char| if c.is_ascii_alphanumeric() || matches!(c, '.' | '_') || !c.is_ascii() && !hides(c) { c } else { '-' };
    let cluster_name: String = cluster_name.chars().take(MAX_NAME_CHARS).map(safe).collect();
    let mut name = "porthole".to_owned();
    for piece in [cluster_name.trim_matches(['-', '.']), what].into_iter().filter(|it| !it.is_empty()) {
        name.push('-');
        name += piece;
    }
    name + "." + extension
}

#[cfg(test)]
mod tests {
    use super::file_name;

    #[test]
    fn a_hostile_name_stays_in_its_folder() {
        assert_eq!(file_name("../../etc/pass\u{202e}wd\0", "", "md"), "porthole-etc-pass-wd.md");
        assert_eq!(file_name("生产", "nodes", "svg"), "porthole-生产-nodes.svg");
        assert_eq!(file_name("", "", "json"), "porthole.json");
    }
}
