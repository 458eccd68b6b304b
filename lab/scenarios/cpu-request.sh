# cause: gateway requests 500 CPUs, not 500m, so no node has room for it.
# app: tickets
# expect: cpu
# severity: critical
fault() { recreate gateway; k set resources deployment/gateway --requests=cpu=500; }
repair() { undo gateway; }
