//! Network addresses in variables, arguments and error messages.

/// A host with the port, if one is written.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Address<'a> {
    pub host: &'a str,
    pub port: Option<u16>,
    /// The scheme of a URL; empty otherwise.
    pub scheme: &'a str,
}

/// Programs that take a host after `-h` or `--host`.
const CLIENTS: [&str; 10] =
    ["psql", "pg_isready", "pg_dump", "mysql", "mysqladmin", "mysqldump", "mariadb", "redis-cli", "mongosh", "mongo"];
/// Programs whose first operand is a host.
const PROBES: [&str; 6] = ["nc", "ncat", "telnet", "nslookup", "ping", "dig"];

impl<'a> Address<'a> {
    /// Reads `host:port` or a URL. A word without a port is an address only if its context says so: see [`Self::host`].
    pub fn parse(word: &'a str) -> Option<Self> {
        if !word.contains(':') {
            return None;
        }
        let (scheme, rest) = word.split_once("://").unwrap_or(("", word));
        let authority = rest.trim_start_matches('/').split(['/', '?', '#', ';']).next()?;
        let authority = authority.rsplit('@').next()?.trim_start_matches("tcp(").trim_end_matches([')', '.', ':']);
        let (host, port) = match authority.split_once(':') {
            Some((host, port)) => (host, Some(port.parse().ok()?)),
            None => (authority, None),
        };
        // Without a scheme, a small number is more likely the tag of an image: `postgres:16`.
        let is_address = !scheme.is_empty() || port.is_some_and(|port| port >= 80 || matches!(port, 25 | 53));
        let is_local = matches!(scheme, "file" | "unix" | "s3" | "gs");
        (is_address && !is_local).then_some(Self { port, scheme, ..Self::host(host)? })
    }

    /// A bare host name or IPv4 address.
    pub fn host(word: &'a str) -> Option<Self> {
        let is_label = |it: &str| !it.is_empty() && !it.starts_with('-') && it.bytes().all(|b| b.is_ascii_alphanumeric() || b == b'-');
        let is_number = word.bytes().all(|it| it.is_ascii_digit());
        let is_self = word == "localhost" || word == "0.0.0.0" || word.starts_with("127.");
        (word.split('.').all(is_label) && !is_number && !is_self).then_some(Self { host: word, port: None, scheme: "" })
    }

    /// Every `host:port` and URL in a text.
    pub fn all_in(text: &'a str) -> impl Iterator<Item = Self> {
        words(text).filter_map(Self::parse)
    }

    /// The same with the IP addresses that have no port.
    pub fn all_in_message(text: &'a str) -> impl Iterator<Item = Self> {
        let bare = text.split(|c: char| !c.is_ascii_digit() && c != '.').filter_map(Self::host).filter(Self::is_ip);
        Self::all_in(text).chain(bare)
    }

    /// The hosts that well-known clients are given in a command: `pg_isready -h db -p 5432`, `nc -z db 5432`. Each comes with the index of
    /// its word.
    pub(super) fn of_clients(words: &[&'a str]) -> Vec<(usize, Self)> {
        let mut found = Vec::new();
        for (at, program) in words.iter().enumerate() {
            let rest = || words.iter().copied().enumerate().skip(at + 1).take(8);
            let after = |flags: &[&str]| rest().zip(rest().skip(1)).find(|((_, flag), _)| flags.contains(flag)).map(|(_, value)| value);
            let (host, port) = if CLIENTS.contains(program) {
                (after(&["-h", "--host"]), after(&["-p", "-P", "--port"]))
            } else if PROBES.contains(program) && !rest().take(2).any(|(_, it)| it.starts_with('-') && it.contains('l')) {
                let mut operands = rest().skip_while(|(_, it)| it.starts_with('-') || it.parse::<u32>().is_ok());
                (operands.next(), operands.next())
            } else {
                continue;
            };
            let port = port.and_then(|(_, it)| it.parse().ok());
            found.extend(host.and_then(|(at, host)| Some((at, Self { port, ..Self::host(host)? }))));
        }
        found
    }

    pub fn is_ip(&self) -> bool {
        self.host.parse::<core::net::Ipv4Addr>().is_ok()
    }

    /// The port that is written, else that of a web URL.
    pub fn port_or_default(&self) -> Option<u16> {
        self.port.or(match self.scheme {
            "http" | "ws" => Some(80),
            "https" | "wss" => Some(443),
            _ => None,
        })
    }
}

/// The words of a command, a list or a message.
pub(super) fn words(text: &str) -> impl Iterator<Item = &str> {
    let is_separator = |c: char| c.is_whitespace() || matches!(c, ',' | '"' | '\'' | '`' | '=' | '|' | '&' | '[' | ']' | '\\');
    text.split(is_separator).map(|it| it.trim_matches(['(', ')', ';'])).filter(|it| !it.is_empty())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn reads_hosts_and_ports() {
        for (word, expected) in [
            ("cart:7070", Some(("cart", Some(7070)))),
            ("http://api/v1?x", Some(("api", None))),
            ("jdbc:mysql://db.shop:3306/orders", Some(("db.shop", Some(3306)))),
            ("postgres://<redacted>@db:5432/<redacted>", Some(("db", Some(5432)))),
            ("dns:///cart:7070", Some(("cart", Some(7070)))),
            ("10.96.41.7:7070:", Some(("10.96.41.7", Some(7070)))),
            ("postgres:16", None),
            ("localhost:8080", None),
            ("http://$(HOST):80", None),
            ("cart", None),
        ] {
            assert_eq!(Address::parse(word).map(|it| (it.host, it.port)), expected, "{word}");
        }
    }
}
