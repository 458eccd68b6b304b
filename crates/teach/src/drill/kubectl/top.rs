//! `kubectl top`: the usage of nodes and pods.

use porthole_base::command_line::CommandLine;
use porthole_base::kind::Kind;
use porthole_base::phrase;

use crate::drill::answer::Answer;
use crate::drill::kubectl::offers::Missing;
use crate::drill::kubectl::print::{Row, aligned};
use crate::drill::kubectl::select::of_row;
use crate::drill::kubectl::{Kubectl, Namespaces, sort};
use crate::drill::pasted::{Form, Sighting};

impl Kubectl {
    pub(super) fn top(&self, typed: &CommandLine) -> Answer {
        let Some((what, names)) = typed.operands.split_first() else {
            return Answer::refused(phrase!(
                "Specify a resource: `kubectl top nodes` or `kubectl top pods`.",
                "请指定资源：`kubectl top nodes` 或 `kubectl top pods`。"
            ));
        };
        let kind = Kind::parse(what);
        if !matches!(kind, Kind::Pod | Kind::Node) {
            return Answer::failed(&format!("error: unknown command \"{what}\"\nSee 'kubectl top -h' for help and examples"));
        }
        let by = typed.option("sort-by").unwrap_or_default();
        if !matches!(by, "" | "cpu" | "memory") {
            return Answer::failed("error: --sort-by accepts only cpu or memory");
        }
        let scope = self.scope(typed);
        let here = |it: &&Sighting| {
            it.kind == kind
                && matches!(it.form, Form::Usage(..))
                && (kind == Kind::Node
                    || scope == Namespaces::All
                    || scope == Namespaces::One(self.id(it).namespace.as_deref().unwrap_or_default()))
                && (names.is_empty() || names.contains(&it.name))
                && (of_row(it, "POD").is_some() == typed.has("containers"))
        };
        let mut all: Vec<&Sighting> = self.pasted.sightings.iter().filter(here).collect();
        let Some(Form::Usage(columns, _)) = all.first().map(|it| &it.form) else {
            return Self::with_missing(Answer::default(), &[Missing::Usage(kind)]);
        };
        let everywhere = typed.has("all-namespaces") && kind == Kind::Pod;
        let columns: Vec<&String> = columns.iter().filter(|it| *it != "NAMESPACE").collect();
        sort::by(&mut all, by, &|it, column| of_row(it, column).map(str::to_owned));
        let head = everywhere.then_some("NAMESPACE").into_iter().chain(columns.iter().map(|it| it.as_str())).map(str::to_owned);
        let mut rows = vec![Row { cells: head.collect(), at: None }];
        rows.extend(all.iter().map(|it| {
            let namespace = everywhere.then(|| self.id(it).namespace.unwrap_or_default());
            let cells = columns.iter().map(|column| of_row(it, column).unwrap_or_default().to_owned());
            Row { cells: namespace.into_iter().chain(cells).collect(), at: Some(it.at) }
        }));
        if typed.has("no-headers") {
            rows.remove(0);
        }
        Answer { lines: aligned(&rows), ..Answer::default() }
    }
}
