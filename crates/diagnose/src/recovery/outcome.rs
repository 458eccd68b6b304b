//! What a newer output does to an earlier finding or incident. The verdict, the receipts, `diff` and Compare all use these values.

use porthole_base::i18n::Text;
use porthole_base::text;
use serde::{Deserialize, Serialize};

/// In a comparison, incidents of equal severity are listed in this order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum Outcome {
    /// Only the newer output shows it.
    New,
    /// It is more severe or has more effects.
    Worse,
    /// Its object has vanished, which is no repair.
    Gone,
    /// It is less severe or has fewer effects.
    Eased,
    /// Its objects were changed and look well, but the proof is missing.
    Unconfirmed,
    /// What failed works again.
    Resolved,
    /// The newer output shows the same.
    Unchanged,
    /// The older output could not have shown it.
    FirstShown,
    /// The newer output cannot show it.
    NotShown,
    /// A line now proves it.
    Confirmed,
    /// A deeper cause has been found.
    Explained,
    /// The output changes the fix, or rules out some of the possible causes.
    Narrowed,
    /// The newer output contradicts it.
    Refuted,
    /// The output answers a part of the check.
    PartlyChecked,
    /// The user confirmed the cause in an output that Porthole cannot evaluate.
    Seen,
    /// The user found nothing wrong in that output.
    Unseen,
    /// The headline or the verdict is different in another way.
    Changed,
}

impl Outcome {
    /// Its label in a comparison.
    pub const fn label(self) -> Text {
        match self {
            Self::New => text!("New", "新出现"),
            Self::Worse => text!("Worse", "更严重"),
            Self::Gone => text!("Gone, not repaired", "已消失，并未修复"),
            Self::Eased => text!("Better, but not resolved", "好转，但尚未解决"),
            Self::Resolved => text!("Better", "好转"),
            Self::Unchanged => text!("Unchanged", "没有变化"),
            Self::FirstShown => text!("Not shown before", "之前未能显示"),
            Self::NotShown => text!("Not shown now", "现在未能显示"),
            _ => text!("Changed", "有变化"),
        }
    }
}
