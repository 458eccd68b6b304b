//! From the shell syntax of a [`Command`] to its meaning, so that it can be compared with the commands in the input.

use porthole_base::command_line::CommandLine;

use crate::command::Command;
use crate::command::call::{Call, Program, Word};

impl Command {
    /// The meaning of each of its statements, as if the user had typed them.
    pub fn lines(&self) -> Vec<CommandLine> {
        let words = self.outer_words();
        words.chunk_by(|_, next| !next.before.contains(';') && !next.before.contains("&&")).map(line_of).collect()
    }

    /// The statement whose output is read: the first that runs kubectl, or else the first.
    pub fn line(&self) -> CommandLine {
        let mut lines = self.lines();
        let main = lines.iter().position(CommandLine::is_kubectl).unwrap_or_default();
        lines.drain(..).nth(main).unwrap_or_default()
    }

    /// Its first call without a `$(…)`, so that it also matches a command with the result typed in.
    pub(crate) fn first_call_line(&self) -> CommandLine {
        self.first().map_or_default(|call| line_of(&call.words))
    }

    /// Since 1.36, kubectl omits the events when it describes several objects, unless they are requested.
    pub(crate) fn with_events(mut self) -> Self {
        for call in self.calls.iter_mut().filter(|call| call.program() == Program::Kubectl && call.verb() == Some("describe")) {
            if describes_several(call) {
                call.add_option("--show-events");
            }
        }
        self
    }

    /// Its words, where a `$(…)` is one word, as it is in a typed command.
    fn outer_words(&self) -> Vec<Word> {
        let mut outer: Vec<Word> = Vec::new();
        let mut depth = 0_usize;
        let end = Word { before: self.end.clone(), ..Word::default() };
        for mut word in self.calls.iter().flat_map(|call| &call.words).cloned().chain([end]) {
            if let Some((last, at)) = outer.last_mut().zip(word.before.rfind(')')).filter(|_| depth > 0) {
                let closing: String = word.before.drain(..=at).collect();
                depth = depth.saturating_sub(closing.matches(')').count());
                last.append(&closing, &Word::default());
            }
            let opened = word.before.matches("$(").count();
            if let Some(at) = word.before.find("$(").filter(|_| depth == 0) {
                let opening = word.before.split_off(at);
                word.text.insert_str(0, &opening);
                word.spelling.insert_str(0, &opening);
            }
            match outer.last_mut() {
                Some(last) if depth > 0 || word.before.is_empty() => last.append(&word.before, &word),
                _ if word.spelling.is_empty() => {}
                _ => outer.push(word),
            }
            depth += opened;
        }
        outer
    }
}

impl Word {
    fn append(&mut self, between: &str, next: &Self) {
        self.text.extend([between, &next.text]);
        self.spelling.extend([between, &next.spelling]);
    }
}

/// A call up to its first redirection, and the pipes after it.
fn line_of(statement: &[Word]) -> CommandLine {
    let mut stages = statement.chunk_by(|_, next| !next.before.contains('|'));
    let call = stages.next().unwrap_or_default().iter().take_while(|word| !word.before.contains('>'));
    let words: Vec<String> = call.map(|word| word.text.clone()).collect();
    let pipes = stages.take_while(|stage| stage.first().is_some_and(|first| !first.before.contains("||")));
    CommandLine::from_words(&words, pipes.map(spelling).collect())
}

/// As it is written, without the operator before it.
fn spelling(words: &[Word]) -> String {
    words.iter().flat_map(|word| [word.before.as_str(), word.spelling.as_str()]).skip(1).collect()
}

fn describes_several(call: &Call) -> bool {
    let line = CommandLine::from_words(&call.arguments().into_iter().map(str::to_owned).collect::<Vec<_>>(), Vec::new());
    // The program, the verb and the kind come before the names.
    matches!(line.arguments.len(), 3 | 5..) && line.option("show-events").is_none()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_built_command_means_the_same_as_when_it_is_typed() {
        for text in [
            "kubectl get po -A -l 'app in (a, b)' | grep 'a | b' | head -3",
            "crictl logs --tail 20 $(crictl ps -q --name '^etcd$' | head -1) 2>&1 | tail",
            "a $(b $(c) d) e",
            "cp a a-$(date +%s).bak && kubectl get no > out.txt; df -h",
            "systemctl is-active kubelet || true",
            "",
        ] {
            let command = Command::parse(text);
            assert_eq!((command.lines(), command.line()), (CommandLine::parse_all(text), CommandLine::parse(text)), "{text}");
        }
    }
}
