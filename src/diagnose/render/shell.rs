//! Splits a command line into words like a shell. Knows no programs.

/// A word of a command line.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Word {
    /// Where it ends, in bytes.
    pub end: usize,
    /// The word, without quotes.
    pub text: String,
    /// Its role.
    pub role: Role,
}

/// The role of a word.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Role {
    /// It starts a command, also after a pipe or inside `$(…)`.
    Program,
    /// It is an argument of the last program.
    #[default]
    Argument,
    /// A file that is read from.
    Read,
    /// A file that is written to.
    Written,
}

/// The words of all commands of a line.
pub fn shell_words(line: &str) -> Vec<Word> {
    let mut shell = Shell { words: Vec::new(), word: None, next: Role::Program };
    let mut quote = None;
    // The quotes that `$(` interrupted.
    let mut outer = Vec::new();
    let mut chars = line.char_indices().peekable();
    while let Some((at, c)) = chars.next() {
        match (quote, c) {
            (Some(open), _) if c == open => quote = None,
            (Some('\''), _) => shell.push(c),
            (_, '\\') => shell.push(chars.next().map_or(c, |(_, next)| next)),
            (_, '$') if chars.next_if(|(_, next)| *next == '(').is_some() => {
                shell.end(at);
                outer.push(quote.take());
                shell.next = Role::Program;
            }
            (Some(_), _) => shell.push(c),
            (None, '\'' | '"') => {
                quote = Some(c);
                shell.word.get_or_insert_default();
            }
            (None, ')') => {
                shell.end(at);
                quote = outer.pop().flatten();
                shell.next = Role::Argument;
            }
            (None, '&') if chars.peek().is_some_and(|(_, next)| *next == '>') => shell.end(at),
            (None, '|' | ';' | '&' | '\n' | '(') => {
                shell.end(at);
                shell.next = Role::Program;
            }
            (None, '>' | '<') => {
                shell.word.take_if(|word| word.bytes().all(|byte| byte.is_ascii_digit()));
                shell.end(at);
                while chars.next_if(|(_, next)| *next == c).is_some() {}
                // `2>&1` names no file.
                let copied = chars.next_if(|(_, next)| *next == '&').is_some();
                shell.next = if c == '>' && !copied { Role::Written } else { Role::Read };
            }
            (None, _) if c.is_whitespace() => shell.end(at),
            (None, _) => shell.push(c),
        }
    }
    shell.end(line.len());
    shell.words
}

struct Shell {
    words: Vec<Word>,
    word: Option<String>,
    next: Role,
}

impl Shell {
    fn push(&mut self, c: char) {
        self.word.get_or_insert_default().push(c);
    }

    fn end(&mut self, end: usize) {
        if let Some(text) = self.word.take() {
            self.words.push(Word { end, text, role: self.next });
            self.next = Role::Argument;
        }
    }
}

#[cfg(test)]
mod tests {
    use super::{Role, shell_words};

    #[test]
    fn words_have_a_role() {
        let told = |line: &str| -> String {
            let mark = |role| match role {
                Role::Program => "!",
                Role::Argument => "",
                Role::Read => "<",
                Role::Written => ">",
            };
            shell_words(line).iter().map(|it| [mark(it.role), &it.text, "|"].concat()).collect()
        };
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
