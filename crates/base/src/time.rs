//! Timestamps and durations as kubectl prints them. Never reads the system clock.
//!
//! Hand-written because only two fixed layouts occur and they are on the hot path; a property test compares the results with chrono.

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
    /// the two forms that Kubernetes writes.
    pub fn parse(text: &str) -> Option<Self> {
        // Fast path for `2025-03-06T10:41:13Z`, which occurs a dozen times per object.
        let is_utc = |end: &[u8]| end == b"Z" || matches!(end, [b'.', fraction @ .., b'Z'] if fraction.iter().all(u8::is_ascii_digit));
        let usual = text.as_bytes().split_first_chunk().filter(|(_, end)| is_utc(end));
        let Some((&[y1, y2, y3, y4, b'-', m1, m2, b'-', d1, d2, b'T', h1, h2, b':', n1, n2, b':', s1, s2], _)) = usual else {
            return Self::of_any(text.trim());
        };
        let pair = |tens: u8, ones: u8| {
            let digits = tens.is_ascii_digit() && ones.is_ascii_digit();
            digits.then(|| i64::from(tens - b'0') * 10 + i64::from(ones - b'0'))
        };
        let year = pair(y1, y2)? * 100 + pair(y3, y4)?;
        Self::of_parts(year, pair(m1, m2)?, pair(d1, d2)?, [pair(h1, h2)?, pair(n1, n2)?, pair(s1, s2)?])
    }

    fn of_any(text: &str) -> Option<Self> {
        if let Some((_, rest)) = text.split_once(", ") {
            let mut words = rest.split(' ');
            let (day, month, year) = (words.next()?, words.next()?, words.next()?);
            let month = MONTHS.iter().position(|it| *it == month)? + 1;
            return Self::at(number(year)?, i64::try_from(month).ok()?, number(day)?, words.next()?, words.next()?);
        }
        let (date, clock) = text.split_once('T')?;
        let mut parts = date.splitn(3, '-');
        let (year, month, day) = (number(parts.next()?)?, number(parts.next()?)?, number(parts.next()?)?);
        let zone_at = clock.find(['Z', '+', '-'])?;
        let (clock, zone) = clock.split_at_checked(zone_at)?;
        Self::at(year, month, day, clock.split('.').next()?, zone)
    }

    fn at(year: i64, month: i64, day: i64, clock: &str, zone: &str) -> Option<Self> {
        let mut parts = clock.splitn(3, ':');
        let clock = [number(parts.next()?)?, number(parts.next()?)?, number(parts.next()?)?];
        Some(Self(Self::of_parts(year, month, day, clock)?.0 - offset(zone)?))
    }

    fn of_parts(year: i64, month: i64, day: i64, [hour, minute, second]: [i64; 3]) -> Option<Self> {
        let valid =
            (1..=12).contains(&month) && (1..=31).contains(&day) && (2..9_999).contains(&year) && hour < 24 && minute < 60 && second <= 60;
        valid.then(|| Self(days(year, month, day) * DAY_SECS + hour * 3_600 + minute * 60 + second))
    }

    /// `2025-11-20 03:21:30 UTC`.
    pub fn utc(self) -> String {
        let second = self.0.rem_euclid(DAY_SECS);
        format!("{} {:02}:{:02}:{:02} UTC", self.date(), second / 3_600, second / 60 % 60, second % 60)
    }

    /// `Thu, 20 Nov 2025 03:21:30 +0000`, as in a description.
    pub fn described(self) -> String {
        let days = self.0.div_euclid(DAY_SECS);
        let (year, month, day) = civil(days);
        let name = |names: &[&'static str], at: i64| usize::try_from(at).ok().and_then(|at| names.get(at).copied()).unwrap_or_default();
        let weekday = name(&["Thu", "Fri", "Sat", "Sun", "Mon", "Tue", "Wed"], days.rem_euclid(7));
        format!("{weekday}, {day:02} {} {year} {} +0000", name(&MONTHS, month - 1), self.utc().split(' ').nth(1).unwrap_or_default())
    }

    /// `2025-11-20`, in UTC.
    pub fn date(self) -> String {
        let (year, month, day) = civil(self.0.div_euclid(DAY_SECS));
        format!("{year:04}-{month:02}-{day:02}")
    }
}

fn number(text: &str) -> Option<i64> {
    text.bytes().all(|byte| byte.is_ascii_digit()).then(|| text.parse().ok())?
}

/// Seconds east of UTC: `Z`, `+08:00`, `-0330`.
fn offset(zone: &str) -> Option<i64> {
    if zone == "Z" {
        return Some(0);
    }
    let digits = number(&zone.get(1..)?.replace(':', ""))?;
    let seconds = (digits / 100) * 3_600 + (digits % 100) * 60;
    match zone.get(..1)? {
        "+" => Some(seconds),
        "-" => Some(-seconds),
        _ => None,
    }
}

/// Days since 1970-01-01 of a day of the Gregorian calendar. Source: Howard Hinnant, "chrono-Compatible Low-Level Date Algorithms".
fn days(year: i64, month: i64, day: i64) -> i64 {
    let year = if month <= 2 { year - 1 } else { year };
    let era = year.div_euclid(400);
    let of_era = year.rem_euclid(400);
    let of_year = (153 * ((month + 9) % 12) + 2) / 5 + day - 1;
    era * 146_097 + of_era * 365 + of_era / 4 - of_era / 100 + of_year - 719_468
}

/// The inverse of [`days`]: year, month and day. Same source.
fn civil(days: i64) -> (i64, i64, i64) {
    let days = days + 719_468;
    let era = days.div_euclid(146_097);
    let of_era = days.rem_euclid(146_097);
    let year_of_era = (of_era - of_era / 1_460 + of_era / 36_524 - of_era / 146_096) / 365;
    let of_year = of_era - (365 * year_of_era + year_of_era / 4 - year_of_era / 100);
    let shifted = (5 * of_year + 2) / 153;
    let day = of_year - (153 * shifted + 2) / 5 + 1;
    let month = if shifted < 10 { shifted + 3 } else { shifted - 9 };
    (era * 400 + year_of_era + i64::from(month <= 2), month, day)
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
        for text in [
            "yesterday",
            "",
            "2025-13-01T00:00:00Z",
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
        /// Uses chrono as the reference.
        #[test]
        fn dates_are_those_of_chrono(seconds in -60_000_000_000i64..250_000_000_000, hours in -12i32..14) {
            let at = chrono::DateTime::from_timestamp(seconds, 0).unwrap();
            prop_assert_eq!(Stamp(seconds).utc(), at.format("%Y-%m-%d %H:%M:%S UTC").to_string());
            prop_assert_eq!(Stamp::parse(&at.format("%Y-%m-%dT%H:%M:%SZ").to_string()), Some(Stamp(seconds)));
            let there = at.with_timezone(&chrono::FixedOffset::east_opt(hours * 3_600).unwrap());
            prop_assert_eq!(Stamp::parse(&there.to_rfc3339()), Some(Stamp(seconds)));
            prop_assert_eq!(Stamp::parse(&there.format("%a, %d %b %Y %H:%M:%S %z").to_string()), Some(Stamp(seconds)));
        }
    }
}
