//! Past the limit on compared pairs, each cause must still find the effects in its own workload.

use porthole::session::Session;

fn failing_application(name: &str) -> String {
    let pod = format!("{name}-64bcc87bdc-2mh4d");
    format!(
        "$ kubectl get deploy -n shop {name} -o yaml\napiVersion: apps/v1\nkind: Deployment\nmetadata: {{name: {name}, namespace: shop}}\n\
        spec:\n  selector: {{matchLabels: {{app: {name}}}}}\n  template:\n    metadata: {{labels: {{app: {name}}}}}\n    spec:\n      \
        containers: [{{name: app, image: 'example.com/app:1'}}]\n\
        $ kubectl get pod -n shop {pod}\nNAME                      READY   STATUS             RESTARTS   AGE\n\
        {pod}   0/1     CrashLoopBackOff   5          9m\n\
        $ kubectl logs -n shop {pod}\nOperationalError: invalid integer value \"tcp://10.96.0.9:5432\" for connection option \"port\"\n"
    )
}

#[test]
fn each_of_hundreds_of_causes_explains_its_own_crash() {
    const COUNT: usize = 400;
    let mut text = "$ kubectl get svc -n shop\nNAME   TYPE        CLUSTER-IP   EXTERNAL-IP   PORT(S)    AGE\n\
        db     ClusterIP   10.96.0.9    <none>        5432/TCP   9d\n"
        .to_owned();
    text.extend((0..COUNT).map(|n| failing_application(&format!("api{n:03}"))));
    let mut session = Session::default();
    session.add("shop.txt", text.into_bytes());
    let diagnosis = session.analyze().diagnosis;
    let pairs =
        diagnosis.incidents.iter().flat_map(|it| &it.effects).map(|it| (&diagnosis.findings[it.cause], &diagnosis.findings[it.finding]));
    let crashes = pairs.filter(|(cause, effect)| cause.rule == "service-link-variable" && effect.rule == "crashloop");
    assert_eq!(crashes.filter(|(cause, effect)| effect.subject.name.starts_with(&cause.subject.name)).count(), COUNT);
}
