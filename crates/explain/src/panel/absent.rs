//! Explains an object that the text names without showing it: missing, or just not pasted.

use porthole_base::{phrase, text};
use porthole_model::cluster::Cluster;
use porthole_model::graph::Break;
use porthole_model::health::Health;
use porthole_model::object_ref::ObjectRef;

use crate::incident::dependencies::missing;
use crate::incident::start::sources;
use crate::inspection::{Tone, Value};
use crate::panel::draft::Draft;
use crate::panel::unknown;

const MAX_PODS: usize = 100;

/// Sets the heading and the first sentence. The findings about the object must have been added.
pub(crate) fn absent(draft: &mut Draft<'_>, id: &ObjectRef) {
    let cluster = draft.cluster();
    draft.inspection().is_down = true;
    let references: Vec<_> = cluster.graph.references().iter().filter(|it| it.wanted == *id).collect();
    let is_reported = is_reported_missing(cluster, id);
    if references.is_empty() && !is_reported && !draft.has_findings() {
        return unknown(draft, &id.name);
    }
    draft.title_of_object(id);
    if id.is_outside_host() {
        draft.inspection().is_down = false;
        return draft.add_sentence(text!(
            "This host is outside the cluster, so the text does not show its state.",
            "这台主机在集群之外，文本中没有它的状态。"
        ));
    }
    let why = references.iter().find_map(|it| it.broken());
    let (kind, name) = (id.kind.name(), id.name.as_str());
    let sentence = match why {
        Some(Break::NearMiss(other)) => phrase!(
            "{kind} `{name}` was not found in the text, but `{other}` was.",
            "文本中没有 {kind} `{name}`，但有 `{other}`。",
            kind = kind,
            name = name,
            other = other.name
        ),
        Some(Break::OtherNamespace(other)) => phrase!(
            "The reference uses the wrong namespace: the text contains `{other}`.",
            "查找它的命名空间不对：文本中有 `{other}`。",
            other = ObjectRef::path(other.namespace.as_deref(), &other.name)
        ),
        _ if matches!(why, Some(Break::Missing(_))) || cluster.health(id) == Health::Gone => {
            phrase!("The pasted list is complete and does not include this object.", "粘贴的列表是完整的，其中没有它。")
        }
        _ if is_reported => {
            phrase!("The kubelet or the scheduler reports that this object does not exist.", "kubelet 或调度器报告该对象不存在。")
        }
        _ if draft.has_findings() => return,
        _ => {
            draft.inspection().status = Some(Value::new(text!("not pasted", "未粘贴")));
            return draft.add_sentence(text!(
                "This object is referenced but was not pasted, so its settings are unknown.",
                "文本只是引用了它，因此无法得知它的配置。"
            ));
        }
    };
    draft.inspection().status = Some(Value::new(text!("missing", "缺失")).with_tone(Tone::Bad));
    draft.add_sentence(sentence);
}

fn is_reported_missing(cluster: &Cluster, id: &ObjectRef) -> bool {
    let names_it = |text: &str| missing(text).is_some_and(|(kind, name, key)| kind == id.kind && name == id.name && key.is_none());
    let waiting = cluster.pods_in(id.namespace.as_deref()).filter(|pod| pod.is_well() != Some(true)).take(MAX_PODS);
    waiting.flat_map(|pod| sources(cluster, &pod.id).1).any(|statement| names_it(statement.text))
        || cluster
            .events
            .iter()
            .any(|event| event.object.as_ref().is_some_and(|of| of.namespace == id.namespace) && names_it(&event.message))
}
