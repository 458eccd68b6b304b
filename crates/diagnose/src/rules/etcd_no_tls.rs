//! etcd serves its clients without TLS, or without requiring a certificate.

use porthole_model::component::Role;
use porthole_model::query::pods::pods_of;

use crate::families::flags_step::describe;
use crate::prelude::*;
use crate::texts::rules_etcd_no_tls as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "kubectl describe pod etcd-…",
    posture: true,
    depth: Depth::Cause,
    site: &[Site::Etcd],
    check,
    ..Rule::DEFAULT
};

fn check(input: &Input<'_>) -> Vec<Candidate> {
    let mut res = Vec::new();
    for pod in pods_of(input, Role::Etcd) {
        let Some(urls) = pod.flag("listen-client-urls") else { continue };
        let own = |url: &str| ["127.0.0.1", "localhost", "[::1]"].iter().any(|it| url.contains(it));
        let outside = |scheme: &str| urls.value.split(',').any(|url| url.starts_with(scheme) && !own(url));
        // Either flag makes etcd require a certificate. Source: etcd-io/etcd client/pkg/transport/listener.go, ServerConfig.
        let required = pod.flag("trusted-ca-file").is_some() || pod.flag("client-cert-auth").is_some_and(|it| it.value != "false");
        let unasked = outside("https://") && !required;
        if !outside("http://") && !unasked {
            continue;
        }
        res.push(
            Candidate::warning(if unasked {
                say!(title_accepts_clients, name = pod.id.name)
            } else {
                say!(title_serves_clients, name = pod.id.name)
            })
            .about(&pod.id)
            .why(say!(why))
            .fix(say!(fix))
            .run(describe(pod))
            .proof(Proof::new(urls.span, say!(note))),
        );
    }
    res
}
