//! Completes the commands of a finding, in steps and in sentences: fits them to the cluster, and marks those that make changes. Rules
//! write commands as if there were one cluster, set up by kubeadm.

use porthole_base::i18n::{Phrase, Text};
use porthole_base::order::SharedSort;
use porthole_base::text;
use porthole_model::cluster::{Cluster, is_bare_value};
use porthole_model::object_ref::ObjectRef;

use crate::command::shell_quote::quote_name;
use crate::command::{Command, Suggestion};
use crate::result::finding::{Finding, Place, Step};
use crate::result::fix::{Clause, Fix, FixCommand, Piece, Prose};
use crate::wording::{Joint, Wording};

/// Follows a command in a sentence.
pub const CHANGES_MARK: Text = text!(" (makes changes)", "（会做出更改）");

/// The names that need quotes in a shell, longest first. Inside a sentence, only this list distinguishes them from the command's own words.
/// `subjects` are the objects of the findings, which the cluster can lack, such as a missing claim.
pub(crate) fn odd_names<'a>(cluster: &'a Cluster, subjects: impl Iterator<Item = &'a ObjectRef> + Clone) -> Vec<String> {
    let own = subjects.clone().flat_map(|id| [Some(id.name.as_str()), id.namespace.as_deref()]).flatten();
    // Kinds come from the text too, and commands may spell them in lower case.
    let kinds = subjects.chain(cluster.others.keys()).map(|id| id.kind.name()).filter(|it| !is_bare_value(it));
    let mut names: Vec<String> = own.filter(|it| !is_bare_value(it)).map(str::to_owned).chain(cluster.odd_names.iter().cloned()).collect();
    names.extend(kinds.flat_map(|it| [it.to_owned(), it.to_lowercase()]));
    names.order_by(|a, b| b.len().cmp(&a.len()).then_with(|| a.cmp(b)));
    names.dedup();
    names
}

/// Whether a step would need a shell on a control plane that a cloud provider runs.
fn is_managed(place: &Place) -> bool {
    matches!(place, Place::Node(host) if is_managed_host(host))
}

/// Whether a host is the API endpoint of EKS, AKS or GKE.
pub(crate) fn is_managed_host(host: &str) -> bool {
    [".eks.amazonaws.com", ".azmk8s.io", ".gke.goog"].iter().any(|end| host.ends_with(end))
}

/// Completes the commands of one finding.
pub(crate) struct Completer<'a> {
    /// See [`odd_names`].
    names: &'a [String],
    cluster: &'a Cluster,
    namespace: Option<String>,
}

impl<'a> Completer<'a> {
    pub(crate) fn new(cluster: &'a Cluster, names: &'a [String], finding: &Finding) -> Self {
        Self { names, cluster, namespace: finding.subject.namespace.clone() }
    }

    pub(crate) fn steps(&self, suggestions: &[Suggestion]) -> Vec<Step> {
        let mut steps = Vec::new();
        for suggestion in suggestions.iter().filter(|suggestion| !is_managed(&suggestion.place)) {
            steps.extend(suggestion.fitted(self.cluster, self.namespace.as_deref()));
        }
        steps
    }

    pub(crate) fn fix(&self, wording: &Wording) -> Fix {
        let mut fix = Fix::default();
        self.add_clauses(wording, &mut fix.clauses);
        fix
    }

    /// Completes the commands between backticks in a sentence, marks those that make changes, and cuts unsafe ones short.
    pub(crate) fn sentence(&self, sentence: &Phrase) -> Phrase {
        self.prose(sentence).phrase()
    }

    fn add_clauses(&self, wording: &Wording, clauses: &mut Vec<Clause>) {
        match wording {
            Wording::Empty => {}
            Wording::Joined(Joint::Sentences, parts) => parts.iter().for_each(|part| self.add_clauses(part, clauses)),
            Wording::Quoting(text, values) => {
                let names = [values.as_slice(), self.names].concat();
                Completer { names: &names, namespace: self.namespace.clone(), ..*self }.add_clauses(text, clauses);
            }
            Wording::Cause(text) => clauses.push(Clause::Cause(self.prose(&text.phrase()))),
            Wording::Change(commands) => {
                clauses.push(Clause::Change(commands.iter().map(|command| self.command(command.clone())).collect()));
            }
            _ => clauses.push(Clause::Advice(self.prose(&wording.phrase()))),
        }
    }

    fn prose(&self, sentence: &Phrase) -> Prose {
        let read = |code: &str| Piece::Command(self.command(Command::parse(&quote_name(code, self.names))));
        Prose { english: pieces(&sentence.en, &read), chinese: pieces(&sentence.zh, &read) }
    }

    fn command(&self, command: Command) -> FixCommand {
        let command = command.for_node(self.cluster, None).with_events();
        let makes_changes = command.is_mutating();
        let is_safe = command.is_safe_to_suggest();
        let command = if is_safe { command.for_user(self.cluster, self.namespace.as_deref()) } else { command };
        FixCommand { command, makes_changes, is_withdrawn: !is_safe }
    }
}

/// Quotes these values in the commands between backticks in a sentence.
pub(crate) fn quote_in(sentence: &mut Phrase, values: &[String]) {
    if !values.is_empty() {
        let quote = |code: &str| Piece::Words(["`", &quote_name(code, values), "`"].concat());
        *sentence = Prose { english: pieces(&sentence.en, &quote), chinese: pieces(&sentence.zh, &quote) }.phrase();
    }
}

/// The authors of texts write commands between backticks. `read` makes a piece of each.
fn pieces(sentence: &str, read: &dyn Fn(&str) -> Piece) -> Vec<Piece> {
    // An unpaired backtick comes from the user's text.
    if !sentence.matches('`').count().is_multiple_of(2) {
        return vec![Piece::Words(sentence.to_owned())];
    }
    let (mut pieces, mut words) = (Vec::new(), String::new());
    for (at, part) in sentence.split('`').enumerate() {
        if at % 2 == 0 {
            words += part;
        } else if Command::parse(part).is_known() {
            pieces.extend([Piece::Words(std::mem::take(&mut words)), read(part)]);
        } else {
            words += &["`", part, "`"].concat();
        }
    }
    pieces.push(Piece::Words(words));
    pieces
}

#[cfg(test)]
mod tests {
    use porthole_base::i18n::Lang;

    use super::*;
    use crate::result::fix::FixLine;

    fn fix(wording: &Wording) -> Fix {
        let mut cluster = Cluster::default();
        cluster.client.knows_cluster = true;
        Completer { namespace: None, names: &[], cluster: &cluster }.fix(wording)
    }

    fn advice(text: &str) -> Wording {
        Wording::Finished(Phrase::untranslated(text))
    }

    #[test]
    fn commands_in_a_sentence_are_marked() {
        let sentence =
            Phrase { en: "Run `kubectl uncordon a`, see `b`.".to_owned(), zh: "执行 `kubectl uncordon a` 并查看 `b`。".to_owned() };
        let marked = fix(&Wording::Finished(sentence)).phrase();
        assert_eq!(marked.en, "Run `kubectl uncordon a` (makes changes), see `b`.");
        assert_eq!(marked.zh, "执行 `kubectl uncordon a`（会做出更改）并查看 `b`。");
    }

    #[test]
    fn a_command_that_makes_changes_gets_its_own_line() {
        let prose = |text: &str| FixLine::Prose(text.to_owned());
        let uncordon = || FixLine::Command { line: "kubectl uncordon a".to_owned(), makes_changes: true };
        for (wording, expected) in [
            (advice("Set `port`. Run `kubectl uncordon a`. Wait."), vec![prose("Set `port`. Run"), uncordon(), prose("Wait.")]),
            (advice("Wait.").then(&Wording::Change(vec![Command::parse("kubectl uncordon a")])), vec![prose("Wait."), uncordon()]),
            (advice("Try `helm rollback`."), vec![prose("Try `helm rollback` (makes changes).")]),
            (advice("Check `kubectl get pods` first."), vec![prose("Check `kubectl get pods` first.")]),
            (advice("A ` and `kubectl uncordon a`"), vec![prose("A ` and `kubectl uncordon a`")]),
        ] {
            assert_eq!(fix(&wording).short_lines(Lang::En), expected);
        }
    }

    #[test]
    fn the_short_form_lists_three_causes() {
        let causes = ["A.", "B.", "C.", "D."].map(|text| Wording::Cause(Box::new(advice(text))));
        let fix = fix(&causes.iter().fold(Wording::Empty, |all, cause| all.then(cause)).then(&advice("Back up first.")));
        let listed = ["A.", "B.", "C."].map(|text| FixLine::Cause(text.to_owned()));
        let expected: Vec<_> = listed.into_iter().chain([FixLine::Prose("Back up first.".to_owned())]).collect();
        assert_eq!(fix.short_lines(Lang::En), expected);
        assert_eq!(fix.lines(Lang::En), [FixLine::Prose("A. B. C. D. Back up first.".to_owned())]);
    }
}
