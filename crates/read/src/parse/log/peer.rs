//! Finds the host that a log line connects to or fails on.

/// After these words and `to`, an address follows soon: `connecting to the database at db:5432`.
const VERBS: [&str; 5] = ["connect", "connected", "connecting", "connection", "reconnecting"];
/// The words that may appear between `to` and the address.
const MAX_FILLERS: usize = 3;
/// The next word is an address. Sources: Go's `net` and `net/url`, Node.js, and the error log of nginx.
const BEFORE_ADDRESS: [&str; 7] = ["dial tcp ", "ECONNREFUSED ", "ETIMEDOUT ", "Get \"", "Post \"", "Put \"", "upstream: \""];
/// The next word is a host, even without a port. Sources: Go's `net`, Node.js, Java, libpq and urllib3.
const BEFORE_HOST: [&str; 7] =
    ["dial tcp: lookup ", "ENOTFOUND ", "EAI_AGAIN ", "UnknownHostException: ", "translate host name \"", "to server at \"", "Pool(host='"];

/// A line without any of these names no peer.
pub(super) fn markers() -> impl Iterator<Item = &'static str> {
    VERBS.into_iter().chain(BEFORE_ADDRESS).chain(BEFORE_HOST)
}

/// The URL, `host:port` or host that a line names as its peer.
pub(super) fn peer(line: &str) -> Option<&str> {
    let after = |marker: &&str| words(line.split_once(*marker)?.1).next();
    let has_port = |word: &&str| word.contains(':');
    BEFORE_HOST.iter().find_map(after).or_else(|| BEFORE_ADDRESS.iter().filter_map(after).find(has_port)).or_else(|| {
        let mut rest = words(line).skip_while(|word| !VERBS.iter().any(|it| word.eq_ignore_ascii_case(it))).skip(1);
        rest.next().filter(|it| *it == "to").and_then(|_| rest.take(MAX_FILLERS + 1).find(has_port))
    })
}

fn words(text: &str) -> impl Iterator<Item = &str> {
    let is_separator = |c: char| c.is_whitespace() || matches!(c, '"' | '\'' | ',' | '=' | '\\' | '(' | ')');
    text.split(is_separator).map(|it| it.trim_end_matches([':', '.'])).filter(|it| !it.is_empty())
}

#[cfg(test)]
mod tests {
    use super::peer;

    #[test]
    fn only_the_other_end_of_a_connection_is_a_peer() {
        for (line, expected) in [
            ("connecting to jdbc:mysql://mysql:3306/accounts", Some("jdbc:mysql://mysql:3306/accounts")),
            ("Connected to Redis at cache:6379.", Some("cache:6379")),
            ("checkout failed: dial tcp 10.96.41.7:5432: connect: connection refused", Some("10.96.41.7:5432")),
            ("dial tcp: lookup db.shop on 10.96.0.10:53: no such host", Some("db.shop")),
            ("HTTPConnectionPool(host='cart', port=80): Max retries exceeded", Some("cart")),
            ("Connected to redis", None),
            ("accepted connection from 10.244.1.7:40112", None),
            ("listening on web:8080", None),
        ] {
            assert_eq!(peer(line), expected, "{line}");
        }
    }
}
