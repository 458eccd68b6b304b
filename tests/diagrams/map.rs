//! What the application map shows, and how it is laid out. `map_rules.rs` has the rules that hold for every input.

use porthole::Lang;
use porthole_diagnose::result::diagnosis::Diagnosis;
use porthole_explain::panel::explain;
use porthole_export::captions::{caption_text, title_text};
use porthole_export::picture::poster::Poster;
use porthole_layout::diagram::{DiagramRequest, draw};
use porthole_layout::geometry::Point;
use porthole_layout::scene::face::Symbol;
use porthole_layout::scene::{Caption, Content, Drawn, Health, Part, Scene};
use porthole_model::part::PartId;
use porthole_session::report::Report;
use porthole_teach::examples::PREVIEW;

use super::drawn::invariants::check_diagram;
use crate::support::{corpus, read, session};

/// Each application with those that it calls.
const SHOP: [(&str, &str); 11] = [
    ("front", "stock basket order rates parcels banners hints"),
    ("order", "stock basket rates parcels cards letters"),
    ("hints", "stock"),
    ("basket", "redis"),
    ("stock", ""),
    ("rates", ""),
    ("parcels", ""),
    ("banners", ""),
    ("cards", ""),
    ("letters", ""),
    ("redis", ""),
];

const INGRESS: &str = "apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: shop, namespace: shop}
spec:
  rules:
  - host: shop.example.com
    http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: front, port: {number: 80}}}}]}
";

/// A Deployment and its Service. The Service of `basket` has a wrong selector.
fn application(name: &str, calls: &str) -> String {
    let variables: Vec<String> =
        calls.split_whitespace().enumerate().map(|(n, it)| format!("{{name: S{n}_ADDR, value: '{it}:80'}}")).collect();
    let (selected, variables) = (if name == "basket" { "basket-svc" } else { name }, variables.join(", "));
    format!(
        "---
apiVersion: v1
kind: Service
metadata: {{name: {name}, namespace: shop}}
spec: {{selector: {{app: {selected}}}, ports: [{{port: 80}}]}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {{name: {name}, namespace: shop}}
spec:
  selector: {{matchLabels: {{app: {name}}}}}
  template:
    metadata: {{labels: {{app: {name}}}}}
    spec:
      containers:
      - {{name: main, image: 'example/{name}:1', env: [{variables}], envFrom: [{{configMapRef: {{name: {name}-settings}}}}]}}
"
    )
}

fn shop() -> String {
    INGRESS.to_owned() + &SHOP.map(|(name, calls)| application(name, calls)).concat()
}

fn laptop() -> DiagramRequest {
    DiagramRequest { width: 1005, height: 656, incident: Some(0), ..DiagramRequest::default() }
}

fn title(part: &Part) -> String {
    title_text(part, Lang::En)
}

fn cards(scene: &Scene) -> Vec<&Part> {
    scene.parts.iter().filter(|it| it.is_card()).collect()
}

fn card<'a>(scene: &'a Scene, name: &str) -> &'a Part {
    cards(scene).into_iter().find(|it| title(it) == name).unwrap_or_else(|| panic!("{name} is not drawn"))
}

fn symbol(part: &Part) -> Option<Symbol> {
    part.face().map(|face| face.symbol)
}

/// The arrows with a health, as `from > to`.
fn arrows(scene: &Scene, health: Health) -> Vec<String> {
    let name = |id: &PartId| title(scene.parts.iter().find(|it| it.id == *id).unwrap());
    let of_map = scene.edges.iter().filter(|it| it.health == health && cards(scene).iter().any(|card| card.id == it.to));
    let mut all: Vec<String> = of_map.map(|it| format!("{} > {}", name(&it.from), name(&it.to))).collect();
    all.sort();
    all
}

fn crossings(scene: &Scene) -> usize {
    let side = |a: Point, b: Point, c: Point| (b.x - a.x) * (c.y - a.y) - (b.y - a.y) * (c.x - a.x);
    let parts = |s: &[Point], t: &[Point]| side(s[0], s[1], t[0]) * side(s[0], s[1], t[1]) < 0.0;
    let stretches: Vec<&[Point]> = scene.edges.iter().flat_map(|it| it.points.windows(2)).collect();
    stretches.iter().enumerate().map(|(at, s)| stretches[..at].iter().filter(|t| parts(s, t) && parts(t, s)).count()).sum()
}

#[test]
fn a_shop_is_whole_on_a_laptop_with_few_crossings() {
    let scene = draw(&read(shop()), &laptop());
    assert_eq!(check_diagram(&scene), [""; 0]);
    assert!(scene.size.w <= 1005.0 && scene.size.h / scene.size.w <= 656.5 / 1005.0, "{:?}", scene.size);
    assert_eq!((cards(&scene).len(), scene.edges.len()), (12, 16));
    assert!(crossings(&scene) <= 3, "{}", crossings(&scene));
    assert!(scene.edges.iter().all(|it| it.points[0].x < it.points[it.points.len() - 1].x), "every call runs to the right");
    assert_eq!(arrows(&scene, Health::Broken), ["front > basket", "order > basket"]);
    assert_eq!(arrows(&scene, Health::Look), ["front > order", "shop.example.com > front"]);
    let looks = ["basket", "front", "stock"].map(|it| card(&scene, it).health);
    assert_eq!(looks, [Health::Look, Health::Look, Health::Unknown], "the verdict is a warning");
    assert_eq!(["redis", "shop.example.com"].map(|it| symbol(card(&scene, it))), [Some(Symbol::Database), Some(Symbol::Entry)]);
    let callout = scene.parts.iter().find(|it| matches!(it.content, Content::Callout(_))).unwrap();
    assert_eq!(
        callout.captions().iter().map(|it| caption_text(it, Lang::En)).collect::<Vec<_>>(),
        ["Selector", "app=basket-svc", "Labels", "app=basket"]
    );
}

#[test]
fn an_arrow_leads_to_the_line_that_declares_it() {
    let (text, report) = (shop(), read(shop()));
    let scene = draw(&report, &laptop());
    let edge = scene.edges.iter().find(|it| it.to == card(&scene, "redis").id).unwrap();
    let Some(Caption::Reference { proof: Some(proof), .. }) = &edge.purpose else { panic!("{edge:?}") };
    let lines: Vec<&str> = explain(&report, proof).evidence.iter().map(|it| text.lines().nth(it.span.line as usize - 1).unwrap()).collect();
    assert!(matches!(lines.as_slice(), [only] if only.contains("redis:80")), "{lines:?}");
}

#[test]
fn the_columns_stay_when_an_arrow_appears() {
    for status in ["1/1     Running         ", "0/1     ImagePullBackOff"] {
        let scene = draw(
            &read(format!(
                "$ kubectl get pods -n quay
NAME                        READY   STATUS             RESTARTS   AGE
berths-7d9c6b8f54-k2x8p     {status}   0          2d
frontend-5b9c8b4c8f-x7k2p   1/1     Running            0          2d
mongodb-0                   1/1     Running            0          2d
"
            )),
            &laptop(),
        );
        let lefts = ["frontend", "berths", "mongodb"].map(|name| card(&scene, name).rect.x);
        assert!(lefts.is_sorted_by(|one, next| one < next), "{status}: {lefts:?}");
        assert_eq!(card(&scene, "mongodb").rect.h < 30.0, status.starts_with('0'), "only beside a fault is it a row");
    }
}

#[test]
fn namespaces_that_call_each_other_are_one_application() {
    let stock = application("stock", "").replace("namespace: shop", "namespace: depot");
    let pods = "$ kubectl get pods -A
NAMESPACE   NAME                     READY   STATUS    RESTARTS   AGE
shop        front-6d5f7c9b8d-m7vtz   1/1     Running   0          4d
depot       stock-6d5f7c9b8d-x2k4q   1/1     Running   0          4d
other       mill-6d5f7c9b8d-q8w2n    1/1     Running   0          4d
$ kubectl get deployments,services -A -o yaml
";
    let scene = draw(&read([pods, &application("front", "stock.depot"), &stock].concat()), &laptop());
    assert_eq!(check_diagram(&scene), [""; 0]);
    assert_eq!(arrows(&scene, Health::Ok), ["front > stock"]);
    let frames = ["front", "stock"].map(|name| title(&scene.parts[card(&scene, name).parent.unwrap()]));
    assert_eq!(frames, ["Namespaces depot, shop"; 2]);
    assert!(super::application::words(&scene).contains("stock; in depot"));
}

#[test]
fn configuration_appears_when_a_card_is_opened() {
    let report = read(shop());
    let opened = vec![PartId::Group { by: "card".to_owned(), name: "Deployment:shop/hints".to_owned() }];
    let scene = draw(&report, &DiagramRequest { opened, ..laptop() });
    assert_eq!(check_diagram(&scene), [""; 0]);
    assert!(super::application::words(&scene).contains("Image: example/hints:1"));
    assert!(arrows(&scene, Health::Unknown).contains(&"Pod template > hints-settings".to_owned()));
}

#[test]
fn a_call_to_an_absent_service_is_not_red_and_a_host_outside_has_its_own_card() {
    let scene =
        draw(&read(application("web", "extras pay.example.net") + &application("stock", "")), &DiagramRequest { height: 0, ..laptop() });
    assert_eq!((card(&scene, "extras").presence, card(&scene, "extras").health), (Drawn::NotShown, Health::Unknown));
    assert_eq!(symbol(card(&scene, "pay.example.net")), Some(Symbol::Outside));
    assert_eq!(arrows(&scene, Health::Broken), [""; 0]);
}

/// Twelve workloads that crash, with logs that name their database.
fn victims() -> Report {
    let pods: Vec<String> = ('a'..='l').map(|it| format!("app-{it}-6d5f7c9b8d-x2k4q")).collect();
    let rows: String = pods.iter().map(|it| format!("{it}   0/1     CrashLoopBackOff   9 (50s ago)   40m\n")).collect();
    let log = "2026-03-02 10:14:01 INFO  connecting to jdbc:mysql://mysql:3306/app\n2026-03-02 10:14:07 ERROR Application run failed\n\
        Caused by: java.sql.SQLNonTransientConnectionException: Too many connections\n";
    let logs: String = pods.iter().map(|it| format!("$ kubectl logs -n rail {it} --previous\n{log}")).collect();
    read(format!(
        "$ kubectl get pods -n rail
NAME                     READY   STATUS             RESTARTS      AGE
{rows}mysql-0                  1/1     Running            0             30d
$ kubectl get svc -n rail
NAME    TYPE        CLUSTER-IP    EXTERNAL-IP   PORT(S)    AGE
mysql   ClusterIP   10.96.10.40   <none>        3306/TCP   30d
{logs}"
    ))
}

#[test]
fn many_victims_are_one_group_that_points_at_their_database() {
    let report = victims();
    let scene = draw(&report, &laptop());
    assert_eq!(cards(&scene).len(), 2);
    assert_eq!(arrows(&scene, Health::Ok), ["12 workloads > mysql"]);
    let opened = draw(&report, &DiagramRequest { opened: vec![card(&scene, "12 workloads").id.clone()], ..laptop() });
    assert_eq!((cards(&opened).len(), arrows(&opened, Health::Ok).len()), (13, 12));
}

#[test]
fn a_namespace_that_does_not_fit_shows_the_incident_and_counts_the_rest() {
    let others: String = (0..60).map(|n| application(&format!("service{n}"), &format!("stock service{}", n / 2))).collect();
    let report = read(shop() + &others);
    let scene = draw(&report, &laptop());
    assert_eq!(check_diagram(&scene), [""; 0]);
    assert!(scene.size.h / scene.size.w <= 656.5 / 1005.0, "{:?}", scene.size);
    for name in ["basket", "front", "order", "redis", "shop.example.com"] {
        card(&scene, name);
    }
    let more = scene.parts.iter().find(|it| matches!(&it.id, PartId::Group { by, .. } if by == "workloads")).unwrap();
    assert_eq!(title(more), format!("{} more", 72 - cards(&scene).len()));
    let opened = draw(&report, &DiagramRequest { opened: vec![more.id.clone()], ..laptop() });
    assert_eq!((cards(&opened).len(), check_diagram(&opened)), (72, Vec::new()));
}

#[test]
fn a_group_of_victims_counts_its_namespaces() {
    let pod = |at: usize| format!("team-{}   app{at}-6d5f7c9b8d-m7vtz   1/1     Running   0          4d    10.0.0.{at}   lost\n", at % 3);
    let report = read(format!(
        "$ kubectl get nodes
NAME   STATUS     ROLES    AGE   VERSION
lost   NotReady   <none>   90d   v1.34.1
well   Ready      <none>   90d   v1.34.1
$ kubectl get pods -A -o wide
NAMESPACE   NAME                 READY   STATUS    RESTARTS   AGE   IP         NODE
{}",
        (1..10).map(pod).collect::<String>()
    ));
    let opened = draw(&report, &DiagramRequest { namespace: Some("team-1".to_owned()), ..laptop() });
    assert_eq!(cards(&opened).into_iter().map(title).collect::<Vec<_>>(), ["app1", "app4", "app7"]);
    let all_applications = PartId::Group { by: "applications".to_owned(), name: String::new() };
    let scene = draw(&report, &DiagramRequest { parts: vec![all_applications], ..laptop() });
    assert_eq!(caption_text(&card(&scene, "9 workloads").details()[1], Lang::En), "in 3 namespaces");
}

#[test]
fn a_storage_class_a_quota_and_a_webhook_are_parts() {
    let refused = "FailedCreate         replicaset/etl-559bd945f9       Error creating:";
    for (event, expected) in [
        (
            r#"ProvisioningFailed   persistentvolumeclaim/results   storageclass.storage.k8s.io "gold" not found"#.to_owned(),
            &["results > gold"][..],
        ),
        (
            format!(
                r#"{refused} pods "etl-559bd945f9-x2k4q" is forbidden: exceeded quota: team, requested: pods=1, used: pods=4, limited: pods=4"#
            ),
            &["etl > team"],
        ),
        (
            format!(
                r#"{refused} Internal error occurred: failed calling webhook "check.example.com": failed to call webhook: Post "https://guard.policy.svc:443/v": dial tcp 10.97.2.8:443: connect: connection refused"#
            ),
            &["API server > check.example.com", "check.example.com > guard", "etl > check.example.com"],
        ),
    ] {
        let report = read(format!(
            "$ kubectl get pods -n batch
NAME                   READY   STATUS    RESTARTS   AGE
web-6d5f7c9b8d-m7vtz   1/1     Running   0          4d
$ kubectl get events -n batch
LAST SEEN   TYPE      REASON               OBJECT                          MESSAGE
5s          Warning   {event}
"
        ));
        assert_eq!(arrows(&draw(&report, &laptop()), Health::Broken), expected, "{event}");
    }
}

#[test]
fn a_healthy_cluster_opens_on_its_applications_and_a_namespace_fills_the_diagram() {
    let report = session(&corpus("real/01-healthy-kubeadm-calico")).analyze();
    let scene = draw(&report, &laptop());
    assert_eq!(["cart-api", "Grafana"].map(|it| card(&scene, it).health), [Health::Ok; 2]);
    let system = draw(&report, &DiagramRequest { namespace: Some("kube-system".to_owned()), ..laptop() });
    assert_eq!(system.parts.iter().filter(|it| it.is_band()).count(), 1);
    assert_eq!(card(&system, "coredns").cells.as_ref().map(|it| it.of.len()), Some(2));
}

#[test]
fn the_control_plane_of_openshift_is_recognised() {
    let report = read(
        "$ kubectl get nodes
NAME       STATUS   ROLES                  AGE   VERSION
master-0   Ready    control-plane,master   9d    v1.31.6
$ kubectl get pods -A
NAMESPACE                           NAME                                READY   STATUS    RESTARTS   AGE
openshift-etcd                      etcd-master-0                       4/4     Running   0          9d
openshift-kube-apiserver            kube-apiserver-master-0             5/5     Running   0          9d
openshift-kube-controller-manager   kube-controller-manager-master-0    4/4     Running   0          9d
openshift-kube-scheduler            openshift-kube-scheduler-master-0   3/3     Running   0          9d
",
    );
    let node = &report.cluster.topology.control_plane[0];
    assert!([&node.api_server, &node.etcd, &node.controller_manager, &node.scheduler].iter().all(|it| it.pod().is_some()), "{node:?}");
}

#[test]
fn the_example_of_the_start_page_is_whole_and_needs_no_browser() {
    let scene = draw(&read(PREVIEW.1), &DiagramRequest { width: 560, height: 480, namespace: Some("books".to_owned()), ..laptop() });
    assert_eq!((cards(&scene).len(), scene.edges.len()), (7, 7));
    let file = Poster::new(scene, &Diagnosis::default(), None, None, None, Lang::En).svg(None);
    assert!(file.starts_with("<svg xmlns=") && file.contains(">books.example </text>") && !file.contains("var("), "{file}");
    let style = file.split_once("<style>").unwrap().1.split_once("</style>").unwrap().0;
    assert_eq!(style.matches('(').count(), style.matches(')').count(), "an open bracket would swallow the later rules");
    assert!(style.is_ascii() && style.contains("} .dg-sheet { fill: #"), "{style}");
}
