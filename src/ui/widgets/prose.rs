//! Renders sentences: text between backticks becomes code, and known terms link to the reference.

use std::cell::RefCell;

use porthole_explain::reference::terms;
use yew::prelude::*;

/// A word of up to this length fits into a line of the column.
const MAX_WORD_LEN: usize = 28;

/// The reference entries that a text is about or has already linked.
pub(crate) type Seen = RefCell<Vec<&'static str>>;

/// Renders a sentence. If its backticks are unbalanced, it is rendered verbatim.
pub(crate) fn prose(sentence: &str) -> Html {
    set(sentence, |piece| html! { { piece.to_owned() } })
}

/// Like [`prose`], with links to the reference. Do not use it inside a button.
pub(crate) fn linked(sentence: &str, seen: &Seen) -> Html {
    set(sentence, |piece| {
        let pieces = terms::linked(piece, &mut seen.borrow_mut()).into_iter();
        pieces.map(|(text, id)| id.map_or_else(|| html! { { text.to_owned() } }, |id| link(id, text))).collect()
    })
}

/// A link to a reference entry.
pub(crate) fn link(id: &str, text: &str) -> Html {
    html! { <a href={["#ref=", id].concat()}>{ text.to_owned() }</a> }
}

/// Code that breaks only between words, and in a long word after a comma, a slash or an equals sign. Browsers would break at any dash.
pub(crate) fn unbroken(code: &str) -> Html {
    let unit = |text: &str| {
        // The style sheet sets a longer name in smaller type, so that it fits into one line.
        let style = (text.len() > MAX_WORD_LEN).then(|| format!("--length:{}", text.chars().count()));
        html! { <span class="command-word" {style}>{ text.to_owned() }</span> }
    };
    let word = |piece: &str| {
        let word = piece.trim_end();
        let units: Html = if word.len() > MAX_WORD_LEN { word.split_inclusive([',', '/', '=']).map(unit).collect() } else { unit(word) };
        html! { <>{ units }{ piece.strip_prefix(word).unwrap_or_default().to_owned() }</> }
    };
    code.split_inclusive(char::is_whitespace).map(word).collect()
}

fn set(sentence: &str, plain: impl Fn(&str) -> Html) -> Html {
    let pieces: Vec<&str> = sentence.split('`').collect();
    if pieces.len().is_multiple_of(2) {
        return plain(sentence);
    }
    let one = |(index, piece): (usize, &&str)| {
        if index % 2 == 1 {
            html! { <code class="name">{ unbroken(piece) }</code> }
        } else {
            plain(piece)
        }
    };
    pieces.iter().enumerate().map(one).collect()
}
