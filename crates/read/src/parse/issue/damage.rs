//! Signs that a damaged copy hides a fault from the readers, and the messages that name the damage.

use porthole_base::i18n::Phrase;
use porthole_base::phrase;
use porthole_base::pod_status::failure_words;
use porthole_base::strings::has_random_end;
use porthole_base::time::parse_age;

/// Whether a line has a failure as the value of a field or as a cell of a table. A sentence that mentions one does not count.
pub(crate) fn shows_failure(line: &str) -> bool {
    if memchr::memchr3(b'O', b'E', b'N', line.as_bytes()).is_none() {
        return false;
    }
    failure_words().filter(|state| line.contains(state)).filter_map(|state| line.split_once(state)).any(|(before, after)| {
        let is_value = before.trim_end_matches([' ', '\t', '"', ':']).ends_with("eason") && before.contains(':');
        is_value || before.ends_with("  ") && !before.trim().is_empty() && (after.is_empty() || after.starts_with("  "))
    })
}

/// The message for a failure that belongs to no object.
pub fn unused_failure() -> Phrase {
    phrase!(
        "This line shows a failure but could not be matched to a container. The copy may be wrapped or may have lost its indentation. \
            Save the output to a file and open that file.",
        "这一行显示了故障状态，但无法对应到任何容器。复制的内容可能被折行或丢失了缩进。请把输出保存为文件后再打开。",
    )
}

/// The message for a line that interrupts an object.
pub(crate) fn stray_line() -> Phrase {
    phrase!(
        "This line interrupts the object; it may be the rest of a wrapped line. Save the output to a file and open that file.",
        "这一行打断了对象的内容，可能是上一行折行后的剩余部分。请把输出保存为文件后再打开。",
    )
}

/// The message for an object whose nesting is not certain.
pub(crate) fn lost_indentation() -> Phrase {
    phrase!(
        "This output lost its indentation, so some fields may have been misread. Save the output to a file and open that file.",
        "这段输出丢失了缩进，部分字段可能读取有误。请把输出保存为文件后再打开。",
    )
}

/// Whether a line below a table may be a row of it: it has a generated name, a cell such as `0/1`, or a name first and an age last.
pub(crate) fn resembles_row(line: &str) -> bool {
    let words: Vec<&str> = line.split_whitespace().collect();
    let (Some(first), Some(last)) = (words.first(), words.last()) else { return false };
    let is_ratio = |word: &&str| matches!(word.as_bytes(), [_, b'/'] | [_, b'/', _]);
    let ends_in_age = words.len() > 2 && first.contains('-') && parse_age(last).is_some();
    words.len() <= 2 && has_random_end(first) || ends_in_age || words.iter().skip(1).take(2).any(is_ratio)
}

/// The message for such a line.
pub fn damaged_row() -> Phrase {
    phrase!(
        "This line looks like a damaged row of the table above. Copy the output again as text.",
        "这一行像是上方表格中已损坏的一行。请重新以文本形式复制该输出。",
    )
}

pub(crate) fn without_rows() -> Phrase {
    phrase!("The table has a header but no rows. Copy the whole output.", "只有表头，没有数据行。请复制完整的输出。",)
}

/// The message for text after an object on its last line.
pub(crate) fn left_out() -> Phrase {
    phrase!("The text after the object on this line was skipped.", "这一行中对象后面的内容已略过。")
}
