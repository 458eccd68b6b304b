//! Has the worker tell what is to be shown beyond the brief.

use std::rc::Rc;

use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

use crate::ui::context::App;
use crate::ui::diagram::sheet::Sheet;
use crate::ui::state::msg::Msg;
use crate::ui::state::on_demand::{Answers, Queries};
use crate::ui::worker::client::Client;
use crate::ui::worker::fault::Fault;

/// Asks whenever the selection or the view needs what has not been told.
#[hook]
pub fn use_answers(app: &App) {
    let app = app.clone();
    use_effect_with(app.state.question(), move |question| {
        if let Some((run, wanted)) = question.clone() {
            spawn_local(async move {
                app.send(match fetch_answers(&app.services.client, &wanted).await {
                    Ok(told) => Msg::Told(run, told),
                    Err(fault) => Msg::Failed(run, fault),
                });
            });
        }
    });
}

/// Asks for the secrets of what was read, so that the reader can be warned. The picture does not wait for that.
#[hook]
pub fn use_secrets(app: &App) {
    let app = app.clone();
    use_effect_with(app.state.analysis.as_ref().map(|it| it.run), move |run| {
        if let Some(run) = *run {
            spawn_local(async move {
                // Who cannot be asked has said so elsewhere.
                if let Ok(secrets) = app.services.client.secrets().await {
                    app.send(Msg::Secrets(run, secrets));
                }
            });
        }
    });
}

/// The answers of the worker.
pub async fn fetch_answers(client: &Client, wanted: &Queries) -> Result<Answers, Fault> {
    let mut told = Answers::default();
    if let Some(part) = &wanted.part {
        told.explanation = Some(Rc::new(client.explain(part).await?));
    }
    if let Some(incident) = wanted.fault {
        told.fault = Some((incident, client.fault(incident).await?.into()));
    }
    if let Some(failures) = &wanted.course {
        told.course = Some((failures.clone(), Rc::new(client.course(failures).await?)));
    }
    if let Some(set) = wanted.lesson {
        told.questions = Some(client.lesson(set).await?.into());
    }
    if wanted.steps {
        told.steps = Some(client.steps().await?.into());
    }
    if let Some(query) = &wanted.find {
        told.found = Some((query.clone(), Rc::new(client.find(query).await?.into_iter().collect())));
    }
    if let Some(request) = &wanted.picture {
        told.picture = Some((request.clone(), Sheet(Rc::new(client.scene(request).await?))));
    }
    if let Some(request) = &wanted.diagram {
        told.diagram = Some((request.clone(), Sheet(Rc::new(client.diagram(request).await?))));
    }
    if let Some(request) = &wanted.rows {
        told.rows = Some((request.clone(), Rc::new(client.rows(request).await?)));
    }
    if let Some(hide) = wanted.shared {
        told.shared = Some((hide, Rc::new(client.share(false, hide).await?)));
    }
    if let Some(question) = &wanted.drill {
        told.drill = Some((question.clone(), Rc::new(client.make_drill(question).await?)));
    }
    Ok(told)
}
