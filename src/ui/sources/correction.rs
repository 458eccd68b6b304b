//! The form that overrides a block's kind, namespace, time and cluster, or ignores the block. Each change starts an analysis.

use porthole_base::i18n::Text;
use porthole_base::kind::plural;
use porthole_base::strings::is_name;
use porthole_base::time::Stamp;
use porthole_read::parse::correction::{CorrectedFields, Correction};
use porthole_session::report::BlockReport;
use web_sys::HtmlInputElement;
use yew::prelude::*;

use crate::ui::context::App;
use crate::ui::sources::correction_strings;
use crate::ui::state::msg::Msg;

/// Suggested kinds. Any other can be typed.
const KINDS: &[&str] = &[
    "pods",
    "nodes",
    "deployments",
    "replicasets",
    "daemonsets",
    "statefulsets",
    "jobs",
    "cronjobs",
    "services",
    "endpoints",
    "endpointslices",
    "ingresses",
    "events",
    "persistentvolumeclaims",
    "persistentvolumes",
    "storageclasses",
    "configmaps",
    "secrets",
    "namespaces",
    "horizontalpodautoscalers",
    "poddisruptionbudgets",
];

/// The suggestion lists that all correction forms share. Render them once.
pub(crate) fn correction_lists(app: &App) -> Html {
    let clusters = app.state.analysis.iter().flat_map(|it| it.summary.handles.clone());
    html! {
        <>
            <datalist id="correction-kinds">{ for KINDS.iter().map(|kind| html! { <option value={*kind} /> }) }</datalist>
            <datalist id="correction-clusters">{ for clusters.map(|name| html! { <option value={name} /> }) }</datalist>
        </>
    }
}

/// The user's correction of a block, if any.
pub(crate) fn correction_of_block<'a>(app: &'a App, source: &str, block: &BlockReport) -> Option<&'a CorrectedFields> {
    let corrections = &app.state.wish.corrections;
    corrections.iter().find(|it| it.source == source && it.line == block.lines.0).map(|it| &it.fields)
}

/// The setter and getter of a form field. Empty text clears the correction.
type Field = (fn(&mut CorrectedFields, &str), fn(&CorrectedFields) -> Option<String>);

const KIND: Field = (|fields, text| fields.resource = Some(text).filter(|it| !it.is_empty()).map(plural), |fields| fields.resource.clone());
const NAMESPACE: Field =
    (|fields, text| fields.namespace = Some(text).filter(|it| is_name(it)).map(str::to_owned), |fields| fields.namespace.clone());
const PRINTED: Field = (
    |fields, text| fields.at = Stamp::parse(&format!("{text}:00Z")),
    |fields| fields.at.map(|it| it.utc().replace(' ', "T").chars().take(16).collect()),
);
const CLUSTER: Field =
    (|fields, text| fields.cluster = Some(text).filter(|it| !it.is_empty()).map(str::to_owned), |fields| fields.cluster.clone());

/// The form. Its fields use `defaultValue`, because Yew would reset `value` on every render and discard what is being typed.
pub(crate) fn correction(app: &App, source: &str, block: &BlockReport) -> Html {
    let current = correction_of_block(app, source, block);
    let on_correct = {
        let (source, line) = (source.to_owned(), block.lines.0);
        app.on_with(move |fields| Msg::Correct(Correction { source: source.clone(), line, fields }))
    };
    let field = |label: Text, kind: &'static str, list: Option<&'static str>, read: Option<&str>, (set, get): Field| {
        let (on_correct, current) = (on_correct.clone(), current.cloned().unwrap_or_default());
        let value = get(&current).unwrap_or_default();
        let onchange = Callback::from(move |event: Event| {
            let Some(input) = event.target_dyn_into::<HtmlInputElement>() else { return };
            let mut fields = current.clone();
            set(&mut fields, input.value().trim());
            input.set_value(&get(&fields).unwrap_or_default());
            on_correct.emit(fields);
        });
        html! {
            <label>
                <span>{ app.t(label) }</span>
                <input type={kind} {list} ~defaultValue={value} placeholder={read.unwrap_or_default().to_owned()} spellcheck="false" autocomplete="off" {onchange} />
            </label>
        }
    };
    let leave_out = {
        let (on_correct, current) = (on_correct.clone(), current.cloned().unwrap_or_default());
        Callback::from(move |_: Event| on_correct.emit(CorrectedFields { ignored: !current.ignored, ..current.clone() }))
    };
    let take_back = {
        let on_correct = on_correct.clone();
        Callback::from(move |_: Event| on_correct.emit(CorrectedFields::default()))
    };
    html! {
        <details class="correction">
            <summary>{ app.t(if current.is_some() { correction_strings::CORRECTED } else { correction_strings::CORRECT }) }</summary>
            <form onreset={take_back}>
                { field(correction_strings::KIND, "text", Some("correction-kinds"), block.resource.as_deref(), KIND) }
                { field(correction_strings::NAMESPACE, "text", None, block.namespace.as_deref().filter(|it| *it != "*"), NAMESPACE) }
                { field(correction_strings::PRINTED, "datetime-local", None, None, PRINTED) }
                { field(correction_strings::CLUSTER, "text", Some("correction-clusters"), None, CLUSTER) }
                <label class="correction-check">
                    <input type="checkbox" checked={current.is_some_and(|it| it.ignored)} onchange={leave_out} />
                    <span>{ app.t(correction_strings::IGNORE) }</span>
                </label>
                if current.is_some() { <button type="reset" class="link-button">{ app.t(correction_strings::TAKE_BACK) }</button> }
            </form>
        </details>
    }
}
