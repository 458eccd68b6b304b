//! The options that choose the client, and kubectl's own options, which are passed on to it.

use porthole_base::text;

use crate::flags::{Flag, Value, not_empty, set};

/// Options that select a cluster or a user. Only these are shown and recorded; the others can hold a credential or a private address.
pub(crate) const RECORDED: [&str; 6] = ["kubeconfig", "context", "cluster", "user", "as", "as-group"];

const NAME: Value = Value::Named(text!("NAME", "名称"));

macro_rules! passed_on {
    ($long:literal, $value:expr, $help:expr) => {
        Flag::new($long, $value, $help, |it, value| {
            it.kubectl_flags.push(($long, Some(not_empty(value)?.to_owned())));
            Ok(())
        })
    };
}

pub(crate) const CLIENT: Flag = Flag::new(
    "kubectl",
    Value::Named(text!("COMMAND", "命令")),
    text!("the client to run, such as oc or \"k3s kubectl\"", "要运行的客户端，例如 oc 或 \"k3s kubectl\""),
    |it, value| set(&mut it.client, Some(not_empty(value)?.to_owned())),
);
pub(crate) const CONTEXT: Flag = passed_on!("context", NAME, text!("the kubeconfig context to use", "使用的 kubeconfig 上下文"));
pub(crate) const KUBECONFIG: Flag = passed_on!("kubeconfig", Value::File, text!("the kubeconfig file to use", "使用的 kubeconfig 文件"));
pub(crate) const CLUSTER: Flag = passed_on!("cluster", NAME, text!("the kubeconfig cluster to use", "使用的 kubeconfig 集群"));
pub(crate) const USER: Flag = passed_on!("user", NAME, text!("the kubeconfig user to use", "使用的 kubeconfig 用户"));
pub(crate) const AS: Flag = passed_on!("as", NAME, text!("the user to impersonate", "要扮演的用户"));
pub(crate) const AS_GROUP: Flag = passed_on!("as-group", NAME, text!("a group to impersonate; repeatable", "要扮演的组；可重复使用"));
pub(crate) const SERVER: Flag =
    passed_on!("server", Value::Named(text!("URL", "地址")), text!("the address of the API server", "API Server 的地址")).short('s');
pub(crate) const TOKEN: Flag =
    passed_on!("token", Value::Named(text!("TOKEN", "令牌")), text!("the bearer token; it is never saved", "Bearer 令牌；不会被保存"));
pub(crate) const AUTHORITY: Flag =
    passed_on!("certificate-authority", Value::File, text!("the API server's CA certificate", "API Server 的 CA 证书"));
pub(crate) const CERTIFICATE: Flag = passed_on!("client-certificate", Value::File, text!("the client certificate", "客户端证书"));
pub(crate) const CERTIFICATE_KEY: Flag =
    passed_on!("client-key", Value::File, text!("the key of the client certificate", "客户端证书的私钥"));
pub(crate) const INSECURE: Flag = Flag::new(
    "insecure-skip-tls-verify",
    Value::None,
    text!("do not verify the API server's certificate", "不验证 API Server 的证书"),
    |it, _| {
        it.kubectl_flags.push(("insecure-skip-tls-verify", None));
        Ok(())
    },
);
