//! Undo and Redo of pastes, and what a reload keeps of them.

use porthole::ui::input::{Input, Origin};
use porthole::ui::saved::session_file::write;
use porthole::ui::saved::state::{KeepMsg, SavedAs};
use porthole::ui::state::msg::Msg;
use porthole::ui::state::{AppState, update};
use porthole::ui::worker::further_input::Examined;
use porthole_base::i18n::Phrase;

fn after(state: &AppState, messages: impl IntoIterator<Item = Msg>) -> AppState {
    messages.into_iter().fold(state.clone(), |state, message| update(&state, message))
}

fn paste(id: u32) -> Msg {
    Msg::Offered(vec![Input { id, name: "paste".to_owned(), bytes: 1, origin: Origin::Paste }])
}

fn reloaded(state: &AppState) -> AppState {
    AppState::from_memo(&write(state), &|_| true)
}

#[test]
fn undo_and_redo_go_one_paste_at_a_time_with_or_without_reloads() {
    for reload in [AppState::clone, reloaded] {
        let mut state = after(&AppState::default(), (0..3).map(paste));
        for (message, left) in [(Msg::Undo, 2), (Msg::Undo, 1), (Msg::Redo, 2), (Msg::Undo, 1), (Msg::Undo, 0), (Msg::Undo, 0)]
            .into_iter()
            .chain([1, 2, 3, 3].map(|left| (Msg::Redo, left)))
            .chain([(Msg::Undo, 2)])
        {
            state = update(&reload(&state), message);
            assert_eq!(state.ids(), (0..left).collect::<Vec<_>>());
        }
        assert_eq!(after(&state, [paste(9), Msg::Redo]).ids(), [0, 1, 9], "a new paste ends Redo");
    }
}

#[test]
fn the_command_of_a_paste_survives_a_reload_and_can_be_taken_back() {
    let state = after(&AppState::default(), (0..2).map(paste));
    let commands = ["kubectl logs a", "kubectl logs b"];
    let state = update(&state, Msg::Examined(state.run_no, Examined::Output(commands.map(str::to_owned).to_vec())));
    assert_eq!(reloaded(&state).pastes.command_of(1), Some(commands[0]));
    let corrected = update(&state, Msg::TakeFor(1, None));
    assert_eq!(corrected.pastes.alternatives(1).collect::<Vec<_>>(), commands);
    assert_eq!(reloaded(&corrected).pastes.command_of(1), None);
}

#[test]
fn wrong_input_is_not_added() {
    let state = after(&AppState::default(), (0..2).map(paste));
    let state = update(&state, Msg::Examined(state.run_no, Examined::Unusable(Phrase::default())));
    assert_eq!((state.ids(), state.pastes.refusal.is_some()), (vec![0], true));
    assert!(update(&AppState::default(), Msg::Offered(Vec::new())).pastes.refusal.is_some(), "an empty folder");
}

#[test]
fn closing_asks_only_about_several_unsaved_pastes() {
    let one = update(&AppState::default(), paste(0));
    let two = update(&one, paste(1));
    let saved = update(&two, Msg::Keep(KeepMsg::Saved(vec![0, 1], SavedAs { key: "key".to_owned(), name: "name".to_owned() })));
    let states = [&one, &two, &saved, &reloaded(&saved), &update(&saved, paste(2))];
    assert_eq!(states.map(AppState::has_unsaved_pastes), [false, true, false, false, true]);
}
