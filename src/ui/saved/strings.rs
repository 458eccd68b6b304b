//! User-facing text of saved sessions.

use porthole_base::i18n::{Phrase, Text};
use porthole_base::{phrase, text};

pub(crate) const SAVED_SESSIONS: Text = text!("Saved sessions", "已保存的会话");
pub(crate) const NAME: Text = text!("Session name", "会话名称");
pub(crate) const SAVE: Text = text!("Save", "保存");
pub(crate) const OPEN: Text = text!("Open", "打开");
pub(crate) const DELETE: Text = text!("Delete", "删除");
pub(crate) const NONE: Text = text!("No saved sessions.", "尚未保存任何会话。");
pub(crate) const WIPE: Text = text!("Delete all stored data", "清除所有存储内容");
pub(crate) const REPLACES: Text = text!("Saving under the same name replaces the saved session.", "使用相同名称保存会替换已保存的会话。");
pub(crate) const CONFIRM_DELETE: Text = text!("Delete this session? This cannot be undone.", "删除此会话？此操作无法撤销。");
pub(crate) const CONFIRM_WIPE: Text = text!(
    "Delete all saved sessions, the stored text of every tab, and the address of your team's page? This cannot be undone.",
    "删除所有已保存的会话、各标签页存储的文本以及团队页面的网址？此操作无法撤销。"
);
pub(crate) const DELETE_PERMANENTLY: Text = text!("Delete permanently", "永久删除");
pub(crate) const WHERE: Text = text!("Where data is stored", "保存在哪里");
pub(crate) const WHERE_WHY: Text = text!(
    "In this browser on this computer, with recognised passwords, tokens and keys masked. Your note and the words that you mask are \
    stored too. Unsaved text survives a reload. It is deleted when you close the tab or, if it is large, when you next open Porthole.",
    "保存在这台电脑上此浏览器的存储中，能识别的密码、令牌和密钥已脱敏。你的留言和要脱敏的文本也会保存。\
    未保存的内容在重新加载后仍在，关闭此标签页时删除；较大的文本在下次打开 Porthole 时删除。"
);
pub(crate) const WHERE_FILE: Text = text!(
    "This page was opened from a file. Some browsers share storage between local files, so another local page could read your data.",
    "本页是从本地文件打开的。有些浏览器让所有本地文件共用存储：其他本地页面可能读到这些内容。"
);
pub(crate) const WHERE_SITE: Text = text!("Other pages on the same site could read your data.", "来自同一网址的其他页面可能读到这些内容。");

pub(crate) const SAVED: Text = text!("Saved.", "已保存。");
pub(crate) const OPENED: Text = text!("Opened.", "已打开。");
pub(crate) const DELETED: Text = text!("Deleted.", "已删除。");
pub(crate) const WIPED: Text = text!(
    "Stored data deleted. The current view remains until you close or reload this tab.",
    "已清除。当前显示的内容会保留到此标签页关闭或重新加载为止。"
);
pub(crate) const WIPED_ELSEWHERE: Text = text!(
    "All stored data was deleted in another tab. The current view remains until you close or reload this tab.",
    "已在另一个标签页中清除所有存储内容。当前显示的内容会保留到此标签页关闭或重新加载为止。"
);
pub(crate) const GONE: Text = text!("This session was deleted or replaced in another tab.", "此会话已在另一个标签页中被删除或替换。");
pub(crate) const FAILED: Text = text!("The browser blocked this action. Nothing was changed.", "浏览器拒绝了此操作，内容没有变化。");
pub(crate) const NOT_ALL: Text =
    text!("Not saved: an input is still being read or is too large to store.", "未保存：有文本仍在读取中，或太大而无法存储。");

pub(crate) const DENIED: Text = text!(
    "This browser blocks storage for this page. Everything else works, but reloading clears your input.",
    "此浏览器不允许本页存储内容。一切照常可用，但重新加载页面后将从空白开始。"
);

pub(crate) fn too_large(name: &str) -> Phrase {
    phrase!(
        "{name} is too large to store. Add it again after reloading.",
        "{name} 太大，无法存储。重新加载页面后，请重新添加。",
        name = name
    )
}

pub(crate) fn lost(names: &str) -> Phrase {
    phrase!("Not restored after the reload: {names}. Add the text again.", "重新加载后未能恢复：{names}。请重新添加。", names = names)
}

pub(crate) const ALL_REMOVED: Text = text!("Everything was removed.", "已全部移除。");
pub(crate) const REPLACED: Text = text!("Another session was opened.", "已打开另一个会话。");
pub(crate) const EARLIER: Text = text!("Removed earlier in this tab", "此前在本标签页中移除");
pub(crate) const BRING_BACK: Text = text!("Restore", "恢复");
