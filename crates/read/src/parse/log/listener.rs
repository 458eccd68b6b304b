//! Finds the address on which a program says that it listens.

use core::net::{IpAddr, SocketAddr};

pub(super) const VERBS: [&str; 5] = ["listening", "listen", "serving", "running", "started"];
/// The words that may appear between the verb and `on` or `at`: `started the server on port 80`.
const MAX_FILLERS: usize = 3;
/// The words after `on` or `at` that may describe the address: `IPv4 address "0.0.0.0", port 5432`.
const MAX_ADDRESS_WORDS: usize = 5;

/// The port, with the IP address if the line has one. `localhost` is none, because many programs print it whatever they bind to.
pub(super) fn listener(line: &str) -> Option<(Option<IpAddr>, u16)> {
    let is_separator = |c: char| c.is_whitespace() || matches!(c, '"' | '\'' | ',' | '=' | '(' | ')');
    let words = line.split(is_separator).map(|it| it.trim_end_matches(['.', '/'])).filter(|it| !it.is_empty());
    let mut words = words.skip_while(|word| !VERBS.iter().any(|it| word.eq_ignore_ascii_case(it))).skip(1);
    words.by_ref().take(MAX_FILLERS + 1).find(|it| matches!(it.trim_end_matches(':'), "on" | "at"))?;
    let (mut host, mut follows_port) = (None, false);
    for word in words.take(MAX_ADDRESS_WORDS) {
        let address = word.split_once("://").map_or(word, |(_, it)| it);
        if let Ok(it) = address.parse::<SocketAddr>() {
            return Some((Some(it.ip()), it.port()));
        }
        let port = address.strip_prefix("localhost").unwrap_or(address).strip_prefix(':').or(follows_port.then_some(word));
        if let Some(port) = port.and_then(|it| it.parse().ok()) {
            return Some((host, port));
        }
        host = host.or(word.parse().ok());
        // `port(s): 8080`
        follows_port = word.trim_end_matches(':').eq_ignore_ascii_case("port") || follows_port && matches!(word, "s" | ":");
    }
    None
}

#[cfg(test)]
mod tests {
    use super::listener;

    #[test]
    fn only_a_program_s_own_address_counts() {
        for (line, expected) in [
            ("listening on 127.0.0.1:8080", Some((Some("127.0.0.1"), 8080))),
            ("Listening at: http://0.0.0.0:8000 (1)", Some((Some("0.0.0.0"), 8000))),
            ("Now listening on: http://[::1]:5000", Some((Some("::1"), 5000))),
            (r#"listening on IPv4 address "0.0.0.0", port 5432"#, Some((Some("0.0.0.0"), 5432))),
            ("Tomcat started on port 8080 (http)", Some((None, 8080))),
            ("Tomcat started on port(s): 8084 (http)", Some((None, 8084))),
            ("Server running at http://localhost:3000/", Some((None, 3000))),
            ("serving metrics on :9090", Some((None, 9090))),
            ("job started at 12:30", None),
            ("connecting to 10.0.0.4:5432", None),
        ] {
            assert_eq!(listener(line), expected.map(|(ip, port)| (ip.map(|it| it.parse().unwrap()), port)), "{line}");
        }
    }
}
