//! User-facing text of the exports.

use porthole_base::i18n::{Phrase, Text};
use porthole_base::{phrase, text};

pub(crate) const EXPORT: Text = text!("Export", "导出");
pub(crate) const WHOLE: Text = text!("Whole diagram", "完整图片");
pub(crate) const EDITABLE: Text = text!("Editable diagram", "可编辑的图");
pub(crate) const REPORT: Text = text!("Report", "诊断报告");
pub(crate) const PRINT: Text = text!("Print or PDF", "打印或 PDF");
pub(crate) const JSON: Text = text!("Save as JSON, with whole lines", "保存为 JSON（含完整文本行）");
pub(crate) const FAILED: Text = text!(
    "The browser could not create this image, probably because it is too large. Export it as SVG.",
    "浏览器无法生成这张图片，很可能是尺寸过大。请改为导出 SVG。"
);
pub(crate) const NOT_COPIED: Text =
    text!("The browser blocked the clipboard. Download the file instead.", "浏览器不允许写入剪贴板，请改为下载文件。");
pub(crate) const NO_REPORT: Text = text!("The report is available after the text has been analysed.", "读取文本之后才能导出报告。");

pub(crate) fn copy(what: &str) -> Phrase {
    phrase!("Copy {what}", "复制 {what}", what = what)
}

pub(crate) fn copied(what: &str) -> Phrase {
    phrase!("Copied: {what}", "已复制：{what}", what = what)
}

pub(crate) fn saved(name: &str) -> Phrase {
    phrase!("Downloaded: {name}", "已下载：{name}", name = name)
}
