//! Failures of the worker. They never contain the user's text.

/// Why an analysis ended without a report.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Fault {
    pub kind: FaultKind,
    /// The location in Porthole's code, or the browser's error message; never the user's text.
    pub place: String,
}

/// How the worker failed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FaultKind {
    /// Porthole's code panicked.
    Panic,
    /// The worker stopped, most likely because it ran out of memory.
    Death,
    /// The browser could not read a file.
    Unreadable,
}

/// A line for a bug report: version, location and input sizes.
pub(crate) fn redacted_report(fault: &Fault, sizes: &[u64]) -> String {
    let kind = match fault.kind {
        FaultKind::Panic => "panic",
        FaultKind::Death => "worker ended",
        FaultKind::Unreadable => "file not readable",
    };
    let total: u64 = sizes.iter().sum();
    format!("porthole {} | {kind} | {} | {} inputs, {total} bytes", env!("CARGO_PKG_VERSION"), fault.place, sizes.len())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_report_names_place_version_and_counts() {
        let fault = Fault { kind: FaultKind::Panic, place: "crates/read/src/parse/table.rs:12:5".to_owned() };
        let report = redacted_report(&fault, &[10, 32]);
        assert_eq!(
            report,
            format!("porthole {} | panic | crates/read/src/parse/table.rs:12:5 | 2 inputs, 42 bytes", env!("CARGO_PKG_VERSION"))
        );
    }
}
