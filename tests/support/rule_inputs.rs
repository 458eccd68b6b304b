//! The inputs in `tests/rules/` with their diagnoses. They are analysed once, for all tests that only read the result.

use std::path::{Path, PathBuf};
use std::sync::LazyLock;

use porthole_diagnose::result::diagnosis::Diagnosis;

use super::fixture::Case;

pub struct RuleInput {
    pub path: PathBuf,
    /// The paste, without its expectations.
    pub text: String,
    /// The diagnosis that is shown first.
    pub diagnosis: Diagnosis,
    /// The diagnosis of each cluster in the paste.
    pub diagnoses: Vec<Diagnosis>,
}

impl RuleInput {
    /// Whether the input shows the fault of its rule.
    pub fn fires(&self) -> bool {
        self.path.file_name().unwrap().to_string_lossy().starts_with("fires-")
    }
}

/// Every input of every rule, sorted by path.
pub fn rule_inputs() -> &'static [RuleInput] {
    static INPUTS: LazyLock<Vec<RuleInput>> = LazyLock::new(|| {
        let entries = |folder: &Path| std::fs::read_dir(folder).unwrap().map(|it| it.unwrap().path());
        let mut paths: Vec<PathBuf> = entries(Path::new("tests/rules")).flat_map(|folder| entries(&folder)).collect();
        paths.sort();
        let analyse = |path| {
            let text = Case::read(&path).input;
            let report = super::read(&text);
            let diagnoses = report.clusters().into_iter().map(|(_, diagnosis)| diagnosis.clone()).collect();
            RuleInput { path, text, diagnosis: report.diagnosis, diagnoses }
        };
        super::parallel::map(paths, analyse)
    });
    &INPUTS
}
