//! User-facing text of the notice about secrets.

use porthole_base::i18n::{Phrase, Text};
use porthole_base::{phrase, text};

pub(crate) const HEADING: Text = text!("Secrets in the text", "文本中的敏感信息");
pub(crate) const MASKED: Text = text!(
    "Secrets are masked here and in everything you share. If others have seen the original text, rotate those that are real credentials.",
    "这里以及你分享的所有内容都会对它们脱敏。如果别人看到过原文，请更换其中真实的凭据。"
);
pub(crate) const WHERE: Text = text!("Locations", "所在的行");
pub(crate) const KNOWN: Text = text!("Got it", "知道了");

/// Masking errs on the safe side, so this does not claim that the values are secrets.
pub(crate) fn found(count: u32) -> Phrase {
    match count {
        1 => phrase!("1 value looks like a secret", "有 1 处疑似敏感信息"),
        count => phrase!("{count} values look like secrets", "有 {count} 处疑似敏感信息", count = count),
    }
}
