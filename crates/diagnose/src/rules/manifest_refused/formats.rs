//! The formats of names and other strings. Source: k8s.io/apimachinery, `pkg/util/validation` and `resource.Quantity`.

use core::net::IpAddr;

use super::schedule;
use crate::prelude::*;
use crate::texts::rules_manifest_refused_formats as texts;

/// The format of a string.
#[derive(Clone, Copy)]
pub(super) enum Format {
    DnsLabel,
    /// With its maximum length.
    DnsName(usize),
    PortName,
    LabelKey,
    LabelValue,
    DataKey,
    Host,
    Cidr,
    Quantity,
    Schedule,
}

impl Format {
    pub(super) fn accepts(self, text: &str) -> bool {
        match self {
            Self::DnsLabel => text.len() <= 63 && is_dns_label(text),
            Self::DnsName(max) => text.len() <= max && text.split('.').all(is_dns_label),
            Self::PortName => text.len() <= 15 && is_dns_label(text) && !text.contains("--") && text.contains(char::is_alphabetic),
            Self::LabelKey => match text.split_once('/') {
                Some((prefix, name)) => Self::DnsName(253).accepts(prefix) && Self::LabelValue.accepts(name),
                None => Self::LabelValue.accepts(text),
            },
            Self::LabelValue => text.len() <= 63 && is_word(text, |c| c.is_ascii_alphanumeric(), "-_."),
            Self::DataKey => text.len() <= 253 && text.chars().all(|c| c.is_ascii_alphanumeric() || "-_.".contains(c)),
            Self::Host => text.parse::<IpAddr>().is_err() && Self::DnsName(253).accepts(text.strip_prefix("*.").unwrap_or(text)),
            Self::Cidr => text.split_once('/').is_some_and(|(address, bits)| {
                let address = address.parse::<IpAddr>().ok();
                address.zip(bits.parse::<u8>().ok()).is_some_and(|(address, bits)| bits <= if address.is_ipv4() { 32 } else { 128 })
            }),
            Self::Quantity => {
                let unit = unit(text);
                ["", "n", "u", "m", "k", "M", "G", "T", "P", "E", "Ki", "Mi", "Gi", "Ti", "Pi", "Ei"].contains(&unit)
                    || unit.strip_prefix(['e', 'E']).is_some_and(|it| it.parse::<i32>().is_ok())
            }
            Self::Schedule => schedule::is_valid(text),
        }
    }

    /// The valid string that was evidently meant. Names are not corrected, because other lines may refer to them.
    pub(super) fn corrected(self, text: &str) -> Option<String> {
        let meant = match self {
            Self::Quantity => {
                let unit = unit(text);
                let number = text.trim().strip_suffix(unit).filter(|it| !it.is_empty())?;
                let meant = match unit.trim().to_ascii_lowercase().as_str() {
                    "ki" | "kib" => "Ki",
                    "mi" | "mib" => "Mi",
                    "gi" | "gib" => "Gi",
                    "ti" | "tib" => "Ti",
                    "k" | "kb" => "k",
                    "mb" => "M",
                    "g" | "gb" => "G",
                    "t" | "tb" => "T",
                    _ => return None,
                };
                format!("{number}{meant}")
            }
            Self::Cidr => format!("{text}/{}", if text.contains(':') { 128 } else { 32 }),
            Self::Host => text.to_ascii_lowercase(),
            _ => return None,
        };
        self.accepts(&meant).then_some(meant)
    }

    /// What is allowed, as a sentence.
    pub(super) fn rule(self) -> Wording {
        match self {
            Self::DnsLabel => say!(why_name_must),
            Self::DnsName(max) => say!(why_name_must_max, max),
            Self::PortName => say!(why_port_name),
            Self::LabelKey => say!(why_label_key),
            Self::LabelValue => say!(why_label_value),
            Self::DataKey => {
                say!(why_key_may)
            }
            Self::Host => say!(why_host_must),
            Self::Cidr => say!(why_cidr_ip),
            Self::Quantity => say!(why_quantity_number),
            Self::Schedule => say!(why_cron_schedule),
        }
    }
}

fn is_dns_label(text: &str) -> bool {
    is_word(text, |c| c.is_ascii_lowercase() || c.is_ascii_digit(), "-")
}

/// Whether a text consists of plain characters, with the marks `inner` only between them.
fn is_word(text: &str, is_plain: fn(char) -> bool, inner: &str) -> bool {
    text.starts_with(is_plain) && text.ends_with(is_plain) && text.chars().all(|c| is_plain(c) || inner.contains(c))
}

/// What follows the number of a quantity.
fn unit(quantity: &str) -> &str {
    let is_digit = |c: char| c.is_ascii_digit();
    let rest = quantity.trim().trim_start_matches(['+', '-']).trim_start_matches(is_digit);
    rest.strip_prefix('.').map_or(rest, |it| it.trim_start_matches(is_digit))
}
