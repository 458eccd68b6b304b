//! Descriptions and the trees that they give.

use porthole_base::kind::Kind;
use porthole_base::span::Span;
use porthole_read::parse::outline::outline;
use porthole_read::parse::record::Described;

use crate::build::specs::described::root;
use crate::spec::{Node, Selector};

fn read(kind: &str, printed: &str) -> Node {
    let lines = printed.lines().zip(1..).map(|(text, line)| (text, Span { line, last: line, ..Span::default() }));
    root(&Kind::parse(kind), &Described { fields: outline(lines), ..Described::default() }).expect("a tree")
}

fn texts<'a>(root: &'a Node, path: &str) -> Vec<&'a str> {
    root.select(path).into_iter().filter_map(Node::text).collect()
}

#[test]
fn a_deployment_has_its_template() {
    let tree = read(
        "Deployment",
        "Name:      web
Selector:  app=web,tier in (front,edge)
Replicas:  2 desired | 2 updated
Pod Template:
  Labels:  app=web
           tier=front
  Containers:
   web:
    Ports:      80/TCP (http), 53/UDP
    Readiness:  http-get http://:http/ready delay=0s
    Environment:
      DB_HOST:  db
      POD_IP:    (v1:status.podIP)
      MODE:     <set to the key 'mode' of config map 'web'>  Optional: true
    Mounts:
      /etc/web.conf from config (ro,path=\"web.conf\")
  Volumes:
   config:
    Type:      ConfigMap (a volume populated by a ConfigMap)
    Name:      web
    Optional:  false",
    );
    assert_eq!(Selector::new(tree.at("spec.selector").unwrap()).to_string(), "app=web,tier in (front,edge)");
    assert_eq!(tree.text_at("spec.replicas"), Some("2"));
    assert_eq!(tree.at("spec.template.metadata.labels.tier").unwrap().span.line, 6);
    let pod = tree.at("spec.template.spec").unwrap();
    assert_eq!(texts(pod, "containers.*.ports.*.containerPort|name"), ["80", "http", "53"]);
    assert_eq!(texts(pod, "containers.*.readinessProbe.httpGet.port|path"), ["http", "/ready"]);
    assert_eq!(texts(pod, "containers.*.env.*.value"), ["db"]);
    assert_eq!(texts(pod, "containers.*.env.*.valueFrom.configMapKeyRef.*"), ["web", "mode", "true"]);
    assert_eq!(texts(pod, "containers.*.volumeMounts.*.subPath"), ["web.conf"]);
    assert_eq!(texts(pod, "volumes.*.configMap.name"), ["web"]);
}

#[test]
fn a_service_has_every_port() {
    let tree = read("Service", "Port:        http  80/TCP\nTargetPort:  web/TCP\nNodePort:    http  30080/TCP\nPort:        dns  53/UDP");
    assert_eq!(texts(&tree, "spec.ports.*.*"), ["http", "80", "TCP", "web", "30080", "dns", "53", "UDP"]);
}

#[test]
fn an_ingress_has_no_placeholder_backend() {
    let tree = read(
        "Ingress",
        "Default backend:  default-http-backend:80 (<error: endpoints \"default-http-backend\" not found>)
Rules:
  Host             Path  Backends
  ----             ----  --------
  tea.example.com
                   /      tea:80 (<error: services \"tea\" not found>)
                   /cup   cup:http (10.0.0.1:8080)",
    );
    assert_eq!(tree.at("spec.defaultBackend"), None);
    assert_eq!(texts(&tree, "spec.rules.*.host"), ["tea.example.com"]);
    assert_eq!(texts(&tree, "spec.rules.*.http.paths.*.backend.service.port.number|name"), ["80", "http"]);
}

#[test]
fn a_policy_has_its_peers() {
    let tree = read(
        "NetworkPolicy",
        "Spec:
  PodSelector:     <none> (Allowing the specific traffic to all pods in this namespace)
  Allowing ingress traffic:
    <none> (Selected pods are isolated for ingress connectivity)
  Allowing egress traffic:
    To Port: 5432/TCP
    To:
      PodSelector: app=db
    ----------
    To Port: 53/UDP
    To: <any> (traffic not restricted by destination)
  Policy Types: Ingress, Egress",
    );
    assert!(tree.at("spec.podSelector").unwrap().children().is_empty());
    assert_eq!(tree.at("spec.ingress"), None);
    assert_eq!(texts(&tree, "spec.egress.*.ports.*.port"), ["5432", "53"]);
    assert_eq!(texts(&tree, "spec.egress.*.to.*.podSelector.matchLabels.app"), ["db"]);
}

#[test]
fn the_items_of_a_custom_resource_are_separated() {
    let tree = read(
        "HTTPRoute",
        "Spec:
  Rules:
    Backend Refs:
      Name:  tea
      Port:  80
      Kind:  Service
      Name:  cup
      Port:  81",
    );
    let backends = tree.select("spec.rules.*.backendRefs.*");
    assert_eq!(backends.iter().map(|it| it.printed_labels()).collect::<Vec<_>>(), ["name=tea,port=80", "kind=Service,name=cup,port=81"]);
}
