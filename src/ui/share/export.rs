//! Exports the diagram, the report and shareable files, as downloads or to the clipboard.

use std::rc::Rc;

use js_sys::Promise;
use wasm_bindgen::prelude::wasm_bindgen;
use wasm_bindgen_futures::{JsFuture, spawn_local};
use yew::prelude::*;

use crate::base::i18n::{Phrase, Text};
use crate::export::file_name::file_name;
use crate::ingest::link_format::wrapped::file_of_link;
use crate::layout::diagram::{DiagramRequest, diagram_request};
use crate::layout::request::LayoutRequest;
use crate::layout::scene::{Caption, Shape};
use crate::redact::aliases::HideOptions;
use crate::teach::drill::sheet::Made;
use crate::ui::context::App;
use crate::ui::diagram::file::svg;
use crate::ui::diagram::poster::Poster;
use crate::ui::lesson::homework::without_states;
use crate::ui::share::export_strings as strings;
use crate::ui::share::homework;
use crate::ui::state::msg::Msg;
use crate::ui::widgets::clipboard::copy;
use crate::ui::worker::sharing::{Sharing, SharingRequest};

#[wasm_bindgen]
extern "C" {
    #[wasm_bindgen(js_namespace = porthole, js_name = pictureStyle)]
    fn picture_style() -> String;
    #[wasm_bindgen(js_namespace = porthole)]
    fn seen() -> String;
    #[wasm_bindgen(js_namespace = porthole, js_name = saveText)]
    fn save_text(name: &str, mime: &str, text: &str);
    #[wasm_bindgen(js_namespace = porthole, js_name = saveText)]
    fn save_bytes(name: &str, mime: &str, bytes: &[u8]);
    #[wasm_bindgen(js_namespace = porthole, js_name = pageWith)]
    fn page_with(payload: &str) -> String;
    #[wasm_bindgen(js_namespace = porthole, js_name = savePng)]
    fn save_png(name: &str, svg: &str) -> Promise;
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Format {
    Svg,
    Png,
    Mermaid,
    Drawio,
    Markdown,
    Json,
}

impl Format {
    /// The name on the format's button.
    pub const fn name(self) -> &'static str {
        match self {
            Self::Svg => "SVG",
            Self::Png => "PNG",
            Self::Mermaid => "Mermaid",
            Self::Drawio => "draw.io",
            Self::Markdown => "Markdown",
            Self::Json => "JSON",
        }
    }

    /// The file extension and the MIME type.
    const fn ending(self) -> (&'static str, &'static str) {
        match self {
            Self::Svg => ("svg", "image/svg+xml"),
            Self::Png => ("png", "image/png"),
            Self::Mermaid => ("mmd", "text/plain"),
            Self::Drawio => ("drawio", "application/xml"),
            Self::Markdown => ("md", "text/markdown"),
            Self::Json => ("json", "application/json"),
        }
    }
}

/// What to export, and where to.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ExportTarget {
    /// Everything, as a download.
    Whole,
    /// The visible region, as a download.
    Seen,
    /// Everything, to the clipboard.
    Copy,
}

/// A callback that downloads the inputs as a `.porthole` file or, with `as_page`, as a self-contained HTML page.
pub(crate) fn saves_file(app: &App, as_page: bool, sharing: Sharing) -> Callback<MouseEvent> {
    let app = app.clone();
    Callback::from(move |_| {
        let (app, sharing) = (app.clone(), sharing.clone());
        spawn_local(async move {
            let Ok(shared) = app.services.client.handover(SharingRequest::File(sharing)).await else {
                return app.send(Msg::Exported(strings::NO_REPORT.phrase()));
            };
            match app.state.route().set.and_then(|set| homework::marked(&shared.payload, set)) {
                Some(payload) => save(&app, "", "homework", &payload, as_page),
                None => save(&app, &cluster_name(&app), "", &shared.payload, as_page),
            }
        });
    })
}

/// A callback that downloads a drill. The file name does not reveal the cluster.
pub fn saves_drill(app: &App, made: &Rc<Made>, as_page: bool) -> Callback<MouseEvent> {
    let (app, made) = (app.clone(), made.clone());
    Callback::from(move |_| save(&app, "", "drill", &made.payload, as_page))
}

/// The cluster's name for use in a file name, masked like the file's content.
fn cluster_name(app: &App) -> String {
    app.services.client.masks().apply(app.state.analysis.as_ref().map_or("", |it| it.brief.called.as_str())).into_owned()
}

fn save(app: &App, called: &str, what: &str, payload: &str, as_page: bool) {
    let name = file_name(called, what, if as_page { "html" } else { "porthole" });
    if as_page {
        save_text(&name, "text/html", &page_with(payload));
    } else {
        save_bytes(&name, "application/octet-stream", &file_of_link(payload));
    }
    app.send(Msg::Exported(strings::saved(&name)));
}

/// A callback that copies a short summary of the open incident. `name` identifies the button that then shows "Copied".
pub fn copies_summary(app: &App, name: &'static str) -> Callback<MouseEvent> {
    let app = app.clone();
    Callback::from(move |_| {
        let app = app.clone();
        spawn_local(async move {
            let incident = app.state.shown_incident().map_or(0, |(at, _)| at);
            if let Ok(text) = app.services.client.summary(incident, app.lang(), app.state.hide, "").await {
                copy(&app, &text, name.into());
            }
        });
    })
}

/// A callback that runs an export and reports its outcome.
pub fn exports(app: &App, format: Format, target: ExportTarget) -> Callback<MouseEvent> {
    let app = app.clone();
    Callback::from(move |_| {
        let app = app.clone();
        spawn_local(async move {
            let outcome = run_export(&app, format, target).await.unwrap_or_else(Text::phrase);
            app.send(Msg::Exported(outcome));
        });
    })
}

/// Renders the export, and downloads or copies it. Returns the message to show.
async fn run_export(app: &App, format: Format, target: ExportTarget) -> Result<Phrase, Text> {
    let mut text = text_of(app, format, target).await.ok_or(strings::NO_REPORT)?;
    let hide = app.state.hide;
    if hide != HideOptions::default() {
        text = app.services.client.disguise(&text, hide).await.or(Err(strings::NO_REPORT))?;
    }
    if target == ExportTarget::Copy {
        let clipboard = web_sys::window().map(|it| it.navigator().clipboard()).filter(|it| !it.is_undefined());
        let promise = clipboard.ok_or(strings::NOT_COPIED)?.write_text(&text);
        return JsFuture::from(promise).await.map(|_| strings::copied(format.name())).or(Err(strings::NOT_COPIED));
    }
    let what = if matches!(format, Format::Markdown | Format::Json) { "" } else { app.state.view.as_str() };
    let (ending, mime) = format.ending();
    let name = file_name(&cluster_name(app), what, ending);
    if format == Format::Png {
        JsFuture::from(save_png(&name, &text)).await.or(Err(strings::FAILED))?;
    } else {
        save_text(&name, mime, &text);
    }
    Ok(strings::saved(&name))
}

async fn text_of(app: &App, format: Format, target: ExportTarget) -> Option<String> {
    let lang = app.lang();
    if matches!(format, Format::Markdown | Format::Json) {
        return app.services.client.report(format == Format::Json, lang).await.ok();
    }
    let analysis = app.state.analysis.as_ref()?;
    let (scene, diagnosis) = app.services.client.shared_picture(picture_request(app, target)?).await.ok()?;
    let scene = if app.state.hides_states() { Rc::unwrap_or_clone(without_states(&scene)) } else { scene };
    let (name, time) = (analysis.brief.handles.get(analysis.brief.shown).map(String::as_str), analysis.brief.newest_time.as_deref());
    let mut poster = Poster::new(scene, &diagnosis, app.state.drawn_incident(), name, time, lang);
    // The picture of a lesson must not give away the answer.
    if app.state.hides_states() {
        poster.remove_answer();
    }
    hide_names(app, &mut poster).await?;
    let picture = match format {
        Format::Mermaid => poster.mermaid(),
        Format::Drawio => poster.drawio(),
        _ if target == ExportTarget::Seen => svg(&poster.scene, &seen(), &picture_style(), lang),
        _ => poster.svg(Some(&picture_style())),
    };
    Some(app.services.client.masks().apply(&picture).into_owned())
}

/// The request for the current view. The architecture in the page is folded to fit, but a file has room for all of it.
fn picture_request(app: &App, target: ExportTarget) -> Option<SharingRequest> {
    if let Some(request) = app.state.layout_request() {
        return Some(SharingRequest::View(request));
    }
    if target == ExportTarget::Seen || app.state.hides_states() {
        return app.state.diagram_request().map(SharingRequest::Diagram);
    }
    let (incident, namespace) = (app.state.drawn_incident(), app.state.namespace().map(str::to_owned));
    let mut opened = app.state.diagram_request()?.opened;
    opened.extend(app.state.level().map(|level| level.chip()));
    Some(SharingRequest::Diagram(DiagramRequest { incident, namespace, opened, ..diagram_request(&LayoutRequest::default()) }))
}

/// Masks the names in a poster. This must precede painting, which may truncate a name so that no mask matches it.
async fn hide_names(app: &App, poster: &mut Poster) -> Option<()> {
    let (scene, client) = (&mut poster.scene, &app.services.client);
    let first_captions: Vec<_> = scene.parts.iter().map(|part| part.captions.first().cloned()).collect();
    let labels = scene.edges.iter_mut().filter_map(|edge| edge.label.as_mut());
    let texts = scene.parts.iter_mut().flat_map(|it| &mut it.captions).chain(labels).flat_map(|it| match it {
        Caption::Name(text) | Caption::Verbatim(text) => vec![text],
        Caption::Words(phrase) | Caption::Reason(phrase) => vec![&mut phrase.en, &mut phrase.zh],
        Caption::Setting(setting) => vec![&mut setting.label.en, &mut setting.label.zh, &mut setting.value.en, &mut setting.value.zh],
        _ => Vec::new(),
    });
    let texts: Vec<&mut String> = texts.chain(&mut poster.texts).collect();
    let all = texts.iter().map(|it| it.replace('\n', " ")).collect::<Vec<_>>().join("\n");
    let mut all = client.masks().apply(&all).into_owned();
    if app.state.hide != HideOptions::default() {
        all = client.disguise(&all, app.state.hide).await.ok()?;
    }
    for (text, hidden) in texts.into_iter().zip(all.split('\n')) {
        hidden.clone_into(text);
    }
    // A mask may have replaced several words of a shared prefix, or more than the prefix.
    for (part, before) in scene.parts.iter_mut().zip(first_captions) {
        if let Shape::App(face) = &mut part.shape
            && part.captions.first() != before.as_ref()
        {
            face.shared_words = 0;
        }
    }
    Some(())
}
