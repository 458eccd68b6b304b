//! The mistakes that make YAML invalid, and their wording. It names keys but never values, which may be secret.

use porthole_base::i18n::Phrase;
use porthole_base::phrase;

use super::line::without_comment;

/// Common fields. Without a colon, other words in lower case may be prose.
const FIELDS: &str = "affinity annotations app args backend command containers cpu data effect egress env exec from host hosts http image \
    ingress key kind labels limits memory metadata metrics name namespace operator path paths port ports protocol replicas requests \
    resources rules schedule secret selector service spec storage strategy subjects template tls to tolerations type value values \
    verbs volumes";
/// Longer words are values.
const MAX_KEY_CHARS: usize = 32;

#[derive(Debug, PartialEq, Eq)]
pub(crate) enum Mistake {
    Tab,
    Indentation,
    LostIndentation,
    /// A line is indented below this key, which has a value.
    BelowValue(String),
    LostColon(String),
    /// The colon of this key is followed by no space.
    LostSpace(String),
    /// The colon of this key is followed by a character, and its block by more lines.
    StrayCharacter(String),
    /// A plain value starts with this character.
    Reserved(char),
    ColonInValue,
    UnclosedQuote,
    TextAfterQuote,
    UnknownEscape,
    UnclosedBracket,
}

impl Mistake {
    /// The mistake in a text that was evidently meant as a key. `has_block` is whether lines are nested below it.
    pub(super) fn of_key(text: &str, has_block: bool) -> Option<Self> {
        let text = without_comment(text);
        let (key, rest) = text.split_at_checked(text.find([':', ' ', ';', '=']).unwrap_or(text.len()))?;
        let is_word = key.len() <= MAX_KEY_CHARS && key.starts_with(char::is_alphabetic);
        if let Some(value) = rest.strip_prefix(':') {
            let is_key = is_word && key.chars().all(|c| c.is_ascii_alphanumeric() || "-_./".contains(c)) && !value.starts_with("//");
            let mistake = if has_block && value.len() <= 2 { Self::StrayCharacter } else { Self::LostSpace };
            return is_key.then(|| mistake(key.to_owned()));
        }
        let is_camel_case = key.starts_with(char::is_lowercase) && key.contains(char::is_uppercase) && key.chars().all(char::is_alphabetic);
        let is_field = is_word && (is_camel_case || FIELDS.split(' ').any(|it| it == key));
        let value = rest.trim_start_matches([' ', ';', '=']);
        // A single word without a block may be a key that was cut off.
        let is_entry = if value.is_empty() { has_block } else { !value.contains(' ') || value.starts_with(['"', '\'', '[']) };
        (is_field && is_entry).then(|| Self::LostColon(key.to_owned()))
    }

    pub(crate) fn reason(&self) -> Phrase {
        match self {
            Self::Tab => phrase!("a line is indented with a tab instead of spaces", "有一行用制表符而不是空格缩进"),
            Self::Indentation => phrase!("a line's indentation does not match the lines above it", "有一行的缩进与上面的行不一致"),
            Self::LostIndentation => phrase!("the lines under `metadata:` are not indented", "`metadata:` 下面的行丢失了缩进"),
            Self::BelowValue(key) => {
                phrase!("a line is indented under `{key}`, which already has a value", "有一行缩进在 `{key}` 之下，但它已经有值", key = key)
            }
            Self::LostColon(key) => phrase!("the colon after `{key}` is missing", "`{key}` 后面缺少冒号", key = key),
            Self::LostSpace(key) => {
                phrase!("the space after the colon that follows `{key}` is missing", "`{key}` 的冒号后面缺少空格", key = key)
            }
            Self::StrayCharacter(key) => phrase!("a stray character follows `{key}:`", "`{key}:` 后面有多余的字符", key = key),
            Self::Reserved(first) => {
                phrase!("a value that starts with `{first}` needs quotes", "以 `{first}` 开头的值需要加引号", first = first)
            }
            Self::ColonInValue => phrase!("a value that contains a colon followed by a space needs quotes", "含有冒号加空格的值需要加引号"),
            Self::UnclosedQuote => phrase!("a quote is not closed", "引号没有闭合"),
            Self::TextAfterQuote => {
                phrase!("text follows a closing quote, so a quote or a comma is missing", "闭合引号后面还有文本，缺少引号或逗号")
            }
            Self::UnknownEscape => phrase!("a backslash inside double quotes must be escaped", "双引号中的反斜杠必须写两次"),
            Self::UnclosedBracket => phrase!("a bracket is not closed", "括号没有闭合"),
        }
    }
}
