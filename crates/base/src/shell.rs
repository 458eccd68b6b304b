//! Splits command lines into parts, words and operators.
//!
//! Not `shlex`, which has no spans, rejects unclosed quotes and treats operators as ordinary characters.

use std::ops::Range;
use std::str::CharIndices;

/// The quoting rules for a line. In all of them, `'…'` and `"…"` quote their contents.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Dialect {
    /// Only quotes are special. The line may come from Windows, where a backslash separates path components.
    QuotesOnly,
    /// A command inside other text. A backslash escapes, and a quote that is never closed is an apostrophe.
    Embedded,
    /// A backslash escapes, and `$(…)` nests, even inside double quotes.
    Posix,
}

/// What a character of the line means once quoting is resolved.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Symbol {
    /// An unquoted character, which may be a separator or an operator.
    Bare(char),
    /// A quoted or escaped character.
    Literal(char),
    OpenQuote,
    CloseQuote,
    /// `$(`
    Substitution,
}

/// Yields the symbols of a line with their byte offsets.
struct Scanner<'a> {
    chars: CharIndices<'a>,
    dialect: Dialect,
    quote: Option<char>,
    /// The quote that each open `$(` interrupted.
    outer_quotes: Vec<Option<char>>,
}

impl<'a> Scanner<'a> {
    fn new(line: &'a str, dialect: Dialect) -> Self {
        Self { chars: line.char_indices(), dialect, quote: None, outer_quotes: Vec::new() }
    }
}

impl Iterator for Scanner<'_> {
    type Item = (usize, Symbol);

    #[inline]
    fn next(&mut self) -> Option<Self::Item> {
        let (at, c) = self.chars.next()?;
        let symbol = match (self.quote, c) {
            (Some(open), _) if open == c => {
                self.quote = None;
                Symbol::CloseQuote
            }
            (None | Some('"'), '\\') if self.dialect != Dialect::QuotesOnly => {
                Symbol::Literal(self.chars.next().map_or(c, |(_, escaped)| escaped))
            }
            (None | Some('"'), '$') if self.dialect == Dialect::Posix && self.chars.as_str().starts_with('(') => {
                self.chars.next();
                self.outer_quotes.push(self.quote.take());
                Symbol::Substitution
            }
            (Some(_), _) => Symbol::Literal(c),
            (None, '\'' | '"') if self.dialect != Dialect::Embedded || self.chars.as_str().contains(c) => {
                self.quote = Some(c);
                Symbol::OpenQuote
            }
            (None, ')') => {
                self.quote = self.outer_quotes.pop().flatten();
                Symbol::Bare(c)
            }
            (None, _) => Symbol::Bare(c),
        };
        Some((at, symbol))
    }
}

/// Splits at every `separator` outside quotes and `$(…)`. The parts keep their quotes and may be empty. Backslashes are ordinary characters.
pub fn split(line: &str, separator: char) -> Vec<&str> {
    let mut parts = Vec::new();
    let (mut start, mut depth) = (0, 0_usize);
    for (at, symbol) in Scanner::new(line, Dialect::QuotesOnly) {
        match symbol {
            Symbol::Bare('(') if depth > 0 || line.get(..at).is_some_and(|before| before.ends_with('$')) => depth += 1,
            Symbol::Bare(')') if depth > 0 => depth -= 1,
            Symbol::Bare(c) if c == separator && depth == 0 => {
                parts.push(line.get(start..at).unwrap_or_default());
                start = at + separator.len_utf8();
            }
            _ => {}
        }
    }
    parts.push(line.get(start..).unwrap_or_default());
    parts
}

/// The space-separated words of one command, without their quotes. Backslashes and operators are ordinary characters.
pub fn words(command: &str) -> Vec<String> {
    let unquote = |word: &str| -> String {
        let contents = Scanner::new(word, Dialect::QuotesOnly).filter_map(|(_, symbol)| match symbol {
            Symbol::Bare(c) | Symbol::Literal(c) => Some(c),
            _ => None,
        });
        contents.collect()
    };
    split(command, ' ').into_iter().filter(|word| !word.is_empty()).map(unquote).collect()
}

/// The offset of the first match that is neither quoted nor escaped. `text` may be prose, so a quote that is never closed is ignored.
pub fn find_unquoted(text: &str, is_match: impl Fn(char) -> bool) -> Option<usize> {
    Scanner::new(text, Dialect::Embedded).find(|(_, symbol)| matches!(*symbol, Symbol::Bare(c) if is_match(c))).map(|(at, _)| at)
}

/// A word or an operator of a POSIX command line.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Token {
    /// `text` is what the program receives; `span` is the byte range of the word as written, with its quotes.
    Word { text: String, span: Range<usize> },
    /// `|`, `;`, `&`, `(`, `$(` or a newline: the next word starts a command. `&&` and `||` yield two separators.
    Separator,
    /// `)`
    CloseParen,
    /// `<`, `>` or `>>`, with any file descriptor before it. The next word is the target. `2>&1` writes no file.
    Redirect { writes_file: bool },
}

/// Tokenizes a line as a POSIX shell would, without expanding anything. An unclosed quote extends to the end of the line.
pub fn tokens(line: &str) -> Vec<Token> {
    let mut tokens = Vec::new();
    // The start and the text of the current word.
    let mut word: Option<(usize, String)> = None;
    let mut symbols = Scanner::new(line, Dialect::Posix).peekable();
    while let Some((at, symbol)) = symbols.next() {
        let operator = match symbol {
            Symbol::Bare('&') if symbols.peek().is_some_and(|(_, next)| *next == Symbol::Bare('>')) => None,
            Symbol::Bare('|' | ';' | '&' | '\n' | '(') | Symbol::Substitution => Some(Token::Separator),
            Symbol::Bare(')') => Some(Token::CloseParen),
            Symbol::Bare(direction @ ('>' | '<')) => {
                // The `2` of `2>` is part of the operator.
                word.take_if(|(_, text)| text.bytes().all(|byte| byte.is_ascii_digit()));
                while symbols.next_if(|(_, next)| *next == symbol).is_some() {}
                let duplicates = symbols.next_if(|(_, next)| *next == Symbol::Bare('&')).is_some();
                Some(Token::Redirect { writes_file: direction == '>' && !duplicates })
            }
            Symbol::Bare(c) if c.is_whitespace() => None,
            Symbol::Bare(c) | Symbol::Literal(c) => {
                word.get_or_insert_with(|| (at, String::new())).1.push(c);
                continue;
            }
            Symbol::OpenQuote => {
                word.get_or_insert_with(|| (at, String::new()));
                continue;
            }
            Symbol::CloseQuote => continue,
        };
        tokens.extend(word.take().map(|(start, text)| Token::Word { text, span: start..at }));
        tokens.extend(operator);
    }
    tokens.extend(word.map(|(start, text)| Token::Word { text, span: start..line.len() }));
    tokens
}

/// The commands of a line, each with its pipes: `date; kubectl get pods`, `cd x && kubectl get pods`.
pub fn commands(line: &str) -> Vec<&str> {
    split(line, ';').into_iter().flat_map(|part| part.split(" && ")).map(str::trim).filter(|part| !part.is_empty()).collect()
}

/// The words of a command up to a redirection or a comment, and the commands that its output is piped through.
pub fn pipeline(command: &str) -> (Vec<String>, Vec<String>) {
    let mut stages = split(command, '|').into_iter().map(str::trim);
    let mut words = words(stages.next().unwrap_or_default());
    let is_end = |word: &String| word.trim_start_matches(['1', '2', '&']).starts_with('>') || word.starts_with('#') || word == "\\";
    words.truncate(words.iter().position(is_end).unwrap_or(words.len()));
    // An empty stage is the middle of `||`, which pipes nothing.
    (words, stages.take_while(|stage| !stage.is_empty()).map(str::to_owned).collect())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn split_ignores_quoted_separators() {
        for (line, separator, expected) in [
            ("", '|', vec![""]),
            ("a | b||c", '|', vec!["a ", " b", "", "c"]),
            (r#"grep "a|b" 'c|"' | d"#, '|', vec![r#"grep "a|b" 'c|"' "#, " d"]),
            ("a $(b | c (d)) | e", '|', vec!["a $(b | c (d)) ", " e"]),
            ("a; 'b; c", ';', vec!["a", " 'b; c"]),
            (r"cd C:\;dir", ';', vec![r"cd C:\", "dir"]),
            ("节点，'甲，乙'", '，', vec!["节点", "'甲，乙'"]),
        ] {
            assert_eq!(split(line, separator), expected, "{line}");
        }
    }

    #[test]
    fn words_lose_their_quotes() {
        for (command, expected) in [
            ("  ", vec![]),
            (" grep  -v 'a b' ", vec!["grep", "-v", "a b"]),
            (r#"a'b'"c" "it's" ''"#, vec!["abc", "it's", ""]),
            (r"grep a\|b", vec!["grep", r"a\|b"]),
            ("grep 'not closed", vec!["grep", "not closed"]),
        ] {
            assert_eq!(words(command), expected, "{command}");
        }
    }

    #[test]
    fn a_pipeline_ends_at_a_redirection_or_a_comment() {
        for (command, words, pipes) in [
            ("get -l 'a in (b, c)' | grep \"a|b\" | head > out", vec!["get", "-l", "a in (b, c)"], vec!["grep \"a|b\"", "head > out"]),
            ("get no > a.txt # all", vec!["get", "no"], vec![]),
            ("get no # all", vec!["get", "no"], vec![]),
        ] {
            let parsed = pipeline(command);
            assert!(parsed.0 == words && parsed.1 == pipes, "{command}: {parsed:?}");
        }
    }

    #[test]
    fn find_unquoted_skips_quotes_and_escapes_but_not_apostrophes() {
        for (text, expected) in [
            ("a;b", Some(1)),
            ("'a;b';", Some(5)),
            (r"a\;b", None),
            (r#""a\";b";"#, Some(7)),
            (r"'a\';", Some(4)),
            ("it's;", Some(4)),
            ("a\\", None),
        ] {
            assert_eq!(find_unquoted(text, |c| c == ';'), expected, "{text}");
        }
    }

    #[test]
    fn tokens_are_words_and_operators() {
        let show = |token: Token| match token {
            Token::Word { text, .. } => format!("[{text}]"),
            Token::Separator => ";".to_owned(),
            Token::CloseParen => ")".to_owned(),
            Token::Redirect { writes_file } => if writes_file { ">" } else { "<" }.to_owned(),
        };
        for (line, expected) in [
            ("", ""),
            ("get -A | grep 'a | b' && c", "[get][-A];[grep][a | b];;[c]"),
            (r"'it'\''s' a\ b '' \", r"[it's][a b][][\]"),
            (r#"a "x $(id -u); y" '$(b)'"#, "[a][x ];[id][-u])[; y][$(b)]"),
            (r#"a "$(b)""#, "[a][];[b])"),
            ("a >b 2>>c <d 2>&1 &> e", "[a]>[b]>[c]<[d]<[1]>[e]"),
            ("a 'not closed; b", "[a][not closed; b]"),
        ] {
            assert_eq!(tokens(line).into_iter().map(show).collect::<String>(), expected, "{line}");
        }
    }

    #[test]
    fn a_span_covers_the_word_as_written() {
        for (line, expected) in [(" 节点 'a b'c|d", vec!["节点", "'a b'c", "d"]), (r"\$a 2>b 'c", vec![r"\$a", "b", "'c"])] {
            let spelling = |token: Token| match token {
                Token::Word { span, .. } => line.get(span),
                _ => None,
            };
            assert_eq!(tokens(line).into_iter().filter_map(spelling).collect::<Vec<_>>(), expected, "{line}");
        }
    }
}
