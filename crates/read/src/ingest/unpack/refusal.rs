//! What was not opened, why, and what to do instead.

use porthole_base::i18n::{Phrase, thousands};
use porthole_base::phrase;
use zip::CompressionMethod;

use crate::ingest::link_format::flaw::Flaw;

/// Something in an input that was not opened, or only in part.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Refused {
    /// Its path, as in [`Packed`](super::Packed).
    pub path: String,
    pub why: Refusal,
}

/// Why something was not opened, or only in part. What was read before is kept.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Refusal {
    /// It unpacks to more than this many times its size.
    Bomb(u64),
    /// The whole input unpacks to more than this many bytes.
    TooLarge(u64),
    /// A zip inside another archive is larger than this; it can only be read as a whole.
    TooLargeInside(u64),
    /// The input has more than this many entries.
    TooManyEntries(u32),
    /// Archives are nested deeper than this.
    TooDeep(u8),
    /// Its name leads out of the archive's folder or is not a valid file name.
    PathTrick,
    /// It needs a password.
    Encrypted,
    /// An unsupported compression method, by its number in zip.
    UnknownMethod(u16),
    /// An unsupported type of tar entry.
    UnknownType(u8),
    /// A sparse file of GNU tar.
    Sparse,
    /// A symbolic link, which is not followed.
    Link,
    /// The files of a zip claim more bytes than it has.
    Overlap,
    /// A shared file or link was damaged on the way.
    Payload(Flaw),
    /// It is damaged.
    Damaged(Damage),
    /// The input's own bytes could not be read.
    Unreadable,
    /// This many more were not opened, for any reason.
    More(u64),
    /// A copy of Porthole's page in a folder or an archive.
    SavedPage,
}

/// The kind of damage.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Damage {
    /// It ends too early.
    Cut,
    /// Invalid data or a wrong checksum.
    Corrupt,
    /// A zip without its central directory, which is at the end.
    NoDirectory,
}

impl Refusal {
    /// The reason as a text for users.
    pub fn phrase(self) -> Phrase {
        match self {
            Self::Bomb(ratio) => phrase!(
                "Reading stopped: the archive expands to more than {ratio} times its size and may be a decompression bomb.",
                "读取已停止：解压后的大小超过原来的 {ratio} 倍，可能是压缩炸弹。",
                ratio = thousands(ratio),
            ),
            Self::TooLarge(limit) => phrase!(
                "Reading stopped: the extracted data exceeds {limit}. Extract the archive and open only the relevant files.",
                "从这份输入中解压出的内容已超过 {limit}，读取到此为止。请先解压，再只打开需要的文件。",
                limit = bytes(limit),
            ),
            Self::TooLargeInside(limit) => phrase!(
                "This nested zip exceeds the limit of {limit}. Extract it and open it separately.",
                "嵌套在其他压缩包中的 zip 超过 {limit} 时不会打开。请把它取出来单独打开。",
                limit = bytes(limit),
            ),
            Self::TooManyEntries(limit) => phrase!(
                "Reading stopped: the archive has more than {limit} entries. Extract it and open only the relevant files.",
                "其中的条目超过 {limit} 个，读取到此为止。请先解压，再只打开需要的文件。",
                limit = thousands(u64::from(limit)),
            ),
            Self::TooDeep(limit) => phrase!(
                "This archive is nested more than {limit} levels deep. Extract it and open it separately.",
                "它嵌套在 {limit} 层以上的压缩包中。请把它取出来单独打开。",
                limit = limit,
            ),
            Self::PathTrick => phrase!(
                "Skipped: the file name is invalid or points outside the archive.",
                "它的名称指向压缩包之外，或者不是有效的文件名，因此没有读取。",
            ),
            Self::Encrypted => {
                phrase!(
                    "This archive is password-protected. Extract it and open the files inside.",
                    "它受密码保护。请先解压，再打开其中的文件。",
                )
            }
            Self::UnknownMethod(method) => phrase!(
                "Compression with {method} is not supported. Extract the archive and open the files inside.",
                "它使用 {method} 压缩，这里无法读取。请先解压，再打开其中的文件。",
                method = CompressionMethod::name_from_u16(method),
            ),
            Self::UnknownType(kind) => phrase!(
                "Skipped: unknown tar entry type ({kind}).",
                "它是类型未知的 tar 条目（{kind}），因此没有读取。",
                kind = char::from(kind).escape_default(),
            ),
            Self::Sparse => phrase!(
                "Sparse files (tar --sparse) are not supported. Extract the file and open it directly.",
                "它是以稀疏文件形式打包的（tar --sparse），这里无法读取。请先解压，再打开该文件。",
            ),
            Self::Link => phrase!(
                "Symbolic links are not followed. If the link's target is not in the archive, add it separately.",
                "它是符号链接，这里不会跟随链接。如果它指向的文件不在压缩包中，请另行添加。",
            ),
            Self::Overlap => phrase!(
                "Reading stopped: the files in this zip overlap, so it is corrupt or a zip bomb.",
                "读取已停止：该 zip 中的文件数据相互重叠，它已损坏或是 zip 炸弹。",
            ),
            Self::Payload(flaw) => flaw.phrase(),
            Self::SavedPage => phrase!(
                "Skipped: this is a copy of Porthole's page. To see a diagnosis that is saved in it, open it by itself.",
                "已跳过：这是 Porthole 页面的副本。如需查看其中保存的诊断，请单独打开它。",
            ),
            Self::Damaged(damage) => damage.phrase(),
            Self::Unreadable => phrase!(
                "The file could not be read; it may have been changed, moved or deleted. Open it again.",
                "读取失败：它可能已被修改、移动或删除。请重新打开。",
            ),
            Self::More(count) => {
                phrase!("{count} more ‹entry was|entries were› not opened.", "其中另有 {count} 项没有打开。", count = thousands(count),)
            }
        }
    }
}

impl Damage {
    fn phrase(self) -> Phrase {
        match self {
            Self::Cut => phrase!(
                "The archive is truncated, possibly by an interrupted download or copy. Everything up to that point was read.",
                "它不完整，可能是下载或复制中断所致。中断之前的内容已经读取。",
            ),
            Self::Corrupt => phrase!(
                "The archive is corrupt (invalid data or checksum). The data before the error was read but may be wrong.",
                "它已损坏：数据或校验和有误。此前的内容已经读取，但不一定正确。",
            ),
            Self::NoDirectory => phrase!(
                "The zip is truncated or corrupt: its list of files cannot be read. Download it again, or repair it with `zip -FF`.",
                "该 zip 不完整或已损坏：无法读取其中的文件列表。请重新下载，或用 `zip -FF` 修复。",
            ),
        }
    }
}

/// A size in the largest unit that gives at least 1.
fn bytes(count: u64) -> String {
    let (shift, unit) = match count {
        0x4000_0000.. => (30, " GiB"),
        0x10_0000.. => (20, " MiB"),
        0x400.. => (10, " KiB"),
        _ => (0, " B"),
    };
    thousands(count >> shift) + unit
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn sizes_are_whole_numbers_of_their_unit() {
        for (count, text) in [(5, "5 B"), (2048, "2 KiB"), (64 << 20, "64 MiB"), (8 << 30, "8 GiB"), (u64::MAX, "17,179,869,183 GiB")] {
            assert_eq!(bytes(count), text);
        }
    }
}
