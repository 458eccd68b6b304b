//! User-facing text for dismissing a finding.

use porthole_base::i18n::Text;
use porthole_base::text;

pub(crate) const DISMISS: Text = text!("Dismiss", "忽略");
pub(crate) const WHY: Text = text!("Reason for dismissing", "忽略原因");
pub(crate) const EXAMPLE: Text = text!("known issue, ticket 1234", "已知问题，工单 1234");
pub(crate) const MEANS: Text = text!(
    "The finding moves to a list below with your reason and no longer affects other findings. You can restore it at any time.",
    "它会连同原因列在下方，随时可以恢复；其他提示将不再受它影响。"
);
pub(crate) const CANCEL: Text = text!("Cancel", "取消");
pub(crate) use porthole_export::words::DISMISSED;
/// Replaces the title of a dismissed finding that the input no longer produces.
pub(crate) const GONE: Text = text!("no longer found", "现已不再出现");
pub(crate) const RESTORE: Text = text!("Restore", "恢复");
