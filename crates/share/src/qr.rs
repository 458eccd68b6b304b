//! Text → QR code, as the SVG path of its dark squares.

use std::fmt::Write as _;

use qrcodegen::{QrCode, QrCodeEcc};

/// The white border that readers need. Source: ISO/IEC 18004, section 5.3.8.
const QUIET_ZONE: i32 = 4;

/// A QR code.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Qr {
    /// The side length in modules, including the border.
    pub side: i32,
    /// `M4 4h7v1h-7z…`
    pub path: String,
}

/// The code of a text; `None` if it is too long for one.
pub fn qr(text: &str) -> Option<Qr> {
    let code = QrCode::encode_text(text, QrCodeEcc::Low).ok()?;
    let mut path = String::new();
    for y in 0..code.size() {
        let mut x = 0;
        while x < code.size() {
            let wide = (x..code.size()).take_while(|x| code.get_module(*x, y)).count();
            let wide = i32::try_from(wide).unwrap_or_default();
            if wide > 0 {
                // Writing to a String cannot fail.
                let _ = write!(path, "M{} {}h{wide}v1h-{wide}z", x + QUIET_ZONE, y + QUIET_ZONE);
            }
            x += wide.max(1);
        }
    }
    Some(Qr { side: code.size() + 2 * QUIET_ZONE, path })
}

#[cfg(test)]
mod tests {
    use super::qr;

    #[test]
    fn a_code_has_its_border_and_its_corners() {
        let code = qr("https://porthole.test/#d=1d.AbC").unwrap();
        assert_eq!(code.side, 25 + 8);
        // The first row of the finder pattern at the top left.
        assert!(code.path.starts_with("M4 4h7v1h-7z"), "{}", code.path);
        assert_eq!(qr(&"x".repeat(3_000)), None);
    }
}
