//! [`App`], the context that views receive: the state, the dispatcher and the services.
//!
//! Most views are plain functions of this context. The submodules are the services that several features use.

pub(crate) mod fetch_lines;
pub(crate) mod input_store;
pub(crate) mod storage;

use std::rc::Rc;

use porthole_base::i18n::{Lang, Phrase, Text};
use porthole_base::visible::reveal_for_page;
use yew::prelude::*;

use crate::ui::context::fetch_lines::LineFetcher;
use crate::ui::context::input_store::Vault;
use crate::ui::state::msg::Msg;
use crate::ui::state::{AppState, Run, update};
use crate::ui::worker::client::Client;

/// The reducer's state. Yew's handle always yields the newest value, so each render clones the inner `Rc` to get a snapshot that
/// can be compared with the previous one.
pub(crate) struct Store(pub Rc<AppState>);

impl Reducible for Store {
    type Action = Msg;

    fn reduce(self: Rc<Self>, msg: Msg) -> Rc<Self> {
        Rc::new(Self(Rc::new(update(&self.0, msg))))
    }
}

/// Handles that live as long as the page and are not part of the state.
#[derive(Clone, Default, PartialEq)]
pub(crate) struct Services {
    pub client: Client,
    /// The contents of the inputs.
    pub vault: Vault,
    pub lines: LineFetcher,
}

/// A snapshot of the state, with the means to change it.
#[derive(Clone)]
pub(crate) struct App {
    pub state: Rc<AppState>,
    pub dispatcher: UseReducerDispatcher<Store>,
    pub services: Services,
}

impl PartialEq for App {
    /// Pointers are enough: the state is never mutated in place, and the other fields never change.
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.state, &other.state)
    }
}

impl App {
    pub(crate) fn send(&self, msg: Msg) {
        self.dispatcher.dispatch(msg);
    }

    /// The number of the current run, if the worker can answer queries about it.
    pub(crate) fn answerable_run(&self) -> Option<u32> {
        let run = self.state.analysis.as_ref()?.run;
        (self.state.run == Run::Idle || self.state.run == Run::Cancelled && self.services.client.has_restored(run)).then_some(run)
    }

    /// Translates a static text.
    pub(crate) fn t(&self, text: Text) -> &'static str {
        text.get(self.state.lang)
    }

    /// Translates a formatted phrase, and makes any invisible characters from the input visible.
    pub(crate) fn p(&self, phrase: &Phrase) -> AttrValue {
        AttrValue::from(reveal_for_page(phrase.get(self.state.lang)))
    }

    pub(crate) fn lang(&self) -> Lang {
        self.state.lang
    }

    /// A callback that ignores its event and sends `msg`.
    pub(crate) fn on<E>(&self, msg: Msg) -> Callback<E> {
        let dispatcher = self.dispatcher.clone();
        Callback::from(move |_| dispatcher.dispatch(msg.clone()))
    }

    /// A callback that maps its event to a message.
    pub(crate) fn on_with<E>(&self, msg: impl Fn(E) -> Msg + 'static) -> Callback<E> {
        let dispatcher = self.dispatcher.clone();
        Callback::from(move |event| dispatcher.dispatch(msg(event)))
    }
}
