//! Words of the layer that shares links and files.

use crate::base::i18n::{Phrase, Text};
use crate::{phrase, text};

/// Opens the layer, and its heading.
pub const SHARE: Text = text!("Share", "分享");
/// What a link does.
pub const LINK_WHY: Text = text!(
    "Anyone with the link sees this diagram, the findings and their evidence. All data is in the link: nothing is uploaded, and \
    browsers do not send the part after the #.",
    "打开链接的人会看到这张图、存在的问题以及作为证据的文本行。所有内容都在链接本身里：不会上传任何数据，浏览器也不会\
    把 # 之后的部分发送给服务器。"
);
/// The field with the link.
pub const LINK: Text = text!("Link", "链接");
/// Copies the link.
pub const COPY_LINK: Text = text!("Copy link", "复制链接");
/// The same on a page that has no address.
pub const COPY_TEXT: Text = text!("Copy text", "复制文本");
/// While the worker packs.
pub const PACKING: Text = text!("Preparing…", "正在打包……");
/// On a page that was opened from a file.
pub const FROM_FILE: Text = text!(
    "This page was opened from a file, so there is no URL to share. Send this text instead. Pasting it into any Porthole page \
    opens this diagnosis.",
    "本页面是从文件打开的，没有可供发送的网址。请发送这段文本：把它粘贴到任意 Porthole 页面，就能看到同样的内容。"
);
/// Healthy pods are shortened.
pub const BRIEF: Text = text!(
    "To keep the link short, healthy pods have one row each. The files below contain everything.",
    "为了缩短链接，没有问题的 Pod 各只用一行概括。下面的文件包含全部内容。"
);
/// Only what the incidents touch.
pub const INCIDENTS: Text = text!(
    "The full text does not fit in a link. This link contains the incidents, their evidence and the affected pods. The files \
    below contain everything.",
    "全部文本放不进链接。这个链接包含各故障及其证据，以及受影响的 Pod。下面的文件包含全部内容。"
);
/// Where it arrives.
pub const SURVIVES: Text = text!("Where a link of this length works", "这个长度的链接在哪些地方能完整送达");
/// A place: a QR code.
pub const QR: Text = text!("QR code", "二维码");
/// A place: mail.
pub const MAIL: Text = text!("Any email client", "各种邮件程序");
/// A place: chats.
pub const CHAT: Text = text!("Chats and issues", "聊天和 issue");
/// It does not.
pub const TOO_LONG: Text = text!("too long", "过长");
/// It does.
pub const FITS: Text = text!("fits", "可以");
/// Too long for most.
pub const TAKE_FILE: Text =
    text!("Many apps truncate links this long. Send one of the files instead.", "链接很长，许多程序会把它截断。请改为发送下面的文件。");
/// Too long for every browser.
pub const NO_LINK: Text =
    text!("This is too large for a link. Send one of the files instead.", "内容太多，无法放进链接。请改为发送下面的文件。");
/// What is hidden.
pub const HIDDEN: Text = text!("Hidden from others", "对他人隐藏的内容");
/// A switch that cannot be turned off.
pub const SECRETS: Text = text!("Recognised secrets", "能识别的敏感信息");
/// A switch.
pub const ADDRESSES: Text = text!("IP addresses", "IP 地址");
/// A switch.
pub const HOSTS: Text = text!("Node and host names", "节点和主机名称");
/// A switch.
pub const NAMESPACES: Text = text!("Namespaces", "命名空间");
/// A switch.
pub const REGISTRIES: Text = text!("Image registries", "镜像仓库");
/// The list of replacements.
pub const REPLACED: Text = text!("Replacements", "替换对照");
/// The heading of the section that shows the shared text.
pub const REVIEW: Text = text!("Review before sharing", "分享前检查");
/// Why the text needs a review.
pub const REVIEW_WHY: Text = text!(
    "Porthole does not recognise every secret. Check the text that others will receive, and mask anything confidential.",
    "Porthole 无法识别所有敏感信息。请检查对方将收到的文本，并遮盖其中需要保密的内容。"
);
/// The field with that text.
pub const SHARED_TEXT: Text = text!("Shared text", "将要分享的文本");
/// Switches from the text of the link to that of the files.
pub const FILES_TEXT: Text =
    text!("Show the text of the files, which contain more than the link", "显示文件中的文本（比链接包含的内容多）");
/// The text is too long for the field.
pub const CUT: Text = text!(
    "Only the first 500 KB are shown here. Check the rest in your original output.",
    "这里只显示前 500 KB。其余部分请在原始输出中检查。"
);
/// The field for text to mask.
pub const MASK_TEXT: Text = text!("Text to mask", "要遮盖的文本");
/// Its placeholder.
pub const MASK_EXAMPLE: Text = text!("A password or a customer's name", "例如密码或客户名称");
/// Adds the text to the masks.
pub const MASK: Text = text!("Mask", "遮盖");
/// A mask that matches nothing.
pub const NOT_FOUND: Text = text!("not found, or already masked", "未找到，或已被遮盖");
/// The files.
pub const FILES: Text = text!("Files", "文件");
/// A page with the diagnosis in it.
pub const PAGE: Text = text!("Page with this diagnosis", "包含本诊断的网页");
/// What it is for.
pub const PAGE_WHY: Text =
    text!("A single HTML file that opens in any browser, even offline.", "单个 HTML 文件，任何浏览器都能打开，无需网络。");
/// The file of Porthole's own.
pub const FILE: Text = text!("Porthole file", "Porthole 文件");
/// What it is for.
pub const FILE_WHY: Text =
    text!("A small file. Drop it on a Porthole page, or open it with the CLI.", "体积小。拖到 Porthole 页面上，或交给命令行程序读取。");
/// Shown where something shared was opened.
pub const OPENED: Text = text!(
    "Someone shared this diagnosis with you. It was recomputed here from the included lines. Add output to continue.",
    "这是别人分享给你的诊断，已根据随附的文本行在此重新计算。可以继续添加输出。"
);

/// Nothing of it could be opened.
pub const BROKEN: Text = text!("This link cannot be opened", "这个链接无法显示内容");
/// Why, and what to do.
pub const BROKEN_WHY: Text =
    text!("The reason is below. You can also paste your own output here.", "原因见下方。你也可以在这里粘贴自己的输出。");

/// Removes a mask.
pub fn unmask(text: &str) -> Phrase {
    phrase!("Stop masking {text}", "取消遮盖 {text}", text = text)
}

/// How long the link is.
pub fn length(characters: usize) -> Phrase {
    phrase!("{n} characters", "{n} 个字符", n = crate::base::i18n::thousands(characters as u64))
}

/// Which version shared it.
pub fn shared_by(version: &str) -> Phrase {
    phrase!("Shared by Porthole {version}.", "由 Porthole {version} 分享。", version = version)
}

/// How much of the texts a link has, where it has only what the incidents touch.
pub fn excerpt((kept, all): (u64, u64)) -> Phrase {
    phrase!(
        "This is an excerpt: {kept} of {all} lines, covering the incidents. Other pods are omitted and not counted.",
        "这是节选：共 {all} 行，只含与故障有关的 {kept} 行。其他 Pod 已略去，不计入数量。",
        kept = crate::base::i18n::thousands(kept),
        all = crate::base::i18n::thousands(all),
    )
}
