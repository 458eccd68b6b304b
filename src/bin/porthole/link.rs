//! `porthole link`: the fragment of a link, or the text that the link would carry.

use anstream::ColorChoice;
use porthole::base::i18n::Lang;
use porthole::link::for_link;
use porthole::link::notes::Notes;
use porthole::link::review::review_text;
use porthole::phrase;

use crate::options::Link;
use crate::{analyzed, notice, print};

/// Prints the fragment, or with `--review` its text.
pub fn link(options: &Link, lang: Lang) -> u8 {
    let (session, report) = match analyzed(&options.paths, &options.masks, lang) {
        Ok(it) => it,
        Err(code) => return code,
    };
    let payload = for_link(&session, &report, &Notes::default(), options.hide).parcel;
    if options.review {
        return print(&review_text(&payload), ColorChoice::Never, 0);
    }
    let code = print(&format!("#d={}&l={}\n", payload.link(), lang.tag()), ColorChoice::Never, 0);
    let reminder = phrase!(
        "only recognised secrets are masked; check the link's contents with --review and mask more with --mask",
        "只遮盖了能识别的敏感信息；请用 --review 检查链接中的文本，用 --mask 遮盖其他内容",
    );
    notice(&reminder, lang);
    code
}
