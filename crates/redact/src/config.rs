//! The values under `data`. They are masked, except for the hosts and ports in them, which show which workload calls which.
//!
//! kubectl prints `kind` after `data`, so this applies to Secrets too. Their values are base64, which is never an address.

use std::ops::Range;

use porthole_base::hosts::{Host, hosts_in};

use crate::endpoints::{Parts, host_and_port, names_secret, private_parts};
use crate::hit::{Finds, Secret};

/// Directives of nginx, Caddy and `HAProxy` that name a backend.
const DIRECTIVES: [&str; 6] = ["proxy_pass", "grpc_pass", "fastcgi_pass", "uwsgi_pass", "reverse_proxy", "server"];
/// The ports of common databases, caches and brokers. With another number, `alice:1234` may be a login.
const SERVER_PORTS: [u16; 14] = [1433, 2181, 2379, 3306, 4222, 5432, 5672, 6379, 6432, 9042, 9092, 9200, 11211, 27017];
/// Words of lines whose address is not called: it is the program's own, or one that it accepts or rewrites.
const NOT_CALLED: [&str; 14] = [
    "advertise",
    "advertised",
    "allow",
    "allowed",
    "audience",
    "bind",
    "cors",
    "deny",
    "listen",
    "origin",
    "origins",
    "redirect",
    "rewrite",
    "trusted",
];
/// What may surround a key or a value. Inside a quoted file, quotes are escaped.
const PUNCTUATION: [char; 6] = [' ', '"', '\'', '\\', ',', ';'];

/// Records a value at `from`: a single setting, or a file whose line breaks may be escaped.
pub(super) fn push(key: &str, value: &str, from: usize, finds: &mut Finds<'_>) {
    let parts = match ["\n", "\\n"].into_iter().find(|it| value.contains(it)) {
        Some(line_break) => of_file(value, line_break),
        None if key.to_ascii_lowercase().ends_with("port") && value.parse::<u16>().is_ok() => Some(Parts::new()),
        None => private_parts(key, value),
    };
    record(parts, from..from + value.len(), finds);
}

/// Records one line of a file.
pub(super) fn push_line(line: &str, finds: &mut Finds<'_>) {
    record(of_line(line), 0..line.len(), finds);
}

/// Without parts, the whole text is private.
fn record(parts: Option<Parts>, text: Range<usize>, finds: &mut Finds<'_>) {
    for (part, kind) in parts.unwrap_or_else(|| vec![(0..text.len(), Secret::Data)]) {
        finds.push(text.start + part.start, text.start + part.end, if kind == Secret::Env { Secret::Data } else { kind });
    }
}

/// The private parts of a file; `None` if no line has an address.
fn of_file(text: &str, line_break: &str) -> Option<Parts> {
    let (mut parts, mut has_address, mut start) = (Parts::new(), false, 0);
    for line in text.split(line_break) {
        let content = line.trim_start().trim_start_matches("\\t");
        let own = of_line(content.trim_end());
        has_address |= own.is_some();
        parts.extend(shifted(own.unwrap_or_else(|| vec![(0..content.len(), Secret::Data)]), start + line.len() - content.len()));
        start += line.len() + line_break.len();
    }
    has_address.then_some(parts)
}

/// The private parts of a line; `None` if it has no address.
fn of_line(line: &str) -> Option<Parts> {
    of_directive(line).or_else(|| of_setting(line)).or_else(|| around_services(line))
}

/// `proxy_pass http://api:8080/v1;`, `server one api:8080 check`, `location / { proxy_pass http://api; }`.
fn of_directive(line: &str) -> Option<Parts> {
    // A statement begins the line, or follows a brace, a semicolon or a mask.
    let code = line.split('#').next()?;
    let starts = code.match_indices(['{', ';', '>']).map(|(at, _)| at + 1).filter_map(|at| Some(code.get(at..)?.trim_start()));
    let (start, end) = std::iter::once(code).chain(starts).find_map(|statement| {
        let directive = DIRECTIVES.iter().find(|it| statement.strip_prefix(**it).is_some_and(|rest| rest.starts_with(' ')))?;
        Some((code.len() - statement.len(), code.len() - statement.len() + directive.len()))
    })?;
    let rest = line.get(end..)?;
    let address = rest.split([' ', ';']).find(|word| word.contains(':'))?;
    let from = end + rest.find(address)?;
    let mut parts: Parts = words_in(line, 0..start).into_iter().chain(words_in(line, end..from)).collect();
    parts.extend(shifted(private_parts("address", address)?, from));
    parts.extend(words_in(line, from + address.len()..line.len()));
    Some(parts)
}

/// `url: http://api:8080`, `db.host=postgres`, `"address": "cache:6379",`.
fn of_setting(line: &str) -> Option<Parts> {
    let (key, rest) = line.split_at_checked(line.find([':', '='])?)?;
    let key = key.trim_start_matches("- ").trim_matches(PUNCTUATION);
    let written = rest.get(1..)?.trim_start_matches(PUNCTUATION);
    // In `alice:secret`, the colon does not follow a key.
    let is_pair = rest.starts_with('=') || written.len() + 1 < rest.len();
    let is_key = !key.is_empty() && key.bytes().all(|it| it.is_ascii_alphanumeric() || matches!(it, b'_' | b'-' | b'.'));
    let parts = (is_pair && is_key).then(|| private_parts(key, written.trim_end_matches(PUNCTUATION))).flatten()?;
    Some(shifted(parts, line.len() - written.len()).collect())
}

/// Everything in a line except the Services that it names. The character beside each stays, so that it remains a word.
fn around_services(line: &str) -> Option<Parts> {
    let (mut parts, mut from) = (Parts::new(), 0);
    for host in called_services(line) {
        parts.extend(words_in(line, from..line.floor_char_boundary(host.range.start.saturating_sub(1)).max(from)));
        from = line.ceil_char_boundary(host.range.end + 1);
    }
    parts.extend(words_in(line, from..line.len()));
    (from > 0).then_some(parts)
}

/// The Services that a line of a configuration file names, in any syntax: by their full DNS name, or with the port of a common server.
pub fn called_services(line: &str) -> Vec<Host<'_>> {
    if line.trim_start().starts_with(['#', ';', '/']) {
        return Vec::new();
    }
    let code = line.split(" #").next().unwrap_or_default();
    let is_service = |host: &Host<'_>| {
        let is_server = !host.name.contains('.') && host.port.is_some_and(|port| SERVER_PORTS.contains(&port));
        // An `@` follows the login of a URL, and a secret's name stands right before its value.
        let is_login = code.get(host.range.end..).and_then(|rest| rest.split(' ').next()).is_some_and(|rest| rest.contains('@'));
        let key = code
            .get(..host.range.start)
            .and_then(|before| before.rsplit(|c: char| !c.is_alphanumeric() && c != '_').find(|word| !word.is_empty()));
        let follows_login = code.get(..host.range.start).is_some_and(|before| before.ends_with('@'));
        (host.is_service_name() || is_server)
            && host_and_port(host.name).is_some()
            && !is_login
            && (follows_login || !key.is_some_and(names_secret))
    };
    let services: Vec<Host<'_>> = hosts_in(code).filter(is_service).collect();
    let before = services.first().and_then(|first| code.get(..first.range.start)).unwrap_or_default();
    let is_called = !before.split(|c: char| !c.is_alphabetic()).any(|word| NOT_CALLED.iter().any(|known| word.eq_ignore_ascii_case(known)));
    if is_called { services } else { Vec::new() }
}

/// A range of a line without the punctuation at its ends; `None` if nothing else is in it.
fn words_in(line: &str, range: Range<usize>) -> Option<(Range<usize>, Secret)> {
    let text = line.get(range.clone())?.trim_start_matches([' ', ';']);
    let (from, length) = (range.end - text.len(), text.trim_end_matches([' ', ';']).len());
    (length > 0).then_some((from..from + length, Secret::Data))
}

fn shifted(parts: Parts, by: usize) -> impl Iterator<Item = (Range<usize>, Secret)> {
    parts.into_iter().map(move |(part, kind)| (part.start + by..part.end + by, kind))
}

#[cfg(test)]
mod tests {
    use crate::value;

    #[test]
    fn only_hosts_and_ports_stay_readable() {
        for (key, text, expected) in [
            ("data.DB_HOST", "ledger-db", "ledger-db"),
            ("data.DB_URL", "postgres://app:hunter2@ledger-db:5432/books", "postgres://<redacted>@ledger-db:5432/<redacted>"),
            ("data.DB_PORT", "5432", "5432"),
            ("data.PIN", "5432", "<redacted>"),
            ("data.DB_USER", "alice", "<redacted>"),
            ("data.DB_HOST", "bGVkZ2VyLWRi", "<redacted>"),
            ("stringData.DB_HOST", "ledger-db", "<redacted>"),
            ("data.app.ini", "user=alice\nmode=fast\n", "<redacted>"),
            ("data.app.ini", "user=alice\ndb.host = ledger-db\n", "<redacted>\ndb.host = ledger-db\n"),
            ("data.htpasswd", "host:hunter2\nserver:hunter3\n", "<redacted>"),
            (
                "data.app.json",
                "{\n  \"url\": \"http://api:8080/v1\",\n}",
                "<redacted>\n  \"url\": \"http://api:8080/<redacted>\",\n<redacted>",
            ),
            ("data.nginx.conf", "location / {\n  proxy_pass http://api:8080;\n", "<redacted>\n  proxy_pass http://api:8080;\n"),
            ("data.nginx.conf", "location / { proxy_pass http://api:8080; }\n", "<redacted> proxy_pass http://api:8080; <redacted>\n"),
            ("data.nginx.conf", "# location / { proxy_pass http://api:8080; }\n", "<redacted>"),
            ("data.main.cf", "transport = lmtp:inet:mda.mail.svc:24\n", "<redacted>:mda.mail.svc:24\n"),
            ("data.a.ini", "* = host=db.shop.svc password=hunter2\n", "<redacted>=db.shop.svc <redacted>\n"),
            ("data.a.php", "$config['cache'] = ['redis:6379'];\n", "<redacted>'redis:6379'<redacted>;\n"),
            ("data.a.php", "$dsn = 'pgsql://app:hunter2@db.shop.svc/books';\n", "<redacted>@db.shop.svc/<redacted>;\n"),
            ("data.a.php", "$dsn = 'pgsql://app:5432@localhost';\n", "<redacted>"),
            ("data.a.conf", "; host db.shop.svc\npassword bob:5432\nallow web.shop.svc\nalice:1234\n", "<redacted>"),
            ("data.haproxy.cfg", "server one api:8080 check\n", "server <redacted> api:8080 <redacted>\n"),
        ] {
            assert_eq!(value(key, text), expected, "{key}");
            assert_eq!(value(key, expected), expected, "{key}, masked twice");
        }
    }
}
