//! Article: ingress controller.

use crate::explain::article::Article;
use crate::text;

pub const ARTICLE: Article = Article {
    id: "ingress",
    name: text!("ingress controller", "Ingress 控制器"),
    picture: text!("Like a receptionist who directs visitors to the right office.", "门房：把外来的访客带到正确的门口。"),
    // Source: kubernetes.io/docs/concepts/services-networking/ingress.
    what: text!(
        "An Ingress maps hostnames and paths to Services. The controller reads these rules and routes external HTTP requests \
         accordingly. Gateway objects work the same way. Neither has any effect without a controller.",
        "Ingress 规定哪个域名和路径对应哪个 Service。控制器读取它，并据此转发来自集群外部的 HTTP 请求。Gateway 对象也是同样的道理。没有控制器，这些对象都不起作用。"
    ),
    check: text!(
        "Its Pods are ready, its Service has an external address, and `kubectl get ingress -A` shows an ADDRESS.",
        "它的 Pod 就绪，它的 Service 有外部地址，`kubectl get ingress -A` 能看到 ADDRESS。"
    ),
    without: text!("Applications keep running but are unreachable from outside the cluster.", "应用本身没问题，但从外部无法访问。"),
};
