//! User-facing text of the gallery.

use porthole_base::i18n::Text;
use porthole_base::text;

pub(crate) const TITLE: Text = text!("Practise: find the fault", "练习：找出故障");
pub(crate) const WHY: Text = text!(
    "Small clusters, each with a user's complaint and one hidden fault. A few have no fault. Works offline.",
    "一组小型集群，每个都有人来电求助，并藏着一处故障；个别集群其实没有问题。可离线使用。"
);
pub(crate) const HOW: Text = text!(
    "A user reports a problem, and you find the cause with kubectl commands. Hints and a solution with evidence are included.",
    "有人来电求助，你输入 kubectl 命令查找原因。随时可以看提示，最后有答案和依据。"
);
pub(crate) const ANY: Text = text!("Surprise me", "随机选一个");
pub(crate) const OPEN: Text = text!("Choose a cluster", "选择集群");
/// The names of difficulty levels 1 to 3.
pub(crate) const LEVELS: [Text; 3] = [text!("easy", "简单"), text!("medium", "中等"), text!("hard", "较难")];
