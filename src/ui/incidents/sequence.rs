//! "What happened": the last change, the first error and the effects of an incident, in the order of time.

use std::cmp::Reverse;

use porthole_base::i18n::Phrase;
use porthole_base::order::SharedSort;
use porthole_base::text;
use porthole_diagnose::result::incident::Incident;
use porthole_explain::words::ago;
use yew::prelude::*;

use crate::ui::context::App;
use crate::ui::widgets::prose::prose;

const MAX_FINDINGS: usize = 4;

/// Nothing unless the text dates two of them.
pub(super) fn what_happened(app: &App, incident: &Incident) -> Html {
    let Some(analysis) = &app.state.analysis else { return Html::default() };
    let dated = incident.findings().filter_map(|at| {
        let finding = analysis.finding(at)?;
        Some((finding.first_seen_secs()?, &finding.title))
    });
    let rollout = incident.answer.rollout.as_ref();
    let mut entries: Vec<(i64, &Phrase)> =
        rollout.map(|(secs, words)| (*secs, words)).into_iter().chain(dated.take(MAX_FINDINGS)).collect();
    entries.order_by_key(|(secs, _)| Reverse(*secs));
    if entries.len() < 2 {
        return Html::default();
    }
    let entry = |(secs, words): &(i64, &Phrase)| html! { <li><span class="soft">{ app.p(&ago(*secs)) }</span><span>{ prose(&app.p(words)) }</span></li> };
    html! {
        <>
            <h4>{ app.t(text!("What happened", "事件经过")) }</h4>
            <ol class="sequence">{ for entries.iter().map(entry) }</ol>
            <p class="soft">{ app.t(text!("An error can be older than its first line in this text.", "错误的开始时间可能早于它在文本中首次出现的时间。")) }</p>
        </>
    }
}
