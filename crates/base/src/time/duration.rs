//! Reads and prints lengths of time as Go and kubectl write them: `250ms`, `1m0.5s`, `3d20h`.

use core::time::Duration;

use nom::bytes::complete::take_while1;
use nom::character::complete::{char, digit1, u64 as whole_number};
use nom::combinator::{all_consuming, map_opt, opt, recognize};
use nom::multi::fold_many1;
use nom::{IResult, Parser as _};

use super::{DAY_SECS, HOUR_SECS};

/// kubectl counts a year as 365 days.
const YEAR_SECS: i64 = 365 * DAY_SECS;

/// Go's units, kubectl's days and years, and the names that access logs use.
fn unit(name: &str) -> Option<Duration> {
    let secs = match name {
        "ns" | "nanos" => return Some(Duration::from_nanos(1)),
        "us" | "µs" | "μs" | "micros" => return Some(Duration::from_micros(1)),
        "ms" | "msec" | "msecs" | "millis" => return Some(Duration::from_millis(1)),
        "s" | "sec" | "secs" | "seconds" => 1,
        "m" => 60,
        "h" => HOUR_SECS,
        "d" => DAY_SECS,
        "y" => YEAR_SECS,
        _ => return None,
    };
    Some(Duration::from_secs(secs.unsigned_abs()))
}

/// One amount with its unit: `0.5s`.
fn term(text: &str) -> IResult<&str, Duration> {
    let fraction = opt(recognize((char('.'), digit1)));
    let value = |(whole, fraction, name): (u64, Option<&str>, &str)| {
        let rest = fraction.map_or(Some(Duration::ZERO), |fraction| duration_in(fraction, name))?;
        unit(name)?.checked_mul(whole.try_into().ok()?)?.checked_add(rest)
    };
    map_opt((whole_number, fraction, take_while1(char::is_alphabetic)), value).parse(text)
}

/// Reads a sum of terms. `None` if anything else is in the text, or the sum overflows.
pub fn parse_duration(text: &str) -> Option<Duration> {
    // Each number and address of an access log is tried here.
    if !text.ends_with(char::is_alphabetic) {
        return None;
    }
    let sum = fold_many1(term, || Some(Duration::ZERO), |sum, term| sum?.checked_add(term));
    all_consuming(sum).parse(text).ok()?.1
}

/// Reads a bare number whose unit is named elsewhere, as in `duration_ms=2.5`.
pub fn duration_in(amount: &str, unit_name: &str) -> Option<Duration> {
    Duration::try_from_secs_f64(unit(unit_name)?.as_secs_f64() * amount.parse::<f64>().ok()?).ok()
}

/// The two units in which kubectl prints an age of this size. They are equal if it prints only one.
/// Source: `duration.HumanDuration` of k8s.io/apimachinery.
fn units_of_age(secs: i64) -> [(i64, char); 2] {
    let (second, minute, hour, day, year) = ((1, 's'), (60, 'm'), (HOUR_SECS, 'h'), (DAY_SECS, 'd'), (YEAR_SECS, 'y'));
    match secs {
        ..120 => [second, second],
        120..600 => [minute, second],
        600..10_800 => [minute, minute],
        10_800..28_800 => [hour, minute],
        28_800..172_800 => [hour, hour],
        172_800..691_200 => [day, hour],
        691_200..63_072_000 => [day, day],
        63_072_000..252_288_000 => [year, day],
        _ => [year, year],
    }
}

/// Prints seconds as kubectl prints an age.
pub fn human_duration(secs: i64) -> String {
    let [(large, letter), (small, small_letter)] = units_of_age(secs);
    match (secs.max(0) / large, secs % large / small) {
        (whole, 0) => format!("{whole}{letter}"),
        (whole, rest) => format!("{whole}{letter}{rest}{small_letter}"),
    }
}

/// By how many seconds a printed age may have been rounded down. Old releases and other tools print only the larger unit.
pub fn rounding_of_age(secs: i64) -> i64 {
    [DAY_SECS, HOUR_SECS, 60].into_iter().find(|unit| secs > 0 && secs % unit == 0).unwrap_or(1)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn durations_are_read_and_printed() {
        for (text, millis) in [("59.2s", 59_200), ("1m0s", 60_000), ("1h2m0.25s", 3_720_250), ("1500µs", 1)] {
            assert_eq!(parse_duration(text).map(|duration| duration.as_millis()), Some(millis), "{text}");
        }
        for text in ["", "5", "1.s", "-1s", "1m 2s", "2xx", "64Mi"] {
            assert_eq!(parse_duration(text), None, "{text}");
        }
        for text in ["0s", "119s", "2m21s", "9m", "179m", "3h5m", "47h", "3d20h", "729d", "5y30d", "9y"] {
            assert_eq!(crate::time::parse_age(text).map(human_duration).as_deref(), Some(text));
        }
    }
}
