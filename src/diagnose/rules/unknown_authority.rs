//! kubectl does not trust the CA that signed the certificate of the API server.

use crate::diagnose::kubectl_errors;
use crate::diagnose::rule::prelude::*;
use crate::model::cluster::MessageClass;

pub(super) const DEPTH: Depth = Depth::Cause;

pub(super) const RULE: Rule = Rule {
    summary: text!(
        "The API server's certificate is signed by a CA that kubectl does not trust.",
        "API 服务器的证书由 kubectl 不信任的机构签发。"
    ),
    needs: "any kubectl command",
    check,
    ..Rule::DEFAULT
};

fn check(cluster: &Cluster) -> Vec<Finding> {
    let errors = kubectl_errors::messages_where(cluster, |it| kubectl_errors::is_connection_error_of(it, MessageClass::CertificateUnknown));
    let address = kubectl_errors::server_address(cluster, &errors);
    let at = kubectl_errors::server_name(address.as_deref());
    let target = kubectl_errors::server_argument(address.as_deref());
    // All CAs of kubeadm are called `kubernetes`: only the key identifiers tell them apart.
    let next = vec![
        kubectl_errors::view_kubeconfig(),
        command!(
            "openssl s_client -connect {target} </dev/null 2>/dev/null | openssl x509 -noout -text | grep -A1 -e Issuer: -e \
                'Authority Key'",
            target
        )
        .step(phrase!("the issuer of the server's certificate and its key identifier", "实际证书的签发者，以及该 CA 的密钥标识符")),
        command!(
            "kubectl config view --minify --raw --flatten -o jsonpath='{{.clusters[0].cluster.certificate-authority-data}}' | base64 -d | \
            openssl x509 -noout -text | grep -A1 'Subject Key'"
        )
        .step(phrase!("the key identifier of the CA in the kubeconfig, which must match", "kubeconfig 中的 CA：其密钥标识符应与上面相同")),
    ];
    kubectl_errors::finding(
        cluster,
        &errors,
        Finding::warning(phrase!(
            "kubectl does not trust the certificate at {at}: signed by an unknown authority",
            "kubectl 不信任 {at} 的证书：由未知机构签发",
            at = at
        ))
        .why(phrase!(
            "The server responds, but its certificate was not signed by the CA in the kubeconfig. The kubeconfig may be for a \
            different or earlier cluster at this address or lack `certificate-authority-data`, or a proxy may be presenting its own \
            certificate.",
            "服务器有应答，但其证书不是由 kubeconfig 中的 CA 签发的。可能是 kubeconfig 属于同一地址上的另一个或旧的集群，缺少 \
             `certificate-authority-data`，或中间的代理换上了自己的证书。",
        ))
        .fix(phrase!(
            "Fetch a fresh kubeconfig (kubeadm: /etc/kubernetes/admin.conf on a control-plane node). Do not bypass the check with \
            --insecure-skip-tls-verify: anyone intercepting the connection could steal your credentials.",
            "重新获取 kubeconfig（kubeadm：控制平面节点上的 /etc/kubernetes/admin.conf）。不要用 --insecure-skip-tls-verify 绕过检查：中\
             间人可能窃取你的凭据。",
        ))
        .steps(next),
    )
}
