//! The output that a question is about. The deciding line is shown among its neighbours and without a mark, so that finding it is the task.

use std::collections::{BTreeMap, BTreeSet};

use yew::prelude::*;

use crate::teach::lesson::Question;
use crate::ui::context::App;
use crate::ui::context::fetch_lines::want_lines;
use crate::ui::lesson::asked_columns::asked_columns;

/// A table with up to this many lines is shown whole, because a question may be about what it lacks.
const MAX_WHOLE_LINES: u32 = 60;
/// Other output is divided into pages, so that the deciding line has no fixed place.
const PAGE_LINES: u32 = 7;

pub(super) fn question_rows(app: &App, question: &Question) -> Html {
    let sources = app.state.analysis.as_ref().map_or(&[][..], |analysis| &analysis.brief.sources);
    let mut outputs: BTreeMap<(u32, u32), BTreeSet<u32>> = BTreeMap::new();
    for span in question.evidence.iter().map(|evidence| evidence.span) {
        let mut blocks = sources.get(span.source.0 as usize).into_iter().flat_map(|source| &source.blocks);
        let Some(block) = blocks.find(|block| (block.lines.0..=block.lines.1).contains(&span.line)) else { continue };
        let (first, last) = block.lines;
        let length = if block.format == "table" && last - first < MAX_WHOLE_LINES { MAX_WHOLE_LINES } else { PAGE_LINES };
        let start = first + (span.line - first) / length * length;
        outputs.entry((span.source.0, first)).or_default().extend((start..=last.min(start + length - 1)).chain([first]));
    }
    let choices = question.choices.iter().map(|choice| choice.text.en.as_str());
    let words = choices.chain([question.ask.en.as_str()]).collect::<Vec<_>>().join(" ");
    let output = |((source, _), lines): (&(u32, u32), &BTreeSet<u32>)| {
        let text = text_of(app, *source, lines);
        match asked_columns(&text, &words) {
            Some(rows) => {
                html! { <div class="question-rows" tabindex="0"><table>{ for rows.iter().map(|cells| row(cells)) }</table></div> }
            }
            None => html! { <pre class="question-rows" tabindex="0">{ text }</pre> },
        }
    };
    outputs.iter().map(output).collect()
}

fn row(cells: &[&str]) -> Html {
    html! { <tr>{ for cells.iter().map(|cell| html! { <td>{ *cell }</td> }) }</tr> }
}

fn text_of(app: &App, source: u32, lines: &BTreeSet<u32>) -> String {
    let mut shown = Vec::new();
    for line in lines {
        want_lines(app, source, *line, line + 1);
        if !shown.is_empty() && !lines.contains(&(line - 1)) {
            shown.push("…");
        }
        shown.push(app.state.lines.get(source, *line).map_or("", |text| text));
    }
    shown.join("\n")
}
