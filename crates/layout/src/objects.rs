//! What pictures show of objects other than pods: ready pods, controllers, images. The fields are read from any output format.

use porthole_base::kind::Kind;
use porthole_model::cluster::Other;
use porthole_model::object_ref::ObjectRef;
use porthole_model::pod::Pod;
use porthole_session::report::Report;

use crate::scene::Health;

/// An object, if the text shows it.
pub(crate) fn find_object<'a>(report: &'a Report, kind: Kind, namespace: Option<&str>, name: &str) -> Option<&'a Other> {
    report.cluster.others.get(&object_ref(kind, namespace, name))
}

/// The identity of an object.
pub(crate) fn object_ref(kind: Kind, namespace: Option<&str>, name: &str) -> ObjectRef {
    ObjectRef { kind, namespace: namespace.map(str::to_owned), name: name.to_owned() }
}

/// The health for this many ready of the wanted pods.
pub(crate) const fn ready_health(ready: u32, wanted: u32) -> Health {
    match (ready, wanted) {
        (ready, wanted) if ready >= wanted => Health::Ok,
        (0, _) => Health::Broken,
        _ => Health::Look,
    }
}

/// The image of a pod's first regular container, without registry and digest.
pub(crate) fn pod_image(pod: &Pod) -> Option<&str> {
    let container = pod.containers.iter().find(|it| !it.init && !it.sidecar)?;
    Some(short(&container.image.as_ref()?.value))
}

/// Like [`pod_image`], for an object with a pod template or a row of `-o wide`.
pub(crate) fn template_image(it: &Other) -> Option<&str> {
    let value = &it.at("spec.template.spec.containers.0.image")?.value;
    Some(short(value.split(',').next().unwrap_or(value)))
}

fn short(image: &str) -> &str {
    let tagged = image.split('@').next().unwrap_or(image);
    tagged.rsplit('/').next().unwrap_or(tagged)
}

#[cfg(test)]
mod tests {
    use super::short;

    #[test]
    fn images_lose_registry_and_digest() {
        assert_eq!(short("registry.example.com:5000/shop/cart-api:1.4.2@sha256:0123"), "cart-api:1.4.2");
        assert_eq!(short("nginx"), "nginx");
    }
}
