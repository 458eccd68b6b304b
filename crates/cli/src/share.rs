//! Makes what the terminal program shares, and prints the list that its sender reviews.

use porthole_base::i18n::{Lang, Phrase};
use porthole_base::phrase;
use porthole_export::clean::printable;
use porthole_read::ingest::link_format::Payload;
use porthole_session::Session;
use porthole_session::report::Report;
use porthole_share::cover::CoverDraft;
use porthole_share::names::aliases;
use porthole_share::outgoing::Outgoing;
use porthole_share::outgoing::contents::{Contents, Scope};
use porthole_share::quotes::Quote;

use crate::options::{Format, Options};
use crate::output::{log_part, notice};

/// The payload of a link or a file. Prints its quotes, and each thing that its recipient will not see.
pub(crate) fn payload(session: &Session, report: &Report, options: &Options, is_link: bool) -> Result<Payload, Phrase> {
    let scope = if is_link && options.scope == Scope::Needed { Scope::of_link(report) } else { options.scope };
    let whole = outgoing(session, report, &Contents { scope, namespace: options.only_namespace.clone(), around: Vec::new() })?;
    let link = if is_link { whole.for_link() } else { None };
    let mut aliases = aliases(&[report], &whole.quotes, options.hide);
    let outgoing = link.as_ref().unwrap_or(&whole).with_aliases(&mut aliases);
    if scope == Scope::Everything {
        let warning = phrase!(
            "--full shares all of the input; a secret that Porthole does not recognise is shared too",
            "--full 会分享全部输入；Porthole 未能识别的敏感信息也会一并分享"
        );
        notice(&warning, options.lang);
    } else {
        print_quotes(&outgoing.facts(), &outgoing.quotes, options.lang);
    }
    for loss in
        losses(&outgoing, (link.is_some() || matches!(scope, Scope::Incidents(_))).then(|| outgoing.lacks(&report.diagnosis)), options.lang)
    {
        notice(&loss, options.lang);
    }
    let incident = if let Scope::Incident(at) = scope { at } else { 0 };
    let cover = CoverDraft { note: options.note.clone(), incident, log: None };
    Ok(cover.on(&outgoing, session, report, &options.masks, &mut aliases))
}

/// What a command's output is made from, if its format is meant for others.
pub(crate) fn for_format(session: &Session, report: &Report, options: &Options) -> Result<Option<Outgoing>, Phrase> {
    is_for_others(options).then(|| outgoing(session, report, &Contents::default())).transpose()
}

/// Text and JSON are for the user's own terminal and programs.
pub(crate) fn is_for_others(options: &Options) -> bool {
    matches!(options.format, Format::Markdown | Format::Assistant) && options.scope != Scope::Everything
}

/// Refuses to share an input that would exhaust the memory.
pub(crate) fn outgoing(session: &Session, report: &Report, contents: &Contents) -> Result<Outgoing, Phrase> {
    if session.has_room_for_sharing() {
        return Ok(Outgoing::new(session, report, contents));
    }
    Err(phrase!(
        "the input is too large to share within the memory limit; share one namespace, or raise --max-memory if this machine has more",
        "在内存上限之内无法分享这么大的输入；请只分享一个命名空间，或在本机内存充足时调大 --max-memory"
    ))
}

pub(crate) fn print_quotes(facts: &Phrase, quotes: &[Quote], lang: Lang) {
    if quotes.is_empty() {
        return notice(&phrase!("{facts}, and no other text.", "{facts}，没有其他文本。", facts = facts.clone()), lang);
    }
    let heading = phrase!(
        "{facts}, and the text below. Read it before you share it; --mask removes a word.",
        "{facts}，以及下列文本。分享前请检查；可用 --mask 去除其中的词。",
        facts = facts.clone()
    );
    notice(&heading, lang);
    let row =
        |quote: &Quote| format!("  {}\n    {}\n", printable(quote.caption().get(lang), usize::MAX), printable(&quote.text, usize::MAX));
    log_part(&quotes.iter().map(row).collect::<String>());
}

fn losses(outgoing: &Outgoing, link_lacks: Option<Phrase>, lang: Lang) -> Vec<Phrase> {
    let mut all = Vec::new();
    if let Some(lack) = link_lacks {
        all.push(phrase!(
            "{lack} To share a file, add --save cluster.porthole",
            "{lack}如需分享文件，请加上 --save cluster.porthole",
            lack = lack
        ));
    }
    if outgoing.differs {
        all.push(phrase!(
            "the recipient will see a different diagnosis, because part of it depends on text that is masked or left out",
            "接收方看到的诊断会有所不同，因为其中一部分依赖于已脱敏或略去的文本"
        ));
    }
    if let Some(headline) = &outgoing.reduced_headline {
        all.push(phrase!(
            "a value that may be private was removed, so a headline reads “{headline}”; if the recipient needs it, send it separately",
            "已去除可能涉及隐私的值，因此标题显示为“{headline}”；如果接收方需要该值，请另行发送",
            headline = printable(headline.get(lang), usize::MAX)
        ));
    }
    all
}
