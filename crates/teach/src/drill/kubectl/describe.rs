//! `kubectl describe`: descriptions as they were pasted, or else rebuilt from the objects.

use porthole_base::command_line::CommandLine;
use porthole_base::kind::Kind;

use crate::drill::answer::{Answer, Line, Outcome};
use crate::drill::kubectl::get::object;
use crate::drill::kubectl::offers::Missing;
use crate::drill::kubectl::tree::rebuilt_note;
use crate::drill::kubectl::{Kubectl, Namespaces};
use crate::drill::pasted::Form;

impl Kubectl {
    pub(super) fn describe(&self, typed: &CommandLine) -> Answer {
        if typed.operands.is_empty() {
            return Answer::failed(
                "error: You must specify the type of resource to describe. Use \"kubectl api-resources\" for a complete list of supported resources.",
            );
        }
        let groups = match self.groups(typed) {
            Ok(groups) => groups,
            Err(message) => return Answer::failed(&message),
        };
        let scope = self.scope(typed);
        let (mut answer, mut missing) = (Answer::default(), Vec::new());
        let mut errors = Vec::new();
        for (kind, names, mut found) in groups {
            // If no object has the exact name, kubectl treats the name as a prefix.
            if let [prefix] = names.as_slice()
                && found.all.is_empty()
            {
                let alike = self.names_with_prefix(&kind, prefix, scope);
                if !alike.is_empty() {
                    found = self.named(&kind, &alike, scope);
                }
            }
            missing.append(&mut found.missing);
            errors.append(&mut found.errors);
            for it in found.all {
                let described = self.sightings(&self.id(it)).find(|it| it.form == Form::Described);
                let is_rebuilt = described.is_none();
                match described.map(|seen| self.shown(seen.at).lines).or_else(|| self.rebuilt_description(it)) {
                    Some(mut lines) => {
                        if is_rebuilt {
                            answer.note = rebuilt_note();
                        }
                        if !answer.lines.is_empty() {
                            answer.lines.resize(answer.lines.len() + 2, Line::default());
                        }
                        answer.lines.append(&mut lines);
                    }
                    None => missing.push(Missing::Form { kind: kind.clone(), name: it.name.clone(), form: "describe".to_owned() }),
                }
            }
        }
        if answer.lines.is_empty() && errors.is_empty() && missing.is_empty() {
            errors.push(match scope {
                Namespaces::One(namespace) => format!("No resources found in {namespace} namespace."),
                Namespaces::All => "No resources found".to_owned(),
            });
        } else if answer.lines.is_empty() && !errors.is_empty() {
            answer.outcome = Outcome::Failed;
        }
        answer.lines.extend(errors.into_iter().map(|text| Line { text, at: None }));
        Self::with_missing(answer, &missing)
    }

    /// The names of the objects of a kind that have the given prefix.
    pub(super) fn names_with_prefix(&self, kind: &Kind, prefix: &str, scope: Namespaces<'_>) -> Vec<String> {
        let here = self.objects.part(&|id| id.kind.cmp(kind)).map(|(id, _)| id);
        let here = here.filter(|id| **id == object(kind, &id.name, scope) && id.name.starts_with(prefix));
        here.map(|id| id.name.clone()).collect()
    }
}
