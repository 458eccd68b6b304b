//! Words of the inspector.

use crate::base::i18n::Text;
use crate::text;

/// Name of the column.
pub const COLUMN: Text = text!("Details", "详情");
/// Heading of the facts, with nothing selected.
pub const CLUSTER: Text = text!("This cluster", "集群概览");
/// Heading of the state.
pub const HERE: Text = text!("In this cluster", "当前状态");
/// Heading of what passes along the lines of a part.
pub const LINES: Text = text!("Connections", "通信关系");
/// Heading of the evidence.
pub const PROOF: Text = text!("In your text", "原文依据");
/// Heading of the flags.
pub const FLAGS: Text = text!("Flags", "启动参数");
/// Heading of the findings.
pub const FINDINGS: Text = text!("Findings", "相关发现");
/// Heading of the commands.
pub const NEXT: Text = text!("Confirm with", "用这些命令确认");
/// Heading of what one more failure would do.
pub const WHAT_IF: Text = text!("If one more fails", "再坏一个会怎样");
/// A flag's default.
pub const DEFAULT: Text = text!("default", "默认值");
/// A flag that is not there.
pub const NOT_SET: Text = text!("not set", "未设置");
/// Verdict, bad.
pub const BAD: Text = text!("risk", "有风险");
/// Verdict, notable.
pub const NOTABLE: Text = text!("notable", "值得留意");
/// Verdict, good.
pub const GOOD: Text = text!("recommended", "符合建议");
/// A conclusion, not a reading.
pub const INFERRED: Text = text!("inferred", "推断");
/// The button that leaves the inspector.
pub const BACK: Text = text!("Back", "返回");
/// Its accessible name.
pub const CLOSE_AND_BACK: Text = text!("Close and go back", "关闭并返回");
/// Name of the row of tabs.
pub const TABS: Text = text!("Detail sections", "详情分类");
/// The first tab.
pub const SUMMARY: Text = text!("Summary", "概要");
/// The tab of the events.
pub const EVENTS: Text = text!("Events", "事件");
/// The tab of the logs.
pub const LOG: Text = text!("Log", "日志");
/// The tab of the lines that show the object.
pub const SOURCE: Text = text!("Source", "来源");
/// Opens the text at an excerpt.
pub const OPEN_IN_TEXT: Text = text!("Open in your text", "在原文中打开");
/// Unfolds the rest of a long list.
pub const SHOW_MORE: Text = text!("Show more", "显示更多");
/// Label of the field for a connection's target.
pub const REACH: Text = text!("Can it reach …?", "它能访问……吗？");
/// Placeholder of that field.
pub const REACH_EXAMPLE: Text = text!("Service, host:port or URL", "Service、host:port 或 URL");
/// The button beside that field.
pub const REACH_CHECK: Text = text!("Check", "检查");
/// Heading of the assumptions of the answer.
pub const ASSUMED: Text = text!("Assumptions", "假设");
/// A value that is as it should be, for screen readers.
pub const HEALTHY: Text = text!("OK", "正常");
/// A value that needs attention, for screen readers.
pub const WARNING: Text = text!("warning", "警告");
/// A value that is broken, for screen readers.
pub const FAILING: Text = text!("failing", "故障");
/// A check that the text cannot decide.
pub const UNDECIDED: Text = text!("unknown", "无法判断");
