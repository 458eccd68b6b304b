# cause: Deployment coredns was scaled to 0. All remaining pods are ready.
# app: shop
# expect: DNS
# alone: yes
# severity: critical
fault() { system k scale deployment/coredns --replicas=0; }
repair() { system k scale deployment/coredns --replicas=2; }
