//! The grammar of Go's error about the dates of a certificate: `… current time NOW is after END`, `… is before BEGIN`.
//! Source: Go, `crypto/x509/verify.go`.

/// The time stamps of the error, as written. Before Go 1.14 it has none.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Validity<'a> {
    /// The clock of the machine that checked the certificate.
    pub now: Option<&'a str>,
    /// When it becomes valid, if it is not yet.
    pub begins: Option<&'a str>,
    /// When it expired, if it has.
    pub ended: Option<&'a str>,
}

impl<'a> Validity<'a> {
    pub fn read(message: &'a str) -> Self {
        Self { now: instant(message, "current time "), begins: instant(message, "is before "), ended: instant(message, "is after ") }
    }
}

/// The time stamp after `mark`.
fn instant<'a>(text: &'a str, mark: &str) -> Option<&'a str> {
    text.split_once(mark)?.1.split([' ', '"', '\\', ',', ']']).next().filter(|it| it.starts_with("20"))
}
