//! Marks a payload as homework. A file has no address for its route, so its notes carry the question set.

use porthole_read::ingest::link_format::Payload;

use crate::ui::route::Route;
use crate::ui::state::view::View;

/// Earlier releases skip this line of the notes.
const NOTE: &str = "\nhomework\t";

/// `payload` is in the form of a link.
pub(super) fn marked(payload: &str, set: u32) -> Option<String> {
    let mut payload = Payload::of_link(payload).ok()?;
    payload.notes += &format!("{NOTE}{set}");
    Some(payload.link())
}

/// The route of the questions, if a payload is homework.
pub(crate) fn route(payload: &Payload) -> Option<Route> {
    let set = payload.notes.split_once(NOTE)?.1.lines().next()?.parse().ok()?;
    Some(Route { view: Some(View::Lesson), set: Some(set), ..Route::default() })
}
