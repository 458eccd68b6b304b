//! A length of time in words.

use crate::prelude::*;
use crate::texts::wording_duration as texts;

/// In the largest unit of which there are at least two.
pub(crate) fn duration(secs: i64) -> Wording {
    match (secs / 86_400, secs / 3_600) {
        (n @ 2.., _) => say!(days, n),
        (_, n @ 2..) => say!(hours, n),
        _ if secs < 60 => say!(under_a_minute),
        _ => say!(minutes, n = secs / 60),
    }
}
