//! User-facing text of the verdict on an input without incidents.

pub use porthole_diagnose::result::headline::{
    NO_FAULT_WHY as HEALTHY_WHY, NO_OTHER_FAULT as HEALTHY_ELSE, NOT_SHOWN_WHY, NOTHING_JUDGED_WHY, UNEXPLAINED_WHY,
};
pub use porthole_export::words::{NO_FAULT as HEALTHY, NOT_SHOWN, NOTHING_JUDGED, UNEXPLAINED as LIST};
