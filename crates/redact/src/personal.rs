//! The parts of free text that could identify a person or be a secret, by their shape. People's names have none.

use core::net::IpAddr;
use std::ops::Range;

use crate::keys::ends_with_word;
use crate::random::is_random;

/// Ports, codes and counts are shorter.
const MIN_DIGITS: usize = 9;
const MIN_PASSWORD_LEN: usize = 8;
/// Linux gives the ports from here on to clients.
const FIRST_CLIENT_PORT: u16 = 32_768;
/// The groups of digits that begin a card, phone or social security number.
const NUMBER_SHAPES: [[usize; 3]; 5] = [[4, 4, 4], [4, 6, 5], [3, 3, 4], [3, 4, 4], [3, 2, 4]];
/// The last words of keys whose value is about a person.
const PERSON_KEYS: [&str; 9] = ["user", "username", "userid", "login", "customer", "customerid", "phone", "dob", "cvv"];
/// The words before a generated value that is a version, or names a part of the cluster.
const ID_WORDS: [&str; 7] = ["sha256", "commit", "revision", "version", "sandbox", "container", "containerid"];
/// The keys of a request's id.
const REQUEST_KEYS: [&str; 9] =
    ["traceid", "trace_id", "trace-id", "requestid", "request_id", "request-id", "request id", "correlationid", "correlation_id"];
/// The words before the address of a called host.
const CALL_WORDS: [&str; 9] = ["to", "at", "on", "host", "server", "tcp", "udp", "http", "https"];

/// Generated values, likely passwords and long numbers. The ranges may overlap.
pub fn private_values(text: &str) -> Vec<Range<usize>> {
    let mut found = grouped_numbers(text);
    for mut range in runs(text, |byte| byte.is_ascii_alphanumeric() || b"-_.+!@#$%^&*~".contains(&byte)) {
        let (before, word, after) = around(text, &range);
        range.end -= word.len() - word.trim_end_matches('.').len();
        if before.ends_with('\\') {
            range.start += if word.starts_with('u') { "u0000".len() } else { 1 };
        }
        let word = text.get(range.clone()).unwrap_or_default();
        // The kubelet writes `pod_namespace(uid)`.
        let is_uid = before
            .strip_suffix('(')
            .is_some_and(|name| name.trim_end_matches(|c: char| c.is_ascii_alphanumeric() || c == '-').ends_with('_'));
        let is_id = is_uid
            || ends_with_request_key(before)
            || word.contains("sha256")
            || ID_WORDS.iter().any(|id| ends_with_word(before.trim_end_matches([' ', ':', '=', '"']), id));
        if word.len() < MIN_PASSWORD_LEN || is_id || word.trim_start_matches('+').starts_with("0x") || is_host(word) || is_measure(word) {
            continue;
        }
        if is_random(word) || has_long_number(word) && !after.starts_with(" byte") || may_be_password(word) && !after.starts_with('(') {
            found.push(range);
        }
    }
    found
}

/// Whether a text ends with the key or the value of a request's id, which a colleague needs to find that request.
pub fn is_request_id(text: &str) -> bool {
    let text = text.trim_end_matches([',', '"', ']', ')']);
    ends_with_request_key(text) || ends_with_request_key(text.trim_end_matches(|c: char| c.is_ascii_alphanumeric() || c == '-'))
}

fn ends_with_request_key(text: &str) -> bool {
    let key = text.trim_end_matches([' ', ':', '=', '"']);
    REQUEST_KEYS
        .iter()
        .any(|known| key.len().checked_sub(known.len()).and_then(|at| key.get(at..)).is_some_and(|end| end.eq_ignore_ascii_case(known)))
}

/// The row or the key that Postgres repeats in the details of an error.
fn repeated_row(text: &str) -> Option<Range<usize>> {
    let (_, rest) = text.split_once("Failing row contains (").or_else(|| text.split_once("Key (")?.1.split_once(")=("))?;
    let start = text.len() - rest.len();
    Some(start..start + rest.rfind(')').unwrap_or(rest.len()))
}

/// The values of keys such as `user=`, the queries of URLs, and the rows of a database.
pub fn personal_fields(text: &str) -> Vec<Range<usize>> {
    let mut found = Vec::from_iter(repeated_row(text));
    let mut done = 0;
    for (at, mark) in text.match_indices(['=', ':', '?']) {
        let (before, _, after) = around(text, &(at..at + 1));
        let key = if mark == ":" { before.strip_suffix('"') } else { Some(before) };
        let is_query = mark == "?" && after.trim_start_matches(|c: char| c.is_ascii_alphanumeric() || "_-".contains(c)).starts_with('=');
        if at < done || !is_query && !key.is_some_and(|key| PERSON_KEYS.iter().any(|word| ends_with_word(key, word))) {
            continue;
        }
        let value = if mark == ":" { after.trim_start() } else { after };
        let (value, ends) = value.strip_prefix('"').map_or((value, " \t\"'`\\,{}[])"), |quoted| (quoted, "\""));
        let start = text.len() - value.len();
        done = start + value.split(|c| ends.contains(c)).next().unwrap_or_default().trim_end_matches(':').len();
        found.extend(Some(start..done).filter(|range| !range.is_empty()));
    }
    found
}

/// The IP addresses that are named as a client's, and the public ones that nothing shows to be called.
pub fn client_addresses(text: &str) -> Vec<Range<usize>> {
    let v4 = runs(text, |byte| byte.is_ascii_digit() || byte == b'.');
    let v6 = runs(text, |byte| byte.is_ascii_alphanumeric() || byte == b':');
    v4.chain(v6).filter(|range| is_client(around(text, range))).collect()
}

fn is_client((before, word, after): (&str, &str, &str)) -> bool {
    let is_public = match word.trim_end_matches('.').parse() {
        Ok(IpAddr::V4(ip)) => !(ip.is_private() || ip.is_link_local() || matches!(ip.octets(), [0 | 127 | 224.., ..] | [100, 64..128, ..])),
        Ok(IpAddr::V6(ip)) => matches!(ip.octets(), [0x20..0x40, ..]),
        Err(_) => return false,
    };
    let previous =
        before.trim_end_matches([' ', ':', '=', '"', '\'', '/', '[']).rsplit(|c: char| !c.is_ascii_alphabetic()).next().unwrap_or_default();
    let port = after
        .trim_start_matches(']')
        .strip_prefix(':')
        .and_then(|rest| rest.split(|c: char| !c.is_ascii_digit()).next()?.parse::<u16>().ok());
    // `db (203.0.113.9), port 5432` names the port later, and `203.0.113.0/24` is a range.
    let is_called = CALL_WORDS.contains(&previous) || port.is_some_and(|port| port < FIRST_CLIENT_PORT) || after.starts_with("), port");
    let is_version = previous.eq_ignore_ascii_case("version") || before.ends_with(['v', '-']);
    previous == "client" || is_public && !is_called && !is_version && !after.starts_with('/')
}

fn around<'a>(text: &'a str, range: &Range<usize>) -> (&'a str, &'a str, &'a str) {
    [text.get(..range.start), text.get(range.clone()), text.get(range.end..)].map(Option::unwrap_or_default).into()
}

/// The longest runs of bytes that pass a test.
fn runs(text: &str, is_inside: fn(u8) -> bool) -> impl Iterator<Item = Range<usize>> {
    let mut next = 0;
    text.as_bytes().split(move |byte| !is_inside(*byte)).filter_map(move |run| {
        let range = next..next + run.len();
        next = range.end + 1;
        (!run.is_empty()).then_some(range)
    })
}

/// `4111 1111 1111 1111`, `(415) 555-0132`, `+49 170 1234567`.
fn grouped_numbers(text: &str) -> Vec<Range<usize>> {
    let groups: Vec<Range<usize>> = runs(text, |byte| byte.is_ascii_digit()).collect();
    let are_joined = |one: &Range<usize>, next: &Range<usize>| matches!(text.get(one.end..next.start), Some(" " | "-" | ") " | " ("));
    let private = |chain: &[Range<usize>]| {
        let whole = chain.first()?.start..chain.last()?.end;
        let (before, number, _) = around(text, &whole);
        let lengths: Vec<usize> = chain.iter().map(Range::len).collect();
        let is_international = before.ends_with('+') && !number.starts_with('0') && lengths.iter().sum::<usize>() >= MIN_DIGITS;
        let has_shape = NUMBER_SHAPES.iter().any(|shape| lengths.starts_with(shape));
        // Neither a part of an id, nor the status and the sizes after a quoted request.
        let is_apart = !before.ends_with(|c: char| c.is_ascii_lowercase() || c == '-') && !before.ends_with("\" ");
        (is_international || has_shape && is_apart).then_some(whole)
    };
    groups.chunk_by(are_joined).filter_map(private).collect()
}

fn is_host(word: &str) -> bool {
    let is_name = word.bytes().all(|byte| matches!(byte, b'a'..=b'z' | b'0'..=b'9' | b'-' | b'.'));
    is_name && word.matches('.').count() > 1 && word.ends_with(char::is_alphabetic)
}

/// A version or a duration: `v1.30.2+k3s1`, `1h2m3.5s`.
fn is_measure(word: &str) -> bool {
    let is_version = word.trim_start_matches('v').split_once('.').is_some_and(|(major, _)| major.parse::<u16>().is_ok());
    is_version || word.ends_with('s') && word.bytes().all(|byte| byte.is_ascii_digit() || b".hmnus".contains(&byte))
}

pub(super) fn has_long_number(word: &str) -> bool {
    runs(word, |byte| byte.is_ascii_digit()).filter(|run| run.len() >= MIN_DIGITS).any(|run| {
        let (before, digits, after) = around(word, &run);
        let is_unix_time = matches!(digits.as_bytes(), [b'1', b'4'..=b'9', ..]) && digits.len() % 3 == 1;
        let is_size = digits.parse::<u64>().is_ok_and(|number| number.is_multiple_of(1 << 20));
        let is_in_name = before.ends_with('-') && after.starts_with('-');
        !before.ends_with('.') && !is_unix_time && !is_size && !is_in_name
    })
}

/// Letters mixed with digits, unlike the names in code: `psycopg2`, `Http2Exception`, `worker-12`, `E11000`.
fn may_be_password(word: &str) -> bool {
    let count = |test: fn(&u8) -> bool| word.bytes().filter(test).count();
    let is_mixed = word.as_bytes().windows(2).any(|pair| matches!(pair, [letter, b'0'..=b'9'] if letter.is_ascii_alphabetic()));
    let is_code = word.contains('.')
        || ["Error", "Exception"].iter().any(|end| word.ends_with(end))
        || ["alpha", "beta"].iter().any(|stage| word.starts_with('v') && word.contains(stage));
    let has_symbol = word.trim_matches(['!', '#', '$', '*', '&', '@']).contains(['!', '#', '$', '^', '&', '*', '@']);
    let has_digits = count(u8::is_ascii_digit) > 1 && !word.contains(['-', '_']);
    let is_unusual = count(u8::is_ascii_uppercase) > 0 || has_digits;
    !is_code
        && count(u8::is_ascii_lowercase) > 0
        && (is_mixed && is_unusual || has_symbol && !word.contains('-') && count(u8::is_ascii_digit) > 0)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::replace_ranges;

    /// What is private is between `‹` and `›`.
    #[test]
    fn private_parts_are_found_and_nothing_else() {
        for marked in [
            "card ‹5555555555554444›: declined, or ‹4111 1111 1111 1111›.",
            "text to +‹49 170 1234567›, (‹415) 555-0132› and ‹13812345678›",
            "iban ‹DE89370400440532013000› of order ‹3f2c7a10-5b1e-4c8d-9a47-0e6d2b9c1f35›",
            "bind with ‹Maple5Harbor›, ‹hunter2024› or ‹Summer#2026› failed",
            r#"{"ts":1780000000.25,"user":"‹Ann Lee›","url":"http://pay:80/a?‹name=ann&x=1›"} userId=‹77›"#,
            "DETAIL: Failing row contains (‹7, Elm Road (rear), null›).",
            "DETAIL: Key (name)=(‹Ann Lee›) already exists.",
            "login from ‹198.51.100.7› and ‹2001:db8::7›, client: ‹10.1.2.3›",
            "dial tcp 203.0.113.9:443 from 10.244.1.7: connect to 203.0.113.8 failed",
            "2026-06-09T14:29:23.000000123Z 2026-06-09 14:29:23,123 +0000 took 1h12m30.123456789s",
            "psycopg2.OperationalError Http2Exception E11000 ORA-01017 HikariPool-1 v1alpha1 v1.30.2+k3s1",
            "web-5478967854-x2x4z db.c9akciq32xyz7a.eu-west-1.rds.amazonaws.com:5432 1073741824",
        ] {
            let text = marked.replace(['‹', '›'], "");
            let ranges = [private_values(&text), personal_fields(&text), client_addresses(&text)].concat();
            let edits = ranges.into_iter().map(|range| (range.clone(), format!("‹{}›", around(&text, &range).1).into())).collect();
            assert_eq!(replace_ranges(&text, edits), marked);
        }
    }
}
