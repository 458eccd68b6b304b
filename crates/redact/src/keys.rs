//! Decides from a key and its value whether the value is a secret.

use crate::hit::Secret;
use crate::random::is_random;

/// Suffixes of keys that hold secrets, in lowercase and without `_`, `-` and `.`. `true` if the suffix must be a whole word.
const STEMS: &[(&str, Secret, bool)] = &[
    ("password", Secret::Password, false),
    ("passwd", Secret::Password, false),
    ("passphrase", Secret::Password, false),
    ("pass", Secret::Password, true),
    ("storepass", Secret::Password, false),
    ("keypass", Secret::Password, false),
    ("requirepass", Secret::Password, false),
    ("cliauth", Secret::Password, false),
    ("masterauth", Secret::Password, false),
    ("passcode", Secret::Password, false),
    ("pwd", Secret::Password, true),
    ("pw", Secret::Password, true),
    ("secret", Secret::Password, false),
    ("secretkeybase", Secret::Password, false),
    ("token", Secret::Token, false),
    ("bearer", Secret::Token, false),
    ("cookie", Secret::Token, false),
    ("credential", Secret::Password, false),
    ("credentials", Secret::Password, false),
    ("apikey", Secret::Token, false),
    ("accesskey", Secret::Token, false),
    ("secretkey", Secret::Token, false),
    ("accountkey", Secret::Token, false),
    ("sharedkey", Secret::Token, false),
    ("encryptionkey", Secret::Token, false),
    ("signingkey", Secret::Token, false),
    ("masterkey", Secret::Token, false),
    ("connectionstring", Secret::Password, false),
    ("privatekey", Secret::PrivateKey, false),
    ("clientkeydata", Secret::PrivateKey, false),
    ("clientcertificatedata", Secret::PrivateKey, false),
    ("dockerconfigjson", Secret::Password, false),
    ("dockercfg", Secret::Password, false),
    ("sig", Secret::Token, true),
];

/// The last two letters of the stems.
const STEM_ENDINGS: [[u8; 2]; 19] = [
    *b"th", *b"rd", *b"wd", *b"se", *b"ss", *b"et", *b"en", *b"er", *b"ie", *b"al", *b"ls", *b"ey", *b"ng", *b"ta", *b"on", *b"fg", *b"ig",
    *b"pw", *b"de",
];

/// Prefixes of the variables that configure Kubernetes components. Their values are not secret and may explain a fault.
const COMPONENT_PREFIXES: [&str; 10] = [
    "CALICO_",
    "FELIX_",
    "CILIUM_",
    "FLANNEL",
    "KUBERNETES_",
    "DATASTORE_TYPE",
    "CLUSTER_TYPE",
    "CNI_",
    "IP_AUTODETECTION",
    "WATCH_NAMESPACE",
];

/// Keys that end in `secret` and name a Secret.
const SECRET_NAME_KEYS: [&str; 5] = ["pullsecret", "existingsecret", "tlssecret", "authsecret", "certsecret"];

/// ConfigMap files that configure Kubernetes components. They stay readable because they explain many faults; anything in them that looks
/// like a secret is still masked.
const SYSTEM_FILES: [&str; 16] = [
    "Corefile",
    "kubelet",
    "config.conf",
    "kubeconfig.conf",
    "ClusterConfiguration",
    "ClusterStatus",
    "InitConfiguration",
    "MasterConfiguration",
    "net-conf.json",
    "cni-conf.json",
    "cni_network_config",
    "mapRoles",
    "stubDomains",
    "upstreamNameservers",
    "ca.crt",
    "ca-bundle.crt",
];

/// Last words of labels: names that only suggest a secret, such as `routing_key` or `signature`.
const LABEL_WORDS: [&str; 13] = [
    "key",
    "keys",
    "auth",
    "authorization",
    "signature",
    "salt",
    "hmac",
    "session",
    "sessionid",
    "jsessionid",
    "phpsessid",
    "license",
    "licence",
];
/// Keys that are not confidential.
const PUBLIC_KEYS: [&str; 7] = ["publickey", "pubkey", "hostkey", "cachekey", "idempotencykey", "partitionkey", "objectkey"];
/// Words that suggest a secret anywhere in a name: `DB_PASSWORD_PROD`.
const INNER_WORDS: [&str; 5] = ["password", "passwd", "secret", "token", "apikey"];
/// Last words of names whose value only refers to a secret: `secretName`, `token_id`.
const REFERENCE_WORDS: [&str; 11] = ["name", "id", "uid", "ref", "file", "path", "dir", "hash", "checksum", "version", "sha256"];

/// The kind of secret that a key indicates.
pub(super) fn secret_of_key(key: &str) -> Option<Secret> {
    if !has_stem_ending(key) {
        return None;
    }
    // `initial-cluster-token` of etcd is a name.
    if ends(key, "clustertoken").is_some() {
        return None;
    }
    let (_, kind, _) = STEMS.iter().find(|(stem, _, whole)| ends(key, stem).is_some_and(|from| !whole || begins_word(key, from)))?;
    Some(*kind)
}

/// A fast check that rules out nearly every key.
fn has_stem_ending(key: &str) -> bool {
    key.as_bytes().last_chunk().is_some_and(|end: &[u8; 2]| STEM_ENDINGS.contains(&end.map(|it| it | 32)))
}

/// A fast check whether the value at a path can be a secret. Called for every string of a cluster.
pub(super) fn may_be_secret(path: &str) -> bool {
    let bytes = path.as_bytes();
    let of_map = || ["env.", "data.", "stringData.", "binaryData."].iter().any(|it| path.starts_with(it));
    match bytes.first() {
        None => false,
        Some(b'e' | b'd' | b's' | b'b') if of_map() => true,
        _ => has_stem_ending(path) || bytes.ends_with(b".value") || parent_collection(path).is_some(),
    }
}

/// The start of `stem` if the key ends with it, ignoring case and word separators.
fn ends(key: &str, stem: &str) -> Option<usize> {
    let mut left = key.bytes().enumerate().rev().filter(|(_, byte)| !matches!(byte, b'_' | b'-' | b'.'));
    let mut begins = None;
    for wanted in stem.bytes().rev() {
        let (at, byte) = left.next()?;
        if !byte.eq_ignore_ascii_case(&wanted) {
            return None;
        }
        begins = Some(at);
    }
    begins
}

/// Whether the last words of a key are `word`, in any case: `routing_key` and `routingKey` end with `key`, `monkey` does not.
pub(super) fn ends_with_word(key: &str, word: &str) -> bool {
    ends(key, word).is_some_and(|from| begins_word(key, from))
}

fn begins_word(key: &str, at: usize) -> bool {
    let bytes = key.as_bytes();
    let before = at.checked_sub(1).and_then(|at| bytes.get(at));
    before.is_none_or(|it| !it.is_ascii_alphabetic() || it.is_ascii_lowercase() && bytes.get(at).is_some_and(u8::is_ascii_uppercase))
}

/// The kind of secret, judged by both key and value.
pub(super) fn secret(key: &str, value: &str) -> Option<Secret> {
    let Some(kind) = secret_of_key(key) else { return is_labelled_secret(key, value).then_some(Secret::Token) };
    (!is_harmless_value(value) && !names_secret_object(key, value)).then_some(kind)
}

/// Whether a name suggests that its value is a secret.
pub(super) fn is_label(name: &str) -> bool {
    let ends_with = |words: &[&str]| words.iter().any(|word| ends_with_word(name, word));
    let contains = |word: &&str| name.as_bytes().windows(word.len()).any(|it| it.eq_ignore_ascii_case(word.as_bytes()));
    if ends_with(&LABEL_WORDS) {
        return !ends_with(&PUBLIC_KEYS);
    }
    INNER_WORDS.iter().any(contains) && !ends_with(&REFERENCE_WORDS) && !ends_with(&["clustertoken"])
}

/// Whether the value of a label is a secret: a generated value, or the scheme and credentials of an `Authorization` header.
pub(super) fn is_labelled_secret(name: &str, value: &str) -> bool {
    if ends_with_word(name, "authorization")
        && let Some((_, credentials)) = value.split_once(' ')
    {
        return !credentials.contains(' ') && !is_harmless_value(credentials) && credentials.bytes().any(|it| !it.is_ascii_lowercase());
    }
    is_random(value) && is_label(name)
}

/// A list or map whose values are masked whatever their keys are.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Collection {
    /// Environment variables.
    Env,
    /// The data of a Secret or ConfigMap.
    Data,
    /// A map called `secrets`, as in Helm values. It may also hold references to Secrets.
    Secrets,
}

/// The collection that a key introduces. Go prints the same keys with a capital letter.
pub(super) fn collection(key: &str) -> Option<Collection> {
    if ["data", "stringData", "binaryData"].iter().any(|it| key.eq_ignore_ascii_case(it)) {
        Some(Collection::Data)
    } else if key == "secrets" {
        Some(Collection::Secrets)
    } else {
        ["env", "envs", "envvars"].iter().any(|it| ends_with_word(key, it)).then_some(Collection::Env)
    }
}

/// What kind of secret the value of a key in a collection is.
pub(super) fn entry(collection: Collection, key: &str, value: &str) -> Option<Secret> {
    const REFERENCES: [&str; 8] = ["name", "namespace", "ref", "path", "type", "kind", "provider", "backend"];
    match collection {
        Collection::Env => variable(key, value),
        Collection::Data if is_system_file(key) && value.contains("\\n") => None,
        Collection::Data => (!is_harmless_value(value)).then_some(Secret::Data),
        Collection::Secrets => {
            let is_reference = REFERENCES.iter().any(|it| ends_with_word(key, it)) || names_secret_object(key, value);
            (!is_reference && !is_plain_value(value)).then_some(Secret::Password)
        }
    }
}

/// Whether the `value` beside this `name` may be a secret. The name may be the path of a JSON patch.
pub(super) fn is_secret_name(name: &str) -> bool {
    secret_of_key(name).is_some() || is_label(name) || patched_collection(name).is_some()
}

/// What kind of secret the `value` beside a `name` is.
pub(super) fn named_value(name: &str, value: &str) -> Option<Secret> {
    match patched_collection(name) {
        Some((collection, key)) => entry(collection, key, value),
        None => secret(name, value),
    }
}

/// The collection and the key that a JSON patch changes: `/data/tls.key`, `/spec/containers/0/env/1/value`.
fn patched_collection(path: &str) -> Option<(Collection, &str)> {
    let (parent, key) = path.strip_prefix('/')?.rsplit_once('/')?;
    if key == "value" && parent.contains("/env/") {
        return Some((Collection::Env, key));
    }
    collection(parent).filter(|it| *it == Collection::Data).map(|it| (it, key))
}

/// Whether the value is the name of a Secret, for keys that can hold either a name or a secret.
fn names_secret_object(key: &str, value: &str) -> bool {
    let name = |it: &str| !it.is_empty() && it.bytes().all(|byte| matches!(byte, b'a'..=b'z' | b'0'..=b'9' | b'-' | b'.'));
    ends(key, "secret").is_some()
        && match value.split_once('/') {
            Some((namespace, it)) => name(namespace) && name(it),
            None => name(value) && (key.contains("kubernetes.io/") || SECRET_NAME_KEYS.iter().any(|end| ends(key, end).is_some())),
        }
}

/// Whether a value reveals nothing: a boolean, a reference, a path or a placeholder.
pub(super) fn is_harmless_value(value: &str) -> bool {
    let value = value.trim().trim_matches(['"', '\'']);
    let bytes = value.strip_suffix(" bytes").or_else(|| value.strip_suffix(" byte"));
    value.len() < 2
        || matches!(value, "true" | "false" | "null" | "nil" | "none" | "no" | "yes" | "{}" | "[]" | "True" | "False" | "REDACTED")
        || matches!(value, "DATA+OMITTED" | "[REDACTED]" | "--- REDACTED ---")
        || bytes.is_some_and(|count| count.bytes().all(|byte| byte.is_ascii_digit()))
        || value.bytes().all(|it| value.as_bytes().first() == Some(&it))
        || value.starts_with("0x")
        || is_placeholder(value)
        || is_shell_variable(value)
        || [".metadata.", ".spec.", ".status.", ".data."].iter().any(|it| value.starts_with(it))
        || path(value)
}

/// `<set to the key 'x' in secret 'y'>  Optional: false`, `(v1:metadata.name)`, `$(NAME)`, `{{ .Values.x }}`.
fn is_placeholder(value: &str) -> bool {
    let closed = |open: &str, close: &str| value.strip_prefix(open).and_then(|it| it.split_once(close));
    let words = |it: &str| {
        it.bytes().all(|byte| matches!(byte, b'a'..=b'z' | b'A'..=b'Z' | b'0'..=b'9' | b' ' | b'\'' | b'.' | b'_' | b'-' | b'/' | b':'))
    };
    // Quotes and brackets may have been mangled: `&lt;set to the key ’x’ …`.
    value.trim_start_matches("&lt;").trim_start_matches('<').starts_with("set to the key ")
        || closed("<", ">").is_some_and(|(name, rest)| words(name) && (rest.is_empty() || rest.starts_with([' ', '\t'])))
        || closed("(v1:", ")").is_some_and(|(name, rest)| words(name) && rest.is_empty())
        || closed("$(", ")").is_some_and(|(name, rest)| words(name) && rest.is_empty())
        || closed("${", "}").is_some_and(|(name, rest)| words(name) && rest.is_empty())
        || closed("{{", "}}").is_some_and(|(_, rest)| rest.is_empty())
}

/// `$PASSWORD`, `$token`, or the start of `$(kubectl …)`, whose remainder is scanned separately.
fn is_shell_variable(value: &str) -> bool {
    let Some(name) = value.strip_prefix('$') else { return false };
    let upper = name.bytes().all(|it| matches!(it, b'A'..=b'Z' | b'0'..=b'9' | b'_'));
    let cut = name.strip_prefix('(').is_some_and(|it| !it.contains(')') && it.bytes().all(|byte| matches!(byte, b'a'..=b'z' | b'-')));
    upper || cut || secret_of_key(name).is_some() && name.bytes().all(|it| matches!(it, b'a'..=b'z' | b'_'))
}

/// Whether a value is a file path. Base64 can also start with a slash, but contains capitals.
fn path(value: &str) -> bool {
    const TOPS: [&str; 8] = ["etc", "var", "run", "usr", "opt", "home", "root", "mnt"];
    let plain = |it: u8| it.is_ascii_alphanumeric() || matches!(it, b'/' | b'.' | b'_' | b'-' | b'@');
    let small = || !value.bytes().any(|it| it.is_ascii_uppercase());
    let top = value.strip_prefix('/').and_then(|it| it.split_once('/'));
    top.is_some_and(|(top, _)| TOPS.contains(&top) || small()) && value.bytes().all(plain)
}

/// Whether a variable's value is a port, size, duration, IP address or otherwise harmless. Rules need these values to compare ports.
pub(super) fn is_plain_value(value: &str) -> bool {
    let value = value.trim().trim_matches(['"', '\'']);
    let digits = value.trim_start_matches(|c: char| c.is_ascii_digit());
    let number = digits.len() < value.len() && value.len() - digits.len() < 6;
    let address = value.len() > 6
        && value.split(['.', ':', '/']).count() > 3
        && value.bytes().all(|it| it.is_ascii_digit() || matches!(it, b'.' | b':' | b'/'));
    is_harmless_value(value) || number && matches!(digits, "" | "s" | "m" | "h" | "ms" | "Mi" | "Gi" | "Ki" | "M" | "G" | "%") || address
}

/// What kind of secret an environment variable is.
pub(super) fn variable(name: &str, value: &str) -> Option<Secret> {
    match secret_of_key(name) {
        Some(kind) => (!is_harmless_value(value)).then_some(kind),
        None => (!is_plain_value(value) && !COMPONENT_PREFIXES.iter().any(|it| name.starts_with(it))).then_some(Secret::Env),
    }
}

/// Whether a ConfigMap key is the configuration file of a Kubernetes component. In a Secret, such a value is one word of base64.
pub(super) fn is_system_file(key: &str) -> bool {
    SYSTEM_FILES.contains(&key)
}

/// The kind of secret at a path in an object: `data.password`, `spec.containers.0.env.0.value`, `env.DB_HOST`.
pub(super) fn of_path(path: &str, value: &str) -> Option<Secret> {
    if value.is_empty() {
        return None;
    }
    for top in ["data.", "stringData.", "binaryData."] {
        if let Some(key) = path.strip_prefix(top) {
            return (!(is_system_file(key) && value.contains('\n')) && !is_harmless_value(value)).then_some(Secret::Data);
        }
    }
    if let Some(rest) = below_env(path) {
        return match rest.trim_start_matches(|c: char| c.is_ascii_digit()) {
            ".value" => (!is_plain_value(value)).then_some(Secret::Env),
            name if name.len() == rest.len() => variable(name, value),
            _ => None,
        };
    }
    parent_collection(path).map_or_else(|| secret(path, value), |(collection, key)| entry(collection, key, value))
}

fn below_env(path: &str) -> Option<&str> {
    path.strip_prefix("env.").or_else(|| path.rsplit_once(".env.").map(|(_, rest)| rest))
}

/// The name of the variable that a path leads to; empty if the path has only its index.
pub(super) fn variable_of_path(path: &str) -> &str {
    let name = below_env(path).or_else(|| parent_collection(path).map(|(_, key)| key));
    name.filter(|it| !it.starts_with(|c: char| c.is_ascii_digit())).unwrap_or_default()
}

/// The map of variables or secrets that a path leads into, and the key in it: `values.extraEnv.DSN`, `values.secrets.db`.
fn parent_collection(path: &str) -> Option<(Collection, &str)> {
    let mut segments = path.rsplit('.');
    let key = segments.next().filter(|it| !it.starts_with(|c: char| c.is_ascii_digit()))?;
    collection(segments.next()?).filter(|it| *it != Collection::Data).map(|it| (it, key))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_stem_has_its_end_in_the_list() {
        for (stem, kind, _) in STEMS {
            assert_eq!(secret_of_key(stem), Some(*kind), "{stem}");
            assert_eq!(secret_of_key(&format!("MY_{}", stem.to_ascii_uppercase())), Some(*kind), "{stem}");
        }
    }
}
