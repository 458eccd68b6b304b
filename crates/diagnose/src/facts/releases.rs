//! The day on which each release of Kubernetes and containerd stopped, or will stop, getting fixes.
//! Source: kubernetes.io/releases; kubernetes/website `data/releases/eol.yaml`; containerd/containerd `RELEASES.md`.

use porthole_base::time::Stamp;

/// The day on which this table was last checked. Later dates in it are announced ones.
pub(crate) const AS_OF: &str = "2026-12-23";

/// Minor release of Kubernetes and its end of life, newest first.
pub(crate) const END_OF_LIFE: &[(u32, &str)] = &[
    (38, "2028-02-28"),
    (37, "2027-10-28"),
    (36, "2027-06-28"),
    (35, "2027-02-28"),
    (34, "2026-10-27"),
    (33, "2026-06-28"),
    (32, "2026-02-28"),
    (31, "2025-11-11"),
    (30, "2025-07-15"),
    (29, "2025-02-28"),
    (28, "2024-10-22"),
    (27, "2024-07-16"),
    (26, "2024-02-28"),
    (25, "2023-10-28"),
    (24, "2023-07-28"),
    (23, "2023-02-28"),
    (22, "2022-12-08"),
    (21, "2022-06-28"),
    (20, "2022-02-28"),
    (19, "2021-10-28"),
    (18, "2021-06-18"),
    (17, "2021-01-13"),
    (16, "2020-09-02"),
    (15, "2020-05-06"),
    (14, "2019-12-11"),
    (13, "2019-10-15"),
    (12, "2019-07-08"),
    (11, "2019-05-01"),
    (10, "2019-02-13"),
    (9, "2018-09-29"),
    (8, "2018-07-12"),
    (7, "2018-04-04"),
    (6, "2017-11-23"),
    (5, "2017-10-01"),
    (4, "2017-04-21"),
    (3, "2016-11-01"),
    (2, "2016-10-23"),
];

/// Minor release of containerd and its end of life, newest first. For GKE alone, 1.7 was maintained until September 2026, and 2.0 will be
/// until March 2027. 2.4 is left out while its end, 2027-04-26, is tentative.
const CONTAINERD: &[(&str, &str)] = &[
    ("2.3", "2028-04-30"),
    ("2.2", "2026-11-06"),
    ("2.1", "2026-07-03"),
    ("2.0", "2025-11-07"),
    ("1.7", "2026-03-10"),
    ("1.6", "2025-08-23"),
    ("1.5", "2023-02-28"),
    ("1.4", "2022-03-03"),
    ("1.3", "2021-03-04"),
    ("1.2", "2020-10-15"),
    ("1.1", "2019-10-23"),
    ("1.0", "2018-12-05"),
];

/// End of life of a runtime as kubectl prints it, `containerd://2.1.4`; `None` for other runtimes and unknown releases.
pub(crate) fn containerd_end_of_life(runtime: &str) -> Option<&'static str> {
    let version = runtime.strip_prefix("containerd://")?;
    let is = |minor: &str| version.strip_prefix(minor).is_some_and(|rest| rest.starts_with('.'));
    CONTAINERD.iter().find(|(minor, _)| is(minor)).map(|(_, date)| *date)
}

/// The date to compare end-of-life dates with: the later of the text's date and [`AS_OF`]. Today is no earlier than either.
pub(crate) fn day(now: Option<Stamp>) -> String {
    now.map(Stamp::date).filter(|it| it.as_str() > AS_OF).unwrap_or_else(|| AS_OF.to_owned())
}

/// End of life of `v1.25.16` or `1.25`; `None` for unknown releases.
pub(crate) fn end_of_life(version: &str) -> Option<&'static str> {
    let minor = minor(version)?;
    END_OF_LIFE.iter().find(|(it, _)| *it == minor).map(|(_, date)| *date)
}

/// The minor number of a 1.x version.
pub fn minor(version: &str) -> Option<u32> {
    version.trim_start_matches('v').strip_prefix("1.")?.split(|c: char| !c.is_ascii_digit()).next()?.parse().ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn dates_by_version() {
        assert_eq!(end_of_life("v1.25.16"), Some("2023-10-28"));
        assert_eq!(end_of_life("v1.999.0"), None);
        assert_eq!(end_of_life("latest"), None);
        assert_eq!(containerd_end_of_life("containerd://2.1.4"), Some("2026-07-03"));
        assert_eq!(containerd_end_of_life("containerd://1.7.27"), Some("2026-03-10"));
        assert_eq!(containerd_end_of_life("cri-o://1.33.1"), None);
        assert!(END_OF_LIFE.windows(2).all(|pair| pair[0].0 > pair[1].0 && pair[0].1 > pair[1].1), "newest first");
    }
}
