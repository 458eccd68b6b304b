//! Fetches details from the worker on demand: everything that is not in the report summary.

use std::cell::Cell;
use std::pin::Pin;
use std::task::{Context, Poll, Waker};

use gloo_timers::callback::Timeout;
use porthole_layout::request::LayoutRequest;
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

use crate::ui::context::App;
use crate::ui::state::answers::Answers;
use crate::ui::state::msg::Msg;
use crate::ui::worker::client::Client;
use crate::ui::worker::fault::Fault;
use crate::ui::worker::queries::Secrets;
use crate::ui::worker::query::AnyQuery;

/// Queries the worker whenever the selection or the view needs details that have not been fetched yet.
#[hook]
pub(crate) fn use_answers(app: &App) {
    let app = app.clone();
    let after_cancel = || app.answerable_run().map(|run| (run, app.state.wanted())).filter(|(_, wanted)| !wanted.is_empty());
    let question = app.state.question().or_else(after_cancel);
    let progress = use_mut_ref(Progress::default);
    let last_run = use_mut_ref(|| app.state.run_no);
    let is_same_run = last_run.replace(app.state.run_no) == app.state.run_no;
    let fetching = use_memo(question.clone(), |question| {
        let Some((run, wanted)) = question.clone() else { return Cell::new(None) };
        let client = app.services.client.clone();
        let replies: Replies = Box::pin(async move { fetch_answers(&client, wanted).await });
        // The worker can answer while the page renders. A new run may first stop the worker, in an effect.
        Cell::new(Some((run, if is_same_run { started(replies) } else { replies })))
    });
    use_effect_with(question, move |_| {
        let Some((run, replies)) = fetching.take() else { return };
        progress.borrow_mut().asked += 1;
        let number = progress.borrow().asked;
        spawn_local(async move {
            let answers = match replies.await {
                Ok(answers) => answers,
                Err(fault) => return app.send(Msg::Failed(run, fault)),
            };
            let has_picture = answers.last::<LayoutRequest>().is_some();
            let deliver = move || {
                // A question with many queries can finish after a later one, and must not replace its answers.
                if number > progress.borrow().answered {
                    progress.borrow_mut().answered = number;
                    app.send(Msg::Told(run, answers));
                }
            };
            // A picture can have a square for every pod. Decoding and drawing it in one task would block input for too long.
            if has_picture {
                Timeout::new(0, deliver).forget();
            } else {
                deliver();
            }
        });
    });
}

type Replies = Pin<Box<dyn Future<Output = Result<Answers, Fault>>>>;

/// Sends the first query now. A future does nothing until it is polled.
fn started(mut replies: Replies) -> Replies {
    match replies.as_mut().poll(&mut Context::from_waker(Waker::noop())) {
        Poll::Ready(outcome) => Box::pin(std::future::ready(outcome)),
        Poll::Pending => replies,
    }
}

/// The numbers of the latest question that was asked, and of the latest that was answered.
#[derive(Default)]
struct Progress {
    asked: u64,
    answered: u64,
}

/// Fetches the number of secrets in the inputs, to warn the user. This is a separate request, so that it does not delay the diagram.
#[hook]
pub(crate) fn use_secrets(app: &App) {
    let app = app.clone();
    use_effect_with(app.state.analysis.as_ref().filter(|_| app.state.has_drawn()).map(|it| it.run), move |run| {
        if let Some(run) = *run {
            spawn_local(async move {
                // A failed worker is reported by the other requests.
                if let Ok(secrets) = app.services.client.ask(Secrets).await {
                    app.send(Msg::Secrets(run, secrets));
                }
            });
        }
    });
}

/// Fetches the replies to all queries, in order.
pub(crate) async fn fetch_answers(client: &Client, queries: Vec<AnyQuery>) -> Result<Answers, Fault> {
    let mut answers = Answers::default();
    for query in queries {
        answers.insert(query.clone(), client.ask_any(query).await?);
    }
    Ok(answers)
}
