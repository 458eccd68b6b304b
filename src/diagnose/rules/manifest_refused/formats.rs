//! The formats of names and other strings. Source: k8s.io/apimachinery, `pkg/util/validation` and `resource.Quantity`.

use core::net::IpAddr;

use super::schedule;
use crate::base::i18n::Phrase;
use crate::phrase;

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
    pub(super) fn rule(self) -> Phrase {
        match self {
            Self::DnsLabel => phrase!(
                "The name must be at most 63 characters, contain only lowercase letters, digits and `-`, and start and end with \
                a letter or digit.",
                "该名称最多 63 个字符，只能包含小写字母、数字和 `-`，且首尾必须是字母或数字。"
            ),
            Self::DnsName(max) => phrase!(
                "The name must be at most {max} characters, contain only lowercase letters, digits, `-` and `.`, and start and \
                end with a letter or digit.",
                "该名称最多 {max} 个字符，只能包含小写字母、数字、`-` 和 `.`，且首尾必须是字母或数字。",
                max = max
            ),
            Self::PortName => phrase!(
                "A port name must be at most 15 characters (lowercase letters, digits, and `-` between them) and contain a \
                letter. A quoted number is treated as a name.",
                "端口名称最多 15 个字符，只能包含小写字母、数字和位于中间的 `-`，且至少有一个字母。带引号的数字会被当作名称。"
            ),
            Self::LabelKey => phrase!(
                "A label key is an optional DNS prefix and `/`, followed by at most 63 characters: letters and digits, with `-`, \
                `_` and `.` between them.",
                "标签键可带 DNS 前缀和 `/`，其后最多 63 个字符，只能包含字母、数字以及位于中间的 `-`、`_` 和 `.`。"
            ),
            Self::LabelValue => phrase!(
                "A label value must be at most 63 characters, contain only letters, digits, `-`, `_` and `.`, and start and end \
                with a letter or digit.",
                "标签值最多 63 个字符，只能包含字母、数字、`-`、`_` 和 `.`，且首尾必须是字母或数字。"
            ),
            Self::DataKey => {
                phrase!("A key may only contain letters, digits, `-`, `_` and `.`.", "键只能包含字母、数字、`-`、`_` 和 `.`。")
            }
            Self::Host => phrase!(
                "A host must be a lowercase DNS name, not an IP address, without scheme, port or path. Omit `host` to match every request.",
                "host 必须是小写的 DNS 名称，不能是 IP 地址，也不能带协议、端口或路径。省略 `host` 可匹配所有请求。"
            ),
            Self::Cidr => phrase!(
                "A CIDR is an IP address with a prefix length, such as `10.0.0.0/16`.",
                "CIDR 由 IP 地址和前缀长度组成，例如 `10.0.0.0/16`。"
            ),
            Self::Quantity => phrase!(
                "A quantity is a number with an optional unit such as `m`, `M`, `G`, `Mi` or `Gi`. Units are case-sensitive.",
                "资源量是数字加可选的单位，如 `m`、`M`、`G`、`Mi` 或 `Gi`。单位区分大小写。"
            ),
            Self::Schedule => phrase!(
                "A cron schedule has five fields: minute (0-59), hour (0-23), day (1-31), month (1-12) and weekday (0-6). \
                A time zone belongs in `timeZone`.",
                "cron 表达式有五个字段：分（0-59）、时（0-23）、日（1-31）、月（1-12）和星期（0-6）。时区应写在 `timeZone` 中。"
            ),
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
