//! Sentences with names in them: what stands between backticks is set as code, and terms lead to their entries.

use std::cell::RefCell;

use yew::prelude::*;

use crate::explain::reference::terms;

/// Entries that a text has linked already, or is about.
pub type Seen = RefCell<Vec<&'static str>>;

/// The sentence. A backtick without its partner stays as it is.
pub fn prose(sentence: &str) -> Html {
    set(sentence, |piece| html! { { piece.to_owned() } })
}

/// The same with links. Not for what is a button itself.
pub fn linked(sentence: &str, seen: &Seen) -> Html {
    set(sentence, |piece| {
        let pieces = terms::linked(piece, &mut seen.borrow_mut()).into_iter();
        pieces.map(|(text, id)| id.map_or_else(|| html! { { text.to_owned() } }, |id| link(id, text))).collect()
    })
}

/// A link to an entry.
pub fn link(id: &str, text: &str) -> Html {
    html! { <a href={["#ref=", id].concat()}>{ text.to_owned() }</a> }
}

fn set(sentence: &str, plain: impl Fn(&str) -> Html) -> Html {
    let pieces: Vec<&str> = sentence.split('`').collect();
    if pieces.len().is_multiple_of(2) {
        return plain(sentence);
    }
    let one = |(index, piece): (usize, &&str)| {
        if index % 2 == 1 {
            html! { <code class="name">{ *piece }</code> }
        } else {
            plain(piece)
        }
    };
    pieces.iter().enumerate().map(one).collect()
}
