//! Article: requests and limits.

use crate::explain::article::Article;
use crate::text;

pub const ARTICLE: Article = Article {
    id: "request",
    name: text!("requests and limits", "请求与限制"),
    picture: text!("A request is a reservation; a limit is a cap.", "请求是预留量，限制是上限。"),
    // Source: kubernetes.io/docs/concepts/configuration/manage-resources-containers.
    what: text!(
        "The scheduler reserves the requested resources on a node, whether or not they are used. The limit is the maximum a container \
         can use. A container is throttled at its CPU limit and killed (OOMKilled) if it exceeds its memory limit.",
        "调度器按请求（requests）在节点上预留资源，不管是否用到。限制（limits）是容器最多能用的量。CPU 到了上限，容器会被限流；内存超过上限，容器会被终止（OOMKilled）。"
    ),
    check: text!(
        "`Allocated resources` in `kubectl describe node NAME` shows what is reserved. `kubectl top pods` shows actual usage.",
        "`kubectl describe node NAME` 的 `Allocated resources` 显示预留了多少，`kubectl top pods` 显示实际用了多少。"
    ),
    // Source: kubernetes.io/docs/concepts/scheduling-eviction/node-pressure-eviction, "Pod selection for kubelet eviction".
    without: text!(
        "Without requests, nodes become overcommitted, and Pods with no requests are among the first evicted under memory pressure. \
         If requests are too high, Pods stay Pending even though nodes are idle.",
        "不设请求，节点会接收过多的 Pod；内存不足时，没有设置请求的往往先被驱逐。请求设得太高，节点明明空闲，Pod 却一直 Pending。"
    ),
};
