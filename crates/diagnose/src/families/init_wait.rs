//! The Service that an init container waits for.

use porthole_base::span::Seen;
use porthole_model::pod::Container;
use porthole_model::query::pods::pod_status;

use crate::prelude::*;

/// `Init:0/2` → completed init containers and their total.
pub(crate) fn init_progress(pod: &Pod) -> Option<(u32, u32)> {
    let (done, all) = pod_status(pod).strip_prefix("Init:")?.split_once('/')?;
    Some((done.parse().ok()?, all.parse().ok()?))
}

/// The init container that runs now.
pub(crate) fn running_init_container(pod: &Pod) -> Option<&Container> {
    let at = usize::try_from(init_progress(pod)?.0).ok()?;
    pod.containers.iter().filter(|it| it.init).nth(at)
}

/// The Service of the same namespace that the command waits for, by name.
pub(crate) fn awaited_service(container: &Container) -> Option<(&str, &Seen<String>)> {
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
