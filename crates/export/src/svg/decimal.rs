//! Formats coordinates as short decimal numbers.

/// Rounds to one decimal place, and omits a trailing `.0`.
pub fn tenths(value: f32) -> String {
    rounded(value, 10.0).to_string()
}

/// Rounds to exactly two decimal places.
pub fn hundredths(value: f32) -> String {
    format!("{:.2}", rounded(value, 100.0))
}

/// Rounds to a multiple of `1 / steps`. Going through an integer keeps `-0` and `NaN` out of the SVG.
#[expect(clippy::cast_possible_truncation, reason = "coordinates are far below the limit, and the cast saturates")]
fn rounded(value: f32, steps: f32) -> f64 {
    f64::from((value * steps).round() as i32) / f64::from(steps)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn coordinates_are_rounded_and_have_no_negative_zero() {
        for (value, one_place, two_places) in
            [(12.0, "12", "12.00"), (0.25, "0.3", "0.25"), (-3.125, "-3.1", "-3.13"), (-0.001, "0", "0.00"), (f32::NAN, "0", "0.00")]
        {
            assert_eq!(tenths(value), one_place);
            assert_eq!(hundredths(value), two_places);
        }
    }
}
