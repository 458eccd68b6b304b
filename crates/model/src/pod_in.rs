//! Finds the pod named in a message, as written by the kubelet, the runtimes and the controllers.

use porthole_base::kind::Kind;

use crate::object_ref::ObjectRef;

/// The first pod that a text names with its namespace.
///
/// Sources: klog's `KObj` (`pod="shop/web-1"`), the kubelet's `format.Pod` (`web-1_shop(UID)`), the CRI's `PodSandboxMetadata`, and an
/// `ObjectReference` as Go prints it.
pub fn pod_in(text: &str) -> Option<ObjectRef> {
    // Every form has one of these, and most messages have none.
    if !text.contains("pod") && !text.contains(['_', '{']) {
        return None;
    }
    let (namespace, name) =
        of_klog(text).or_else(|| of_drain(text)).or_else(|| of_runtime(text)).or_else(|| of_kubelet(text)).or_else(|| of_struct(text))?;
    (is_name(namespace) && is_name(name)).then(|| ObjectRef::pod(Some(namespace), name))
}

/// The object from the fields of a controller's log line, which the parser puts before the message: `[Backup shop/nightly] …`.
pub fn reconciled_in(message: &str) -> Option<ObjectRef> {
    let (kind, path) = message.strip_prefix('[')?.split_once("] ")?.0.split_once(' ')?;
    let (namespace, name) = path.split_once('/')?;
    let is_kind = kind.starts_with(|c: char| c.is_ascii_uppercase()) && kind.bytes().all(|it| it.is_ascii_alphanumeric());
    (is_kind && is_name(namespace) && is_name(name) && name.contains(char::is_alphabetic))
        .then(|| ObjectRef::namespaced(Kind::parse(kind), namespace, name))
}

fn of_klog(text: &str) -> Option<(&str, &str)> {
    text.split_once("pod=\"")?.1.split_once('"')?.0.split_once('/')
}

/// `kubectl drain`: `pods/"web-1" -n "shop"`.
fn of_drain(text: &str) -> Option<(&str, &str)> {
    let (name, rest) = text.split_once("pods/\"")?.1.split_once("\" -n \"")?;
    Some((rest.split('"').next()?, name))
}

/// The names of sandboxes and containers: `k8s_web-1_shop_UID_0`, `k8s_POD_web-1_shop_UID_0`. Sources: CRI-O, `pkg/sandbox`; cri-dockerd.
fn of_runtime(text: &str) -> Option<(&str, &str)> {
    let parts: Vec<&str> = text.split_once("k8s_")?.1.split([' ', '(', '"']).next()?.split('_').collect();
    let is_uid =
        |it: &&str| it.split_once('-').is_some_and(|(first, _)| first.len() == 8 && first.bytes().all(|byte| byte.is_ascii_hexdigit()));
    let uid = parts.iter().position(is_uid)?;
    Some((parts.get(uid.checked_sub(1)?)?, parts.get(uid.checked_sub(2)?)?))
}

fn of_kubelet(text: &str) -> Option<(&str, &str)> {
    // `raft_start()` is a function.
    let with_uid = |word: &'_ str| word.split_once('(').is_some_and(|(name, uid)| name.contains('_') && !uid.starts_with(')'));
    let word = text.split([' ', '"', '=', '\\']).find(|word| with_uid(word)).or_else(|| {
        // `pod "web-1_shop" network: …`
        let (_, quoted) = text.split_once("pod \"").or_else(|| text.split_once("pod \\\""))?;
        quoted.split(['"', '\\']).next()
    })?;
    let (name, rest) = word.split_once('_')?;
    Some((rest.split('(').next()?, name))
}

fn of_struct(text: &str) -> Option<(&str, &str)> {
    let (_, fields) = text.split_once("PodSandboxMetadata{").or_else(|| text.split_once("ObjectReference{Kind:\"Pod\""))?;
    let fields = fields.split('}').next()?;
    let field = |name: &str| Some(fields.split_once(name)?.1.trim_matches('"').split(['"', ',']).next()?.trim());
    Some((field("Namespace:")?, field("Name:")?))
}

fn is_name(text: &str) -> bool {
    !text.is_empty() && text.bytes().all(|it| it.is_ascii_lowercase() || it.is_ascii_digit() || matches!(it, b'-' | b'.'))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn pods_are_found_however_they_are_written() {
        for (text, expected) in [
            ("\"Error syncing pod, skipping\" err=\"…\" pod=\"shop/web-1\" podUID=\"1\"", Some("shop/web-1")),
            ("Unable to mount volumes for pod \"web-1_shop(d125e230-1)\": timeout", Some("shop/web-1")),
            ("back-off 5m0s restarting failed container=app pod=web-1_shop(d125e230-1)", Some("shop/web-1")),
            ("networkPlugin cni failed to set up pod \"web-1_shop\" network: no route", Some("shop/web-1")),
            ("RunPodSandbox for &PodSandboxMetadata{Name:web-1,Uid:d125,Namespace:shop,Attempt:0,} failed", Some("shop/web-1")),
            ("Event(v1.ObjectReference{Kind:\"Pod\", Namespace:\"shop\", Name:\"web-1\", UID:\"d\"}): type: 'Warning'", Some("shop/web-1")),
            ("error when evicting pods/\"web-1\" -n \"shop\" (will retry after 5s)", Some("shop/web-1")),
            ("failed to mount in pod sandbox k8s_web-1_shop_fed9a3c5-07f7-4e96-881b-c1cb3d15a32b_0(a252ca): no", Some("shop/web-1")),
            ("container \"k8s_POD_web-1_shop_fed9a3c5-07f7-4e96-881b c1cb3d15a32b_0\" is gone", Some("shop/web-1")),
            ("start node: raft_start(): io: closed", None),
            ("the value max_open_files (1024) is low", None),
            ("pod web-1 is gone", None),
        ] {
            assert_eq!(pod_in(text).map(|id| ObjectRef::path(id.namespace.as_deref(), &id.name)).as_deref(), expected, "{text}");
        }
    }
}
