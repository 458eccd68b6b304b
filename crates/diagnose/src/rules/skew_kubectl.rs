//! kubectl is more than one minor release away from the API server.

use crate::facts::releases::minor;
use crate::families::version_skew::server;
use crate::prelude::*;
use crate::texts::rules_skew_kubectl as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "kubectl version",
    depth: Depth::Cause,
    site: &[Site::Kubectl, Site::ApiServer],
    check: |input| finding(input).into_iter().collect(),
    ..Rule::DEFAULT
};

/// Source: kubernetes.io, "Version Skew Policy".
const SUPPORTED: u32 = 1;

fn finding(cluster: &Cluster) -> Option<Candidate> {
    let client = cluster.client_version.as_ref()?;
    let (version, own) = server(cluster)?;
    if minor(&client.value)?.abs_diff(own) <= SUPPORTED {
        return None;
    }
    Some(
        Candidate::info(say!(title, client = client.value, server = version.value))
            .why(say!(why))
            .fix(say!(fix))
            .run(command!("kubectl version").suggest(say!(shows)))
            .proof(Proof::new(client.span, say!(note_kubectl)).and(version.span, say!(note_api_server))),
    )
}
