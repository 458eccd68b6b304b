//! Lets a test replace all wording by placeholders, which shows that no decision depends on a sentence. Release builds lack the switch.

use crate::CHECKED;
use std::borrow::Cow;
use std::cell::Cell;

thread_local! {
    static IS_ON: Cell<bool> = const { Cell::new(false) };
}

/// Runs a function with placeholders for all words that this thread renders.
pub fn with_placeholders<T>(run: impl FnOnce() -> T) -> T {
    IS_ON.set(true);
    let result = run();
    IS_ON.set(false);
    result
}

/// A template as it is rendered. With placeholders, only its slots, its code and its full stops stay, and different texts still differ.
pub fn as_rendered(template: &str) -> Cow<'_, str> {
    if !CHECKED || !IS_ON.get() {
        return Cow::Borrowed(template);
    }
    let (mut is_code, mut is_slot) = (false, false);
    let mut replaced = String::new();
    for character in template.chars() {
        is_code ^= character == '`';
        is_slot = character == '{' || (is_slot && character != '}');
        let is_wording = !is_code && !is_slot && (character.is_alphabetic() || matches!(character, ':' | '：' | ','));
        replaced.push(if is_wording { char::from_u32(0x2_0000 + u32::from(character)).unwrap_or('_') } else { character });
    }
    Cow::Owned(replaced)
}
