# cause: The backend of an admission webhook was scaled to 0, so no pod of booking can be created.
# app: tickets
# expect: webhook|policy.*(scaled|0 replicas)
# never: no endpoints
# alone: yes
# severity: critical
prepare() { add_webhook; }
fault() { k scale deployment/policy --replicas=0; sleep 5; restart booking; }
repair() { k scale deployment/policy --replicas=1; }
