name:
  en: Flannel
  zh: Flannel
picture:
  en: Simple Pod networking without network policy.
  zh: 不含网络策略的简单 Pod 网络。
# Source: flannel-io/flannel README.md, Documentation/kube-flannel.yml.
what:
  en: A simple network plugin. Each node gets a subnet of the Pod CIDR, and traffic between nodes usually goes through a VXLAN tunnel. Flannel alone does not enforce NetworkPolicies.
  zh: 一种简单的 Pod 网络。每个节点分到一段 Pod 网段，跨节点的流量通常走 VXLAN 隧道。它自身不执行 NetworkPolicy。
check:
  en: Each node has a `podCIDR` and one ready `kube-flannel-ds` Pod, usually in the `kube-flannel` namespace.
  zh: 每个节点一个就绪的 `kube-flannel-ds` Pod，一般在命名空间 `kube-flannel` 中。每个节点都要有 `podCIDR`。
# Source: flannel-io/cni-plugin README.md.
without:
  en: On a node where Flannel has not started, `/run/flannel/subnet.env` is missing and new Pods get no IP address.
  zh: 如果它在某个节点上没有启动，那里的新 Pod 就分不到地址：缺少文件 `/run/flannel/subnet.env`。
