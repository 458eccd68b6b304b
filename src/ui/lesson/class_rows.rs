//! Rows of pasted `kubectl get` output as a table in large type, without the columns of `-o wide`.

use porthole_base::visible::reveal_for_page;
use porthole_export::telling::highlights;
use porthole_teach::lesson::{Rows, Step};
use yew::prelude::*;

use crate::ui::context::App;
use crate::ui::context::fetch_lines::want_lines;
use crate::ui::lesson::class_strings;
use crate::ui::widgets::evidence::cells;

/// Number of columns without `-o wide`. Output for all namespaces has one more.
const COLUMNS: usize = 5;

/// The CSS class for a column that the step's title mentions.
fn column_class(title: &str, column: &str) -> Option<&'static str> {
    title.split([' ', '`', ':']).any(|it| it == column).then_some("is-asked")
}

/// The rows from which a vote can be answered while the board covers the states. They have no marks and no notes.
pub(super) fn asked_rows(app: &App, step: &Step) -> Html {
    let Some(answer) = step.covered.first().filter(|_| step.is_vote() && !step.asks_for_parts()) else { return Html::default() };
    let mut shown: Vec<String> = Vec::new();
    for span in answer.evidence.iter().map(|evidence| evidence.span) {
        want_lines(app, span.source.0, span.line, span.line + 1);
        let Some(line) = app.state.lines.get(span.source.0, span.line) else { continue };
        let cells = cells(line);
        let row = cells.iter().take(COLUMNS).copied().collect::<Vec<_>>().join("  ");
        // If some of the evidence is not in a list, the remaining rows would suggest a wrong count.
        if cells.len() < COLUMNS {
            return Html::default();
        }
        if !row.starts_with("NAME") && !shown.contains(&row) {
            shown.push(row);
        }
    }
    if shown.is_empty() {
        return Html::default();
    }
    html! { <div class="class-asked">{ for shown.iter().map(|row| html! { <code class="quoted">{ reveal_for_page(row) }</code> }) }</div> }
}

/// The table; `None` if the input has none. Columns that the title mentions are marked, and so are faulty rows once `revealed`.
pub(crate) fn rows(app: &App, list: &Rows, title: &str, revealed: bool) -> Option<Html> {
    let head = list.head?;
    let line = |source: u32, at: u32| {
        want_lines(app, source, at, at + 1);
        app.state.lines.get(source, at)
    };
    let names = line(head.source.0, head.line)?;
    let names = cells(names);
    let first = *names.first().filter(|it| it.starts_with("NAME"))?;
    let wide = COLUMNS + usize::from(first == "NAMESPACE");
    let rows = list.rows.iter().filter_map(|it| line(it.source.0, it.line));
    let rows: Vec<_> = rows.filter(|it| cells(it).len() == names.len()).collect();
    if rows.is_empty() {
        return None;
    }
    let row = |text: &str| {
        let faulty = revealed && !highlights(text).is_empty() && !cells(text).contains(&"Completed");
        let cell = |(name, it): (&&str, &str)| html! { <td class={column_class(title, name)}>{ reveal_for_page(it) }</td> };
        html! { <tr class={faulty.then_some("is-proof")}>{ for names.iter().zip(cells(text)).take(wide).map(cell) }</tr> }
    };
    Some(html! {
        <table class="class-rows">
            <thead><tr>{ for names.iter().take(wide).map(|it| html! { <th scope="col" class={column_class(title, it)}>{ *it }</th> }) }</tr></thead>
            <tbody>{ for rows.iter().map(|it| row(it)) }</tbody>
            if list.more > 0 { <caption>{ app.p(&class_strings::more_rows(list.more)) }</caption> }
        </table>
    })
}
