//! In a large outage, each cause must still find its own effects.

use porthole_session::Session;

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

#[test]
fn each_of_a_hundred_stopped_kubelets_explains_its_own_node() {
    let nodes = || (0..100).map(|n| format!("quay-{n:03}"));
    let mut text = "$ kubectl get nodes\nNAME       STATUS     ROLES    AGE   VERSION\n".to_owned();
    text.extend(nodes().map(|node| format!("{node}   NotReady   <none>   9d    v1.36.1\n")));
    text.extend(nodes().map(|node| {
        format!(
            "root@{node}:~# systemctl status kubelet\n○ kubelet.service - kubelet: The Kubernetes Node Agent\n     \
            Loaded: loaded (/lib/systemd/system/kubelet.service; enabled; preset: enabled)\n     \
            Active: inactive (dead) since Tue 2026-09-08 07:12:03 UTC; 20min ago\n"
        )
    }));
    let mut session = Session::default();
    session.add("nodes.txt", text.into_bytes());
    let diagnosis = session.analyze().diagnosis;
    let roots: Vec<&str> = diagnosis.incidents.iter().map(|incident| diagnosis.findings[incident.root].rule.as_str()).collect();
    assert!(!roots.is_empty() && roots.iter().all(|rule| *rule == "service-stopped"), "{roots:?}");
}
