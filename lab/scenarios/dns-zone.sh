# cause: A Corefile from another cluster serves the zone cluster.internal, so no Service name resolves.
# app: shop
# set: shared
# expect: coredns.*(changed|edited)
# alone: yes
restart_dns() { system k rollout restart deployment/coredns; system k rollout status deployment/coredns; }
fault() { system edit configmap/coredns 's/kubernetes cluster.local/kubernetes cluster.internal/'; restart_dns; }
repair() { system edit configmap/coredns 's/kubernetes cluster.internal/kubernetes cluster.local/'; restart_dns; }
