//! The left column: the receipt, the incidents with the open one in its row, and two folds.

use porthole_session::report::{SourceReport, skimmed_lines};
use yew::prelude::*;

use crate::ui::compare::view::compared;
use crate::ui::context::App;
use crate::ui::icons::{Glyph, icon};
use crate::ui::ids::VERDICT;
use crate::ui::incidents::background::has_many_unread_files;
use crate::ui::incidents::dismissal::dismissed;
use crate::ui::incidents::folds::folds;
use crate::ui::incidents::list::{hidden_notice, rows_around_open};
use crate::ui::incidents::receipt::receipt;
use crate::ui::incidents::strings as incidents;
use crate::ui::incidents::verdict::verdict;
use crate::ui::share::notice::shared_notice;
use crate::ui::sources::secrets::secrets_card;
use crate::ui::state::msg::Msg;
use crate::ui::widgets::stop_notice::stop_notice;

/// The column. It has three children, so that a narrow window can show the diagram between the first two.
pub(crate) fn findings(app: &App) -> Html {
    let Some(analysis) = app.state.analysis.clone() else { return Html::default() };
    let sources: &[SourceReport] = &analysis.summary.sources;
    let comparing = !app.state.beside.is_empty();
    let (rows_above, rows_below) = rows_around_open(app);
    let current = html! { <>{ hidden_notice(app) }{ rows_above }{ verdict(app) }</> };
    let (first, second) = if comparing { (compared(app), current) } else { (current, Html::default()) };
    html! {
        <section key="findings" class="findings column" aria-label={app.t(incidents::COLUMN)}>
            <header class="verdict" id={VERDICT} tabindex="-1">
                { stop_notice(app, sources) }
                { shared_notice(app) }
                if !comparing { { receipt(app) } }
                { first }
            </header>
            <div class="reason">
                { second }
                { folds(app) }
            </div>
            <div class="others">
                { rows_below }
                { secrets_card(app) }
                { unread(app, sources, !analysis.summary.diagnosis.incidents.is_empty()) }
                { dismissed(app) }
            </div>
        </section>
    }
}

/// A button that counts the unrecognised lines and opens the first. Beside an answer, commands and prose count only if they are many.
fn unread(app: &App, sources: &[SourceReport], has_answer: bool) -> Html {
    let (is_folded, skimmed) = (has_many_unread_files(sources), skimmed_lines(sources));
    let issues = sources.iter().zip(0..).filter(|(source, _)| !is_folded || source.problem.is_none()).flat_map(|(source, index)| {
        source
            .blocks
            .iter()
            .filter(move |block| !has_answer || skimmed.is_some() || block.may_have_lost_data())
            .flat_map(move |block| block.issues.iter().filter(|it| !it.is_read()).map(move |issue| (index, issue.line)))
    });
    let mut issues = issues.peekable();
    let Some(&(source, line)) = issues.peek() else { return Html::default() };
    html! {
        <button type="button" class="unread" onclick={app.on(Msg::Open(source, Some((line, line))))}>
            { icon(Glyph::Look) }<span>{ app.p(&incidents::unread(skimmed.unwrap_or_else(|| issues.count()))) }</span>
        </button>
    }
}
