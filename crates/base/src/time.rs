//! Timestamps and durations as kubectl prints them. Never reads the system clock.

use chrono::{DateTime, Datelike};
use serde::{Deserialize, Serialize};

mod clock;
pub mod duration;

pub use clock::Clock;

pub const HOUR_SECS: i64 = 3_600;
pub const DAY_SECS: i64 = 86_400;

/// Seconds since 1970-01-01T00:00:00Z.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Stamp(pub i64);

pub const MONTHS: [&str; 12] = ["Jan", "Feb", "Mar", "Apr", "May", "Jun", "Jul", "Aug", "Sep", "Oct", "Nov", "Dec"];

impl Stamp {
    /// Reads RFC 3339 (`2025-03-06T10:41:13.37+08:00`) or RFC 1123 with zone (`Thu, 20 Nov 2025 11:21:30 +0800`, as describe prints):
    /// the two forms that Kubernetes writes. Go's zero time, in the year 1, means that there is none.
    pub fn parse(text: &str) -> Option<Self> {
        let text = text.trim();
        let time = if text.starts_with(|c: char| c.is_ascii_digit()) {
            // The second parser also takes a zone without a colon, as many loggers write it.
            DateTime::parse_from_rfc3339(text).or_else(|_| text.parse())
        } else {
            // The weekday is often wrong in an edited text.
            DateTime::parse_from_rfc2822(text.split_once(", ")?.1)
        };
        time.ok().filter(|time| (2..9_999).contains(&time.year())).map(|time| Self(time.timestamp()))
    }

    /// `2025-11-20 03:21:30 UTC`.
    pub fn utc(self) -> String {
        self.format("%Y-%m-%d %H:%M:%S UTC")
    }

    /// `Thu, 20 Nov 2025 03:21:30 +0000`, as in a description.
    pub fn described(self) -> String {
        self.format("%a, %d %b %Y %H:%M:%S +0000")
    }

    /// `2025-11-20`, in UTC.
    pub fn date(self) -> String {
        self.format("%Y-%m-%d")
    }

    fn format(self, layout: &str) -> String {
        DateTime::from_timestamp_secs(self.0).unwrap_or_default().naive_utc().format(layout).to_string()
    }
}

/// Seconds as an age in its largest unit: `118s`, `47h`, `3d`.
pub fn age(secs: i64) -> String {
    match secs {
        ..120 => format!("{secs}s"),
        120..7_200 => format!("{}m", secs / 60),
        7_200..172_800 => format!("{}h", secs / 3_600),
        _ => format!("{}d", secs / 86_400),
    }
}

/// Seconds of an age as kubectl prints it: `118s`, `2m21s`, `5y30d`. An age has no fraction of a second.
pub fn parse_age(text: &str) -> Option<i64> {
    duration::parse_duration(text).filter(|age| age.subsec_nanos() == 0)?.as_secs().try_into().ok()
}

/// Seconds of an age in words, as web consoles write it: `7 minutes ago`, `an hour ago`, `5m ago`, `3 分钟前`.
pub fn parse_ago(text: &str) -> Option<i64> {
    const UNITS: [(&str, i64); 9] = [
        ("few sec", 1),
        ("sec", 1),
        ("min", 60),
        ("hour", 3_600),
        ("day", DAY_SECS),
        ("秒", 1),
        ("分", 60),
        ("小时", 3_600),
        ("天", DAY_SECS),
    ];
    let age = text.strip_suffix(" ago").or_else(|| text.strip_suffix('前'))?.trim();
    let (count, unit) = age.split_at(age.find(|c: char| !c.is_ascii_digit())?);
    let (count, unit) = match unit.split_once(' ').filter(|_| count.is_empty()) {
        Some(("a" | "an", unit)) => (1, unit),
        _ => (count.parse::<i64>().ok()?, unit.trim_start()),
    };
    let known = UNITS.iter().find(|(begin, _)| unit.starts_with(begin)).map(|(_, secs)| count.saturating_mul(*secs));
    known.or_else(|| parse_age(age))
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    #[test]
    fn ages_as_kubectl_prints_them() {
        for (text, secs) in
            [("118s", 118), ("2m21s", 141), ("33d", 33 * 86_400), ("5y30d", (5 * 365 + 30) * 86_400), ("3d20h", 3 * 86_400 + 20 * 3_600)]
        {
            assert_eq!(parse_age(text), Some(secs), "{text}");
        }
        for text in ["", "12", "<invalid>", "d", "1w", "99999999999999999999d"] {
            assert_eq!(parse_age(text), None, "{text}");
        }
    }

    #[test]
    fn ages_in_words() {
        for (text, secs) in [
            ("7 minutes ago", Some(420)),
            ("an hour ago", Some(3_600)),
            ("a few seconds ago", Some(1)),
            ("5m ago", Some(300)),
            ("2 分钟前", Some(120)),
            ("long ago", None),
            ("5m", None),
        ] {
            assert_eq!(parse_ago(text), secs, "{text}");
        }
    }

    #[test]
    fn stamps_of_describe_and_of_objects() {
        assert_eq!(Stamp::parse("Thu, 20 Nov 2025 11:21:30 +0800").map(Stamp::utc).as_deref(), Some("2025-11-20 03:21:30 UTC"));
        assert_eq!(Stamp::parse("2025-03-06T10:41:13.375729979+08:00").map(Stamp::date).as_deref(), Some("2025-03-06"));
        for text in ["2025-11-20T11:21:30+0800", "Mon, 20 Nov 2025 11:21:30 +0800"] {
            assert_eq!(Stamp::parse(text), Stamp::parse("2025-11-20T03:21:30Z"), "{text}");
        }
        for text in [
            "yesterday",
            "",
            "2025-13-01T00:00:00Z",
            "2025-02-30T00:00:00Z",
            "0001-01-01T00:00:00Z",
            "2025-01-01T00:00:00",
            "Thu, 20 Foo 2025 11:21:30 +0800",
            "2025-01-01T25:00:00Z",
            "2025-01-0xT00:00:00Z",
            "-1-1-1T1:1:1Z",
        ] {
            assert_eq!(Stamp::parse(text), None, "{text}");
        }
    }

    proptest! {
        #[test]
        fn both_forms_are_read_in_any_zone(seconds in -60_000_000_000i64..250_000_000_000, hours in -12i32..14) {
            let at = DateTime::from_timestamp(seconds, 0).unwrap();
            prop_assert_eq!(Stamp::parse(&Stamp(seconds).described()), Some(Stamp(seconds)));
            prop_assert_eq!(Stamp::parse(&at.format("%Y-%m-%dT%H:%M:%SZ").to_string()), Some(Stamp(seconds)));
            let there = at.with_timezone(&chrono::FixedOffset::east_opt(hours * 3_600).unwrap());
            prop_assert_eq!(Stamp::parse(&there.to_rfc3339()), Some(Stamp(seconds)));
            prop_assert_eq!(Stamp::parse(&there.format("%a, %d %b %Y %H:%M:%S %z").to_string()), Some(Stamp(seconds)));
        }
    }
}
