//! The hosts and ports in the value of an environment variable. They stay readable, because they show which workload calls which. So
//! do the memory options of a runtime.

use std::ops::Range;

use crate::hit::{Finds, Secret};
use crate::keys::{ends_with_word, is_harmless_value, is_label, secret_of_key};
use crate::random::is_random;
use crate::shapes;

/// Last words of names whose value may be a bare host name.
#[rustfmt::skip]
const HOST_WORDS: &[&str] = &[
    "host", "hosts", "hostname", "pghost", "dbhost", "addr", "addrs", "address", "addresses", "server", "servers", "service", "svc",
    "endpoint", "endpoints", "broker", "brokers", "fqdn",
];
/// Words which indicate that a variable holds the program's own name, not one that it calls: `ALLOWED_HOSTS`, `DD_SERVICE`.
const OWN_NAME_WORDS: [&str; 7] = ["allowed", "virtual", "bind", "listen", "advertised", "dd", "k"];
/// Parts of names under which `admin:1234` is a login.
const LOGIN_PARTS: [&str; 12] = ["auth", "login", "user", "cred", "account", "pass", "pw", "pin", "admin", "basic", "key", "access"];
/// Words that are more often users than hosts.
const USERS: [&str; 8] = ["admin", "administrator", "root", "user", "username", "guest", "test", "sa"];
/// Schemes that are followed by a host. Others have a bucket, a file or a token in its place.
#[rustfmt::skip]
const SCHEMES: &[&str] = &[
    "http", "https", "h2c", "ws", "wss", "tcp", "udp", "tls", "ssl", "grpc", "grpcs", "dns", "postgres", "postgresql", "mysql", "mariadb",
    "sqlserver", "mssql", "mongodb", "redis", "rediss", "valkey", "memcached", "clickhouse", "cassandra", "bolt", "neo4j", "etcd", "amqp",
    "amqps", "nats", "mqtt", "mqtts", "kafka", "plaintext", "pulsar", "ldap", "ldaps", "smtp", "smtps", "ftp", "sftp", "thrift", "spark",
];

/// The parts of a value that must be masked.
pub(super) type Parts = Vec<(Range<usize>, Secret)>;

/// Records the secret `value` at `from`, except for the addresses in an ordinary variable. `name` is empty if unknown.
pub(super) fn push(name: &str, value: &str, from: usize, kind: Secret, finds: &mut Finds<'_>) {
    let may_keep = kind == Secret::Env && !name.is_empty();
    let parts = if may_keep { private_parts(name, value) } else { None };
    for (part, kind) in parts.unwrap_or_else(|| vec![(0..value.len(), kind)]) {
        finds.push(from + part.start, from + part.end, kind);
    }
}

/// Whether a variable's name says that its value is a host to connect to.
pub(super) fn names_host(name: &str) -> bool {
    let is_own = |word: &str| OWN_NAME_WORDS.iter().any(|it| word.eq_ignore_ascii_case(it));
    HOST_WORDS.iter().any(|it| ends_with_word(name, it)) && !name.split(['_', '.', '-']).any(is_own) && !names_secret(name)
}

pub(super) fn names_secret(name: &str) -> bool {
    secret_of_key(name).is_some() || is_label(name)
}

/// The credentials, paths and queries in a list of addresses; `None` if the value is anything else.
pub(super) fn private_parts(name: &str, value: &str) -> Option<Parts> {
    if names_secret(name) {
        return None;
    }
    if value.split(' ').any(is_memory_option) {
        return Some(other_options(value));
    }
    let has_words = value.contains(char::is_whitespace) && value.split(", ").any(|it| it.contains(char::is_whitespace));
    if has_words {
        return None;
    }
    if !value.contains("://") {
        return mysql_dsn(value).or_else(|| value.split(',').all(|it| is_plain_address(name, it.trim_start())).then(Vec::new));
    }
    // A comma may also belong to a password, a list of hosts in one URL, or a query.
    let query = value.find(['?', '#', ';']).unwrap_or(value.len());
    let begins_url = |at: &usize| *at < query && value.get(at + 1..).and_then(|it| after_scheme(it.trim_start())).is_some();
    let (mut parts, mut from) = (Vec::new(), 0);
    for to in value.match_indices(',').map(|(at, _)| at).filter(begins_url).chain([value.len()]) {
        parts.extend(url(value.get(from..to)?.trim_start(), to)?);
        from = to + 1;
    }
    Some(parts)
}

/// `-Xmx2g`, `-XX:MaxRAMPercentage=75.0`, `--max-old-space-size=4096`. They stay readable, because they explain why memory ran out.
fn is_memory_option(word: &str) -> bool {
    let by_name =
        word.split_once('=').filter(|(name, _)| name.starts_with("-XX:") || *name == "--max-old-space-size").map(|(_, size)| size);
    let size = ["-Xmx", "-Xms", "-Xss"].iter().find_map(|it| word.strip_prefix(it)).or(by_name);
    size.is_some_and(|it| it.len() < 12 && it.trim_end_matches(['k', 'K', 'm', 'M', 'g', 'G']).parse::<f32>().is_ok())
}

/// The runs of words between the memory options.
fn other_options(value: &str) -> Parts {
    let (mut parts, mut at): (Parts, _) = (Vec::new(), 0);
    for word in value.split(' ') {
        let end = at + word.len();
        match parts.last_mut() {
            _ if word.is_empty() || is_memory_option(word) => {}
            Some((last, _)) if last.end + 1 == at => last.end = end,
            _ => parts.push((at..end, Secret::Env)),
        }
        at = end + 1;
    }
    parts
}

/// The text after `postgres://`, `mongodb+srv://`, `jdbc:mysql://` or `dns:///`.
fn after_scheme(url: &str) -> Option<&str> {
    let url = ["jdbc:", "r2dbc:"].iter().find_map(|it| url.strip_prefix(it)).unwrap_or(url);
    let (scheme, rest) = url.split_once(':')?;
    let (protocol, driver) = scheme.split_once('+').unwrap_or((scheme, ""));
    let is_known =
        SCHEMES.iter().any(|it| protocol.eq_ignore_ascii_case(it)) && driver.bytes().all(|it| matches!(it, b'a'..=b'z' | b'0'..=b'9'));
    let rest = rest.strip_prefix("//").filter(|_| is_known)?;
    Some(rest.strip_prefix('/').filter(|_| protocol == "dns").unwrap_or(rest))
}

/// The private parts of a URL that ends at the offset `end`.
fn url(text: &str, end: usize) -> Option<Parts> {
    let rest = after_scheme(text)?;
    let (authority, tail) = rest.split_at_checked(rest.find(['/', '?', '#', ';']).unwrap_or(rest.len()))?;
    let (login, hosts) = authority.rsplit_once('@').unwrap_or(("", authority));
    // In `app:12/ab@db` the slash belongs to the password.
    if tail.contains('@') || !hosts.split(',').all(|it| host_and_port(it).is_some()) {
        return None;
    }
    let start = end - rest.len();
    Some(vec![(start..start + login.len(), kind_of_login(login)), (end - tail.len() + 1..end, Secret::Env)])
}

/// The private parts of `app:password@tcp(db:3306)/shop`, which is the format of Go's MySQL driver.
fn mysql_dsn(value: &str) -> Option<Parts> {
    let (login, rest) = value.rsplit_once("@tcp(")?;
    let (address, tail) = rest.split_once(")/")?;
    host_and_port(address)?;
    Some(vec![(0..login.len(), kind_of_login(login)), (value.len() - tail.len()..value.len(), Secret::Env)])
}

fn kind_of_login(login: &str) -> Secret {
    if login.split_once(':').is_some_and(|(_, password)| !is_harmless_value(password)) { Secret::Password } else { Secret::Env }
}

/// Whether a word without a scheme is an address. Only the name of the variable distinguishes `cart:7070` from `alice:1234`.
fn is_plain_address(name: &str, word: &str) -> bool {
    if !word.contains(':') && !names_host(name) {
        return false;
    }
    // A server listens on all addresses.
    let word = ["[::]:", "*:", ":"]
        .iter()
        .find_map(|all| word.strip_prefix(all))
        .map_or_else(|| word.to_owned(), |port| format!("0.0.0.0:{port}"));
    let Some((host, port)) = host_and_port(&word) else { return false };
    if USERS.contains(&host) {
        return false;
    }
    let is_url = || ["url", "urls", "uri"].iter().any(|it| ends_with_word(name, it));
    let may_be_login = || {
        let name = name.to_ascii_lowercase();
        LOGIN_PARTS.iter().any(|it| name.contains(it))
    };
    names_host(name) || port.is_some_and(|port| is_url() || port >= 80 && !may_be_login())
}

/// Reads `host` or `host:port`. The host is an IPv4 address, or a lowercase DNS name that does not look like a token.
pub(super) fn host_and_port(word: &str) -> Option<(&str, Option<u16>)> {
    let (host, port) = match word.split_once(':') {
        Some((_, port)) if port.starts_with(['0', '+']) => return None,
        Some((host, port)) => (host, Some(port.parse::<u16>().ok()?)),
        None => (word, None),
    };
    let is_dns_label = |it: &str| {
        let is_valid = it.bytes().all(|byte| matches!(byte, b'a'..=b'z' | b'0'..=b'9' | b'-'));
        is_valid && (1..64).contains(&it.len()) && !it.starts_with('-') && !it.ends_with('-') && !is_random(it)
    };
    let labels = || host.strip_suffix('.').unwrap_or(host).split('.');
    let is_ip = labels().count() == 4 && labels().all(|it| it.parse::<u8>().is_ok());
    let is_host = labels().all(is_dns_label) && (is_ip || host.bytes().any(|it| it.is_ascii_lowercase()));
    (is_host && !has_token(host)).then_some((host, port))
}

fn has_token(text: &str) -> bool {
    let mut found = Vec::new();
    shapes::find(text, &mut Finds { all: &mut found, base: 0, line: 1 });
    !found.is_empty()
}
