# cause: pricing was scaled to 0, and booking calls it. All remaining pods are ready.
# app: tickets
# expect: pricing.*(scaled|0 replicas)
# alone: yes
# collectors: all
# severity: critical
fault() { k scale deployment/pricing --replicas=0; }
repair() { k scale deployment/pricing --replicas=1; }
