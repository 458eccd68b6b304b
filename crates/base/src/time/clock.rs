//! Timestamps in logs. They often lack the year, zone or date, so they can only be compared within one log.

use crate::time::Stamp;
use crate::time::{DAY_SECS, MONTHS};

/// Days before each month, in a year of 365 days.
const DAYS_BEFORE: [i64; 12] = [0, 31, 59, 90, 120, 151, 181, 212, 243, 273, 304, 334];

/// The time of a log line.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Clock {
    /// With year and zone.
    Exact(Stamp),
    /// Seconds since New Year, in an unknown zone.
    InYear(i64),
    /// Seconds since midnight.
    InDay(i64),
    /// Seconds since the program started.
    Uptime(i64),
}

impl Clock {
    /// Reads the start of a text: `2026-09-08 07:12:03`, `Sep  8 07:12:03`, `0908 07:12:03` or `07:12:03`.
    pub fn parse(text: &str) -> Option<Self> {
        let (date, time) = text.split_at_checked(text.find(':')?.checked_sub(2)?)?;
        let number = |part: &str, range: std::ops::Range<usize>| part.get(range)?.trim().parse::<u8>().ok();
        let two = |at: usize| number(time, at..at + 2).map(i64::from);
        let secs = two(0)? * 3_600 + two(3)? * 60 + two(6)?;
        let (month, day) = match date.len() {
            5 => (usize::from(number(date, 0..2)?), number(date, 2..4)?),
            7 => (MONTHS.iter().position(|month| date.starts_with(month))? + 1, number(date, 4..6)?),
            11 => (usize::from(number(date, 5..7)?), number(date, 8..10)?),
            _ => return Some(Self::InDay(secs)),
        };
        Some(Self::InYear((DAYS_BEFORE.get(month.checked_sub(1)?)? + i64::from(day)) * DAY_SECS + secs))
    }

    /// Seconds from an earlier time to this one; `None` if they cannot be compared or the other is not earlier.
    pub fn since(self, earlier: Self) -> Option<i64> {
        // A difference of more than half the period is more likely a small negative one.
        let wrapped = |secs: i64, period: i64| Some(secs.rem_euclid(period)).filter(|it| *it < period / 2);
        match (self, earlier) {
            (Self::Exact(Stamp(later)), Self::Exact(Stamp(earlier))) | (Self::Uptime(later), Self::Uptime(earlier)) => {
                later.checked_sub(earlier).filter(|it| *it >= 0)
            }
            (Self::InYear(later), Self::InYear(earlier)) => wrapped(later - earlier, 365 * DAY_SECS),
            (Self::InDay(later), Self::InDay(earlier)) => wrapped(later - earlier, DAY_SECS),
            (Self::Exact(later), Self::InYear(_)) => Self::parse(&later.utc())?.since(earlier),
            _ => None,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn differences_between_the_formats_of_logs() {
        for (earlier, later, secs) in [
            ("0908 07:12:03.402113", "0908 11:12:03.1", Some(4 * 3_600)),
            ("Sep  8 23:59:50", "Sep 09 00:00:10", Some(20)),
            ("Dec 31 23:59:50", "Jan  1 00:00:10", Some(20)),
            ("2026/09/08 06:10:41", "0908 06:11:41", Some(60)),
            ("23:59:00", "00:01:00", Some(120)),
            ("0908 07:12:03", "0908 07:12:00", None),
            ("07:12:03", "0908 07:12:09", None),
        ] {
            assert_eq!(Clock::parse(later).unwrap().since(Clock::parse(earlier).unwrap()), secs, "{earlier} to {later}");
        }
        let now = Clock::Exact(Stamp::parse("2026-09-08T08:12:03Z").unwrap());
        assert_eq!(now.since(Clock::parse("0908 07:12:03").unwrap()), Some(3_600));
    }
}
