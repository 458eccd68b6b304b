//! Notes which variables may name a Service, before masking hides their values. Only a fingerprint is kept, so a value that names no
//! pasted Service stays unknown.

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use porthole_base::kind::Kind;
use porthole_base::span::Span;
use porthole_redact as redact;

use crate::graph::Address;
use crate::spec::{Fingerprint, Node, Spec};

/// Last words of names under which a single word is an address.
const ADDRESS_WORDS: [&str; 4] = ["url", "urls", "uri", "upstream"];

pub(super) fn in_variables(spec: &Spec) -> Vec<(Span, Fingerprint)> {
    let variables = spec.containers().into_iter().flat_map(|container| container.select("env.*"));
    let variables = variables.filter_map(|variable| variable.text_at("name").zip(variable.get("value")));
    let entries = spec.root.get("data").filter(|_| spec.id.kind == Kind::ConfigMap).into_iter().flat_map(|data| data.children());
    let all = variables.chain(entries.map(|entry| (entry.key.as_str(), entry)));
    let mut hosts: Vec<_> = all.filter_map(|(name, field)| host_in(name, field, field.text()?)).collect();
    if spec.id.kind == Kind::Secret {
        hosts.extend(spec.root.select("stringData.*").into_iter().filter_map(|entry| host_in(&entry.key, entry, entry.text()?)));
        hosts.extend(spec.root.select("data.*").into_iter().filter_map(|entry| host_in(&entry.key, entry, &decoded(entry)?)));
    }
    hosts
}

fn host_in(variable: &str, field: &Node, value: &str) -> Option<(Span, Fingerprint)> {
    Some((field.span, Fingerprint::of(service_name(variable, value)?)?))
}

fn decoded(entry: &Node) -> Option<String> {
    String::from_utf8(STANDARD.decode(entry.text()?).ok()?).ok()
}

/// `NAME` or `NAME.NAMESPACE`.
fn service_name<'a>(variable: &str, value: &'a str) -> Option<&'a str> {
    if value.contains(char::is_whitespace) {
        return None;
    }
    let last_word = variable.rsplit(['_', '.', '-']).next()?;
    let is_address = value.contains('.') || ADDRESS_WORDS.iter().any(|word| last_word.eq_ignore_ascii_case(word));
    let host = Address::parse(value).or_else(|| if is_address { Address::host(value) } else { None })?.host;
    let name = host.split_once(".svc.").map_or(host.trim_end_matches(".svc"), |(name, _)| name);
    (!redact::is_secret_variable(variable)).then_some(name)
}

#[cfg(test)]
mod tests {
    #[test]
    fn the_value_or_the_name_must_suggest_an_address() {
        for (variable, value, expected) in [
            ("FLAGS_BASE_URL", "flags", Some("flags")),
            ("ACCOUNTS", "accounts:8080", Some("accounts")),
            ("LEDGER", "ledger.bank.svc.cluster.local", Some("ledger.bank")),
            ("DB_NAME", "orders", None),
            ("DB_PASSWORD", "orders:5432", None),
        ] {
            assert_eq!(super::service_name(variable, value), expected, "{variable}");
        }
    }
}
