//! What opening a shared diagnosis does to the session of the page.

use std::rc::Rc;

use porthole::ui::input::{Input, Origin};
use porthole::ui::saved::session_file::write;
use porthole::ui::state::msg::{Msg, Opened};
use porthole::ui::state::{AppState, update};
use porthole_share::cover::Cover;
use porthole_share::notes::Notes;

fn after(state: &AppState, msgs: impl IntoIterator<Item = Msg>) -> AppState {
    msgs.into_iter().fold(state.clone(), |state, msg| update(&state, msg))
}

fn paste(id: u32) -> Vec<Input> {
    vec![Input { id, name: format!("paste {id}"), bytes: 10, origin: Origin::Paste }]
}

fn link(id: u32, note: &str) -> [Msg; 2] {
    let input = Input { id, name: "shared".to_owned(), bytes: 10, origin: Origin::Shared };
    let opened = Opened { input, payload: None, notes: Notes::default() };
    [Msg::Opened(Box::new(opened)), Msg::Cover(Rc::new(Cover::read(&format!("note\t{note}"))))]
}

#[test]
fn a_link_replaces_the_whole_session_and_undo_restores_it_even_after_a_reload() {
    let own = after(&AppState::default(), [Msg::Offered(paste(1)), Msg::Offered(paste(2)), Msg::Compare(paste(3))]);
    let first = after(&own, link(4, "first"));
    assert_eq!((first.ids(), first.rounds.len(), first.received.cover.note.as_str()), (vec![4], 0, "first"));
    let second = after(&first, link(5, "second"));
    for state in [AppState::from_memo(&write(&second), &|_| true), second] {
        assert_eq!(state.received.cover.note, "second");
        let undone = after(&state, [Msg::Undo]);
        assert_eq!((undone.ids(), undone.received.cover.note.as_str()), (vec![4], "first"));
        assert_eq!(write(&after(&undone, [Msg::Undo])), write(&own));
    }
}

#[test]
fn a_link_on_a_cleared_page_keeps_the_removed_inputs() {
    let cleared = after(&AppState::default(), [Msg::Offered(paste(1)), Msg::Clear]);
    assert_eq!(after(&cleared, link(2, "")).all_ids(), [2, 1]);
}
