//! User-facing text of the correction form.

use porthole_base::i18n::Text;
use porthole_base::text;

pub const CORRECT: Text = text!("Edit", "更正");
pub const CORRECTED: Text = text!("Corrected by you", "你已更正");
pub const KIND: Text = text!("Kind", "类型");
pub const NAMESPACE: Text = text!("Namespace", "命名空间");
pub const PRINTED: Text = text!("Captured at (UTC)", "输出时间（UTC）");
pub const CLUSTER: Text = text!("Cluster", "所属集群");
pub const IGNORE: Text = text!("Ignore this part", "忽略这一部分");
pub const IGNORED: Text = text!("ignored", "已忽略");
pub const TAKE_BACK: Text = text!("Reset", "恢复识别结果");
pub const LIKELY: Text = text!("likely", "很可能");
pub const GUESSED: Text = text!("guessed", "猜测");
