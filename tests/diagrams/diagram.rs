//! The architecture diagram fits its viewport and shows the incident, for every test input.

use std::path::Path;

use porthole_base::i18n::Lang;
use porthole_export::picture::poster::Poster;
use porthole_layout::diagram::{DiagramRequest, draw};
use porthole_layout::scene::{Caption, Content, Drawn, Health, Part, Scene};
use porthole_model::part::PartId;
use porthole_session::report::Report;

use super::drawn::invariants::check_diagram;
use super::drawn::many::many;
use crate::support::fixture::{Cases, fixture};
use crate::support::{corpus, read, session};

/// Viewport sizes: a laptop, a large screen, a phone and the board in class mode.
const VIEWPORTS: [(u32, u32); 4] = [(1005, 656), (1500, 968), (390, 650), (612, 448)];

fn request((width, height): (u32, u32)) -> DiagramRequest {
    DiagramRequest { width, height, incident: Some(0), ..DiagramRequest::default() }
}

fn on_a_laptop(report: &Report) -> Scene {
    draw(report, &request(VIEWPORTS[0]))
}

fn real(name: &str) -> Report {
    session(&corpus(&format!("real/{name}"))).analyze()
}

/// A part as `Kind name`, or by its product.
fn name(id: &PartId) -> String {
    match id {
        PartId::Pod(object) => format!("{} {}", object.kind.name(), object.workload().1),
        PartId::Product(product) | PartId::Component { product, .. } => product.clone(),
        other => format!("{other:?}"),
    }
}

fn lines(scene: &Scene, health: Health) -> Vec<String> {
    let mut all: Vec<_> =
        scene.edges.iter().filter(|it| it.health == health).map(|it| format!("{} > {}", name(&it.from), name(&it.to))).collect();
    all.sort();
    all
}

/// The layout errors of a report's diagram, in all viewports.
fn faults(name: &str, report: &Report) -> Vec<String> {
    let root = report.diagnosis.incidents.first().map(|it| &report.diagnosis.findings[it.root]);
    let mut found = Vec::new();
    for viewport in VIEWPORTS {
        let scene = draw(report, &request(viewport));
        let mut here = check_diagram(&scene);
        if !scene.parts.is_empty() && scene.size.h / scene.size.w > viewport.1 as f32 / viewport.0 as f32 + 0.001 {
            here.push(format!("it has the size {:?}", scene.size));
        }
        let is_generic = scene.parts.iter().any(|it| name_of_product(it) == Some("external"));
        let shows = |it: &Part| {
            !matches!((&it.id, &it.content), (PartId::Group { .. }, Content::Chip(_)))
                && root.is_some_and(|root| root.objects().any(|id| it.objects.contains(id)))
        };
        let has_object = root.is_some_and(|it| it.subject != porthole_model::object_ref::ObjectRef::cluster());
        if viewport.1 > 600 && has_object && !is_generic && !scene.parts.iter().any(shows) {
            here.push("the first incident's object is folded or missing".to_owned());
        }
        found.extend(here.into_iter().map(|it| format!("{name} at {viewport:?}: {it}")));
    }
    found
}

fn name_of_product(part: &Part) -> Option<&str> {
    if let PartId::Component { product, .. } = &part.id { Some(product) } else { None }
}

#[test]
fn real_clusters_and_the_gallery_fit_every_viewport() {
    let folders = |path: &str| std::fs::read_dir(path).unwrap().map(|it| it.unwrap().path());
    let mut found = faults("500 nodes", &many(500, 16));
    for folder in folders("tests/corpus/real").filter_map(|it| Some(it.file_name()?.to_str()?.to_owned())).filter(|it| it.as_str() < "25") {
        found.extend(faults(&folder, &real(&folder)));
    }
    for folder in folders("gallery") {
        found.extend(faults(&folder.display().to_string(), &read(std::fs::read(folder.join("outputs.txt")).unwrap())));
    }
    assert_eq!(found, [""; 0]);
}

#[test]
fn the_first_input_of_every_rule_fits_every_viewport() {
    let first = |folder: &Path| {
        let inputs = std::fs::read_dir(folder).ok()?.map(|it| it.unwrap().path());
        inputs.filter(|it| it.file_name().unwrap().to_string_lossy().starts_with("fires-")).min()
    };
    let inputs: Vec<_> = std::fs::read_dir("tests/rules").unwrap().filter_map(|it| first(&it.unwrap().path())).collect();
    assert!(inputs.len() > 200);
    let found: Vec<String> = inputs.iter().flat_map(|it| faults(&it.display().to_string(), &read(fixture(it).0))).collect();
    assert_eq!(found, [""; 0]);
}

#[test]
fn the_lines_of_an_incident_are_drawn() {
    for (cluster, line) in [("04-node-notready", "kubelet > kube-apiserver"), ("06-coredns-loop", "Deployment payments > coredns")] {
        let broken = lines(&on_a_laptop(&real(cluster)), Health::Broken);
        assert!(broken.iter().any(|it| it == line), "{cluster}: {broken:?}");
    }
}

#[test]
fn a_single_error_is_placed_in_a_generic_picture() {
    let text = "Warning  Failed  2m  kubelet  Failed to pull image \"example.com/web:9\": rpc error: code = NotFound desc = failed to pull and unpack \
        image \"example.com/web:9\": not found\n";
    let scene = on_a_laptop(&read(text));
    assert_eq!(lines(&scene, Health::Broken), ["runtime > registry"]);
    assert!(matches!(scene.parts[0].title(), Some(Caption::Words(it)) if it.en.starts_with("Generic diagram")));
}

#[test]
fn moved_pods_are_named_inside_the_node_that_could_take_them() {
    use porthole_model::object_ref::ObjectRef;

    let report = read(Cases::read("tests/simulation/whatif/a-shop.txt").preamble.strip_suffix('\n').unwrap());
    let moves = (0..9).map(|n| (ObjectRef::pod(Some("shop"), format!("app{n}-7b9d5f6c48-kq7vx")), "worker-3".to_owned())).collect();
    let wanted = DiagramRequest { incident: None, objects: vec![ObjectRef::node("worker-1")], moves, ..request(VIEWPORTS[0]) };
    let scene = draw(&report, &wanted);
    assert_eq!(check_diagram(&scene), [""; 0]);
    let node = scene.parts.iter().position(|it| it.id == PartId::Node("worker-3".to_owned())).unwrap();
    let chips: Vec<&Part> = scene.parts.iter().filter(|it| it.parent == Some(node) && it.is_chip() && !it.focusable).collect();
    let (more, named) = chips.split_last().unwrap();
    assert_eq!(named[0].title(), Some(Caption::Name("app0".to_owned())));
    assert!(matches!(more.title(), Some(Caption::Words(it)) if it.en == format!("+{} more", 9 - named.len())));
    assert!(chips.iter().all(|it| it.health == Health::Unknown), "a predicted pod has no state");
}

/// A Deployment with one container, to which `fields` is appended.
fn deployment(name: &str, fields: &str) -> String {
    format!(
        "---
apiVersion: apps/v1
kind: Deployment
metadata: {{name: {name}, namespace: shop}}
spec:
  replicas: 3
  selector: {{matchLabels: {{app: {name}}}}}
  template:
    metadata: {{labels: {{app: {name}}}}}
    spec:
      containers:
      - {{name: {name}, image: 'example/{name}:1', ports: [{{containerPort: 8080}}]{fields}}}
"
    )
}

fn service(name: &str) -> String {
    format!(
        "---
apiVersion: v1
kind: Service
metadata: {{name: {name}, namespace: shop}}
spec: {{selector: {{app: {name}}}, ports: [{{port: 80, targetPort: 8080}}]}}
"
    )
}

fn part<'a>(scene: &'a Scene, wanted: &str) -> &'a Part {
    scene.parts.iter().find(|it| name(&it.id) == wanted).unwrap_or_else(|| panic!("{wanted} is not drawn"))
}

/// The English captions of a part that are words or names.
fn texts(part: &Part) -> Vec<&str> {
    let mut all = Vec::new();
    for caption in part.texts().into_iter().flat_map(|texts| std::iter::once(&texts.name).chain(&texts.details)) {
        match caption {
            Caption::Words(it) => all.push(it.en.as_str()),
            Caption::Name(it) | Caption::Verbatim(it) => all.push(it.as_str()),
            _ => {}
        }
    }
    all
}

#[test]
fn a_single_workload_shows_its_settings_and_all_that_it_refers_to() {
    let needs = ", envFrom: [{configMapRef: {name: settings}}, {secretRef: {name: login}}]";
    let report = read(service("web") + &deployment("web", needs));
    assert_eq!(faults("two manifests", &report), [""; 0]);
    let scene = on_a_laptop(&report);
    for setting in ["×3", "Image: example/web:1", "Ports: 8080", "Selector: app=web", "Ports: 80 → 8080"] {
        assert!(super::application::words(&scene).contains(setting), "{setting}");
    }
    for ghost in ["ConfigMap settings", "Secret login"].map(|it| part(&scene, it)) {
        assert_eq!((ghost.presence, texts(ghost).pop()), (Drawn::NotShown, Some("not shown")));
    }
    assert!(!super::application::words(&draw(&report, &request((1005, 132)))).contains("Image:"), "a short viewport folds the settings");
}

#[test]
fn a_long_image_name_is_wrapped() {
    let image = "registry.eu-central.example.com/platform/storefront/checkout/frontend/web:1";
    let report = read(deployment("web", "").replace("example/web:1", image));
    let file = Poster::new(draw(&report, &request(VIEWPORTS[2])), &report.diagnosis, None, None, None, Lang::En).svg(None);
    let lines: Vec<&str> = file.split(" </text>").filter_map(|before| before.rsplit('>').next()).collect();
    assert!(lines.concat().contains(image) && lines.iter().all(|line| !line.contains(image)), "{lines:?}");
}

#[test]
fn a_pod_that_only_events_name_is_drawn_itself() {
    let report = read(
        "$ kubectl get events -n shop
LAST SEEN   TYPE      REASON                OBJECT      MESSAGE
5m          Normal    Scheduled             pod/web-0   Successfully assigned shop/web-0 to worker-2
1m          Warning   FailedPostStartHook   pod/web-0   PostStartHook failed
",
    );
    assert_eq!(faults("events", &report), [""; 0]);
    let scene = on_a_laptop(&report);
    let drawn = super::application::words(&scene);
    assert!(!drawn.contains("Generic diagram") && drawn.contains("Pod web-0"), "{drawn}");
    assert!(scene.parts.iter().any(|part| part.health >= Health::Look && part.objects.iter().any(|id| id.name == "web-0")));
}

fn pasted(folder: &str, files: &[&str], answer: &str) -> Report {
    let mut inputs = corpus(&format!("real/{folder}"));
    inputs.retain(|(name, _)| files.iter().any(|it| name.ends_with(it)));
    inputs.extend((!answer.is_empty()).then(|| ("answer".to_owned(), answer.as_bytes().to_vec())));
    session(&inputs).analyze()
}

fn says(caption: &Caption, text: &str) -> bool {
    matches!(caption, Caption::Words(it) if it.en == text)
}

#[test]
fn a_stopped_kubelet_is_broken_and_sends_no_heartbeat() {
    let scene = |answer| on_a_laptop(&pasted("04-node-notready", &["pods_A_wide.txt", "nodes_wide.txt"], answer));
    let has_line = |scene: &Scene| scene.edges.iter().any(|it| it.label.as_ref().is_some_and(|it| says(it, "no heartbeat")));
    assert!(!has_line(&scene("")));
    let stopped = scene(
        "root@worker-2:~# systemctl status kubelet
○ kubelet.service - kubelet: The Kubernetes Node Agent
     Loaded: loaded (/lib/systemd/system/kubelet.service; enabled; preset: enabled)
     Active: inactive (dead) since Thu 2026-12-24 10:00:00 UTC; 38min ago
",
    );
    assert!(has_line(&stopped));
    let kubelet = PartId::Component { product: "kubelet".to_owned(), node: "worker-2".to_owned() };
    assert_eq!(stopped.parts.iter().find(|it| it.id == kubelet).map(|it| (it.health, it.presence)), Some((Health::Broken, Drawn::Seen)));
}

#[test]
fn a_cluster_service_counts_its_unreachable_pods() {
    let scene = draw(&pasted("04-node-notready", &["pods_A_wide.txt", "nodes_wide.txt"], ""), &request(VIEWPORTS[1]));
    let proxy = scene.parts.iter().find(|it| it.id == PartId::Product("kube-proxy".to_owned())).expect("its chip");
    assert_eq!(proxy.health, Health::Look);
    assert!(proxy.captions().iter().any(|it| says(it, "5 of 6 ready, 1 unreachable")));
}

#[test]
fn an_indirect_effect_has_a_line_to_its_cause() {
    let log = "$ kubectl logs -n kube-system coredns-6d8d55d55d-dqbxz --previous
[FATAL] plugin/loop: Loop (127.0.0.1:55953 -> :53) detected for zone \".\", see https://coredns.io/plugins/loop#troubleshooting.
";
    let scene = on_a_laptop(&pasted("06-coredns-loop", &["pods_A.txt"], log));
    let line = scene.edges.iter().find(|it| name(&it.from) == "Deployment payments" && name(&it.to) == "coredns").expect("the line");
    assert!(line.label.as_ref().is_some_and(|it| says(it, "lookup likely fails")));
}
