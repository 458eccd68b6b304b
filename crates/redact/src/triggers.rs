//! A prefilter for secrets. Nearly every line lacks these trigger words and is skipped at the speed of a substring search.

use memchr::{memchr, memchr2_iter};

use crate::needles::Needles;

/// A secret is only found on or below a line with one of these words, `@` or `pw`. Case is ignored.
#[rustfmt::skip]
const WORDS: &[&str] = &[
    // Maps of Secrets and ConfigMaps, not `metadata:`, and the heading `Data` of describe.
    "\ndata:", " data:", "\tdata:", ">data:", "|data:", "\"data\"", "\\\"data\\", "ngdata", "rydata",
    "\ndata\n", "\ndata\r", " data\n", " data\r", "\tdata\n", "\tdata\r", ">data\n", ">data\r", "|data\n", "|data\r",
    "+data:", "-data:", "data:map", "data: {", "data'", ".data",
    // Environment, and a variable as Go's `%v` prints it.
    "env:", "env\"", "env\\", "env'", "env=", "env}", "envs", "envvar", "env_var", "/env/", " env ", "--env", "--set", " -e ", "nvironment:",
    " nil}", "<nil>}", "/data/",
    // The `kind` that follows a `data` map.
    "kind: configmap", "kind\": \"configmap", "kind\":\"configmap",
    // Keys.
    "token", "pass", "secret", "credential", "private", "bearer ", "basic ", "auth", "cookie", "connectionstr", "connection_str",
    "-key", "_key", ".key", "key:", "key=", "key\"", "key'", "key\\", "key ", "keys", "apikey", "sskey", "ntkey", "edkey", "onkey", "ngkey", "erkey",
    "ate-data", "dockerc", "from-literal", "sig=", "signature", "salt", "hmac", "sess", "licen",
    "密码", "口令", "密钥", "秘钥", "令牌",
    // URLs, and the rules of a Redis user.
    "tp://", "ps://", "ws://", "ss://", "setuser", " on >", " on ~",
    // Programs that take a password in a short flag.
    "curl", "mysql", "mariadb", "is-cli", "mongo", "cqlsh", "login", "sqlcmd", "ldap", "etcdctl", "openssl", "put-param",
    "rabbitmqctl", "mc alias", "base64", "-stdin", "kinit", "256sum", "sha1sum", "md5sum", "sudo -s", "ey-cli",
    // Escapes: `\\u0070assword`, `postgres%3A%2F%2F`.
    "\\u00", "\\x40", "%3a%2f%2f", "&#64", "&#x40", "&commat",
    // Errors that repeat their input, as in `echoed.rs`.
    "invalid port", "header field", "header value", "literal source", "input_value",
    // gzip in base64.
    "h4sia",
    // The header of a table of keys and values.
    "\nkey ",
    // PEM, also in base64.
    "--begin", "ls0tls1crudjti",
    // JSON Web Tokens: `{"a…`, `{"t…`, `{"k…` and so on in base64.
    "eyjh", "eyj0", "eyjr", "eyjp", "eyjl", "eyjj", "eyjq", "eyj4", "eyj6", "eyj1", "eyji", "eyjw", "eyju", "eyjz",
    // Token prefixes, as in `shapes.rs`.
    "akia", "asia", "aiza", "ya29", "gocs", "ghp_", "gho_", "ghu_", "ghs_", "ghr_", "github_", "glpat", "gldt-", "glrt-", "glcbt", "glptt",
    "xoxb", "xoxp", "xoxa", "xoxr", "xoxs", "xoxe", "xapp-", "sk_l", "sk_t", "rk_l", "rk_t", "whsec", "npm_", "pypi-", "dckr_",
    "sk-a", "sk-p", " sk-", "\"sk-", "'sk-", "=sk-", "dop_v", "hvs.", "hvb.", "glsa_", "glc_", "sha256~", "age-s", "shpat",
];

static NEEDLES: Needles = Needles::new(WORDS);

/// Finds the trigger words in a text, in order.
#[derive(Debug, Default)]
pub(super) struct Triggers {
    /// The next match of each of [`SEARCHES`].
    places: [Option<usize>; 3],
}

/// Finds the first trigger of one kind at or after an offset.
type Search = fn(&[u8], usize) -> Option<usize>;

const SEARCHES: [Search; 3] = [|text, from| NEEDLES.find(text, from), at_sign, pw];

impl Triggers {
    pub(crate) fn new(text: &str) -> Self {
        Self { places: SEARCHES.map(|search| search(text.as_bytes(), 0)) }
    }

    /// The first trigger at or after `from`. Every call must pass the same text, and `from` must not decrease.
    pub(crate) fn next(&mut self, text: &str, from: usize) -> Option<usize> {
        for (place, search) in self.places.iter_mut().zip(SEARCHES) {
            if place.is_some_and(|at| at < from) {
                *place = search(text.as_bytes(), from);
            }
        }
        self.places.into_iter().flatten().min()
    }
}

pub(super) fn has_trigger(text: &str) -> bool {
    SEARCHES.iter().any(|search| search(text.as_bytes(), 0).is_some())
}

fn at_sign(text: &[u8], from: usize) -> Option<usize> {
    Some(from + memchr(b'@', text.get(from..)?)?)
}

/// Finds a word that ends in `pw` or `pwd`.
fn pw(text: &[u8], from: usize) -> Option<usize> {
    memchr2_iter(b'w', b'W', text.get(from..)?).map(|at| from + at).find(|at| {
        let end = at + 1 + usize::from(matches!(text.get(at + 1), Some(b'd' | b'D')));
        matches!(text.get(at.wrapping_sub(1)), Some(b'p' | b'P')) && !text.get(end).is_some_and(u8::is_ascii_alphanumeric)
    })
}
