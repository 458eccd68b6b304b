//! Control-plane components run versions that do not work together.

use porthole_base::span::Span;
use porthole_model::component::Role;
use porthole_model::query::pods::pods_of;

use crate::facts::releases::minor;
use crate::prelude::*;
use crate::texts::rules_controlplane_image_version_skew as texts;

pub(super) const RULE: Rule =
    Rule { summary: texts::summary(), needs: "kubectl describe pod -n kube-system", depth: Depth::Cause, check, ..Rule::DEFAULT };

fn check(input: &Input<'_>) -> Vec<Candidate> {
    let servers: Vec<Running<'_>> = pods_of(input, Role::ApiServer).filter_map(running).collect();
    let (Some(oldest), Some(newest)) = (servers.iter().min_by_key(|it| it.minor), servers.iter().max_by_key(|it| it.minor)) else {
        return Vec::new();
    };
    // Source: kubernetes.io, "Version Skew Policy": API servers within one minor version; controller-manager and scheduler not newer
    // than any API server they may talk to, and at most one older.
    if newest.minor > oldest.minor + 1 {
        return vec![finding(oldest, newest)];
    }
    let followers = pods_of(input, Role::ControllerManager).chain(pods_of(input, Role::Scheduler));
    followers
        .filter_map(running)
        .find_map(|it| {
            if it.minor > oldest.minor {
                Some(finding(oldest, &it))
            } else if it.minor + 1 < newest.minor {
                Some(finding(&it, newest))
            } else {
                None
            }
        })
        .into_iter()
        .collect()
}

struct Running<'a> {
    pod: &'a Pod,
    minor: u32,
    version: &'a str,
    span: Span,
}

fn running(pod: &Pod) -> Option<Running<'_>> {
    let image = pod.containers.iter().find_map(|it| it.image.as_ref())?;
    let version = image.value.split('@').next()?.rsplit_once(':')?.1;
    Some(Running { pod, minor: minor(version)?, version, span: image.span })
}

fn finding(old: &Running<'_>, new: &Running<'_>) -> Candidate {
    Candidate::warning(say!(title, behind = old.pod.id.name, was = old.version, ahead = new.pod.id.name, is = new.version))
        .about(&old.pod.id)
        .also(vec![new.pod.id.clone()])
        .why(say!(why))
        .fix(say!(fix))
        .run(
            command!(
                "kubectl get pods -n kube-system -l tier=control-plane -o \
        custom-columns='POD:.metadata.name,IMAGE:.spec.containers[0].image'"
            )
            .suggest(say!(shows)),
        )
        .proof(Proof::new(old.span, say!(note_older_version)).and(new.span, say!(note_newer_version)))
}
