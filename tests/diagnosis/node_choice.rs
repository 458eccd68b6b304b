//! The nodes that the selector and the affinity of a pod allow.

use porthole_model::query::node_choice::NodeChoice;
use porthole_session::Session;

fn matching_nodes(selector: &str, terms: &str) -> String {
    let node = |(name, labels)| {
        format!("apiVersion: v1\nkind: Node\nmetadata:\n  name: {name}\n  uid: u\n  labels: {{{labels}}}\nstatus:\n  phase: Running\n---\n")
    };
    let nodes =
        [("ash", "size: s1, disk: ssd"), ("elm", "size: s19, cores: '8'"), ("oak", "size: s40, disk: ssd"), ("yew", "")].map(node).concat();
    let affinity = format!("{{nodeAffinity: {{requiredDuringSchedulingIgnoredDuringExecution: {{nodeSelectorTerms: [{terms}]}}}}}}");
    let spec = format!("spec:\n  nodeSelector: {{{selector}}}\n  affinity: {affinity}\n");
    let mut session = Session::default();
    let text = format!("{nodes}apiVersion: v1\nkind: Pod\nmetadata:\n  name: saw\n  uid: u\n{spec}status:\n  phase: Pending\n");
    session.add("paste", text.into_bytes());
    let cluster = session.analyze().cluster;
    let choice = NodeChoice::of(cluster.pods.values().next().expect("a pod"));
    choice.nodes(&cluster).map(|node| node.id.name.as_str()).collect::<Vec<_>>().join(" ")
}

#[test]
fn every_term_and_value_counts() {
    let size = |operator: &str, values: &str| format!("{{matchExpressions: [{{key: size, operator: {operator}, values: [{values}]}}]}}");
    let twenty: Vec<String> = (0..20).map(|number| format!("s{number}")).collect();
    for (selector, terms, expected) in [
        ("", String::new(), "ash elm oak"),
        ("disk: ssd", String::new(), "ash oak"),
        ("", "{matchExpressions: [{key: cores, operator: Gt, values: ['4']}]}".to_owned(), "elm"),
        ("", "{matchExpressions: [{key: cores, operator: Lt, values: ['4']}]}".to_owned(), ""),
        ("", size("In", "s1") + ", {matchFields: [{key: metadata.name, operator: In, values: [oak]}]}", "ash oak"),
        ("disk: hdd", String::new(), ""),
        ("", size("In", &twenty.join(", ")), "ash elm"),
        ("disk: ssd", size("In", "s40, s19, s40"), "oak"),
        ("", size("NotIn", &twenty.join(", ")), "oak"),
        ("", twenty.iter().map(|value| size("In", value)).collect::<Vec<_>>().join(", "), "ash elm"),
        ("", [size("In", "s1"), size("NotIn", "s1, s19")].join(", "), "ash oak"),
    ] {
        assert_eq!(matching_nodes(selector, &terms), expected, "{selector} {terms}");
    }
}
