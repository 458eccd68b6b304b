//! The API server's certificate does not include the address that kubectl uses.

use crate::diagnose::families::termination::join_sentences;
use crate::diagnose::kubectl_errors;
use crate::diagnose::rule::prelude::*;
use crate::model::cluster::MessageClass;

pub(super) const DEPTH: Depth = Depth::Cause;

pub(super) const RULE: Rule = Rule {
    summary: text!("The API server's certificate does not include the address in use.", "API 服务器的证书不包含所用的地址。"),
    needs: "any kubectl command",
    check,
    ..Rule::DEFAULT
};

fn check(cluster: &Cluster) -> Vec<Finding> {
    let errors = kubectl_errors::messages_where(cluster, |it| {
        let other_name = ["certificate is valid for", "doesn't contain any IP SANs", "doesn't match the"];
        kubectl_errors::is_connection_error_of(it, MessageClass::Certificate) && other_name.iter().any(|words| it.text.contains(words))
    });
    let Some(first) = errors.first() else { return Vec::new() };
    let address = kubectl_errors::server_address(cluster, &errors);
    // The message ends with the address that was requested.
    let requested_host = first.text.rsplit_once(", not ").and_then(|(_, rest)| rest.split([' ', '"']).next()).filter(|it| !it.is_empty());
    let host = requested_host.unwrap_or_else(|| kubectl_errors::host_of(kubectl_errors::server_name(address.as_deref())));
    let names = first.text.split_once("valid for ").and_then(|(_, rest)| rest.split_once(", not ")).map_or("", |(names, _)| names);
    // Go checks the name before the CA, so the message says nothing about trust. Source: golang/go src/crypto/x509/verify.go.
    let mut why = phrase!(
        "This typically happens after a load balancer, IP address or DNS name is added to an existing cluster.",
        "常见于集群建好之后才加上负载均衡、IP 地址或域名。"
    );
    if !names.is_empty() {
        why = join_sentences(&phrase!("The certificate is valid for {names}.", "证书只对 {names} 有效。", names = names), &why);
    }
    let next = vec![
        kubectl_errors::view_kubeconfig(),
        command!("openssl x509 -noout -ext subjectAltName -in /etc/kubernetes/pki/apiserver.crt").step_at(
            kubectl_errors::control_plane(cluster, address.as_deref()),
            phrase!("the names in the certificate, on each control-plane node", "证书中的名称，在每个控制平面节点上查看"),
        ),
    ];
    kubectl_errors::finding(
        cluster,
        &errors,
        Finding::warning(phrase!("The API server's certificate does not include {host}", "API 服务器的证书不包含 {host}", host = host))
            .why(why)
            .fix(phrase!(
                "Use an address listed in the certificate, or add {host} to `apiServer.certSANs` in the kubeadm configuration. \
                To reissue the certificate, on each control-plane node move apiserver.crt and apiserver.key aside, run \
                `kubeadm init phase certs apiserver --config FILE` and restart kube-apiserver.",
                "使用证书中已有的地址；或把 {host} 加入 kubeadm 配置的 `apiServer.certSANs`，并在每个控制平面节点上移走 \
                apiserver.crt 和 apiserver.key，执行 `kubeadm init phase certs apiserver --config FILE`，再重启 \
                kube-apiserver。",
                host = host,
            ))
            .steps(next),
    )
}
