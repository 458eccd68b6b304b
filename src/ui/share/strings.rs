//! User-facing text of the share dialog.

use porthole_base::i18n::{Phrase, Text};
use porthole_base::{phrase, text};

pub(crate) const SHARE: Text = text!("Share", "分享");
pub(crate) const FOR_ASSISTANT: Text = text!("Copy for an assistant", "复制给 AI 助手");
pub(crate) const ASSISTANT_WHY: Text = text!("A text for an AI assistant, with a longer list", "给 AI 助手的文本，引文更多");
pub(crate) const QUOTES: Text = text!("Shared quotes", "将要分享的引文");
pub(crate) const SHOW_ALL: Text = text!("Show all text", "显示全部文本");
pub(crate) const SAME: Text = text!("The recipient gets the same diagnosis and the same numbers.", "接收方会看到相同的诊断和数字。");
pub(crate) const NOTE: Text = text!("Your note", "你的留言");
pub(crate) const NOTE_EXAMPLE: Text = text!("Your note (optional)", "你的留言（可不填）");
pub(crate) const LOG_LINES: Text = text!("Add the surrounding log lines", "附上前后的日志行");
pub(crate) const ANOTHER_MASK: Text = text!("Mask another", "继续添加");
pub(crate) const THIS_NAMESPACE: Text = text!("This namespace", "当前命名空间");
pub(crate) const COMPARISON: Text = text!("The comparison", "对比结果");
pub(crate) const SAVE_PAGE: Text = text!("Save as a page", "保存为网页");
pub(crate) const COPY_SUMMARY: Text = text!("Copy summary", "复制摘要");
pub(crate) const DRILL_FACTS: Text = text!(
    "The drill has the states and images of all objects, under other names, and no other text than this:",
    "演练包含所有对象的状态和镜像（名称已替换），除此之外只有以下文本："
);
pub(crate) const NOT_FOR_SHARING: Text = text!(
    "This page holds all of your input. Do not send its file; use Share instead.",
    "本页面包含你的全部输入。请勿发送该文件，如需分享请使用“分享”。"
);
pub(crate) const LINK: Text = text!("Link", "链接");
pub(crate) const COPY_LINK: Text = text!("Copy link", "复制链接");
pub(crate) const COPY_TEXT: Text = text!("Copy text", "复制文本");
pub(crate) const PACKING: Text = text!("Preparing…", "正在打包……");
/// Shown if others cannot reach this page.
pub(crate) const FROM_FILE: Text = text!(
    "Others cannot reach this page, so the link has no address. It opens when pasted into any Porthole page.",
    "其他人无法访问本页面，因此链接不带网址。把它粘贴到任意 Porthole 页面即可打开。"
);
pub(crate) const DIFFERS: Text = text!(
    "The recipient will see a different diagnosis, because part of it depends on text that is masked or left out.",
    "接收方看到的诊断会有所不同，因为其中一部分依赖于已脱敏或略去的文本。"
);

pub(crate) fn reduced_headline(headline: &Phrase) -> Phrase {
    phrase!(
        "A value that may be private was removed, so a headline reads “{headline}”. If the recipient needs it, send it separately.",
        "已去除可能涉及隐私的值，因此标题显示为“{headline}”。如果接收方需要该值，请另行发送。",
        headline = headline
    )
}

pub(crate) const MORE_OPTIONS: Text = text!("More", "更多");
pub(crate) const HIDE_NAMES: Text = text!("Hide names, hosts and addresses", "隐藏名称、主机和地址");
pub(crate) const HIDE_NAMES_WHY: Text =
    text!("Nodes, namespaces, hosts, IP addresses, registries and contexts", "节点、命名空间、主机、IP 地址、镜像仓库和上下文");
pub(crate) const DEFAULT_ADDRESSES: Text = text!(
    "Loopback addresses and default networks such as 10.244.0.0/16 are not replaced, because many clusters share them.",
    "回环地址和 10.244.0.0/16 等默认网段不会替换，因为许多集群都使用它们。"
);
pub(crate) const SCOPE: Text = text!("What to share", "分享的范围");
pub(crate) const WHOLE_DIAGNOSIS: Text = text!("The whole diagnosis", "完整诊断");
pub(crate) const THIS_INCIDENT: Text = text!("This incident", "这起故障");
pub(crate) const EVERYTHING: Text = text!("Everything, masked", "全部文本（已脱敏）");
pub(crate) const EVERYTHING_WARNING: Text = text!(
    "This adds all logs, annotations and scripts. They can hold secrets that Porthole does not recognise, so review all of it.",
    "这会加入所有日志、注解和脚本，其中可能含有 Porthole 无法识别的敏感信息，请检查全部文本。"
);
pub(crate) const SURVIVES: Text = text!("Where a link of this length works", "这个长度的链接在哪些地方能完整送达");
pub(crate) const QR: Text = text!("QR code", "二维码");
pub(crate) const MAIL: Text = text!("Any email client", "各种邮件程序");
pub(crate) const TOO_LONG_FOR_MAIL: Text = text!("Too long for some email clients", "对部分邮件程序来说过长");
pub(crate) const CHAT: Text = text!("Chats and issues", "发到聊天工具或 issue");
pub(crate) const TOO_LONG: Text = text!("too long", "过长");
pub(crate) const FITS: Text = text!("fits", "可以");
pub(crate) const TAKE_FILE: Text =
    text!("Many apps truncate links this long. Send the page instead.", "链接很长，许多程序会把它截断。请改为发送网页。");
pub(crate) const NO_LINK: Text = text!("This is too large for a link. Send the page instead.", "内容太多，无法放进链接。请改为发送网页。");
pub(crate) const HIDDEN: Text = text!("Hidden from others", "对他人隐藏的内容");
pub(crate) const SECRETS: Text = text!("Recognised secrets", "能识别的敏感信息");
pub(crate) const ADDRESSES: Text = text!("IP addresses", "IP 地址");
pub(crate) const HOSTS: Text = text!("Node and host names", "节点和主机名称");
pub(crate) const NAMESPACES: Text = text!("Namespaces", "命名空间");
pub(crate) const REGISTRIES: Text = text!("Image registries", "镜像仓库");
pub(crate) const REPLACED: Text = text!("Replacements", "替换对照");
pub(crate) const SHARED_TEXT: Text = text!("Shared text", "将要分享的文本");
pub(crate) const CUT: Text = text!(
    "Only the first 500 KB are shown here. Check the rest in your original output.",
    "这里只显示前 500 KB。其余部分请在原始输出中检查。"
);
pub(crate) const MASK_TEXT: Text = text!("Text to mask", "要脱敏的文本");
pub(crate) const MASK_EXAMPLE: Text = text!("A password or a customer's name", "例如密码或客户名称");
pub(crate) const NOT_FOUND: Text = text!("not found, or already masked", "未找到，或已脱敏");
pub(crate) const PAGE_WHY: Text =
    text!("A single HTML file that opens in any browser, even offline.", "单个 HTML 文件，任何浏览器都能打开，无需网络。");
pub(crate) const FILE: Text = text!("Porthole file", "Porthole 文件");
pub(crate) const FILE_WHY: Text =
    text!("A small file. Drop it on a Porthole page, or open it with the CLI.", "体积小。拖到 Porthole 页面上，或交给命令行程序读取。");

pub(crate) const BROKEN: Text = text!("This link cannot be opened", "这个链接无法显示内容");
pub(crate) const BROKEN_WHY: Text =
    text!("The reason is below. You can also paste your own output here.", "原因见下方。你也可以在这里粘贴自己的输出。");

pub(crate) const PAGE_URL: Text = text!("Address of your team's Porthole", "团队的 Porthole 地址");
pub(crate) const REMEMBER: Text = text!("Use for links", "用于链接");
pub(crate) const PAGE_URL_SAVED: Text = text!("The address for links was updated in this browser.", "已在此浏览器中更新链接所用的地址。");
pub(crate) const PASTE_MESSAGE: Text =
    text!("To open it, paste this whole message into Porthole.", "把这条消息完整粘贴到 Porthole 即可打开。");
pub(crate) const DRILL_MESSAGE: Text = text!("A Porthole drill", "Porthole 演练");
pub(crate) const HOMEWORK_MESSAGE: Text = text!("Porthole homework", "Porthole 作业");
pub(crate) const HOMEWORK_FROM_FILE: Text =
    text!("Pasting this text into any Porthole page opens the questions.", "把这段文本粘贴到任意 Porthole 页面，即可打开题目。");
pub(crate) const LINK_OFFER: Text = text!("The pasted text also has a Porthole link.", "粘贴的文本中还有一个 Porthole 链接。");
pub(crate) const OPEN_INSTEAD: Text = text!("Open the link instead", "改为打开该链接");

pub(crate) fn enter(wanted: Phrase) -> Phrase {
    phrase!("Enter {wanted}.", "请输入{wanted}。", wanted = wanted)
}

/// The sentence above a list with this many quotes.
pub(crate) fn facts(facts: &Phrase, quotes: usize) -> Phrase {
    if quotes == 0 {
        return phrase!("{facts}, and no other text.", "{facts}，没有其他文本。", facts = facts);
    }
    phrase!("{facts}, and no other text than the quotes below.", "{facts}，除此之外只有下列引文。", facts = facts)
}

pub(crate) fn unmask(text: &str) -> Phrase {
    phrase!("Stop masking {text}", "取消脱敏 {text}", text = text)
}

pub(crate) fn length(characters: usize) -> Phrase {
    phrase!("{n} characters", "{n} 个字符", n = porthole_base::i18n::thousands(characters as u64))
}

pub(crate) fn shared_by(version: &str) -> Phrase {
    phrase!("Shared by Porthole {version}.", "由 Porthole {version} 分享。", version = version)
}

/// The notice for a link that contains only the lines that its incidents need.
pub(crate) fn excerpt((kept, all): (u64, u64)) -> Phrase {
    phrase!(
        "This is an excerpt: {kept} of {all} lines, covering the incidents. Other pods are omitted and not counted.",
        "这是节选：共 {all} 行，只含与故障有关的 {kept} 行。其他 Pod 已略去，不计入数量。",
        kept = porthole_base::i18n::thousands(kept),
        all = porthole_base::i18n::thousands(all),
    )
}
