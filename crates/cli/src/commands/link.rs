//! `porthole link`: the fragment of a link, or the text that the link would carry.

use porthole_base::i18n::{Phrase, thousands};
use porthole_base::{phrase, text};
use porthole_share::cover::MAX_NOTE_CHARS;
use porthole_share::headline::with_headline;
use porthole_share::outgoing::contents::Scope;
use porthole_share::page_url::page_url;
use porthole_share::review::review_text;
use porthole_share::{COMFORTABLE, MOST};

use super::{Command, PATHS};
use crate::analysis::analyzed;
use crate::environment::variable;
use crate::flags::{FULL, Flag, HIDE, INCIDENT, MASK, MAX_MEMORY, PAGE_URL, REVIEW, SAVE, Value, set};
use crate::options::Options;
use crate::output::{notice, print};
use crate::{NOT_KUBECTL, save, share};

const NOTE: Flag = Flag::new(
    "note",
    Value::Named(text!("TEXT", "文本")),
    text!(
        "a short note, which the page shows as your words; it is masked like the input",
        "简短的留言，页面会注明是你写的；与输入一样会脱敏"
    ),
    |options, value| {
        let note = value.to_string_lossy();
        if note.chars().count() > MAX_NOTE_CHARS {
            return Err(phrase!("at most {n} characters", "不超过 {n} 个字符的文本", n = MAX_NOTE_CHARS));
        }
        set(&mut options.note, note.into_owned())
    },
);

pub(crate) const LINK: Command = Command {
    name: "link",
    operands: PATHS,
    summary: text!("print a link fragment to append to the web page URL", "输出链接中地址之后的部分，在页面中打开即可看到同样的诊断"),
    paragraphs: &[
        text!(
            "Prints a link fragment to append to the web page URL. The link contains the input; nothing is uploaded.",
            "输出链接中地址之后的部分。输入的内容就在链接里，不会上传任何数据。"
        ),
        text!(
            "It holds facts, such as names, states and images, and the quotes that the diagnosis needs. Every quote is printed on standard error.",
            "链接包含名称、状态和镜像等事实，以及诊断所需的引文。每条引文都会输出到标准错误。"
        ),
        text!(
            "Porthole masks the secrets that it recognises, but can miss some. Read the quotes before you share the link.",
            "Porthole 会对能识别的敏感信息脱敏，但可能有遗漏。分享链接前请检查这些引文。"
        ),
    ],
    flags: &[
        INCIDENT,
        FULL,
        NOTE,
        REVIEW,
        MASK,
        MAX_MEMORY,
        HIDE,
        PAGE_URL,
        SAVE.with_help(text!(
            "write a page (.html) or a file for the page (.porthole) instead of a link; repeatable",
            "不输出链接，而是写入页面（.html）或可在页面中打开的文件（.porthole）；可重复使用"
        )),
    ],
    tables: &[],
    examples: &[
        "porthole link --incident 1 dump.tar.gz",
        "porthole link --review outputs/ | less",
        "porthole link --mask acme-corp --mask \"$DB_PASSWORD\" outputs/",
    ],
    run: link,
};

fn link(options: &Options) -> Result<u8, Phrase> {
    save::check_shared(options)?;
    let page = hosted_page(options)?;
    let (session, report) = analyzed(&options.paths(0)?, options)?;
    if !report.understood() {
        return Ok(NOT_KUBECTL);
    }
    let usual = Scope::of_link(&report);
    if let Scope::Incident(at) = options.scope
        && options.scope != usual
        && at >= report.diagnosis.incidents.len()
    {
        return Err(phrase!(
            "there is no incident {number}; the input has {n}, and `porthole -q` lists them",
            "没有第 {number} 起故障；输入中共有 {n} 起，可用 `porthole -q` 列出",
            number = at + 1,
            n = report.diagnosis.incidents.len()
        ));
    }
    if !options.saves.is_empty() && !options.review {
        return save::write(&session, &report, options).map(|()| 0);
    }
    // A file is never shortened, so it can contain more than a link.
    let payload = share::payload(&session, &report, options, options.saves.is_empty())?;
    if options.review {
        return print(&review_text(&payload)).map(|()| 0);
    }
    let link = with_headline(&format!("{page}#d={}&l={}", payload.link(), options.lang.tag()), options.lang);
    print(&format!("{link}\n"))?;
    if let Some(warning) = length_warning(link.len(), if options.scope == Scope::Needed { usual } else { options.scope }) {
        notice(&warning, options.lang);
    }
    Ok(0)
}

/// The address that precedes the fragment; empty if none is set.
fn hosted_page(options: &Options) -> Result<String, Phrase> {
    match (&options.page_url, variable("PORTHOLE_URL")) {
        (Some(url), _) => Ok(url.clone()),
        (None, Some(url)) => page_url(&url.to_string_lossy())
            .map_err(|wanted| phrase!("PORTHOLE_URL must be {wanted}", "PORTHOLE_URL 必须是{wanted}", wanted = wanted)),
        (None, None) => Ok(String::new()),
    }
}

fn length_warning(length: usize, scope: Scope) -> Option<Phrase> {
    let risk = match length {
        _ if length > MOST => {
            phrase!("browsers can lose one of more than {n}", "超过 {n} 个字符时浏览器可能丢失链接", n = thousands(MOST as u64))
        }
        _ if length > COMFORTABLE => {
            phrase!("chats can truncate one of more than {n}", "超过 {n} 个字符时聊天工具可能截断链接", n = thousands(COMFORTABLE as u64))
        }
        _ => return None,
    };
    let advice = if matches!(scope, Scope::Incident(_)) {
        phrase!("add --save cluster.porthole for a file", "加上 --save cluster.porthole 可改用文件分享")
    } else {
        phrase!(
            "add --incident 1 for a shorter link, or --save cluster.porthole for a file",
            "加上 --incident 1 可缩短链接，加上 --save cluster.porthole 可改用文件分享"
        )
    };
    Some(phrase!(
        "this link has {length} characters, and {risk}; {advice}",
        "此链接有 {length} 个字符，{risk}；{advice}",
        advice = advice,
        length = thousands(length as u64),
        risk = risk
    ))
}
