# cause: A template in the Corefile returns NXDOMAIN for the name of Service db. All pods are ready.
# app: shop
# set: sregym
# expect: Corefile|ConfigMap (kube-system/)?coredns|(CoreDNS|cluster DNS).*(template|NXDOMAIN|configur|overrid|\brule)|template.*DNS
# ready: yes
# alone: yes
restart_dns() { system k rollout restart deployment/coredns; system k rollout status deployment/coredns; }
fault() { system edit configmap/coredns "s/^\( *\)ready$/&\n\1template ANY ANY db.$ns.svc.cluster.local {\n\1   rcode NXDOMAIN\n\1}/"; restart_dns; }
repair() { system edit configmap/coredns '/^ *template ANY ANY /,+2d'; restart_dns; }
