# cause: The Corefile has a directive that CoreDNS does not know.
# app: shop
# expect: Corefile
# alone: yes
# severity: critical
fault() { system edit configmap/coredns 's/^\( *\)loadbalance/\1load_balance/'; system k delete pod -l k8s-app=kube-dns --wait=false; }
repair() { system edit configmap/coredns 's/load_balance/loadbalance/'; system k delete pod -l k8s-app=kube-dns --wait=false; }
