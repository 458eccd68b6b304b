//! The meaning of kubectl messages, from fixed words of kubectl, client-go and Go's network library.

use porthole_base::i18n::Phrase;
use porthole_base::phrase;

use crate::parse::record::MessageClass;

/// Begins the line that a collection has in place of the output of a command that was stopped or skipped.
pub const NOT_COLLECTED: &str = "porthole: not collected: ";
/// Begins a line in which Porthole records a fact about the text that it has written.
pub const REMARK: &str = "porthole: note: ";

/// Beginnings of error messages.
const ERRORS: &[&str] = &[
    "Error from server",
    "error: ",
    "Error: ",
    "Unable to connect to the server",
    "The connection to the server",
    "couldn't get current server API group list",
    "couldn't get resource list for ",
    "You must be logged in to the server",
    "the server doesn't have a resource type",
    "Metrics API not available",
    "Error in configuration: ",
];
/// Joins the errors of two attempts, which `kubectl get` prints without any prefix. Source: client-go, `rest/with_retry.go`.
const RETRIED: &str = " - error from a previous attempt: ";
/// Notices that kubectl prints next to its output. They say nothing about the cluster.
const NOTICES: &[&str] = &[
    "Warning: ",
    "Defaulted container ",
    "Unable to use a TTY",
    "Use 'kubectl ",
    "See 'kubectl ",
    "Flag --",
    "WARNING: ",
    "Cluster info dumped to ",
    "WARN[0000] Unable to read /etc/rancher/k3s/k3s.yaml",
    "To further debug and diagnose cluster problems",
    "If you don't see a command prompt",
    "Handling connection for ",
    "Creating debugging pod ",
    "Targeting container ",
    "Defaulting debug container name to ",
    "It looks like you are trying to use a client-go credential plugin",
    "To learn more about this feature, consult the documentation",
];

/// Words that identify the class of an error; the first match counts.
const CLASSES: &[(MessageClass, &[&str])] = &[
    // These are answers of the server: the condition was not met, or the container has no previous run.
    (MessageClass::Other, &["timed out waiting for the condition", "previous terminated container "]),
    (MessageClass::CredentialPlugin, &["getting credentials: ", "exec plugin: "]),
    (
        MessageClass::Kubeconfig,
        &[
            "error loading config file",
            "unable to read client-",
            "unable to read certificate-authority",
            "context was not found for specified context",
            "no context exists with the name",
        ],
    ),
    // Go's network library reports only the proxy's response to CONNECT.
    (
        MessageClass::Proxy,
        &[
            "proxyconnect tcp",
            "to the server: Forbidden",
            "to the server: Proxy Auth",
            "to the server: Bad Gateway",
            "to the server: Service Unavailable",
        ],
    ),
    (MessageClass::CertificateExpired, &["certificate has expired", "is not yet valid", "certificate is not yet valid"]),
    (MessageClass::CertificateUnknown, &["signed by unknown authority", "unable to verify the first certificate"]),
    (MessageClass::Certificate, &["x509", "bad certificate", "certificate is valid for", "tls: failed to verify"]),
    (MessageClass::NotTls, &["first record does not look like a TLS handshake", "server gave HTTP response to HTTPS client"]),
    (MessageClass::Webhook, &["failed calling webhook", "admission webhook"]),
    (MessageClass::Etcd, &["etcdserver", "etcd cluster is unavailable"]),
    (
        MessageClass::NoConfig,
        &[
            "localhost:8080 was refused",
            "127.0.0.1:8080",
            "//localhost:8080",
            "localhost:8080: connect",
            "no configuration has been provided",
        ],
    ),
    (MessageClass::Refused, &["was refused", "connection refused"]),
    (MessageClass::Forbidden, &["(Forbidden)", "is forbidden"]),
    (MessageClass::Unauthorized, &["(Unauthorized)", "must be logged in", "(unauthorized)", "provide credentials"]),
    (MessageClass::NoMetrics, &["Metrics API not available", "(get pods.metrics.k8s.io)", "(get nodes.metrics.k8s.io)"]),
    (
        MessageClass::NoSuchKind,
        &["doesn't have a resource type", "no matches for kind", "could not find the requested resource", "(MethodNotAllowed)"],
    ),
    (MessageClass::NotFound, &["(NotFound)", "not found"]),
    (MessageClass::Throttled, &["(TooManyRequests)", "Too Many Requests", "too many requests"]),
    (MessageClass::Unavailable, &["(ServiceUnavailable)", "unable to handle the request", "503 Service"]),
    (MessageClass::Unreachable, &["no route to host", "no such host", "network is unreachable", "EOF", "connection reset"]),
    (MessageClass::Timeout, &["timeout", "timed out", "deadline exceeded", "(Timeout)", "Client.Timeout exceeded"]),
];

/// The class of a line, if it is a message, and the namespace that an empty list names.
pub(crate) fn classify(line: &str) -> Option<(MessageClass, Option<&str>)> {
    if let Some(rest) = line.strip_prefix("No resources found") {
        let namespace = rest.strip_prefix(" in ").and_then(|it| it.strip_suffix(" namespace.").or_else(|| it.strip_suffix(" namespace")));
        return Some((MessageClass::Empty, namespace));
    }
    if line.starts_with(NOT_COLLECTED) || line.starts_with(REMARK) {
        return Some((MessageClass::Other, None));
    }
    // Code in a Markdown text.
    let line = line.trim_start_matches('`');
    let inner = of_client(line).unwrap_or(line);
    let is_retried_read = inner.starts_with("Get \"http") && inner.contains(RETRIED);
    if !is_retried_read && !ERRORS.iter().any(|begin| inner.starts_with(begin)) {
        return None;
    }
    let class = CLASSES
        .iter()
        .find(|(_, words)| words.iter().any(|word| outside_queries(inner).any(|part| part.contains(word))))
        .map_or(MessageClass::Other, |(class, _)| *class);
    Some((class, None))
}

/// A text without the queries of its URLs. kubectl puts `?timeout=32s` into requests that fail for any reason.
fn outside_queries(text: &str) -> impl Iterator<Item = &str> {
    let mut parts = text.split('?');
    parts.next().into_iter().chain(parts.map(|part| part.trim_start_matches(|c: char| !c.is_whitespace())))
}

/// `E1123 20:54:37.003297   10174 memcache.go:265] "Unhandled Error" err="couldn't get …"`: kubectl's own log of its retries.
fn of_client(line: &str) -> Option<&str> {
    let (head, rest) = line.split_once("] ")?;
    let own = ["memcache.go:", "request.go:", "discovery.go:", "round_trippers.go:"].iter().any(|file| head.contains(file));
    if !own || !head.starts_with(['E', 'W', 'I']) {
        return None;
    }
    Some(rest.split_once("err=\"").map_or(rest, |(_, error)| error))
}

/// Whether the line is only a notice.
pub(crate) fn is_notice(line: &str) -> bool {
    // The errors of an object follow on lines of their own, if it has several.
    let is_heading = line.starts_with("The ") && line.ends_with("\" is invalid:");
    is_heading || NOTICES.iter().any(|begin| line.starts_with(begin)) || line.starts_with(['I', 'W']) && of_client(line).is_some()
}

/// The description of a message.
pub(crate) fn describe_message(class: MessageClass, namespace: Option<&str>) -> Phrase {
    match class {
        MessageClass::Empty => match namespace {
            Some(namespace) => phrase!("an empty list (namespace {namespace})", "空列表（命名空间 {namespace}）", namespace = namespace),
            None => phrase!("an empty list", "空列表"),
        },
        MessageClass::Refused => phrase!("an error: connection refused", "错误：连接被拒绝"),
        MessageClass::NoConfig => {
            phrase!(
                "an error: kubectl has no cluster configured (it tried localhost:8080)",
                "错误：kubectl 没有集群配置（它尝试了 localhost:8080）"
            )
        }
        MessageClass::Timeout => phrase!("an error: the server did not respond", "错误：服务器没有响应"),
        MessageClass::Unreachable => phrase!("an error: the server is unreachable", "错误：无法到达服务器"),
        MessageClass::CertificateExpired => phrase!("an error: a certificate has expired", "错误：证书已过期"),
        MessageClass::CertificateUnknown => phrase!("an error: certificate signed by an unknown authority", "错误：证书由未知机构签发"),
        MessageClass::Certificate => phrase!("a certificate error", "证书错误"),
        MessageClass::Unauthorized => phrase!("an error: authentication failed", "错误：认证失败"),
        MessageClass::Kubeconfig => phrase!("an error: invalid kubeconfig", "错误：kubeconfig 无法使用"),
        MessageClass::Proxy => phrase!("an error: a proxy rejected the request", "错误：代理拒绝了请求"),
        MessageClass::CredentialPlugin => {
            phrase!("an error: kubectl's credential plugin returned no credentials", "错误：kubectl 的凭据插件没有给出凭据")
        }
        MessageClass::Forbidden => phrase!("an error: forbidden", "错误：没有权限"),
        MessageClass::NotFound => phrase!("an error: object not found", "错误：对象不存在"),
        MessageClass::NoSuchKind => {
            phrase!("an error: the server does not support this kind or verb", "错误：服务器不支持这种资源或此操作")
        }
        MessageClass::Etcd => phrase!("an etcd error, reported by the API server", "API Server 报告的 etcd 错误"),
        MessageClass::Unavailable => phrase!("an error: the server is unavailable (503)", "错误：服务器不可用（503）"),
        MessageClass::Throttled => phrase!("an error: too many requests (429)", "错误：请求过多（429）"),
        MessageClass::NotTls => phrase!("an error: the server does not use TLS", "错误：响应方没有使用 TLS"),
        MessageClass::Webhook => phrase!("an error: a webhook failed or rejected the request", "错误：Webhook 调用失败或拒绝了请求"),
        MessageClass::NoMetrics => phrase!("an error: metrics are unavailable", "错误：没有可用的指标"),
        MessageClass::Other => phrase!("a kubectl error message", "kubectl 的错误信息"),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn messages_by_their_words() {
        for (line, class) in [
            ("The connection to the server localhost:8080 was refused - did you specify the right host or port?", MessageClass::NoConfig),
            ("The connection to the server 10.0.0.1:6443 was refused - did you specify the right host or port?", MessageClass::Refused),
            (
                "E0609 10:11:12.345678    4711 memcache.go:287] couldn't get resource list for \
                metrics.k8s.io/v1beta1: the server is currently unable to handle the request",
                MessageClass::Unavailable,
            ),
            ("error: You must be logged in to the server (Unauthorized)", MessageClass::Unauthorized),
            (
                "Unable to connect to the server: x509: certificate has expired or is not yet valid: current time …",
                MessageClass::CertificateExpired,
            ),
            (
                "Unable to connect to the server: tls: failed to verify certificate: x509: certificate signed by unknown authority",
                MessageClass::CertificateUnknown,
            ),
            (
                "Unable to connect to the server: getting credentials: exec: executable gke-gcloud-auth-plugin not found",
                MessageClass::CredentialPlugin,
            ),
            ("Unable to connect to the server: net/http: TLS handshake timeout", MessageClass::Timeout),
            (
                "Unable to connect to the server: net/http: request canceled while waiting for connection \
                (Client.Timeout exceeded while awaiting headers)",
                MessageClass::Timeout,
            ),
            ("Unable to connect to the server: proxyconnect tcp: dial tcp 10.1.1.1:3128: connect: connection refused", MessageClass::Proxy),
            ("Error in configuration: context was not found for specified context: minikube", MessageClass::Kubeconfig),
            ("Error from server: etcdserver: no leader", MessageClass::Etcd),
            ("Error from server (Forbidden): secrets is forbidden: User \"x\" cannot list", MessageClass::Forbidden),
            ("Error from server (NotFound): pods \"web\" not found", MessageClass::NotFound),
            ("error: the server doesn't have a resource type \"foo\"", MessageClass::NoSuchKind),
            ("Unable to connect to the server: dial tcp: lookup api.x on 10.0.0.2:53: no such host", MessageClass::Unreachable),
            (
                "Error from server (ServiceUnavailable): the server is currently unable to handle the request (get nodes.metrics.k8s.io)",
                MessageClass::NoMetrics,
            ),
            (
                "E1123 20:54:41.261697   10609 memcache.go:265] \"Unhandled Error\" err=\"couldn't get current server \
                API group list: Get \\\"https://x\\\": tls: first record does not look like a TLS handshake\"",
                MessageClass::NotTls,
            ),
            (
                "E1123 20:54:41.261697   10609 memcache.go:265] couldn't get current server API group list: Get \"\
                http://localhost:8080/api?timeout=32s\": dial tcp [::1]:8080: connect: connection refused",
                MessageClass::NoConfig,
            ),
            ("No resources found", MessageClass::Empty),
        ] {
            assert_eq!(classify(line).map(|it| it.0), Some(class), "{line}");
        }
        assert_eq!(classify("No resources found in shop namespace.").and_then(|it| it.1), Some("shop"));
        for line in ["an error: something", "E1123 20:54:41.261697   10609 kubelet.go:265] \"failed\"", ""] {
            assert_eq!(classify(line), None, "{line}");
        }
    }
}
