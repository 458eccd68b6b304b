//! `kubectl get -o yaml` and `-o json` for objects of which only a description was pasted.
//! The declared fields come from the model. `fields` and `pod` add what a description shows and the model does not keep, such as the status.

mod fields;
mod nodes;
mod pod;

use porthole_base::kind::Kind;
use porthole_base::phrase;
use porthole_base::span::{SourceId, Span};
use porthole_model::object_ref::ObjectRef;
use porthole_model::spec::{self, Content, Node};
use porthole_read::parse::outline::outline;
use porthole_session::Session;

use self::nodes::{entry, list, map, put, text};
use crate::drill::answer::{Answer, Line, Lines};
use crate::drill::kubectl::targets::api_version;
use crate::drill::kubectl::{Kubectl, serialize};
use crate::drill::pasted::{Form, Sighting};

/// The first line of rebuilt YAML.
const COMMENT: &str = "# Rebuilt from kubectl describe: it has only fields that are shown there.";

/// An object needs at least one of these keys to be worth printing.
const BODIES: [&str; 6] = ["spec", "status", "data", "rules", "roleRef", "webhooks"];

impl Kubectl {
    /// The objects in the format `how`, as a `List` if `is_list`; `None` unless every one can be rebuilt.
    pub(super) fn rebuilt(&self, how: &str, all: &[&Sighting], is_list: bool) -> Option<Answer> {
        let described: Vec<(ObjectRef, Lines)> = all.iter().map(|it| self.description(it)).collect::<Option<_>>()?;
        let mut objects: Vec<Node> = described.iter().map(|(id, at)| self.rebuild(id, *at)).collect::<Option<_>>()?;
        let root = if is_list {
            let nowhere = Span::default();
            map("", vec![text("apiVersion", "v1", nowhere), list("items", objects), text("kind", "List", nowhere)])
        } else {
            objects.pop()?
        };
        if how == "json" {
            let note = phrase!(
                "Rebuilt from `kubectl describe`. A field that is missing here may still be set in the cluster.",
                "根据 `kubectl describe` 的输出重建。这里缺少的字段在集群中仍可能已设置。",
            );
            return Some(Answer { lines: serialize::json(&root), note, ..Answer::default() });
        }
        let mut lines = vec![Line { text: COMMENT.to_owned(), at: None }];
        lines.append(&mut serialize::yaml(&root));
        let note = phrase!(
            "A field that is missing here may still be set in the cluster.",
            "此 YAML 根据 describe 的输出重建，这里缺少的字段在集群中仍可能已设置。",
        );
        Some(Answer { lines, note, ..Answer::default() })
    }

    /// The object and the lines of its last description.
    fn description(&self, it: &Sighting) -> Option<(ObjectRef, Lines)> {
        let id = self.id(it);
        let at = self.sightings(&id).find(|seen| seen.form == Form::Described)?.at;
        Some((id, at))
    }

    fn rebuild(&self, id: &ObjectRef, at: Lines) -> Option<Node> {
        let span = |line: u32| Span { source: SourceId(at.text), line, last: line, ..Span::default() };
        let lines: Vec<(&str, Span)> = (at.from..=at.to).map(|line| (self.line(at.text, line), span(line))).collect();
        let described = outline(lines.iter().copied());
        let mut root = if id.kind == Kind::Node { map("", Vec::new()) } else { self.declared(id, at)? };
        if id.kind == Kind::ConfigMap {
            put(&mut root, "", fields::config_data(&lines));
        } else if id.kind != Kind::Node && BODIES.iter().all(|key| root.get(key).is_none()) {
            // A status alone would look like an object with an empty spec.
            return None;
        }
        fields::add(&mut root, &id.kind, &described);
        pod::add(&mut root, &id.kind, &described);
        BODIES.iter().find_map(|key| root.get(key))?;
        let nowhere = Span::default();
        if root.get("apiVersion").is_none() {
            put(&mut root, "", Some(text("apiVersion", &api_version(&id.kind)?, nowhere)));
        }
        if root.get("kind").is_none() {
            put(&mut root, "", Some(text("kind", id.kind.name(), nowhere)));
        }
        put(&mut root, "metadata", Some(text("name", &id.name, nowhere)));
        // Long annotations are not parsed, and an empty map would wrongly suggest that there are none.
        if let Some(annotations) = entry(&mut root, "metadata").and_then(|it| entry(it, "annotations"))
            && annotations.children().iter().all(|it| it.content == Content::Null)
        {
            annotations.content = Content::Null;
        }
        Some(root)
    }

    /// What the description declares. It is analysed on its own, because the model of a cluster keeps one spec for all pods of a
    /// controller, and none for the ReplicaSet or Job of a controller.
    fn declared(&self, id: &ObjectRef, at: Lines) -> Option<Node> {
        let namespace = id.namespace.as_ref().map_or_default(|it| format!(" -n {it}"));
        let mut paste = format!("$ kubectl describe {} {}{namespace}\n", id.kind.plural(), id.name);
        for line in (at.from..=at.to).map(|number| self.line(at.text, number)) {
            match line.split_once("Controlled By:").filter(|_| matches!(id.kind, Kind::ReplicaSet | Kind::Job)) {
                Some((indent, _)) => paste.extend([indent, "Controlled By:  <none>\n"]),
                None => paste.extend([line, "\n"]),
            }
        }
        let mut session = Session::default();
        session.add("description", paste.into_bytes());
        let report = session.analyze();
        let found = report.cluster.graph.specs().iter().find(|it| it.form == spec::Form::Described && !it.is_partial)?;
        let mut root = found.root.clone();
        adopt(&mut root, at);
        Some(root)
    }
}

/// Moves the spans of a description that was analysed on its own back to its lines, and removes values that it does not prove.
fn adopt(node: &mut Node, at: Lines) {
    // The description began on line 2, below its command.
    let line = (at.from + node.span.line).saturating_sub(2);
    node.span = Span { source: SourceId(at.text), line, last: line, ..Span::default() };
    if let Content::Map(children) | Content::List(children) = &mut node.content {
        // kubectl prints `Optional: false` for an unset field too.
        children.retain(|it| it.key != "optional" || it.content != Content::Plain("false".to_owned()));
        for child in children {
            adopt(child, at);
        }
    }
}
