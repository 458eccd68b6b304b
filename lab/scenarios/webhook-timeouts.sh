# cause: Five mutating webhooks call a backend that never responds. Each has failurePolicy Ignore, but their timeouts add up to more than the API server's deadline, so no pod of api can be created.
# app: shop
# set: sregym
# workload: api policy
# expect: webhook|admission
# wait: 60
prepare() {
  k create deployment policy --image images.test/shop-api:1.4.0 -- python3 -c '
import signal, socket, sys
signal.signal(signal.SIGTERM, lambda *_: sys.exit(0))
server = socket.create_server(("", 8443))
signal.pause()'
  k expose deployment policy --port 443 --target-port 8443
}
webhook() {
  echo "{name: $1.policy.example.com, admissionReviewVersions: [v1], sideEffects: None, failurePolicy: Ignore, timeoutSeconds: 9,
    clientConfig: {service: {namespace: $ns, name: policy, path: /$1}}, namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: $ns}},
    rules: [{apiGroups: [''], apiVersions: [v1], operations: [CREATE], resources: [pods]}]},"
}
fault() {
  k create -f - <<< "
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingWebhookConfiguration
metadata: {name: $ns}
webhooks: [$(for name in labels images proxy tracing owner; do webhook "$name"; done)]"
  sleep 5
  restart api
}
repair() { k delete mutatingwebhookconfiguration "$ns"; k rollout restart deployment/api; }
