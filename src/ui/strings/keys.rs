//! Words of the layer that lists the keys.

use crate::i18n::Text;
use crate::text;

/// Heading.
pub const HEADING: Text = text!("Keys", "快捷键");

/// Keys and what they do.
pub const KEYS: [(&str, Text); 11] = [
    ("n  p", text!("next, previous incident", "下一个、上一个故障")),
    (
        "1  …  8",
        text!(
            "1 or 2 architecture, 3 nodes, 4 traffic, 5 workloads, 6 timeline, 7 table, 8 lesson",
            "1 或 2 架构图，3 节点，4 流量，5 工作负载，6 时间线，7 表格，8 课堂问答"
        ),
    ),
    ("/", text!("find in the picture and in the reference", "在图中和参考手册中查找")),
    ("←  ↑  ↓  →", text!("from part to part in the picture", "在图中各部分之间移动")),
    ("+  -  0", text!("zoom in, zoom out, show all", "放大、缩小、显示全部")),
    ("Tab", text!("from part to part", "在各部分之间移动")),
    ("Enter", text!("show the part's details", "查看该部分的详情")),
    ("Esc", text!("close what is on top, exit full screen", "关闭最上层的面板，退出全屏")),
    ("Ctrl V", text!("paste more output, anywhere", "在任意位置粘贴更多输出")),
    ("Ctrl Z", text!("bring back what was removed", "恢复刚才移除的内容")),
    ("?", text!("this list", "显示本列表")),
];
