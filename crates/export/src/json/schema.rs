//! The schema of the JSON report.

use std::collections::BTreeMap;

use serde::Serialize;

use crate::counts::NodeCounts;
use crate::json::observations::{RequestsJson, RolloutJson};

/// The report of `porthole diagnose --format json`. Later versions can add fields.
#[derive(Debug, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
pub struct Document<'a> {
    /// The version of this format: 1.
    pub(super) schema: u32,
    /// Why reading stopped before the end of the input, if it did.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub(super) stopped: Vec<&'a str>,
    pub(super) sources: Vec<SourceJson<'a>>,
    /// The cluster with the most objects.
    pub(super) cluster: ClusterJson<'a>,
    /// All clusters, if there are several.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub(super) clusters: Vec<ClusterJson<'a>>,
    pub(super) findings: Vec<FindingJson<'a>>,
    pub(super) incidents: Vec<IncidentJson<'a>>,
    /// What the input does not cover.
    pub(super) not_judged: Vec<GapJson<'a>>,
    /// Differences between outputs of one object.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub(super) changes: Vec<ChangeJson<'a>>,
    /// The kind of answer; see docs/verdicts.md.
    pub(super) verdict: &'static str,
    /// Errors in the text that nothing explains.
    pub(super) unexplained: Vec<UnexplainedJson<'a>>,
    /// The answer in one line, as the page and the terminal give it.
    pub(super) headline: String,
    /// The one next step. If the user must choose the failing application, it has one entry for each namespace.
    pub(super) next: Vec<NextJson>,
    /// Errors in the text that are over.
    pub(super) history: Vec<ResolvedJson<'a>>,
    /// The incidents of earlier outputs that are no longer open.
    pub(super) earlier: Vec<EarlierJson<'a>>,
    /// The access logs in which most of the last requests failed.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub(super) failing_requests: Vec<RequestsJson<'a>>,
    /// The workloads whose pod template has changed within the last day.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub(super) rollouts: Vec<RolloutJson<'a>>,
    /// What the sender of a link, a shared file or a saved page wrote. Porthole has not checked it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub note: Option<String>,
    /// How many findings were dismissed, by `--dismiss` or by the sender of a shared diagnosis. They are not among `findings`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) dismissed: Option<usize>,
}

#[derive(Debug, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
pub(super) struct ResolvedJson<'a> {
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) cluster: Option<usize>,
    pub(super) subject: ObjectJson<'a>,
    pub(super) count: u64,
    /// Its note says why the error is over.
    pub(super) evidence: [EvidenceJson<'a>; 1],
}

#[derive(Debug, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
pub(super) struct SourceJson<'a> {
    pub(super) name: &'a str,
    pub(super) blocks: Vec<BlockJson<'a>>,
    /// Problems with the input as a whole, such as an image file.
    pub(super) issues: Vec<IssueJson<'a>>,
}

#[derive(Debug, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
pub(super) struct BlockJson<'a> {
    pub(super) format: &'a str,
    pub(super) resource: Option<&'a str>,
    pub(super) command: Option<&'a str>,
    pub(super) namespace: Option<&'a str>,
    /// The first and the last line, from 1.
    pub(super) lines: (u32, u32),
    pub(super) rows: u32,
    pub(super) issues: Vec<IssueJson<'a>>,
}

#[derive(Debug, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
pub(super) struct IssueJson<'a> {
    pub(super) line: Option<u32>,
    pub(super) message: &'a str,
}

#[derive(Debug, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
pub(super) struct ClusterJson<'a> {
    /// Its name, if there are several.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) name: Option<String>,
    pub(super) distribution: Option<&'a str>,
    pub(super) version: Option<&'a str>,
    pub(super) cni: Option<&'a str>,
    pub(super) runtime: Option<&'a str>,
    pub(super) nodes: NodeCounts,
    pub(super) pods: PodsJson<'a>,
    pub(super) objects: BTreeMap<&'a str, usize>,
}

#[derive(Debug, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
pub(super) struct PodsJson<'a> {
    pub(super) total: usize,
    pub(super) by_status: BTreeMap<&'a str, usize>,
}

#[derive(Debug, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
pub(super) struct FindingJson<'a> {
    pub(super) id: String,
    /// Its index in `clusters`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) cluster: Option<usize>,
    pub(super) rule: &'a str,
    #[cfg_attr(test, schemars(extend("enum" = ["critical", "warning", "info"])))]
    pub(super) severity: &'static str,
    #[cfg_attr(test, schemars(extend("enum" = ["certain", "likely", "possible"])))]
    pub(super) confidence: &'static str,
    pub(super) subject: ObjectJson<'a>,
    pub(super) title: &'a str,
    pub(super) why: &'a str,
    pub(super) fix: &'a str,
    /// The fix as changes to lines of the input.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub(super) diff: Vec<HunkJson>,
    pub(super) next: Vec<&'a str>,
    /// The same commands with purpose and node (`null` for kubectl).
    pub(super) steps: Vec<StepJson<'a>>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub(super) also: Vec<ObjectJson<'a>>,
    pub(super) evidence: Vec<EvidenceJson<'a>>,
}

#[derive(Debug, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
pub(super) struct HunkJson {
    pub(super) source: String,
    pub(super) line: u32,
    /// The line, with its secrets masked.
    pub(super) before: String,
    /// The lines that replace it; empty if it is removed.
    pub(super) after: Vec<String>,
}

#[derive(Debug, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
pub(super) struct ObjectJson<'a> {
    pub(super) kind: &'a str,
    pub(super) namespace: Option<&'a str>,
    pub(super) name: &'a str,
}

#[derive(Debug, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
pub(super) struct StepJson<'a> {
    pub(super) command: &'a str,
    pub(super) node: Option<&'a str>,
    pub(super) purpose: &'a str,
    /// Whether the command only reads.
    pub(super) safe: bool,
}

#[derive(Debug, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
pub(super) struct EvidenceJson<'a> {
    pub(super) source: String,
    pub(super) line: u32,
    pub(super) text: String,
    pub(super) note: &'a str,
}

#[derive(Debug, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
pub(super) struct IncidentJson<'a> {
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) cluster: Option<usize>,
    /// The id of the finding that is the cause.
    pub(super) root: String,
    /// The ids of the findings that follow from it.
    pub(super) symptoms: Vec<String>,
    #[cfg_attr(test, schemars(extend("enum" = ["critical", "warning", "info"])))]
    pub(super) severity: &'static str,
    #[cfg_attr(test, schemars(extend("enum" = ["certain", "likely", "possible"])))]
    pub(super) confidence: &'static str,
    pub(super) headline: &'a str,
    /// The impact.
    pub(super) hit: Vec<&'a str>,
    pub(super) still_works: Vec<&'a str>,
    pub(super) at_risk: Vec<&'a str>,
    pub(super) alternatives: Vec<&'a str>,
    /// The commands that would show its repair.
    pub(super) check: Vec<&'a str>,
}

#[derive(Debug, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
pub(super) struct EarlierJson<'a> {
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) cluster: Option<usize>,
    #[cfg_attr(test, schemars(extend("enum" = ["resolved", "unconfirmed", "gone"])))]
    pub(super) state: &'static str,
    /// The rule of its cause.
    pub(super) rule: &'a str,
    pub(super) subject: ObjectJson<'a>,
    pub(super) headline: &'a str,
    /// The newer lines, then those of the cause.
    pub(super) evidence: Vec<EvidenceJson<'a>>,
    /// The commands whose output is still missing.
    pub(super) check: Vec<&'a str>,
}

#[derive(Debug, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
pub(super) struct GapJson<'a> {
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) cluster: Option<usize>,
    pub(super) what: &'a str,
    pub(super) command: &'a str,
}

#[derive(Debug, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
pub(super) struct UnexplainedJson<'a> {
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) cluster: Option<usize>,
    pub(super) subject: ObjectJson<'a>,
    pub(super) count: u64,
    pub(super) next: Vec<&'a str>,
    pub(super) evidence: [EvidenceJson<'a>; 1],
}

#[derive(Debug, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
pub(super) struct ChangeJson<'a> {
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) cluster: Option<usize>,
    pub(super) object: ObjectJson<'a>,
    pub(super) field: &'a str,
    pub(super) from: ValueJson<'a>,
    pub(super) to: ValueJson<'a>,
}

#[derive(Debug, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
pub(super) struct ValueJson<'a> {
    pub(super) value: &'a str,
    pub(super) source: String,
    pub(super) line: u32,
    pub(super) text: String,
}

#[derive(Debug, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
pub(super) struct NextJson {
    pub(super) command: String,
    pub(super) purpose: String,
    /// The namespace, if the user must choose one.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) choice: Option<String>,
    /// The node on which to run it, if it needs a shell there.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) node: Option<String>,
    /// Whether the command only reads.
    pub(super) safe: bool,
}

#[cfg(test)]
mod tests {
    use schemars::generate::SchemaSettings;

    use super::Document;

    /// After changing the types, copy the schema that this test prints into `report.schema.json`.
    #[test]
    fn the_published_schema_matches_the_types() {
        let mut schema = SchemaSettings::draft2020_12().for_serialize().into_generator().into_root_schema_for::<Document<'_>>();
        schema.insert("title".to_owned(), "Porthole report".into());
        let generated = serde_json::to_string_pretty(&schema).unwrap() + "\n";
        assert!(include_str!("report.schema.json") == generated, "{generated}");
    }
}
