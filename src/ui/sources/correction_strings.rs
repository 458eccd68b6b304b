//! User-facing text of the correction form.

use porthole_base::i18n::Text;
use porthole_base::text;

pub(crate) const CORRECT: Text = text!("Edit", "更正");
pub(crate) const CORRECTED: Text = text!("Corrected by you", "你已更正");
pub(crate) const KIND: Text = text!("Kind", "类型");
pub(crate) const NAMESPACE: Text = text!("Namespace", "命名空间");
pub(crate) const PRINTED: Text = text!("Captured at (UTC)", "输出时间（UTC）");
pub(crate) const CLUSTER: Text = text!("Cluster", "所属集群");
pub(crate) const IGNORE: Text = text!("Ignore this part", "忽略这一部分");
pub(crate) const IGNORED: Text = text!("ignored", "已忽略");
pub(crate) const TAKE_BACK: Text = text!("Reset", "恢复识别结果");
pub(crate) const LIKELY: Text = text!("likely", "很可能");
pub(crate) const GUESSED: Text = text!("guessed", "猜测");
