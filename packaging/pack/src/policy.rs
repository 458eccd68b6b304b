//! The content security policy: it limits what the page may run and load, and forbids all connections.

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use sha2::{Digest, Sha256};

/// How the page is distributed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Variant {
    /// The single self-contained file.
    File,
    /// The installable page, served from a folder.
    Site,
    /// The page of `trunk serve`, which reloads after an edit. It is never released.
    Development,
}

/// Allows these scripts, this style, WebAssembly and workers from blobs, but no connections.
/// Style attributes are allowed because the diagram uses them for positioning; they cannot load anything (see img-src).
/// A site adds its manifest and its service worker; Trusted Types prevent any other URL from being loaded as a worker.
pub(crate) fn policy(scripts: &[&str], style: &str, variant: Variant) -> String {
    let hashes: Vec<String> = scripts.iter().map(|it| format!("'{}'", hash(it.as_bytes()))).collect();
    // Trunk's reload script has no fixed hash, because the server writes its address into it. It opens a WebSocket to that server,
    // and draws build errors with innerHTML.
    let (scripts, connections, trusted) = match variant {
        Variant::File | Variant::Site => (hashes.join(" "), "'none'", "require-trusted-types-for 'script'; "),
        Variant::Development => ("'unsafe-inline'".to_owned(), "'self'", ""),
    };
    let (workers, types, more) = match variant {
        Variant::File | Variant::Development => ("", "", ""),
        Variant::Site => (" 'self'", " porthole-install", "; manifest-src 'self'"),
    };
    [
        "default-src 'none'",
        &format!("script-src {scripts} 'wasm-unsafe-eval'"),
        &format!("style-src '{}'", hash(style.as_bytes())),
        "style-src-attr 'unsafe-inline'",
        "img-src data: blob:",
        "font-src data:",
        &format!("worker-src blob:{workers}"),
        &format!("connect-src {connections}"),
        "base-uri 'none'",
        "form-action 'none'",
        &format!("{trusted}trusted-types porthole{types}{more}"),
    ]
    .join("; ")
}

/// A hash in the format of policies and `integrity` attributes.
pub(crate) fn hash(bytes: &[u8]) -> String {
    format!("sha256-{}", STANDARD.encode(Sha256::digest(bytes)))
}

#[cfg(test)]
mod tests {
    use super::{Variant, hash, policy};

    #[test]
    fn a_hash_is_written_as_browsers_read_it() {
        assert_eq!(hash(b"abc"), "sha256-ungWv48Bz+pBQUDeXa4iI7ADYaOWF3qctBD/YfIAFa0=");
    }

    #[test]
    fn released_variants_forbid_every_connection() {
        for variant in [Variant::File, Variant::Site] {
            let policy = policy(&["start()"], "a {}", variant);
            for part in [
                "default-src 'none'",
                "connect-src 'none'",
                "form-action 'none'",
                "img-src data: blob:",
                "require-trusted-types-for 'script'",
            ] {
                assert!(policy.split("; ").any(|it| it == part), "{part} is not in {policy}");
            }
        }
        assert!(!policy(&[], "", Variant::File).contains("'self'"));
    }
}
