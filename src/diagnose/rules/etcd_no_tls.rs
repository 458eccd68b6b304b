//! etcd serves its clients without TLS, or without requiring a certificate.

use crate::diagnose::families::flags_step::describe;
use crate::diagnose::rule::prelude::*;
use crate::model::component::Role;
use crate::model::query::pods::pods_of;

pub(super) const DEPTH: Depth = Depth::Cause;

pub(super) const RULE: Rule = Rule {
    summary: text!("etcd can be read without a certificate.", "无需证书即可读取 etcd。"),
    needs: "kubectl describe pod etcd-…",
    posture: true,
    check,
    ..Rule::DEFAULT
};

fn check(cluster: &Cluster) -> Vec<Finding> {
    let mut res = Vec::new();
    for pod in pods_of(cluster, Role::Etcd) {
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
            Finding::warning(if unasked {
                phrase!("{name} accepts clients without a certificate", "{name} 接受没有证书的客户端", name = pod.id.name)
            } else {
                phrase!("{name} serves clients over plain HTTP", "{name} 以明文 HTTP 提供服务", name = pod.id.name)
            })
            .about(&pod.id)
            .why(phrase!(
                "Anyone who can reach port 2379 can read and write all cluster data, including Secrets, bypassing the API server.",
                "任何能访问 2379 端口的人，都可以绕过 API 服务器，读写包括 Secret 在内的一切数据。",
            ))
            .fix(phrase!(
                "Serve only HTTPS, set `--client-cert-auth=true` and `--trusted-ca-file`, and open port 2379 only to the \
                control-plane nodes.",
                "只提供 HTTPS，设置 `--client-cert-auth=true` 与 `--trusted-ca-file`，并只对控制平面节点开放 2379 端口。"
            ))
            .run(describe(pod))
            .proof(Proof::new(urls.span, phrase!("the client listen address", "它为客户端监听的地址"))),
        );
    }
    res
}
