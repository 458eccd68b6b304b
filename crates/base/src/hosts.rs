//! Finds the words of a log line or a configuration file that may be hosts, whatever the syntax around them.

use std::ops::Range;

/// A word with a dot or a port: `db.shop.svc`, `redis:6379`, `[10.96.0.7]:24`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Host<'a> {
    pub name: &'a str,
    pub port: Option<u16>,
    /// Its place in the line, with the port.
    pub range: Range<usize>,
}

impl Host<'_> {
    /// Whether it is the DNS name of a Service, or of a pod behind one. Source: kubernetes.io, "DNS for Services and Pods".
    pub fn is_service_name(&self) -> bool {
        let before = self.name.strip_suffix(".svc").or_else(|| Some(self.name.split_once(".svc.")?.0));
        let is_lowercase = !self.name.bytes().any(|byte| byte.is_ascii_uppercase());
        is_lowercase && before.is_some_and(|labels| matches!(labels.split('.').count(), 2 | 3))
    }
}

/// Every possible host in a line, in order.
pub fn hosts_in(line: &str) -> impl Iterator<Item = Host<'_>> {
    let is_of_name = |byte: &u8| byte.is_ascii_alphanumeric() || matches!(byte, b'.' | b'-' | b'_');
    let mut next = 0;
    line.as_bytes().split(move |byte| !is_of_name(byte)).filter_map(move |word| {
        let start = next;
        next += word.len() + 1;
        let end = start + word.len();
        let port = port_at(line.get(end..)?);
        if port.is_none() && !word.contains(&b'.') {
            return None;
        }
        let name = line.get(start..end)?.trim_end_matches('.');
        let range = start..port.map_or(start + name.len(), |(_, length)| end + length);
        name.starts_with(char::is_alphanumeric).then(|| Host { name, port: port.map(|(number, _)| number), range })
    })
}

/// The port at the start of a text, and its length with the colon.
fn port_at(text: &str) -> Option<(u16, usize)> {
    let rest = text.strip_prefix(':').or_else(|| text.strip_prefix("]:"))?;
    let digits = rest.split(|c: char| !c.is_ascii_alphanumeric()).next()?;
    Some((digits.parse().ok()?, text.len() - rest.len() + digits.len()))
}

#[cfg(test)]
mod tests {
    use super::hosts_in;

    #[test]
    fn hosts_are_found_in_any_syntax() {
        for (line, expected) in [
            ("lmtp:inet:mda.mail.svc:24", vec![("mda.mail.svc", Some(24), true)]),
            (
                "relay=mda.mail.svc.cluster.local[10.96.0.7]:24,",
                vec![("mda.mail.svc.cluster.local", None, true), ("10.96.0.7", Some(24), false)],
            ),
            ("['redis:6379'];", vec![("redis", Some(6379), false)]),
            ("see db-0.db.shop.svc.", vec![("db-0.db.shop.svc", None, true)]),
            ("clients.svc alice:12ab 名称", vec![("clients.svc", None, false)]),
        ] {
            let found: Vec<_> = hosts_in(line).map(|host| (host.name, host.port, host.is_service_name())).collect();
            assert_eq!(found, expected, "{line}");
        }
    }
}
