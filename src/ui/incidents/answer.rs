//! The short answer below the headline, always in this order: the reason, the proof, what to do, and the next command.

use porthole_base::i18n::Text;
use porthole_base::text;
use porthole_base::visible::reveal_for_page;
use porthole_diagnose::result::finding::{Evidence, Finding};
use porthole_diagnose::result::fix::FixLine;
use porthole_diagnose::result::incident::Incident;
use yew::prelude::*;

use crate::ui::context::App;
use crate::ui::icons::{Glyph, icon};
use crate::ui::incidents::next_step::next_step;
use crate::ui::incidents::strings as incidents;
use crate::ui::logs::view::open_log;
use crate::ui::share::assistant::hand_over;
use crate::ui::widgets::command::command_line;
use crate::ui::widgets::diff::hunks_of;
use crate::ui::widgets::evidence::{proof, short_proofs};
use crate::ui::widgets::prose::prose;

const CHECK_FIRST: Text = text!(
    "First run the command under \"Run next\". It may rule out this change.",
    "请先运行“下一步执行”中的命令，其输出可能表明无需这项修改。"
);

pub(super) fn incident_answer(app: &App, incident: &Incident) -> Html {
    let Some(root) = app.state.analysis.as_ref().and_then(|analysis| analysis.finding(incident.root)) else { return Html::default() };
    let (answer, next) = (&incident.answer, app.state.next_step());
    let (reason, fix) = (app.p(&answer.reason), next.fix_of(incident));
    html! {
        <>
            if !reason.is_empty() { <p class="verdict-facts">{ prose(&reason) }</p> }
            <div class="verdict-proof">
                { short_proofs(app, answer, if fix.is_some() { root.edits() } else { &[] }) }
                if let Some(line) = root.log_line() { <div class="verdict-log">{ open_log(app, line) }</div> }
            </div>
            if let Some(fix) = fix {
                <div class="verdict-next is-fix">{ fix_section(app, root, fix.short_lines(app.state.lang), next.precedes_fix_of(incident)) }</div>
            }
            { next_step(app, &next, &answer.check.answered, false) }
            if answer.lacks_cause { { hand_over(app) } }
        </>
    }
}

/// The same for a note that is the headline. Its command is the next step of the whole text.
pub(super) fn note_answer(app: &App, note: &Finding) -> Html {
    let lines: Vec<Evidence> = note.evidence.iter().cloned().collect();
    html! {
        <>
            if !note.why.en.is_empty() { <p class="verdict-facts">{ prose(&app.p(&note.why)) }</p> }
            <div class="verdict-proof">{ proof(app, &lines) }</div>
            if let Some(fix) = note.typed_fix().filter(|_| !note.fix.en.is_empty()) {
                <div class="verdict-next is-fix">{ fix_section(app, note, fix.short_lines(app.state.lang), false) }</div>
            }
        </>
    }
}

/// The diff, then the sentences with each command in full.
pub(super) fn fix_section(app: &App, root: &Finding, lines: Vec<FixLine>, is_check_first: bool) -> Html {
    let part = |part: FixLine| match part {
        FixLine::Prose(text) => html! { <p>{ prose(&reveal_for_page(&text)) }</p> },
        FixLine::Cause(text) => html! { <p class="fix-cause">{ prose(&reveal_for_page(&text)) }</p> },
        FixLine::Command { line, makes_changes } => html! {
            <div class="fix-command">
                { command_line(app, &line) }
                if makes_changes { <span class="tag is-look">{ icon(Glyph::Look) }{ app.t(incidents::CHANGES) }</span> }
            </div>
        },
    };
    html! {
        <>
            <h4>{ app.t(incidents::FIX) }</h4>
            if is_check_first { <p class="fix-caution">{ app.t(CHECK_FIRST) }</p> }
            { hunks_of(app, root) }
            { for lines.into_iter().map(part) }
        </>
    }
}
