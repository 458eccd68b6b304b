//! The warning that the API server sends with Endpoints since Kubernetes 1.33.

use porthole_base::command_line::CommandLine;
use porthole_base::kind::Kind;

use crate::drill::answer::{Answer, Line, Outcome};
use crate::drill::kubectl::Kubectl;
use crate::drill::kubectl::targets::targets;

const ENDPOINTS: &str = "Warning: v1 Endpoints is deprecated in v1.33+; use discovery.k8s.io/v1 EndpointSlice";

/// Removes the warning from a pasted output. It goes to standard error, so no pipe sees it.
pub(super) fn without_warning(mut answer: Answer) -> Answer {
    answer.lines.retain(|it| it.text != ENDPOINTS);
    answer
}

impl Kubectl {
    /// Puts the warning above an answer about Endpoints, if this cluster sends it.
    pub(super) fn with_warning(&self, typed: &CommandLine, mut answer: Answer) -> Answer {
        let reads_endpoints = matches!(typed.verb.as_str(), "get" | "describe")
            && targets(&typed.operands).is_ok_and(|all| all.iter().any(|it| it.kind == Kind::Endpoints));
        if reads_endpoints && answer.outcome == Outcome::Shown && answer.lines.iter().all(|it| it.text != ENDPOINTS) && self.warns() {
            answer.lines.insert(0, Line { text: ENDPOINTS.to_owned(), at: None });
        }
        answer
    }

    fn warns(&self) -> bool {
        let minor = self.cluster().version.as_ref().and_then(|it| it.value.split('.').nth(1)?.parse::<u32>().ok());
        minor.is_some_and(|it| it >= 33) || self.pasted.texts.iter().flatten().any(|it| it == ENDPOINTS)
    }
}
