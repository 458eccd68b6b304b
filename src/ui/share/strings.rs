//! User-facing text of the share dialog.

use crate::base::i18n::{Phrase, Text};
use crate::{phrase, text};

pub const SHARE: Text = text!("Share", "分享");
pub const LINK_WHY: Text = text!(
    "Anyone with the link sees this diagram, the findings and their evidence. All data is in the link: nothing is uploaded, and \
    browsers do not send the part after the #.",
    "打开链接的人会看到这张图、存在的问题以及作为证据的文本行。所有内容都在链接本身里：不会上传任何数据，浏览器也不会\
    把 # 之后的部分发送给服务器。"
);
pub const LINK: Text = text!("Link", "链接");
pub const COPY_LINK: Text = text!("Copy link", "复制链接");
pub const COPY_TEXT: Text = text!("Copy text", "复制文本");
pub const PACKING: Text = text!("Preparing…", "正在打包……");
/// Shown if others cannot reach this page.
pub const FROM_FILE: Text = text!(
    "Others cannot reach this page, so the link has no address. It opens when pasted into any Porthole page.",
    "其他人无法访问本页面，因此链接不带网址。把它粘贴到任意 Porthole 页面即可打开。"
);
pub const BRIEF: Text = text!(
    "To keep the link short, it has only the name and status of each healthy pod. The page and the Porthole file have all details.",
    "为了缩短链接，正常的 Pod 只保留名称和状态。网页和 Porthole 文件包含全部细节。"
);
#[cfg(feature = "web")]
pub(super) const DIFFERS: Text = text!(
    "The recipient will see a different diagnosis, because part of it depends on text that is masked or left out.",
    "接收方看到的诊断会有所不同，因为其中一部分依赖于已脱敏或略去的文本。"
);

#[cfg(feature = "web")]
pub(super) fn reduced_headline(headline: &Phrase) -> Phrase {
    phrase!(
        "A value that may be private was removed, so a headline reads “{headline}”. If the recipient needs it, send it separately.",
        "已去除可能涉及隐私的值，因此标题显示为“{headline}”。如果接收方需要该值，请另行发送。",
        headline = headline
    )
}

pub const INCIDENTS: Text = text!(
    "The full text does not fit in a link. This link contains the incidents, their evidence and the affected pods. The files \
    contain every object.",
    "全部文本放不进链接。这个链接包含各故障及其证据，以及受影响的 Pod。文件则包含所有对象。"
);
#[cfg(feature = "web")]
pub(super) const ONE_INCIDENT: Text = text!(
    "This link has one incident, its proof and the objects on its path. For the whole diagnosis, open “More options”.",
    "这个链接包含当前故障、它的证据以及所涉及的对象。如需分享完整诊断，请展开“更多选项”。"
);
#[cfg(feature = "web")]
pub(super) const MORE_OPTIONS: Text = text!("More options", "更多选项");
#[cfg(feature = "web")]
pub(super) const HIDE_NAMES: Text = text!("Hide names", "隐藏名称");
#[cfg(feature = "web")]
pub(super) const HIDE_NAMES_WHY: Text = text!("IP addresses, hosts, namespaces and registries", "IP 地址、主机、命名空间和镜像仓库");
#[cfg(feature = "web")]
pub(super) const DEFAULT_ADDRESSES: Text = text!(
    "Loopback addresses and default networks such as 10.244.0.0/16 are not replaced, because many clusters share them.",
    "回环地址和 10.244.0.0/16 等默认网段不会替换，因为许多集群都使用它们。"
);
#[cfg(feature = "web")]
pub(super) const SCOPE: Text = text!("What to share", "分享的范围");
#[cfg(feature = "web")]
pub(super) const WHOLE_DIAGNOSIS: Text = text!("The whole diagnosis", "完整诊断");
#[cfg(feature = "web")]
pub(super) const THIS_INCIDENT: Text = text!("This incident only", "仅这起故障");
#[cfg(feature = "web")]
pub(super) const EVERYTHING: Text = text!("Everything, masked", "全部文本（已脱敏）");
#[cfg(feature = "web")]
pub(super) const EVERYTHING_WARNING: Text = text!(
    "This adds all logs, annotations and scripts. They can hold secrets that Porthole does not recognise, so review the text below.",
    "这会加入所有日志、注解和脚本，其中可能含有 Porthole 无法识别的敏感信息，请检查下方的文本。"
);
#[cfg(feature = "web")]
pub(super) const DRILL_REVIEW_WHY: Text = text!(
    "A drill keeps whole outputs, so that its commands can be answered. They can hold secrets that Porthole does not recognise.",
    "演练会保留完整的输出，以便回答学员的命令，其中可能含有 Porthole 无法识别的敏感信息。"
);
pub const SURVIVES: Text = text!("Where a link of this length works", "这个长度的链接在哪些地方能完整送达");
pub const QR: Text = text!("QR code", "二维码");
pub const MAIL: Text = text!("Any email client", "各种邮件程序");
#[cfg(feature = "web")]
pub(crate) const TOO_LONG_FOR_MAIL: Text = text!("Too long for some email clients", "对部分邮件程序来说过长");
pub const CHAT: Text = text!("Chats and issues", "发到聊天工具或 issue");
pub const TOO_LONG: Text = text!("too long", "过长");
pub const FITS: Text = text!("fits", "可以");
pub const TAKE_FILE: Text =
    text!("Many apps truncate links this long. Send one of the files instead.", "链接很长，许多程序会把它截断。请改为发送文件。");
pub const NO_LINK: Text = text!("This is too large for a link. Send one of the files instead.", "内容太多，无法放进链接。请改为发送文件。");
pub const HIDDEN: Text = text!("Hidden from others", "对他人隐藏的内容");
pub const SECRETS: Text = text!("Recognised secrets", "能识别的敏感信息");
pub const ADDRESSES: Text = text!("IP addresses", "IP 地址");
pub const HOSTS: Text = text!("Node and host names", "节点和主机名称");
pub const NAMESPACES: Text = text!("Namespaces", "命名空间");
pub const REGISTRIES: Text = text!("Image registries", "镜像仓库");
pub const REPLACED: Text = text!("Replacements", "替换对照");
pub const REVIEW: Text = text!("Review before sharing", "分享前检查");
pub const REVIEW_WHY: Text = text!(
    "Porthole does not recognise every secret, nor people's names. The shared text omits the private values in requests and errors; \
    your own screen and the JSON export still show them. Check the text that others will receive, and mask anything confidential.",
    "Porthole 无法识别所有敏感信息，也无法识别人名。分享的文本会去掉请求和报错中的私密内容；你自己的屏幕和导出的 JSON 仍会显示这些内容。请检查对方将收到的文本，并对需要保密的内容脱敏。"
);
pub const SHARED_TEXT: Text = text!("Shared text", "将要分享的文本");
pub const FILES_TEXT: Text =
    text!("Show the text of the files, which contain more than the link", "显示文件中的文本（比链接包含的内容多）");
pub const CUT: Text = text!(
    "Only the first 500 KB are shown here. Check the rest in your original output.",
    "这里只显示前 500 KB。其余部分请在原始输出中检查。"
);
pub const MASK_TEXT: Text = text!("Text to mask", "要脱敏的文本");
pub const MASK_EXAMPLE: Text = text!("A password or a customer's name", "例如密码或客户名称");
pub const MASK: Text = text!("Mask", "脱敏");
pub const NOT_FOUND: Text = text!("not found, or already masked", "未找到，或已脱敏");
pub const FILES: Text = text!("Files", "文件");
pub const PAGE: Text = text!("Page with this diagnosis", "包含本诊断的网页");
pub const PAGE_WHY: Text =
    text!("A single HTML file that opens in any browser, even offline.", "单个 HTML 文件，任何浏览器都能打开，无需网络。");
pub const FILE: Text = text!("Porthole file", "Porthole 文件");
pub const FILE_WHY: Text =
    text!("A small file. Drop it on a Porthole page, or open it with the CLI.", "体积小。拖到 Porthole 页面上，或交给命令行程序读取。");

pub const BROKEN: Text = text!("This link cannot be opened", "这个链接无法显示内容");
pub const BROKEN_WHY: Text =
    text!("The reason is below. You can also paste your own output here.", "原因见下方。你也可以在这里粘贴自己的输出。");

#[cfg(feature = "web")]
pub(super) const PAGE_FIRST: Text = text!(
    "Send the page with this diagnosis. It is one HTML file that opens in any browser, even offline. Your colleague needs nothing else.",
    "请发送包含本诊断的网页。它是单个 HTML 文件，任何浏览器都能离线打开，同事无需安装任何东西。"
);
#[cfg(feature = "web")]
pub(super) const LINK_INSTEAD: Text = text!("Send a link instead", "改为发送链接");
#[cfg(feature = "web")]
pub(super) const PAGE_URL: Text = text!("Address of your team's Porthole", "团队的 Porthole 地址");
#[cfg(feature = "web")]
pub(super) const REMEMBER: Text = text!("Use for links", "用于链接");
#[cfg(feature = "web")]
pub(super) const PAGE_URL_SAVED: Text = text!("The address for links was updated in this browser.", "已在此浏览器中更新链接所用的地址。");
#[cfg(feature = "web")]
pub(super) const PASTE_MESSAGE: Text =
    text!("To open it, paste this whole message into Porthole.", "把这条消息完整粘贴到 Porthole 即可打开。");
#[cfg(feature = "web")]
pub(super) const DRILL_MESSAGE: Text = text!("A Porthole drill", "Porthole 演练");
#[cfg(feature = "web")]
pub(super) const HOMEWORK_MESSAGE: Text = text!("Porthole homework", "Porthole 作业");
#[cfg(feature = "web")]
pub(super) const HOMEWORK_PAGE: Text = text!("Page with these questions", "包含这组题目的网页");
#[cfg(feature = "web")]
pub(super) const HOMEWORK_FROM_FILE: Text =
    text!("Pasting this text into any Porthole page opens the questions.", "把这段文本粘贴到任意 Porthole 页面，即可打开题目。");
#[cfg(feature = "web")]
pub(super) const LINK_OFFER: Text = text!("The pasted text also has a Porthole link.", "粘贴的文本中还有一个 Porthole 链接。");
#[cfg(feature = "web")]
pub(super) const OPEN_INSTEAD: Text = text!("Open the link instead", "改为打开该链接");

#[cfg(feature = "web")]
pub(super) fn enter(wanted: Phrase) -> Phrase {
    phrase!("Enter {wanted}.", "请输入{wanted}。", wanted = wanted)
}

pub fn unmask(text: &str) -> Phrase {
    phrase!("Stop masking {text}", "取消脱敏 {text}", text = text)
}

pub fn length(characters: usize) -> Phrase {
    phrase!("{n} characters", "{n} 个字符", n = crate::base::i18n::thousands(characters as u64))
}

pub fn shared_by(version: &str) -> Phrase {
    phrase!("Shared by Porthole {version}.", "由 Porthole {version} 分享。", version = version)
}

/// The notice for a link that contains only the lines that its incidents need.
pub fn excerpt((kept, all): (u64, u64)) -> Phrase {
    phrase!(
        "This is an excerpt: {kept} of {all} lines, covering the incidents. Other pods are omitted and not counted.",
        "这是节选：共 {all} 行，只含与故障有关的 {kept} 行。其他 Pod 已略去，不计入数量。",
        kept = crate::base::i18n::thousands(kept),
        all = crate::base::i18n::thousands(all),
    )
}
