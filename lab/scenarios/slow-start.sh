# cause: api needs 45 s to start, and its liveness probe kills it after about 20 s. It has no startup probe.
# app: shop
# expect: liveness
# wait: 75
fault() {
  recreate api
  container api api 'env: [{name: WARMUP_SECONDS, value: "45"}], livenessProbe: {httpGet: {path: /healthz, port: 8080}, initialDelaySeconds: 5, periodSeconds: 5}'
}
repair() { container api api 'startupProbe: {httpGet: {path: /healthz, port: 8080}, failureThreshold: 30}'; }
