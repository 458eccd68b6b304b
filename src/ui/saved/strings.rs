//! Words for what the browser stores for the page.

use crate::base::i18n::{Phrase, Text};
use crate::{phrase, text};

/// The button in the bar.
pub const SAVED_SESSIONS: Text = text!("Saved sessions", "已保存的会话");
/// The same, short.
pub const BUTTON: Text = text!("Sessions", "会话");
/// Names the session that is to be saved.
pub const NAME: Text = text!("Session name", "会话名称");
/// The button beside the name.
pub const SAVE: Text = text!("Save", "保存");
/// Shows a saved session.
pub const OPEN: Text = text!("Open", "打开");
/// Deletes a saved session.
pub const DELETE: Text = text!("Delete", "删除");
/// Where there is none.
pub const NONE: Text = text!("No saved sessions.", "尚未保存任何会话。");
/// Deletes all.
pub const WIPE: Text = text!("Delete all stored data", "清除所有存储内容");
/// Heading of the explanation.
pub const WHERE: Text = text!("Where data is stored", "保存在哪里");
/// The explanation.
pub const WHERE_WHY: Text = text!(
    "In this browser on this computer, with recognised passwords, tokens and keys masked. Unsaved text survives a reload but is \
    deleted when you close the tab.",
    "保存在这台电脑上此浏览器的存储中，能识别的密码、令牌和密钥已遮盖。未保存的内容在重新加载后仍在，关闭此标签页后即消失。"
);
/// The same, for a page that was opened from a file.
pub const WHERE_FILE: Text = text!(
    "This page was opened from a file. Some browsers share storage between local files, so another local page could read your data.",
    "本页是从本地文件打开的。有些浏览器让所有本地文件共用存储：其他本地页面可能读到这些内容。"
);
/// The same, for a page from a server.
pub const WHERE_SITE: Text = text!("Other pages on the same site could read your data.", "来自同一网址的其他页面可能读到这些内容。");

/// Said after saving.
pub const SAVED: Text = text!("Saved.", "已保存。");
/// Said after opening.
pub const OPENED: Text = text!("Opened.", "已打开。");
/// Said after deleting.
pub const DELETED: Text = text!("Deleted.", "已删除。");
/// Said after wiping.
pub const WIPED: Text = text!(
    "Stored data deleted. The current view remains until you close or reload this tab.",
    "已清除。当前显示的内容会保留到此标签页关闭或重新加载为止。"
);
/// The browser would not.
pub const FAILED: Text = text!("The browser blocked this action. Nothing was changed.", "浏览器拒绝了此操作，内容没有变化。");
/// Something cannot be saved.
pub const NOT_ALL: Text =
    text!("Not saved: an input is still being read or is too large to store.", "未保存：有文本仍在读取中，或太大而无法存储。");

/// Nothing outlives a reload.
pub const DENIED: Text = text!(
    "This browser blocks storage for this page. Everything else works, but reloading clears your input.",
    "此浏览器不允许本页存储内容。一切照常可用，但重新加载页面后将从空白开始。"
);

/// A text does not outlive a reload.
pub fn too_large(name: &str) -> Phrase {
    phrase!(
        "{name} is too large to store. Add it again after reloading.",
        "{name} 太大，无法存储。重新加载页面后，请重新添加。",
        name = name
    )
}

/// Everything was removed.
pub const ALL_REMOVED: Text = text!("Everything was removed.", "已全部移除。");
/// Another session took the place of the one before.
pub const REPLACED: Text = text!("Another session was opened.", "已打开另一个会话。");
/// What was removed earlier.
pub const EARLIER: Text = text!("Removed earlier in this tab", "此前在本标签页中移除");
/// Brings it back.
pub const BRING_BACK: Text = text!("Restore", "恢复");
