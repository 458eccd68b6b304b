//! User-facing text of saved sessions.

use crate::base::i18n::{Phrase, Text};
use crate::{phrase, text};

pub const SAVED_SESSIONS: Text = text!("Saved sessions", "已保存的会话");
pub const NAME: Text = text!("Session name", "会话名称");
pub const SAVE: Text = text!("Save", "保存");
pub const OPEN: Text = text!("Open", "打开");
pub const DELETE: Text = text!("Delete", "删除");
pub const NONE: Text = text!("No saved sessions.", "尚未保存任何会话。");
pub const WIPE: Text = text!("Delete all stored data", "清除所有存储内容");
pub const WHERE: Text = text!("Where data is stored", "保存在哪里");
pub const WHERE_WHY: Text = text!(
    "In this browser on this computer, with recognised passwords, tokens and keys masked. Unsaved text survives a reload but is \
    deleted when you close the tab.",
    "保存在这台电脑上此浏览器的存储中，能识别的密码、令牌和密钥已脱敏。未保存的内容在重新加载后仍在，关闭此标签页后即消失。"
);
pub const WHERE_FILE: Text = text!(
    "This page was opened from a file. Some browsers share storage between local files, so another local page could read your data.",
    "本页是从本地文件打开的。有些浏览器让所有本地文件共用存储：其他本地页面可能读到这些内容。"
);
pub const WHERE_SITE: Text = text!("Other pages on the same site could read your data.", "来自同一网址的其他页面可能读到这些内容。");

pub const SAVED: Text = text!("Saved.", "已保存。");
pub const OPENED: Text = text!("Opened.", "已打开。");
pub const DELETED: Text = text!("Deleted.", "已删除。");
pub const WIPED: Text = text!(
    "Stored data deleted. The current view remains until you close or reload this tab.",
    "已清除。当前显示的内容会保留到此标签页关闭或重新加载为止。"
);
pub const FAILED: Text = text!("The browser blocked this action. Nothing was changed.", "浏览器拒绝了此操作，内容没有变化。");
pub const NOT_ALL: Text =
    text!("Not saved: an input is still being read or is too large to store.", "未保存：有文本仍在读取中，或太大而无法存储。");

pub const DENIED: Text = text!(
    "This browser blocks storage for this page. Everything else works, but reloading clears your input.",
    "此浏览器不允许本页存储内容。一切照常可用，但重新加载页面后将从空白开始。"
);

pub fn too_large(name: &str) -> Phrase {
    phrase!(
        "{name} is too large to store. Add it again after reloading.",
        "{name} 太大，无法存储。重新加载页面后，请重新添加。",
        name = name
    )
}

pub const ALL_REMOVED: Text = text!("Everything was removed.", "已全部移除。");
pub const REPLACED: Text = text!("Another session was opened.", "已打开另一个会话。");
pub const EARLIER: Text = text!("Removed earlier in this tab", "此前在本标签页中移除");
pub const BRING_BACK: Text = text!("Restore", "恢复");
