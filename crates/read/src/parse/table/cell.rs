//! The possible values of each column. They distinguish rows from other lines, and separate cells if the gaps were lost.

use porthole_base::time::parse_age;

/// The kind of cells of a column.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum CellKind {
    /// A name; `kind/name` in tables of several kinds.
    Name,
    /// `5d3h`, `<unknown>`, `<invalid>`.
    Age,
    /// `1/2`; a number or True in tables of other kinds than pods.
    Ready,
    /// `7`, `7 (3h ago)`.
    Restarts,
    /// An integer, `<unknown>`.
    Number,
    /// A few words: `cpu: 3%/80%`, `0 5 * * *`.
    Words,
    /// One word.
    Word,
    /// `Normal`, `Warning`.
    EventType,
    /// `pod/web-1`.
    Object,
    /// `6.8.0-60-generic (amd64)`.
    Kernel,
    /// `v1.36.2`.
    Version,
    /// `Bound`, `Active`: the phase of an object without containers.
    Phase,
    /// Free text to the next column or the end.
    Text,
    /// `*`, `a.example.org,b.example.org`.
    Host,
    /// One of several words, separated by `|`.
    OneOf(&'static str),
    /// A value that an object gets later: a volume, its size, its access modes, an address, a duration.
    Later(Later),
}

/// What a cell of [`CellKind::Later`] looks like once it is filled.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Later {
    /// `pvc-0b1c2d3e`, or any name.
    Volume,
    /// `10Gi`.
    Size,
    /// `RWO,ROX`.
    Modes,
    /// `192.0.2.7`, `a.example.org`.
    Address,
    /// `2d`.
    Duration,
}

impl Later {
    fn fits(self, cell: &str) -> bool {
        match self {
            Self::Volume => !cell.contains(' '),
            Self::Size => cell.starts_with(|c: char| c.is_ascii_digit()) && !cell.contains([' ', '/', ':']),
            Self::Modes => cell.split(',').all(|mode| matches!(mode, "RWO" | "ROX" | "RWX" | "RWOP")),
            Self::Address => cell.contains(['.', ':']) && !cell.contains(' '),
            Self::Duration => parse_age(cell).is_some(),
        }
    }
}

impl CellKind {
    /// From the header; where one header has several meanings, also from the resource.
    pub(crate) fn of_column(column: &str, resource: &str) -> Self {
        let event = resource == "events";
        match column {
            "NAME" if !event => Self::Name,
            "AGE" | "LAST SEEN" | "FIRST SEEN" | "LASTSEEN" | "FIRSTSEEN" | "DURATION" | "SINCE" => Self::Age,
            "READY" => Self::Ready,
            "RESTARTS" => Self::Restarts,
            "UP-TO-DATE" | "DESIRED" | "CURRENT" | "COUNT" | "MINPODS" | "MAXPODS" | "REPLICAS" | "WEBHOOKS" | "DRIVERS" | "SECRETS"
            | "SUCCESSFUL" => Self::Number,
            "TYPE" if event => Self::EventType,
            "OBJECT" => Self::Object,
            "KERNEL-VERSION" => Self::Kernel,
            "VERSION" if resource == "nodes" => Self::Version,
            "STATUS" if matches!(resource, "persistentvolumeclaims" | "persistentvolumes" | "namespaces") => Self::Phase,
            "MESSAGE" | "ERROR" | "OS-IMAGE" | "REQUEST" | "LIMIT" | "IMAGE(S)" => Self::Text,
            "SCHEDULE" | "LAST SCHEDULE" | "TARGETS" | "AVAILABLE" | "SOURCE" | "ENDPOINTS" | "PORTS" | "REASON" | "TARGET" => Self::Words,
            _ => Self::Word,
        }
    }

    /// The same for rows without a header, where only the values identify the columns: stricter, and with the columns that may be empty.
    pub(crate) fn of_headless_column(column: &str, resource: &str) -> Self {
        match (resource, column) {
            ("persistentvolumeclaims", "STATUS") => Self::OneOf("Pending|Bound|Lost|Terminating"),
            ("persistentvolumes", "STATUS") => Self::OneOf("Pending|Available|Bound|Released|Failed|Terminating"),
            ("jobs", "STATUS") => Self::OneOf("Running|Complete|Failed|Suspended|Terminating|FailureTarget|SuccessCriteriaMet"),
            ("services", "TYPE") => Self::OneOf("ClusterIP|NodePort|LoadBalancer|ExternalName"),
            ("persistentvolumeclaims", "VOLUME") | (_, "LABEL") => Self::Later(Later::Volume),
            ("persistentvolumeclaims", "CAPACITY") => Self::Later(Later::Size),
            ("persistentvolumeclaims", "ACCESS MODES" | "ACCESSMODES") => Self::Later(Later::Modes),
            ("ingresses", "HOSTS") => Self::Host,
            ("ingresses", "ADDRESS") => Self::Later(Later::Address),
            ("jobs", "DURATION") => Self::Later(Later::Duration),
            ("jobs", "COMPLETIONS") => Self::Ready,
            _ => Self::of_column(column, resource),
        }
    }

    /// Whether a value is possible in such a column. Only names must not be empty.
    pub(crate) fn accepts(self, cell: &str) -> bool {
        if cell.is_empty() {
            return self != Self::Name;
        }
        match self {
            Self::OneOf(words) => return words.split('|').any(|word| word == cell),
            Self::Later(what) => return what.fits(cell),
            _ => {}
        }
        if cell.starts_with('<') && cell.ends_with('>') || cell.ends_with('…') {
            return true;
        }
        if cell.starts_with('<') && !cell.contains('>') && self != Self::Text {
            return false;
        }
        match self {
            Self::Name => !cell.strip_suffix(" (default)").unwrap_or(cell).contains(' '),
            Self::Age => is_age(cell),
            Self::Ready => ratio(cell) || number(cell) || matches!(cell, "True" | "False" | "Unknown" | "true" | "false"),
            // `-o custom-columns` prints a number for each container.
            Self::Restarts => {
                cell.split(',').all(number) || cell.split_once(" (").is_some_and(|(n, ago)| number(n) && ago.ends_with(" ago)"))
            }
            // Custom resources print True or False, not a number.
            Self::Number => number(cell) || ratio(cell) || matches!(cell, "True" | "False" | "Unknown"),
            Self::EventType => cell.bytes().all(|byte| byte.is_ascii_alphabetic()),
            Self::Object => cell.contains('/') && !cell.contains(' ') || cell.split(' ').count() == 1,
            Self::Kernel => cell.starts_with(|c: char| c.is_ascii_digit()) && cell.split(' ').count() <= 2,
            Self::Version => cell.starts_with('v') && !cell.contains(' '),
            // A wide gap separates two columns.
            Self::Words | Self::Word | Self::Phase => !has_gap(cell),
            Self::Host => cell.contains(['.', '*']) && !has_gap(cell),
            Self::Text | Self::OneOf(_) | Self::Later(_) => true,
        }
    }

    /// Whether any value of such a column could identify it.
    pub(crate) fn may_prove(self) -> bool {
        matches!(self, Self::Ready | Self::Age | Self::EventType | Self::Restarts | Self::Number | Self::Version | Self::Phase)
    }

    /// Whether the value identifies the column. Most lines of prose have no such value.
    pub(crate) fn proves(self, cell: &str) -> bool {
        match self {
            Self::Ready => ratio(cell),
            Self::Age => parse_age(cell).is_some() || matches!(cell, "<invalid>" | "<unknown>"),
            Self::EventType => matches!(cell, "Normal" | "Warning"),
            Self::Restarts | Self::Number => number(cell),
            Self::Phase => is_phase(cell),
            Self::Version => cell.starts_with("v1.") || cell.starts_with("v0."),
            Self::OneOf(_) => !cell.is_empty(),
            Self::Later(Later::Volume) => cell.starts_with("pvc-"),
            Self::Later(_) => !cell.is_empty(),
            _ => false,
        }
    }
}

/// Whether a word is the phase of a volume, claim or namespace.
pub(crate) fn is_phase(word: &str) -> bool {
    matches!(word, "Bound" | "Pending" | "Lost" | "Available" | "Released" | "Active" | "Terminating")
}

/// An age, also as printed in event tables: `25s (x8 over 2m)`, `2025-01-01T00:00:00Z`, and the forms of old releases.
fn is_age(cell: &str) -> bool {
    let (first, rest) = cell.split_once(' ').unwrap_or((cell, ""));
    let stamp = first.len() >= 8 && first.bytes().filter(u8::is_ascii_digit).count() >= 6;
    let repeated = rest.is_empty() || rest.starts_with("(x") || stamp;
    repeated && (parse_age(first).is_some() || stamp) || matches!(cell, "unknown" | "invalid")
}

/// A quick check for single words, which most cells are.
fn has_gap(cell: &str) -> bool {
    cell.contains(' ') && cell.contains("  ")
}

fn number(cell: &str) -> bool {
    !cell.is_empty() && cell.bytes().all(|byte| byte.is_ascii_digit())
}

fn ratio(cell: &str) -> bool {
    cell.split_once('/').is_some_and(|(a, b)| number(a) && number(b))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn columns_accept_their_values() {
        for (column, resource, cell, fits) in [
            ("READY", "pods", "1/2", true),
            ("READY", "pods", "Running", false),
            ("RESTARTS", "pods", "65301 (118s ago)", true),
            ("RESTARTS", "pods", "ago)", false),
            ("AGE", "pods", "<invalid>", true),
            ("AGE", "pods", "worker", false),
            ("LAST SEEN", "events", "25s (x8 over 2m)", true),
            ("LAST SEEN", "events", "the", false),
            ("KERNEL-VERSION", "nodes", "6.8.0-60-generic (amd64)", true),
            ("NAME", "pods", "", false),
            ("NAME", "events", "", true),
            ("STATUS", "pods", "", true),
            ("READY", "pods", "1…", true),
        ] {
            assert_eq!(CellKind::of_column(column, resource).accepts(cell), fits, "{column} {cell}");
        }
    }
}
