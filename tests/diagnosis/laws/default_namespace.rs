//! Default namespace: removing `-n NAME` from every command of a paste about one namespace changes neither the incidents nor the cards.

use porthole_layout::diagram::{DiagramRequest, draw};
use porthole_model::part::PartId;

use super::*;
use crate::support::read;

/// The text without its option for the namespace; `None` unless every command of kubectl has the same one.
fn without_option(text: &str) -> Option<String> {
    let namespace = text.split_once(" -n ")?.1.split_whitespace().next()?;
    let option = format!(" -n {namespace}");
    let commands: Vec<&str> = text.lines().filter(|line| line.starts_with("$ ")).collect();
    let has_option = |line: &&str| format!("{line} ").contains(&format!("{option} ")) && line.starts_with("$ kubectl ");
    // The name of kube-system says what its pods are, and only the option shows that an address with its name is of this namespace.
    let is_needed = namespace == "kube-system" || text.contains(&format!(".{namespace}"));
    (text.starts_with("$ ") && commands.len() > 1 && commands.iter().all(has_option) && !is_needed).then(|| {
        text.split_inclusive('\n').map(|line| if line.starts_with("$ ") { line.replace(&option, "") } else { line.to_owned() }).collect()
    })
}

#[test]
fn outputs_without_a_namespace_share_one() {
    let mut inputs = [faults(), pastes()].concat();
    inputs.retain(|(_, text)| without_option(text).is_some());
    assert!(inputs.len() > 100, "{}", inputs.len());
    let seen = |text: &str| {
        let report = read(text);
        let roots = report.diagnosis.incidents.iter().map(|incident| &report.diagnosis.findings[incident.root]);
        let incidents: Vec<_> = roots.map(|root| format!("{} {} {}", root.rule, root.subject.kind.name(), root.subject.name)).collect();
        let scene = draw(&report, &DiagramRequest::default());
        (incidents, scene.parts.iter().filter(|part| matches!(part.id, PartId::Pod(_))).count())
    };
    check(&inputs, Just(()), |text, ()| {
        let (named, bare) = (seen(text), seen(&without_option(text)?));
        (named != bare).then(|| format!("{named:?} became {bare:?}"))
    });
}
