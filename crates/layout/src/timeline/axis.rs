//! Maps seconds ago to positions from left to right: with a single scale if that keeps everything apart, else in sections with different
//! scales, so that a picture can show both last week and the last hour.

/// Length of the axis, with which the whole timeline fits a laptop's stage.
pub(crate) const WIDTH: f32 = 580.0;
pub(crate) const DAY: i64 = 86_400;

/// Distances between ticks on an axis of one scale.
const STEPS: [i64; 22] =
    [1, 2, 5, 10, 20, 30, 60, 120, 300, 600, 900, 1_800, 3_600, 7_200, 10_800, 21_600, 43_200, DAY, 2 * DAY, 5 * DAY, 10 * DAY, 30 * DAY];
/// Boundaries between sections.
const BREAKS: [i64; 12] = [0, 60, 300, 900, 3_600, 4 * 3_600, 12 * 3_600, 2 * DAY, 10 * DAY, 60 * DAY, 365 * DAY, 1_825 * DAY];
/// Minimum width of a section, so that a tick's label fits.
const MIN_SECTION_WIDTH: f32 = 72.0;
/// Minimum number of ticks.
const MIN_TICKS: usize = 6;
/// As many as fit at their minimum width.
const MAX_SECTIONS: usize = 7;
/// Maximum number of ticks on a single scale.
const MAX_TICKS: i64 = 7;

/// The axis of one picture.
pub(crate) struct Axis {
    /// Pairs of seconds ago and position, latest first.
    knots: Vec<(i64, f32)>,
    /// The ticks in seconds ago, latest first.
    pub ticks: Vec<i64>,
    /// Whether its sections have different scales.
    pub uneven: bool,
    /// Whether ticks are less than a minute apart.
    pub fine: bool,
}

impl Axis {
    /// An axis that covers all of these times.
    pub(crate) fn new(agos: impl Iterator<Item = i64>) -> Self {
        let mut agos: Vec<i64> = agos.map(|it| it.max(0)).collect();
        agos.sort_unstable();
        let longest = agos.last().copied().unwrap_or(0).max(5);
        let newer = agos.get(agos.len() / 4).copied().unwrap_or(0);
        // If the newest quarter were within one tick of the end, it would be too dense.
        if longest > 600 && newer * MAX_TICKS < longest { Self::uneven(&agos, longest) } else { Self::even(longest) }
    }

    fn even(longest: i64) -> Self {
        let step =
            STEPS.into_iter().find(|it| longest <= it * MAX_TICKS).unwrap_or_else(|| (longest / MAX_TICKS / (30 * DAY) + 1) * 30 * DAY);
        let count = longest.div_euclid(step) + 1;
        let ticks: Vec<i64> = (0..=count).map(|it| it * step).collect();
        Self { knots: vec![(0, WIDTH), (count * step, 0.0)], ticks, uneven: false, fine: step < 60 }
    }

    fn uneven(agos: &[i64], longest: i64) -> Self {
        let count = |from: i64, to: i64| agos.partition_point(|it| *it <= to) - agos.partition_point(|it| *it <= from);
        let last = BREAKS.iter().copied().find(|it| *it >= longest).unwrap_or(longest);
        let mut breaks: Vec<i64> = BREAKS.into_iter().filter(|it| *it < last).chain([last]).collect();
        // If nothing happened in two consecutive sections, they are merged.
        let mut at = 1;
        while at + 1 < breaks.len() {
            let empty = |from: usize, to: usize| matches!((breaks.get(from), breaks.get(to)), (Some(a), Some(b)) if count(*a, *b) == 0);
            if breaks.len() > MIN_TICKS && empty(at - 1, at) && empty(at, at + 1) {
                breaks.remove(at);
            } else {
                at += 1;
            }
        }
        while breaks.len() > MAX_SECTIONS + 1 {
            let pairs = breaks.iter().zip(breaks.iter().skip(2)).enumerate();
            let emptiest = pairs.min_by_key(|(_, (from, to))| count(**from, **to)).map_or(0, |(at, _)| at);
            breaks.remove(emptiest + 1);
        }
        let weight = |(from, to): (i64, i64)| (count(from, to).min(30) as f32).sqrt();
        let sections: Vec<(i64, i64)> = breaks.iter().copied().zip(breaks.iter().copied().skip(1)).collect();
        let all: f32 = sections.iter().map(|it| weight(*it)).sum::<f32>().max(1.0);
        let spare = (WIDTH - MIN_SECTION_WIDTH * sections.len() as f32).max(0.0);
        let least = MIN_SECTION_WIDTH.min(WIDTH / sections.len().max(1) as f32);
        let mut x = WIDTH;
        let mut knots = vec![(0, WIDTH)];
        for section in sections {
            x -= least + spare * weight(section) / all;
            knots.push((section.1, x.max(0.0)));
        }
        Self { knots, ticks: breaks, uneven: true, fine: false }
    }

    /// The position of a time this many seconds ago.
    pub(crate) fn x(&self, ago: i64) -> f32 {
        for pair in self.knots.windows(2) {
            if let [(near, right), (far, left)] = pair
                && ago <= *far
            {
                let part = (ago - near).max(0) as f32 / (far - near).max(1) as f32;
                return right - (right - left) * part;
            }
        }
        0.0
    }
}
