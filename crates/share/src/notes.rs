//! The notes of a payload: corrections, dismissals and the selected cluster, as tab-separated lines. Unknown lines are skipped, so that
//! later versions can add more.

use porthole_base::kind::Kind;
use porthole_base::time::Stamp;
use porthole_diagnose::result::dismissal::Dismissal;
use porthole_model::object_ref::ObjectRef;
use porthole_read::parse::correction::{CorrectedFields, Correction};
use porthole_redact::mask_text;
use porthole_session::report::Report;

use crate::excerpt::Moved;

/// The user's choices that are shared with the texts.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Notes {
    /// The version that wrote them.
    pub version: String,
    /// Corrections by the user.
    pub corrections: Vec<Correction>,
    /// Dismissed findings.
    pub dismissals: Vec<Dismissal>,
    /// The index of the shown cluster.
    pub cluster: usize,
}

/// One line of the notes, with the line break before it.
pub(super) fn note_line(words: &[&str]) -> String {
    let words: Vec<String> = words.iter().map(|word| word.replace(['\t', '\r', '\n'], " ")).collect();
    format!("\n{}", words.join("\t"))
}

impl Notes {
    /// The notes for an excerpt of the texts, in which blocks have moved. The reasons for dismissals lose their recognised secrets.
    pub(crate) fn moved(&self, report: &Report, moved: &[Moved]) -> Self {
        let place = |it: &Correction| {
            let source = report.sources.iter().position(|source| source.name == it.source)?;
            let from = (u32::try_from(source).ok()?, it.line);
            let (_, (source, line)) = moved.iter().find(|(at, _)| *at == from)?;
            Some(Correction { source: source.clone(), line: *line, fields: it.fields.clone() })
        };
        // Ignored blocks are not in the excerpt.
        let corrections = self.corrections.iter().filter_map(place).collect();
        let mut dismissals = self.dismissals.clone();
        for dismissal in &mut dismissals {
            dismissal.reason = mask_text(&dismissal.reason).text;
        }
        Self { version: env!("CARGO_PKG_VERSION").to_owned(), corrections, dismissals, cluster: self.cluster }
    }

    /// Serialises the notes.
    pub(crate) fn to_text(&self) -> String {
        let mut out = self.version.clone();
        let mut line = |words: &[&str]| out += &note_line(words);
        if self.cluster > 0 {
            line(&["cluster", &self.cluster.to_string()]);
        }
        for it in &self.dismissals {
            let subject = it.subject.as_ref();
            let namespace = subject.and_then(|it| it.namespace.as_deref()).unwrap_or_default();
            let (kind, name) = subject.map_or(("", ""), |it| (it.kind.plural(), it.name.as_str()));
            line(&["dismiss", &it.rule, &it.reason, kind, namespace, name]);
        }
        for Correction { source, line: at, fields } in &self.corrections {
            let own = |word: &Option<String>| word.clone().unwrap_or_default();
            let stamp = fields.at.map_or_default(|it| it.0.to_string());
            let ignored = if fields.ignored { "ignored" } else { "" };
            line(&[
                "told",
                source,
                &at.to_string(),
                &own(&fields.resource),
                &own(&fields.namespace),
                &stamp,
                &own(&fields.cluster),
                ignored,
            ]);
        }
        out
    }

    /// With each name and each reason rewritten.
    #[must_use]
    pub(super) fn with_values(mut self, rewrite: &mut dyn FnMut(&str) -> String) -> Self {
        let mut values: Vec<&mut String> = Vec::new();
        for Dismissal { reason, subject, .. } in &mut self.dismissals {
            values.push(reason);
            *subject = subject.as_ref().map(|id| id.renamed(rewrite));
        }
        for Correction { source, fields, .. } in &mut self.corrections {
            values.extend(std::iter::once(source).chain(&mut fields.namespace).chain(&mut fields.cluster));
        }
        for value in values {
            *value = rewrite(value);
        }
        self
    }

    /// Parses notes, with the names that the texts have in their payload.
    pub(super) fn read_own(text: &str) -> Self {
        let mut notes = Self::read(text, "");
        for correction in &mut notes.corrections {
            correction.source.remove(0);
        }
        notes
    }

    /// Parses notes. `input` is the name of the input that holds the texts.
    pub fn read(text: &str, input: &str) -> Self {
        let mut lines = text.lines();
        let mut notes = Self { version: lines.next().unwrap_or_default().to_owned(), ..Self::default() };
        for line in lines {
            let words: Vec<&str> = line.split('\t').collect();
            let own = |word: &str| (!word.is_empty()).then(|| word.to_owned());
            match words.as_slice() {
                ["cluster", at, ..] => notes.cluster = at.parse().unwrap_or_default(),
                ["dismiss", rule, reason, kind, namespace, name, ..] => {
                    let subject = (!kind.is_empty()).then(|| ObjectRef {
                        kind: Kind::parse(kind),
                        namespace: own(namespace),
                        name: (*name).to_owned(),
                    });
                    notes.dismissals.push(Dismissal { rule: (*rule).to_owned(), subject, reason: (*reason).to_owned() });
                }
                ["told", source, line, resource, namespace, at, cluster, ignored, ..] => {
                    let fields = CorrectedFields {
                        resource: own(resource),
                        namespace: own(namespace),
                        at: at.parse().ok().map(Stamp),
                        cluster: own(cluster),
                        ignored: !ignored.is_empty(),
                    };
                    notes.corrections.push(Correction {
                        source: format!("{input}/{source}"),
                        line: line.parse().unwrap_or_default(),
                        fields,
                    });
                }
                _ => {}
            }
        }
        notes
    }
}
