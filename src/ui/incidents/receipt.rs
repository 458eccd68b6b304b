//! The receipt for the last paste: one sentence that says what was read or what it has changed, with Undo.

use porthole_base::command_line::CommandLine;
use porthole_base::i18n::{Phrase, Text};
use porthole_base::visible::reveal_for_page;
use porthole_base::{phrase, text};
use porthole_diagnose::recovery::follow_up::{Answer, Round};
use porthole_diagnose::recovery::outcome::Outcome;
use porthole_diagnose::result::diagnosis::Diagnosis;
use porthole_model::pod_count::PodCount;
use porthole_session::report::{BlockReport, SourceReport};
use yew::prelude::*;

use crate::ui::context::App;
use crate::ui::incidents::answer_strings;
use crate::ui::input::Origin;
use crate::ui::shell::undo::undo_buttons;
use crate::ui::state::msg::Msg;
use crate::ui::widgets::prose::prose;
use crate::ui::worker::report_summary::ReportSummary;

const ONLY_COMMAND: Text = text!("That is the command. Run it, and paste its output.", "粘贴的是命令本身。请先执行，再粘贴它的输出。");

const OTHER_COMMAND: Text = text!("Change", "更改");
const NO_COMMAND: Text = text!("Read without a command.", "已按没有命令的输出读取。");

/// The receipt; nothing for a shared input, which has its own notice.
pub(super) fn receipt(app: &App) -> Html {
    if app.state.has_pasted_command {
        return html! { <p class="receipt is-look" role="status">{ app.t(ONLY_COMMAND) }</p> };
    }
    let (Some(analysis), Some(input)) = (&app.state.analysis, app.state.inputs.last()) else { return Html::default() };
    let summary = &analysis.summary;
    let sentence = match summary.rounds.last() {
        Some(round) => what_changed(summary, round),
        None if matches!(input.origin, Origin::Shared) && app.state.pastes.undone.is_empty() => return Html::default(),
        None => what_was_read(&summary.sources, summary.search.pod_count),
    };
    html! {
        <>
            <div class="receipt">
                <p class="receipt-line" role="status">{ prose(&app.p(&sentence)) }</p>
                { undo_buttons(app) }
            </div>
            { taken_for(app, input.id) }
        </>
    }
}

/// The command that an output without one was taken for, with a button for each other reading.
fn taken_for(app: &App, input: u32) -> Html {
    let pastes = &app.state.pastes;
    let command = pastes.command_of(input);
    if command.is_none() && pastes.alternatives(input).next().is_none() {
        return Html::default();
    }
    let alternative = |other: &str| {
        let onclick = app.on(Msg::TakeFor(input, Some(other.to_owned())));
        let label = phrase!("It is from `{command}`", "它来自 `{command}`", command = short_command(other));
        html! { <button type="button" class="link-button" title={other.to_owned()} {onclick}>{ prose(&app.p(&label)) }</button> }
    };
    html! {
        <p class={classes!("taken-for", command.is_none().then_some("is-open"))}>
            if let Some(command) = command {
                <span title={command.to_owned()}>
                    { prose(&app.p(&phrase!("Read as `{command}`", "已视为 `{command}`", command = short_command(command)))) }
                </span>
                <button type="button" class="link-button" onclick={app.on(Msg::TakeFor(input, None))}>{ app.t(OTHER_COMMAND) }</button>
            } else {
                <span>{ app.t(NO_COMMAND) }</span>
                { for pastes.alternatives(input).map(alternative) }
            }
        </p>
    }
}

/// What a command of kubectl is about, without its options: `logs web-1`. Its namespace comes last, where a narrow column cuts it off.
fn short_command(command: &str) -> String {
    let line = CommandLine::parse(command);
    if !line.is_kubectl() {
        return reveal_for_page(command);
    }
    let namespace = line.option("namespace").into_iter().flat_map(|name| ["-n", name]);
    let words: Vec<&str> = [&line.verb].into_iter().chain(&line.operands).map(String::as_str).chain(namespace).collect();
    reveal_for_page(&words.join(" "))
}

fn recognised(sources: &[SourceReport]) -> Vec<&BlockReport> {
    sources.iter().flat_map(|source| &source.blocks).filter(|block| block.format != "unknown").collect()
}

fn what_was_read(sources: &[SourceReport], count: PodCount) -> Phrase {
    let blocks = recognised(sources);
    let pods = match count.nodes {
        0 => phrase!("{n} ‹pod|pods›", "{n} 个 Pod", n = count.total),
        nodes => phrase!("{n} ‹pod|pods› on {nodes} ‹node|nodes›", "{nodes} 个节点上的 {n} 个 Pod", n = count.total, nodes = nodes),
    };
    match blocks.as_slice() {
        [only] if count.total > 0 && only.resource.as_deref() == Some("pods") => phrase!("Read {pods}.", "已读取 {pods}。", pods = pods),
        [only] => phrase!("Read {what}.", "已读取：{what}。", what = only.taken_for),
        all if count.total == 0 => phrase!("Read {n} outputs.", "已读取 {n} 段输出。", n = all.len()),
        all => phrase!("Read {n} outputs with {pods}.", "已读取 {n} 段输出，包含 {pods}。", n = all.len(), pods = pods),
    }
}

/// What a further output has done to the answer.
pub(super) fn what_changed(summary: &ReportSummary<'_>, round: &Round) -> Phrase {
    let next = summary.rounds.iter().map(|other| other.source).find(|source| *source > round.source);
    let end = next.map_or(summary.sources.len(), |source| source as usize);
    let blocks = recognised(summary.sources.get(round.source as usize..end).unwrap_or_default());
    let is_all = |format: &str| !blocks.is_empty() && blocks.iter().all(|block| block.format == format);
    let is_read = |block: &&BlockReport| block.command.as_deref().is_none_or(|command| CommandLine::parse(command).is_read());
    let output = if is_all("log") {
        text!("The log", "日志")
    } else if (is_all("table") || is_all("events")) && blocks.iter().all(is_read) {
        text!("The list", "列表")
    } else if is_all("describe") {
        text!("The description", "详细信息")
    } else {
        text!("The output", "输出")
    };
    let output = output.phrase();
    let Some(first) = round.answers.first() else {
        return if !blocks.is_empty() && blocks.iter().all(|block| block.is_error()) {
            phrase!("The command failed.", "命令执行失败。")
        } else {
            unchanged(&output)
        };
    };
    match first.outcome {
        Outcome::Confirmed => phrase!("{output} confirms the fault.", "{output}证实了该故障。", output = output),
        Outcome::Explained => phrase!("{output} shows the cause.", "{output}显示了故障原因。", output = output),
        Outcome::Refuted => phrase!("{output} rules out an earlier finding.", "{output}排除了先前的一项结论。", output = output),
        Outcome::Resolved if is_all("log") && proves_requests(&summary.diagnosis, first) => {
            phrase!("The log shows that requests succeed.", "日志显示请求已恢复成功。")
        }
        Outcome::Resolved => phrase!("{output} shows a recovery.", "{output}显示有故障已恢复。", output = output),
        Outcome::New => phrase!("{output} shows a new fault.", "{output}显示了新的故障。", output = output),
        Outcome::Narrowed => phrase!("{output} changes the advice.", "已根据{output}更新建议。", output = output),
        Outcome::Unchanged => unchanged(&output),
        Outcome::Unconfirmed => phrase!(
            "{output} shows a change, but does not prove the repair yet.",
            "{output}显示已有变更，但还不能证明故障已修复。",
            output = output
        ),
        Outcome::PartlyChecked => phrase!("{output} answers a part of the check.", "{output}完成了一部分检查。", output = output),
        Outcome::Seen => typed_answer(&blocks, first, answer_strings::SAID_YES),
        Outcome::Unseen => typed_answer(&blocks, first, answer_strings::SAID_NO),
        _ => phrase!("{output} changes the answer.", "{output}改变了结论。", output = output),
    }
}

fn unchanged(output: &Phrase) -> Phrase {
    phrase!("{output} does not change the answer.", "{output}没有改变结论。", output = output)
}

fn proves_requests(diagnosis: &Diagnosis, answer: &Answer) -> bool {
    diagnosis
        .past_incidents()
        .any(|(note, past)| past.recovery.requests_succeed && note.evidence.iter().any(|line| line.span == answer.after.span))
}

/// The question, the user's answer, and the cause that is possible instead.
fn typed_answer(blocks: &[&BlockReport], answer: &Answer, said: Text) -> Phrase {
    let question = blocks.iter().find_map(|block| answer_strings::question(block.command.as_deref()?));
    let parts = [question.map(Text::phrase), Some(said.phrase()), answer.now.clone()];
    let (en, zh): (Vec<String>, Vec<String>) = parts.into_iter().flatten().map(|part| (part.en, part.zh)).unzip();
    Phrase { en: en.join(" "), zh: zh.concat() }
}
