//! Secrets that are recognised by their shape, in any context.

use porthole_base::scan;

use crate::hit::{Finds, Secret};
use crate::random::is_random;
use crate::url;

/// Token prefixes of well-known services, each with the minimum number of characters after it.
const PREFIXES: &[(&str, usize)] = &[
    ("AKIA", 16),
    ("ASIA", 16),
    ("AIza", 30),
    ("ya29.", 20),
    ("GOCSPX-", 20),
    ("ghp_", 20),
    ("gho_", 20),
    ("ghu_", 20),
    ("ghs_", 20),
    ("ghr_", 20),
    ("github_pat_", 20),
    ("glpat-", 16),
    ("gldt-", 16),
    ("glrt-", 16),
    ("glcbt-", 16),
    ("glptt-", 16),
    ("xoxb-", 10),
    ("xoxp-", 10),
    ("xoxa-", 10),
    ("xoxr-", 10),
    ("xoxs-", 10),
    ("xoxe", 16),
    ("xapp-", 10),
    ("sk_live_", 10),
    ("sk_test_", 10),
    ("rk_live_", 10),
    ("rk_test_", 10),
    ("whsec_", 16),
    ("npm_", 30),
    ("pypi-", 40),
    ("dckr_pat_", 16),
    ("sk-ant-", 20),
    ("sk-proj-", 20),
    ("dop_v1_", 30),
    ("hvs.", 20),
    ("hvb.", 20),
    ("glsa_", 20),
    ("glc_", 30),
    ("sha256~", 20),
    ("AGE-SECRET-KEY-1", 20),
    ("shpat_", 20),
];

/// The start of a base64-encoded PEM block. A certificate continues with [`CERTIFICATE`].
const PEM_IN_BASE64: &str = "LS0tLS1CRUdJTi";
const CERTIFICATE: &str = "BDRVJUSUZJQ0FURS0";
const GZIP_IN_BASE64: &str = "H4sIA";

/// Records the secrets in a text. Returns whether a private key continues on the next line.
pub(super) fn find(text: &str, finds: &mut Finds<'_>) -> bool {
    let mut before = b' ';
    let mut until = 0;
    for (at, byte) in text.bytes().enumerate() {
        let begins = !before.is_ascii_alphanumeric() && before != b'_';
        before = byte;
        // The `n` of a JSON `\n` escape is not part of the next word.
        let escaped = at > 1 && matches!(text.as_bytes().get(at - 2..at), Some([b'\\', b'n' | b't' | b'r']));
        if at < until || !(begins || escaped) || !byte.is_ascii_alphanumeric() {
            continue;
        }
        let rest = text.get(at..).unwrap_or_default();
        if let Some((length, kind)) = token(rest) {
            finds.push(at, at + length, kind);
            until = at + length;
        }
    }
    url::find(text, finds);
    private_key(text, finds)
}

/// The length and kind of the token at the start of `rest`.
fn token(rest: &str) -> Option<(usize, Secret)> {
    let run =
        |more: &[u8]| rest.bytes().take_while(|it| it.is_ascii_alphanumeric() || matches!(it, b'_' | b'-') || more.contains(it)).count();
    if rest.starts_with("eyJ") {
        // A pagination token (`continue`) is also base64, but has only one part.
        let length = run(b".");
        let parts = rest.get(..length).unwrap_or_default().split('.');
        return (length > 30 && parts.clone().count() > 1 && parts.take(2).all(|it| it.len() > 3)).then_some((length, Secret::Token));
    }
    if let Some(more) = rest.strip_prefix(PEM_IN_BASE64) {
        return (!more.starts_with(CERTIFICATE)).then(|| (run(b"+/="), Secret::PrivateKey));
    }
    // Controllers keep a compressed copy of an object, with its data, in an annotation.
    if rest.starts_with(GZIP_IN_BASE64) {
        return Some((run(b"+/="), Secret::Data));
    }
    if let Some((prefix, min_len)) = PREFIXES.iter().find(|(prefix, _)| scan::starts_with(rest, prefix)) {
        let length = run(b".~");
        return (length >= prefix.len() + min_len).then_some((length, Secret::Token));
    }
    if rest.starts_with("sk-") {
        // Names of objects can begin like this too.
        let start = rest.bytes().take(64).take_while(|it| it.is_ascii_alphanumeric() || matches!(it, b'_' | b'-')).count();
        return is_random(rest.get(..start)?).then(|| (run(b""), Secret::Token));
    }
    bootstrap(rest).then_some((23, Secret::Token))
}

/// A bootstrap token: `abcdef.0123456789abcdef`. Event names look similar, but end in a hexadecimal timestamp in nanoseconds.
fn bootstrap(rest: &str) -> bool {
    let Some((id, after)) = rest.split_at_checked(6) else { return false };
    let Some((secret, end)) = after.strip_prefix('.').and_then(|it| it.split_at_checked(16)) else { return false };
    let plain = |it: &str| it.bytes().all(|byte| matches!(byte, b'a'..=b'z' | b'0'..=b'9'));
    let nanoseconds = secret.starts_with('1') && secret.bytes().all(|it| it.is_ascii_hexdigit());
    plain(id) && plain(secret) && !nanoseconds && !end.starts_with(|c: char| c.is_ascii_alphanumeric() || matches!(c, '.' | '-' | '_'))
}

/// Records the bodies of PEM private keys. Returns whether the last one is unterminated.
fn private_key(text: &str, finds: &mut Finds<'_>) -> bool {
    let mut from = 0;
    while let Some(begins) = text.get(from..).and_then(|rest| rest.find("-----BEGIN ")).map(|at| at + from) {
        let label = begins + "-----BEGIN ".len();
        let Some(header) = text.get(label..).and_then(|rest| rest.find("-----")) else { return false };
        from = label + header + 5;
        if !text.get(label..label + header).is_some_and(|it| it.contains("PRIVATE KEY")) {
            continue;
        }
        let rest = text.get(from..).unwrap_or_default();
        let ends = rest.find("-----END");
        let body = from + ends.unwrap_or(rest.trim_end().len());
        if text.get(from..body).is_some_and(|it| it != super::MASK) {
            finds.push(from, body, Secret::PrivateKey);
        }
        if ends.is_none() {
            return true;
        }
        from = body;
    }
    false
}
