//! Groups the tokens of a command line into calls and words.

use porthole_base::shell::{Token, tokens};

use crate::command::Command;
use crate::command::call::{Call, Role, Word};

pub(super) fn parse(line: &str) -> Command {
    let mut calls: Vec<Call> = Vec::new();
    let mut previous_end = 0;
    // The role of the next word in the current call; `None` if that word starts a new call.
    let mut next_role: Option<Role> = None;
    for token in tokens(line) {
        next_role = match token {
            Token::Word { text, span } => {
                let before = line.get(previous_end..span.start).unwrap_or_default().to_owned();
                previous_end = span.end;
                let spelling = line.get(span).unwrap_or_default().to_owned();
                let word = Word { before, spelling, text, role: next_role.unwrap_or(Role::Argument) };
                match next_role.and(calls.last_mut()) {
                    Some(call) => call.words.push(word),
                    None => calls.push(Call { words: vec![word] }),
                }
                Some(Role::Argument)
            }
            Token::Separator => None,
            Token::CloseParen => Some(Role::Argument),
            Token::Redirect { writes_file: true } => Some(Role::Written),
            Token::Redirect { writes_file: false } => Some(Role::Read),
        };
    }
    Command { calls, end: line.get(previous_end..).unwrap_or_default().to_owned() }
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
        let summary = |line: &str| parse(line).calls.iter().map(|call| "!".to_owned() + &words(call)).collect::<String>();
        for (line, expected) in [
            ("kubectl get po -A | grep 'a | b'", "!kubectl|get|po|-A|!grep|a | b|"),
            ("crictl logs --tail 20 $(crictl ps -q | head -1) 2>&1", "!crictl|logs|--tail|20|!crictl|ps|-q|!head|-1|<1|"),
            ("a \"x $(id -u); y\" && b > c.txt 2>/dev/null; d >>e <f", "!a|x |!id|-u|; y|!b|>c.txt|>/dev/null|!d|>e|<f|"),
            ("it 'a'\\''b' &> c", "!it|a'b|>c|"),
        ] {
            assert_eq!(summary(line), expected, "{line}");
        }
    }
}
