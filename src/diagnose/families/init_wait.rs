//! The Service that an init container waits for.

use crate::base::span::Seen;
use crate::diagnose::families::webhook::{is_pod_behind, selector_of};
use crate::diagnose::prelude::*;
use crate::diagnose::texts::families_init_wait as texts;
use crate::model::pod::Container;
use crate::model::query::pods::pod_status;
use crate::model::query::workload::workload_of;

/// `Init:0/2` → completed init containers and their total.
pub fn init_progress(pod: &Pod) -> Option<(u32, u32)> {
    let (done, all) = pod_status(pod).strip_prefix("Init:")?.split_once('/')?;
    Some((done.parse().ok()?, all.parse().ok()?))
}

/// The init container that runs now.
pub fn running_init_container(pod: &Pod) -> Option<&Container> {
    let at = usize::try_from(init_progress(pod)?.0).ok()?;
    pod.containers.iter().filter(|it| it.init).nth(at)
}

/// The Service of the same namespace that the command waits for, by name.
pub fn awaited_service(container: &Container) -> Option<(&str, &Seen<String>)> {
    container.command.iter().find_map(|line| {
        let mut words =
            line.value.split([' ', ';', '\n']).filter(|it| !it.is_empty()).skip_while(|it| !matches!(*it, "nslookup" | "nc" | "getent"));
        words.next()?;
        let host = words.find(|it| !it.starts_with('-') && *it != "hosts")?;
        // Only a bare name is certainly a Service of the same namespace.
        let bare = host.chars().all(|it| it.is_ascii_lowercase() || it.is_ascii_digit() || it == '-');
        bare.then_some((host, line))
    })
}

/// The init container waits for these pods: its command names a Service that selects them or has their name.
pub fn link_awaited_pods(input: &Input<'_>, cause: &Candidate, effect: &Candidate) -> Option<Wording> {
    let waiting = input.pods.get(&effect.subject)?;
    let (host, _) = awaited_service(running_init_container(waiting)?)?;
    let service = ObjectRef { kind: Kind::Service, namespace: waiting.id.namespace.clone(), name: host.to_owned() };
    let selected = selector_of(input, &service).is_some();
    let serves = |pod: &Pod| {
        if selected { is_pod_behind(input, pod, &service) } else { pod.id.namespace == service.namespace && workload_of(pod) == host }
    };
    let mut pods = cause.objects().filter_map(|id| input.pods.get(id));
    pods.any(serves).then(|| say!(init_container_waiting, service = host))
}
