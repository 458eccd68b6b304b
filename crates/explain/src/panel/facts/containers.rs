//! The containers of a pod or of a workload's template.

use porthole_base::i18n::{Phrase, Text, thousands};
use porthole_base::pod_status::PodState;
use porthole_base::{phrase, text};
use porthole_model::pod::Container;
use porthole_model::spec::{ContainerPort, Node, Spec};

use crate::inspection::{FactSection, Tone, Value};
use crate::panel::facts::{below, pair, seen};

const IMAGE: Text = text!("Image", "镜像");
const REQUESTS: Text = text!("Requests", "资源请求");
const LIMITS: Text = text!("Limits", "资源限制");
const PORTS: Text = text!("Ports", "端口");

/// Maximum number of ports read from one container.
const MAX_PORTS: usize = 20;

/// A container of a pod, with its state.
pub(crate) fn of_pod(it: &Container) -> FactSection {
    FactSection::new(title(&it.name, it.init))
        .field(text!("State", "状态"), state(it))
        .field(text!("Last exit", "上次退出"), last_exit(it))
        .field(text!("Restarts", "重启次数"), it.restarts.as_ref().map(|it| Value::plain(&thousands(it.value))))
        .field(IMAGE, seen(it.image.as_ref()))
        .field(REQUESTS, below(&it.fields, "resources.requests."))
        .field(LIMITS, below(&it.fields, "resources.limits."))
        .field(PORTS, ports(it))
}

/// The containers that an object declares.
pub(crate) fn of_template(spec: &Spec) -> Vec<FactSection> {
    let Some(pod) = spec.pod_spec() else { return Vec::new() };
    let init = pod.select("initContainers.*").into_iter().map(|it| declared(it, true));
    init.chain(pod.select("containers.*").into_iter().map(|it| declared(it, false))).collect()
}

fn declared(container: &Node, is_init: bool) -> FactSection {
    let resources =
        |path: &str| -> Vec<Value> { container.select(path).into_iter().filter_map(|it| Some(pair(&it.key, it.text()?))).collect() };
    let ports = ContainerPort::of(container).into_iter();
    FactSection::new(title(container.text_at("name").unwrap_or_default(), is_init))
        .field(IMAGE, container.text_at("image").map(Value::plain))
        .field(REQUESTS, resources("resources.requests.*"))
        .field(LIMITS, resources("resources.limits.*"))
        .field(PORTS, ports.filter_map(|it| Some(port(it.number.text()?, it.protocol, it.name.and_then(Node::text)))))
}

fn title(name: &str, is_init: bool) -> Phrase {
    if is_init {
        phrase!("Init container {name}", "Init 容器 {name}", name = name)
    } else {
        phrase!("Container {name}", "容器 {name}", name = name)
    }
}

fn state(it: &Container) -> Option<Value> {
    let state = it.state.as_ref()?.value.as_str();
    let reason = it.reason.as_ref().map_or("", |it| it.value.as_str());
    let value = Value::plain(state).with_note(Phrase::untranslated(reason));
    Some(match (state, reason, it.ready.as_ref().map(|it| it.value)) {
        ("Running", _, Some(true)) | (_, "Completed", _) => value.with_tone(Tone::Good),
        ("Running", _, Some(false)) => value.with_note(text!("not ready", "未就绪")).with_tone(Tone::Warning),
        _ if state == "Running" || reason.is_empty() || PodState::of(reason).is_starting() => value,
        _ => value.with_tone(Tone::Bad),
    })
}

fn last_exit(it: &Container) -> Option<Value> {
    let code = it.exit_code.as_ref()?.value;
    let reason = it.last_reason.as_ref().map_or("", |it| it.value.as_str());
    Some(Value::new(phrase!("code {code}", "退出码 {code}", code = code)).with_note(Phrase::untranslated(reason)))
}

/// A description prints all ports in one line; an API object has a list.
fn ports(it: &Container) -> Vec<Value> {
    let field = |at: usize, key: &str| it.fields.get(&format!("ports.{at}.{key}")).map(|it| it.value.as_str());
    let listed =
        (0..MAX_PORTS).map_while(|at| Some(port(field(at, "containerPort")?, field(at, "protocol").unwrap_or("TCP"), field(at, "name"))));
    seen(it.fields.get("ports")).into_iter().chain(listed).collect()
}

fn port(number: &str, protocol: &str, name: Option<&str>) -> Value {
    Value::plain(&format!("{number}/{protocol}")).with_note(Phrase::untranslated(name.unwrap_or_default()))
}
