# cause: cache has runAsNonRoot without runAsUser, and its image runs as root.
# app: shop
# expect: runAsNonRoot
# severity: critical
fault() { recreate cache; pod cache 'securityContext: {runAsNonRoot: true}'; }
repair() { undo cache; }
