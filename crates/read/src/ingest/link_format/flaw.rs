//! Errors in decoding a link or a shared file.

use porthole_base::i18n::Phrase;
use porthole_base::phrase;

/// Why a payload cannot be opened.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Flaw {
    /// It is truncated. Lengths are in bytes, or in characters for a link.
    Cut {
        /// The actual length.
        have: usize,
        /// The expected length, if known.
        of: Option<usize>,
    },
    /// A file that is truncated after this number of bytes.
    Short(usize),
    /// The checksum does not match, or the body is malformed.
    Altered,
    /// It was packed by a newer version.
    Newer,
    /// It is a drill, not a diagnosis.
    Drill,
    /// It was not created by Porthole.
    Foreign,
    /// It is Porthole's page, without a diagnosis or a drill.
    EmptyPage,
}

impl Flaw {
    /// The error message, with advice.
    pub fn phrase(self) -> Phrase {
        match self {
            Self::Cut { have, of: Some(of) } => phrase!(
                "This link is truncated at character {have} of {of} and cannot be opened. Copy the whole link, \
                 or ask the sender for the file “Page with this diagnosis”, which is under Share.",
                "链接在第 {have} 个字符处被截断（完整长度为 {of}），因此无法显示。请复制完整链接，或请发送方通过“分享”发来“包含本诊断的网页”。",
                have = have,
                of = of,
            ),
            Self::Cut { have, of: None } => phrase!(
                "This link is truncated at character {have} and cannot be opened. Copy the whole link, \
                 or ask the sender for the file “Page with this diagnosis”, which is under Share.",
                "链接在第 {have} 个字符处被截断，因此无法显示。请复制完整链接，或请发送方通过“分享”发来“包含本诊断的网页”。",
                have = have,
            ),
            Self::Short(have) => phrase!(
                "This shared file is truncated after {have} ‹byte|bytes› and cannot be opened. Copy it again.",
                "这个共享文件在第 {have} 个字节处中断，因此无法显示。请重新复制该文件。",
                have = have,
            ),
            Self::Altered => phrase!(
                "The shared data was altered in transit (checksum mismatch) and cannot be opened. Copy the link again, \
                or ask for the file.",
                "共享的内容在传递过程中被改动：校验值不符，因此没有显示任何内容。请重新复制链接，或索取文件。",
            ),
            Self::Newer => phrase!(
                "This was shared from a newer version of Porthole. Open it in that version, or reload this page.",
                "它由更新版本的 Porthole 分享。请用该版本打开，或重新加载本页面。",
            ),
            Self::Drill => phrase!(
                "This is a drill, not a diagnosis. Open the link in a browser, or pass it to `porthole drill`.",
                "这是演练，不是诊断。请在浏览器中打开它的链接，或用 `porthole drill` 运行。",
            ),
            Self::Foreign => phrase!("This is not a diagnosis shared by Porthole.", "这不是由 Porthole 分享的诊断。",),
            Self::EmptyPage => phrase!(
                "This is Porthole's own page, and it contains no diagnosis. Ask the sender for a link, or for a page saved with \"Share\".",
                "这是 Porthole 页面本身，其中没有诊断。请向发送方索取链接，或通过“分享”保存的页面。",
            ),
        }
    }
}
