# cause: The readiness probe of api requests /health, but the path is /healthz.
# app: shop
# expect: 404|/health\b
# never: nothing listening
# severity: critical
fault() { recreate api; container api api 'readinessProbe: {httpGet: {path: /health, port: 8080}}'; }
repair() { undo api; }
