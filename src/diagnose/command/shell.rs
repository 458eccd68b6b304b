//! Splits a command line into calls and words like a shell. Knows no programs.

use crate::diagnose::command::Command;
use crate::diagnose::command::call::{Call, Role, Word};

pub(super) fn parse(line: &str) -> Command {
    let mut shell = Shell { line, done: 0, calls: Vec::new(), word: None, next: None };
    let mut quote = None;
    // The quotes that `$(` interrupted.
    let mut outer = Vec::new();
    let mut chars = line.char_indices().peekable();
    while let Some((at, c)) = chars.next() {
        match (quote, c) {
            (Some(open), _) if c == open => quote = None,
            (Some('\''), _) => shell.word_at(at).push(c),
            (_, '\\') => shell.word_at(at).push(chars.next().map_or(c, |(_, next)| next)),
            (_, '$') if chars.next_if(|(_, next)| *next == '(').is_some() => {
                shell.end(at);
                outer.push(quote.take());
                shell.next = None;
            }
            (Some(_), _) => shell.word_at(at).push(c),
            (None, '\'' | '"') => {
                quote = Some(c);
                shell.word_at(at);
            }
            (None, ')') => {
                shell.end(at);
                quote = outer.pop().flatten();
                shell.next = Some(Role::Argument);
            }
            (None, '&') if chars.peek().is_some_and(|(_, next)| *next == '>') => shell.end(at),
            (None, '|' | ';' | '&' | '\n' | '(') => {
                shell.end(at);
                shell.next = None;
            }
            (None, '>' | '<') => {
                shell.word.take_if(|(_, word)| word.bytes().all(|byte| byte.is_ascii_digit()));
                shell.end(at);
                while chars.next_if(|(_, next)| *next == c).is_some() {}
                // `2>&1` names no file.
                let copied = chars.next_if(|(_, next)| *next == '&').is_some();
                shell.next = Some(if c == '>' && !copied { Role::Written } else { Role::Read });
            }
            (None, _) if c.is_whitespace() => shell.end(at),
            (None, _) => shell.word_at(at).push(c),
        }
    }
    shell.end(line.len());
    Command { end: line.get(shell.done..).unwrap_or_default().to_owned(), calls: shell.calls }
}

struct Shell<'a> {
    line: &'a str,
    /// Where the last finished word ends.
    done: usize,
    calls: Vec<Call>,
    /// The start and the text of the unfinished word.
    word: Option<(usize, String)>,
    /// The role of the next word in the current call; `None` if it begins a call.
    next: Option<Role>,
}

impl Shell<'_> {
    /// The text of the unfinished word, which begins here if there is none.
    fn word_at(&mut self, at: usize) -> &mut String {
        &mut self.word.get_or_insert_with(|| (at, String::new())).1
    }

    fn end(&mut self, end: usize) {
        let Some((start, text)) = self.word.take() else { return };
        let before = self.line.get(self.done..start).unwrap_or_default().to_owned();
        let spelling = self.line.get(start..end).unwrap_or_default().to_owned();
        let word = Word { before, spelling, text, role: self.next.unwrap_or(Role::Argument) };
        match self.next.and(self.calls.last_mut()) {
            Some(call) => call.words.push(word),
            None => self.calls.push(Call { words: vec![word] }),
        }
        (self.done, self.next) = (end, Some(Role::Argument));
    }
}

#[cfg(test)]
mod tests {
    use super::{Call, Role, parse};

    #[test]
    fn words_have_a_call_and_a_role() {
        let mark = |role: Role| match role {
            Role::Argument => "",
            Role::Read => "<",
            Role::Written => ">",
        };
        let words = |call: &Call| call.words.iter().map(|it| [mark(it.role), it.text.as_str(), "|"].concat()).collect::<String>();
        let told = |line: &str| parse(line).calls.iter().map(|call| "!".to_owned() + &words(call)).collect::<String>();
        for (line, expected) in [
            ("kubectl get po -A | grep 'a | b'", "!kubectl|get|po|-A|!grep|a | b|"),
            ("crictl logs --tail 20 $(crictl ps -q | head -1) 2>&1", "!crictl|logs|--tail|20|!crictl|ps|-q|!head|-1|<1|"),
            ("a \"x $(id -u); y\" && b > c.txt 2>/dev/null; d >>e <f", "!a|x |!id|-u|; y|!b|>c.txt|>/dev/null|!d|>e|<f|"),
            ("it 'a'\\''b' &> c", "!it|a'b|>c|"),
        ] {
            assert_eq!(told(line), expected, "{line}");
        }
    }
}
