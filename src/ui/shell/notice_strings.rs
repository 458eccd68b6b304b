//! User-facing text for progress, errors and empty views.

use porthole_base::i18n::{Phrase, Text};
use porthole_base::{phrase, text};

pub(crate) const READING: Text = text!("Reading", "正在读取");
pub(crate) const CANCEL: Text = text!("Cancel", "取消");
pub(crate) const CANCELLED: Text = text!("Reading was cancelled. Your input is still here.", "已取消读取，输入内容仍然保留。");
pub(crate) const AGAIN: Text = text!("Retry", "重新读取");
pub(crate) const UNTOLD: Text = text!("Available after the text has been analysed.", "读取文本之后，这里才有内容。");
pub(crate) const PANIC: Text = text!("Porthole stopped with an internal error", "Porthole 因自身的程序错误而停止");
pub(crate) const PANIC_WHY: Text = text!(
    "Your input is still here, and nothing was sent anywhere. Removing the last input may help. The report below contains only \
    a code location and input sizes, none of your text.",
    "输入内容仍然保留，也没有发送到任何地方。移除最后添加的输入可能可以继续。下面的报告只包含 Porthole 的代码位置和数\
    据大小，不含你的文本。"
);
pub(crate) const DEATH: Text = text!("The analysis stopped unexpectedly", "读取意外中断");
pub(crate) const DEATH_WHY: Text = text!(
    "The browser probably ran out of memory. Your input is still here. Try less data: one namespace, or kubectl get tables \
    instead of -o json.",
    "很可能是浏览器内存不足。输入内容仍然保留。请减少单次输入：只取一个命名空间，或用 kubectl get 的表格代替 -o json。"
);
pub(crate) const UNREADABLE: Text = text!("A file could not be read", "有文件无法读取");
pub(crate) const UNREADABLE_WHY: Text = text!(
    "The file may have been moved, changed or deleted since you selected it. Remove it and select it again.",
    "浏览器无法提供该文件：选择之后它可能被移动、修改或删除。请移除后重新选择。"
);
pub(crate) const REPORT: Text = text!("Error report", "错误报告");
pub(crate) const TOO_LARGE: Text = text!("Too large to read in a browser", "文件太大，浏览器无法读取");
pub(crate) const TOO_LARGE_WHY: Text = text!(
    "The limit is 4 GiB per file. Export one namespace at a time (-n), filter objects (--field-selector), or use kubectl get \
    tables instead of -o json.",
    "单个文件最多读取 4 GiB。请按命名空间分别导出（-n）、用 --field-selector 筛选对象，或用 kubectl get 的表格代替 -o json。"
);
pub(crate) const LARGE: Text = text!("This input is large and may take a minute to read.", "文本较大：读取可能需要一分钟左右。");
pub(crate) const UNUSABLE: Text = text!("No kubectl output found", "没有找到 kubectl 的输出");
pub(crate) const UNUSABLE_WHY: Text = text!(
    "Your input is still here. See below for what was detected and what to run instead.",
    "输入内容已保留。下面列出识别结果，以及应当执行的命令。"
);
pub(crate) const NOT_ADDED: Text = text!("It was not added, so the diagnosis is unchanged.", "该内容未被添加，诊断结论没有变化。");
pub(crate) const NO_FILES: Text = text!("The folder has no files.", "该文件夹中没有文件。");
pub(crate) const SEEN: Text = text!("Detected content", "识别结果");
pub(crate) const INSTEAD: Text = text!("Run this instead and paste the full output", "请改为执行以下命令，并粘贴完整输出");
pub(crate) const NO_PICTURE: Text = text!("Nothing to draw yet", "还没有可以绘制的内容");
pub(crate) const NO_PICTURE_WHY: Text =
    text!("The diagram needs nodes or pods. Also paste the output of:", "架构图需要节点或 Pod。请一并粘贴以下命令的输出：");

/// `3 inputs, 52 MB`.
pub(crate) fn reading(inputs: usize, size: &str) -> Phrase {
    let word = if inputs == 1 { "input" } else { "inputs" };
    Phrase { en: format!("{inputs} {word}, {size}"), zh: format!("{inputs} 份输入，{size}") }
}

/// `12 of 147 MB`.
pub(crate) fn bytes_read(read: &str, total: &str) -> Phrase {
    phrase!("{read} of {total}", "已读取 {read} / {total}", read = read, total = total)
}

/// `dump.json (1.2 GB)`.
pub(crate) fn named_size(name: &str, size: &str) -> Phrase {
    phrase!("{name} ({size})", "{name}（{size}）", name = name, size = size)
}

pub(crate) const CLUSTERS: Text = text!("Clusters in the text", "文本中的集群");

pub(crate) fn clusters(count: &usize) -> Phrase {
    phrase!("This text covers {count} clusters, shown separately:", "这些文本来自 {count} 个集群，已分开显示：", count = count)
}

pub(crate) const DRAWING: Text = text!("Drawing", "正在绘制");
pub(crate) const NOTHING_TO_DRAW: Text = text!("The pasted text has no data for this view.", "粘贴的文本中没有可供此图展示的内容。");
pub(crate) const NOTHING_DATED: Text =
    text!("The pasted text has no timestamps. Also paste the events:", "粘贴的文本中没有时间信息。请一并粘贴事件：");
pub(crate) const ADD_THIS: Text = text!("Also paste:", "请一并粘贴：");
