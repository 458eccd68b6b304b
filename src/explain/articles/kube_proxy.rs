//! Article: kube-proxy.

use crate::explain::article::Article;
use crate::text;

pub const ARTICLE: Article = Article {
    id: "kube-proxy",
    name: text!("kube-proxy", "kube-proxy"),
    picture: text!(
        "Like a signpost on every node that points Service traffic to a Pod.",
        "好比每个节点上的路标：把 Service 的流量指向 Pod。"
    ),
    // Source: kubernetes.io/docs/reference/networking/virtual-ips.
    what: text!(
        "kube-proxy maintains the kernel rules on each node that translate a Service's virtual IP to the IP of one of its Pods. \
         Traffic does not pass through kube-proxy itself.",
        "它在每个节点上维护内核规则，把 Service 的虚拟 IP 转换成后端某个 Pod 的地址。流量本身并不经过它。"
    ),
    check: text!(
        "Each node has one ready kube-proxy Pod. There are none if a network plugin such as Cilium replaces it.",
        "有几个节点就该有几个 Pod，而且全部就绪。Cilium 等网络插件可以取代它，那样就一个都没有。"
    ),
    without: text!(
        "The rules on the affected node go stale, so Service connections from that node start to fail as Pods are replaced.",
        "节点上没有它，规则就不再更新：随着 Pod 不断更替，该节点上访问 Service 会逐渐失败。"
    ),
};
