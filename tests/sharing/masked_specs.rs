//! Secrets are masked before they enter the specs of the model.

use porthole_session::Session;

#[test]
fn every_value_of_a_named_entry_is_judged_by_the_name() {
    for values in [r#""value": "orchard""#, r#""value": null, "value": "orchard""#] {
        let spec = format!(r#"{{"containers": [{{"name": "app", "env": [{{"name": "DB_PASSWORD", {values}}}]}}]}}"#);
        let mut session = Session::default();
        session.add("pod", format!(r#"{{"apiVersion": "v1", "kind": "Pod", "metadata": {{"name": "till"}}, "spec": {spec}}}"#).into());
        let specs = format!("{:?}", session.analyze().cluster.graph.specs());
        assert!(specs.contains("DB_PASSWORD") && !specs.contains("orchard"), "{specs}");
    }
}
