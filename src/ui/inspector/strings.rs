//! User-facing text of the inspector.

use porthole_base::i18n::Text;
use porthole_base::text;

pub const COLUMN: Text = text!("Details", "详情");
pub const HERE: Text = text!("In this cluster", "当前状态");
pub const LINES: Text = text!("Connections", "通信关系");
pub const PROOF: Text = text!("In your text", "原文依据");
pub const FLAGS: Text = text!("Flags", "启动参数");
pub const FINDINGS: Text = text!("Findings", "相关问题");
pub const NEXT: Text = text!("Confirm with", "用这些命令确认");
pub const WHAT_IF: Text = text!("If one more fails", "再坏一个会怎样");
pub const DEFAULT: Text = text!("default", "默认值");
pub const NOT_SET: Text = text!("not set", "未设置");
pub const BAD: Text = text!("risk", "有风险");
pub const NOTABLE: Text = text!("notable", "值得留意");
pub const GOOD: Text = text!("recommended", "符合建议");
pub const INFERRED: Text = text!("inferred", "推断");
pub const BACK: Text = text!("Back", "返回");
/// The accessible name of [`BACK`].
pub const CLOSE_AND_BACK: Text = text!("Close and go back", "关闭并返回");
pub const TABS: Text = text!("Detail sections", "详情分类");
pub const SUMMARY: Text = text!("Summary", "概要");
pub const EVENTS: Text = text!("Events", "事件");
pub const LOG: Text = text!("Log", "日志");
pub const SOURCE: Text = text!("Source", "来源");
pub const OPEN_IN_TEXT: Text = text!("Open in your text", "在原文中打开");
pub const SHOW_MORE: Text = text!("Show more", "显示更多");
pub const REACH: Text = text!("Can it reach …?", "连通性检查");
pub const REACH_EXAMPLE: Text = text!("Service, host:port or URL", "Service、host:port 或 URL");
pub const REACH_CHECK: Text = text!("Check", "检查");
pub const ASSUMED: Text = text!("Assumptions", "假设");
/// For screen readers, like the three that follow.
pub const HEALTHY: Text = text!("OK", "正常");
pub const WARNING: Text = text!("warning", "警告");
pub const FAILING: Text = text!("failing", "故障");
pub const UNDECIDED: Text = text!("unknown", "无法判断");
pub(super) const WITHOUT: Text = text!("What fails without it", "没有它会怎样");
pub(super) const WITHOUT_AND_HOW: Text = text!("What fails without it, and how it works", "没有它会怎样，以及工作原理");
pub(super) const CONFIGURATION: Text = text!("How this cluster configures it", "本集群中的配置");
