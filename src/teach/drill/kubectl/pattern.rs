//! The patterns of `grep`: characters, `.`, sets, anchors, repetition, alternatives and groups.

/// A pattern that was read.
#[derive(Debug)]
pub(super) struct Pattern {
    ways: Vec<Vec<Piece>>,
    fold: bool,
}

#[derive(Debug)]
struct Piece {
    what: What,
    least: usize,
    most: usize,
}

#[derive(Debug)]
enum What {
    One(char),
    Any,
    /// Ranges, and whether the others are meant.
    Set(Vec<(char, char)>, bool),
    Begin,
    End,
    /// Between a word and what is none.
    Edge,
    Group(Vec<Vec<Piece>>),
}

/// How a pattern is written.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Syntax {
    /// As the text that is looked for: `grep -F`.
    Plain,
    /// With a backslash before `|`, `+`, `?` and brackets: `grep`.
    Basic,
    /// Without it: `grep -E`.
    Extended,
}

/// So many steps are taken for a line: patterns such as `(a*)*b` would go on for ever.
const STEPS: usize = 100_000;

impl Pattern {
    /// Reads a pattern; `fold`: capital letters are as good as small ones.
    pub fn new(text: &str, syntax: Syntax, fold: bool) -> Self {
        let text = if fold { text.to_lowercase() } else { text.to_owned() };
        let ways = if syntax == Syntax::Plain {
            vec![text.chars().map(|it| Piece { what: What::One(it), least: 1, most: 1 }).collect()]
        } else {
            ways(&mut text.chars().rev().collect(), syntax == Syntax::Extended, 0)
        };
        Self { ways, fold }
    }

    /// Whether it is found in a line; `word`: as a whole word.
    pub fn is_in(&self, line: &str, word: bool) -> bool {
        let line: Vec<char> = if self.fold { line.to_lowercase() } else { line.to_owned() }.chars().collect();
        let mut steps = STEPS;
        (0..=line.len()).any(|from| {
            let ends = &mut |to: usize| !word || edge(&line, from) && edge(&line, to) && to > from;
            self.ways.iter().any(|way| follow(way, &line, from, &mut steps, ends))
        })
    }
}

fn is_word(c: Option<&char>) -> bool {
    c.is_some_and(|it| it.is_alphanumeric() || *it == '_')
}

fn edge(line: &[char], at: usize) -> bool {
    is_word(at.checked_sub(1).and_then(|at| line.get(at))) != is_word(line.get(at))
}

/// Reads alternatives up to the end of their group. The characters come from the end of the vector.
fn ways(rest: &mut Vec<char>, extended: bool, depth: usize) -> Vec<Vec<Piece>> {
    let mut all = vec![Vec::new()];
    while let Some(mut c) = rest.pop() {
        let mut special = !matches!(c, '|' | '(' | ')' | '+' | '?' | '{' | '}') || extended;
        if c == '\\' {
            c = rest.pop().unwrap_or('\\');
            special = matches!(c, '|' | '(' | ')' | '+' | '?' | '{' | '}') && !extended;
            let letters = match c {
                'b' | '<' | '>' => Some(What::Edge),
                'd' => Some(What::Set(vec![('0', '9')], false)),
                's' => Some(What::Set(vec![(' ', ' '), ('\t', '\t')], false)),
                'S' => Some(What::Set(vec![(' ', ' '), ('\t', '\t')], true)),
                'w' => Some(What::Set(vec![('a', 'z'), ('A', 'Z'), ('0', '9'), ('_', '_')], false)),
                _ => None,
            };
            if let (Some(what), Some(way)) = (letters, all.last_mut()) {
                way.push(Piece { what, least: 1, most: 1 });
                continue;
            }
        }
        let Some(way) = all.last_mut() else { break };
        let first = way.is_empty();
        let what = match c {
            '|' if special => {
                all.push(Vec::new());
                continue;
            }
            ')' if special && depth > 0 => return all,
            '(' if special && depth < 20 => What::Group(ways(rest, extended, depth + 1)),
            '*' if special && !first => {
                repeat(way, 0, usize::MAX);
                continue;
            }
            '+' if special && !first => {
                repeat(way, 1, usize::MAX);
                continue;
            }
            '?' if special && !first => {
                repeat(way, 0, 1);
                continue;
            }
            '{' if special && !first => {
                let text: String = std::iter::from_fn(|| rest.pop().filter(|it| *it != '}')).filter(|it| *it != '\\').collect();
                let (least, most) = text.split_once(',').unwrap_or((&text, &text));
                repeat(way, least.parse().unwrap_or(0), most.parse().unwrap_or(usize::MAX));
                continue;
            }
            '.' if special => What::Any,
            '^' if special && (first || extended) => What::Begin,
            '$' if special && (extended || rest.is_empty() || rest.last() == Some(&'\\')) => What::End,
            '[' if special => set(rest),
            _ => What::One(c),
        };
        way.push(Piece { what, least: 1, most: 1 });
    }
    all
}

fn repeat(way: &mut [Piece], least: usize, most: usize) {
    if let Some(last) = way.last_mut() {
        (last.least, last.most) = (least, most);
    }
}

/// `[a-z_]`, `[^ ]`, `[[:space:]]`.
fn set(rest: &mut Vec<char>) -> What {
    let not = rest.last() == Some(&'^');
    if not {
        rest.pop();
    }
    let mut ranges = Vec::new();
    while let Some(c) = rest.pop() {
        match c {
            ']' if !ranges.is_empty() => break,
            '[' if rest.last() == Some(&':') => {
                let name: String = std::iter::from_fn(|| rest.pop().filter(|it| *it != ']')).collect();
                ranges.extend_from_slice(match name.trim_matches(':') {
                    "digit" => &[('0', '9')],
                    "alpha" => &[('a', 'z'), ('A', 'Z')],
                    "alnum" => &[('a', 'z'), ('A', 'Z'), ('0', '9')],
                    "upper" => &[('A', 'Z')],
                    "lower" => &[('a', 'z')],
                    _ => &[(' ', ' '), ('\t', '\t')],
                });
            }
            _ => {
                let to = match rest.as_slice() {
                    [.., to, '-'] if *to != ']' => *to,
                    _ => {
                        ranges.push((c, c));
                        continue;
                    }
                };
                rest.truncate(rest.len() - 2);
                ranges.push((c, to));
            }
        }
    }
    What::Set(ranges, not)
}

/// Follows the pieces from a place on; `then` decides about each place where they may end.
fn follow(way: &[Piece], line: &[char], at: usize, steps: &mut usize, then: &mut dyn FnMut(usize) -> bool) -> bool {
    let Some((piece, rest)) = way.split_first() else { return then(at) };
    again(piece, 0, rest, line, at, steps, then)
}

/// The same after a piece matched so many times: as often as possible first.
fn again(
    piece: &Piece,
    times: usize,
    rest: &[Piece],
    line: &[char],
    at: usize,
    steps: &mut usize,
    then: &mut dyn FnMut(usize) -> bool,
) -> bool {
    if *steps == 0 {
        return false;
    }
    *steps -= 1;
    if times < piece.most {
        let one = match &piece.what {
            What::Begin => at == 0 && follow(rest, line, at, steps, then),
            What::End => at == line.len() && follow(rest, line, at, steps, then),
            What::Edge => edge(line, at) && follow(rest, line, at, steps, then),
            What::Group(ways) => ways.iter().any(|way| {
                let mut left = *steps;
                let found = follow(way, line, at, &mut left.clone(), &mut |to| {
                    // What matched nothing would match it for ever.
                    let goes_on = to > at || times < piece.least;
                    goes_on && again(piece, times + 1, rest, line, to, &mut left, then)
                });
                *steps = left.min(steps.saturating_sub(1));
                found
            }),
            what => line.get(at).is_some_and(|c| holds(what, *c)) && again(piece, times + 1, rest, line, at + 1, steps, then),
        };
        if one {
            return true;
        }
    }
    times >= piece.least && follow(rest, line, at, steps, then)
}

fn holds(what: &What, c: char) -> bool {
    match what {
        What::One(it) => *it == c,
        What::Set(ranges, not) => ranges.iter().any(|(from, to)| (*from..=*to).contains(&c)) != *not,
        _ => true,
    }
}
