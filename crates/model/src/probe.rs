//! The numbers of a probe, as `describe` prints them: `delay=10s timeout=1s period=10s #success=1 #failure=3`.

/// Times are in seconds. A line that was cut lacks the last numbers.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ProbeTiming {
    pub delay: Option<i32>,
    pub timeout: Option<i32>,
    pub period: Option<i32>,
    pub successes: Option<i32>,
    pub failures: Option<i32>,
}

impl ProbeTiming {
    /// kubectl 1.37 prints the API's names for the two thresholds.
    pub fn parse(printed: &str) -> Self {
        // From the end, because the command of an exec probe can have the same words.
        let number = |label: &str| printed.rsplit(' ').find_map(|word| word.strip_prefix(label)?.trim_end_matches('s').parse().ok());
        Self {
            delay: number("delay="),
            timeout: number("timeout="),
            period: number("period="),
            successes: number("#success=").or_else(|| number("successThreshold=")),
            failures: number("#failure=").or_else(|| number("failureThreshold=")),
        }
    }
}

/// A printed probe up to its period.
pub fn without_thresholds(printed: &str) -> &str {
    [" #success", " successThreshold"].iter().find_map(|label| printed.split_once(label)).map_or(printed, |(start, _)| start)
}
