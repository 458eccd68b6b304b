//! Many policies on one label are indexed by their peers. They must block the same calls as a few, which are compared one by one.

use porthole_session::Session;

fn application(name: &str) -> String {
    format!(
        "---\napiVersion: apps/v1\nkind: Deployment\nmetadata: {{name: {name}, namespace: shop}}\nspec:\n  \
        selector: {{matchLabels: {{app: {name}}}}}\n  template:\n    metadata: {{labels: {{app: {name}, tier: backend}}}}\n    spec:\n      \
        containers: [{{name: app, image: 'example.com/app:1', env: [{{name: API_URL, value: 'http://api:80'}}]}}]\n"
    )
}

fn policy(name: &str, rule: &str) -> String {
    format!(
        "---\napiVersion: networking.k8s.io/v1\nkind: NetworkPolicy\nmetadata: {{name: {name}, namespace: shop}}\nspec:\n  \
        podSelector: {{matchLabels: {{tier: backend}}}}\n  ingress: [{rule}]\n"
    )
}

fn is_blocked(rule: &str, other_policies: usize) -> bool {
    let mut text = application("web") + &application("api");
    text +=
        "---\napiVersion: v1\nkind: Service\nmetadata: {name: api, namespace: shop}\nspec: {selector: {app: api}, ports: [{port: 80}]}\n";
    for n in 0..other_policies {
        text += &policy(&format!("allow-{n}"), &format!("{{from: [{{podSelector: {{matchLabels: {{app: batch{n}}}}}}}]}}"));
    }
    let mut session = Session::default();
    session.add("shop.yaml", (text + &policy("last", rule)).into_bytes());
    session.analyze().diagnosis.findings.iter().any(|it| it.rule == "netpol-blocks-call" && it.title.en.contains("80/TCP"))
}

#[test]
fn the_number_of_other_policies_does_not_change_whether_a_call_is_blocked() {
    for (rule, expected) in [
        ("{from: [{podSelector: {matchLabels: {app: web}}}]}", false),
        ("{from: [{podSelector: {matchLabels: {app: web}}}], ports: [{port: 81}]}", true),
        ("{from: [{podSelector: {matchLabels: {app: admin}}}]}", true),
        ("{from: [{podSelector: {matchExpressions: [{key: app, operator: Exists}]}}]}", false),
        ("{from: [{namespaceSelector: {}}]}", false),
        ("{ports: [{port: 80}]}", false),
    ] {
        assert_eq!([is_blocked(rule, 2), is_blocked(rule, 100)], [expected; 2], "{rule}");
    }
}
