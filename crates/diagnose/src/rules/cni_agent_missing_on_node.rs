//! A node has no network agent, and the others do.

use porthole_model::component::Role;

use crate::families::per_node::missing_agents;
use crate::prelude::*;
use crate::texts::rules_cni_agent_missing_on_node as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "kubectl get nodes; kubectl get pods -A -o wide",
    depth: Depth::Cause,
    is_symptom: true,
    site: &[Site::Network],
    tags: &[Tag::Outage],
    absent_part: Some("cni"),
    check,
    ..Rule::DEFAULT
};

fn check(input: &Input<'_>) -> Vec<Candidate> {
    let why = |name: &str| say!(why, name);
    missing_agents(input, Role::Cni, why).into_iter().collect()
}
