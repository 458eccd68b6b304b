//! What the rules about declared objects share: wording, commands, and the symptoms that a fault in a spec explains.

use porthole_model::identity::whole_of;
use porthole_model::spec::Node;

use crate::families::termination::share_object;
use crate::prelude::*;
use crate::texts::families_wiring as texts;

/// The effect is about a workload of the cause.
pub(crate) const SAME_WORKLOAD: Because = |cluster, cause, effect| {
    let is_same = |id: &ObjectRef| cause.objects().any(|own| whole_of(cluster, own) == whole_of(cluster, id));
    (share_object(cause, effect) || effect.objects().any(is_same)).then(|| say!(spec_contains_error))
};

/// `Deployment web`.
pub(crate) fn described(id: &ObjectRef) -> String {
    format!("{} {}", id.kind.name(), id.name)
}

/// Whether the text shows that a workload works now: it has ready pods, and none that is not ready.
pub(crate) fn is_working(cluster: &Cluster, workload: &Spec) -> bool {
    let states: Vec<bool> = cluster.graph.pods_of(cluster, workload).filter_map(Pod::is_well).collect();
    let replicas = cluster.others.get(&workload.id).and_then(Other::replicas);
    let is_short = replicas.is_some_and(|it| it.ready < it.wanted);
    !is_short && states.iter().all(|it| *it) && (!states.is_empty() || replicas.is_some_and(|it| it.ready > 0))
}

/// Whether an object came in a dump or bundle of a live cluster, rather than being selected by the user. Such an object is reported only if
/// the text shows an impact.
pub(crate) fn is_unchosen(cluster: &Cluster, spec: &Spec) -> bool {
    cluster.provenance.is_collected(spec.span) && (spec.form != Form::Manifest || cluster.shows_state())
}

/// The manifests that the user chose and that have not been applied, or not in this form.
pub(crate) fn manifests(cluster: &Cluster) -> impl Iterator<Item = &Spec> {
    cluster.graph.specs().iter().filter(|it| it.form == Form::Manifest && !is_unchosen(cluster, it))
}

/// Whether the text gives a kind and a name that kubectl accepts.
pub(crate) fn can_be_described(id: &ObjectRef) -> bool {
    !id.kind.name().is_empty() && !id.kind.name().contains(' ') && !id.is_stand_in()
}

/// `kubectl describe` for an object.
pub(crate) fn describe(id: &ObjectRef, purpose: Wording) -> Suggestion {
    Command::describe(&id.kind.name().to_ascii_lowercase(), id).suggest(purpose)
}

/// `kubectl get` for all objects of the kind and in the namespace of `id`.
pub(crate) fn list(id: &ObjectRef, purpose: Wording) -> Suggestion {
    command!("kubectl get {kind}{of}", kind = id.kind.plural().to_ascii_lowercase(), of = namespace_flag(id)).suggest(purpose)
}

/// Lets the API server check the user's file.
pub(crate) fn dry_run() -> Suggestion {
    command!("kubectl apply --dry-run=server -f FILE").suggest(say!(shows))
}

/// Whether a port number appears in or below a field, so that a program may listen there without declaring it.
pub(crate) fn mentions_port(field: &Node, port: &str) -> bool {
    field.text().is_some_and(|text| text.split(|c: char| !c.is_ascii_digit()).any(|it| it == port))
        || field.children().iter().any(|it| mentions_port(it, port))
}

/// Whether a container takes settings from a ConfigMap or Secret. Their values are masked, and may set its port.
pub(crate) fn has_hidden_settings(workload: &Spec, container: &Node) -> bool {
    let volumes = workload.pod_spec().map_or_default(|pod| pod.select("volumes.*"));
    let is_mounted = |name: Option<&str>| container.select("volumeMounts.*.name").iter().any(|it| it.text() == name);
    let variables = container.select("env.*");
    container.get("envFrom").is_some()
        || volumes.iter().any(|it| it.get("configMap").is_some() && is_mounted(it.text_at("name")))
        || variables.iter().any(|it| it.get("valueFrom").is_some() && it.text_at("name").is_some_and(|name| name.contains("PORT")))
}
