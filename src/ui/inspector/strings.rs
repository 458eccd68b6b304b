//! User-facing text of the inspector.

use porthole_base::i18n::Text;
use porthole_base::text;

pub(crate) const COLUMN: Text = text!("Details", "详情");
pub(crate) const HERE: Text = text!("In this cluster", "当前状态");
pub(crate) const LINES: Text = text!("Connections", "通信关系");
pub(crate) const PROOF: Text = text!("In your text", "原文依据");
pub(crate) const FLAGS: Text = text!("Flags", "启动参数");
pub(crate) const FINDINGS: Text = text!("Findings", "相关问题");
pub(crate) const NEXT: Text = text!("Confirm with", "用这些命令确认");
pub(crate) const WHAT_IF: Text = text!("If one more fails", "再坏一个会怎样");
pub(crate) const DEFAULT: Text = text!("default", "默认值");
pub(crate) const NOT_SET: Text = text!("not set", "未设置");
pub(crate) const BAD: Text = text!("risk", "有风险");
pub(crate) const NOTABLE: Text = text!("notable", "值得留意");
pub(crate) const GOOD: Text = text!("recommended", "符合建议");
pub(crate) const INFERRED: Text = text!("inferred", "推断");
pub(crate) const BACK: Text = text!("Back", "返回");
/// The accessible name of [`BACK`].
pub(crate) const CLOSE_AND_BACK: Text = text!("Close and go back", "关闭并返回");
pub(crate) const TABS: Text = text!("Detail sections", "详情分类");
pub(crate) const SUMMARY: Text = text!("Summary", "概要");
pub(crate) const EVENTS: Text = text!("Events", "事件");
pub(crate) const LOG: Text = text!("Log", "日志");
pub(crate) const SOURCE: Text = text!("Source", "来源");
pub(crate) const OPEN_IN_TEXT: Text = text!("Open in your text", "在原文中打开");
pub(crate) const SHOW_MORE: Text = text!("Show more", "显示更多");
pub(crate) const REACH: Text = text!("Can it reach …?", "连通性检查");
pub(crate) const REACH_EXAMPLE: Text = text!("Service, host:port or URL", "Service、host:port 或 URL");
pub(crate) const REACH_CHECK: Text = text!("Check", "检查");
pub(crate) const ASSUMED: Text = text!("Assumptions", "假设");
/// For screen readers, like the three that follow.
pub(crate) const HEALTHY: Text = text!("OK", "正常");
pub(crate) const WARNING: Text = text!("warning", "警告");
pub(crate) const FAILING: Text = text!("failing", "故障");
pub(crate) const UNDECIDED: Text = text!("unknown", "无法判断");
pub(super) const WITHOUT: Text = text!("What fails without it", "没有它会怎样");
pub(super) const WITHOUT_AND_HOW: Text = text!("What fails without it, and how it works", "没有它会怎样，以及工作原理");
pub(super) const CONFIGURATION: Text = text!("How this cluster configures it", "本集群中的配置");
