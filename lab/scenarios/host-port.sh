# cause: api now has hostPort 9100, which DaemonSet exporter uses on both workers, so the pod of api cannot be scheduled.
# app: shop
# set: sregym
# workload: api
# expect: host.?port|free ports?|port.*(in use|taken|conflict|occupied)|\b9100\b
prepare() {
  k create -f - <<< '
apiVersion: apps/v1
kind: DaemonSet
metadata: {name: exporter}
spec:
  selector: {matchLabels: {app: exporter}}
  template:
    metadata: {labels: {app: exporter}}
    spec:
      terminationGracePeriodSeconds: 1
      containers: [{name: exporter, image: "images.test/busybox:1.35", command: [httpd, -f, -p, "9100", -h, /tmp], ports: [{containerPort: 9100, hostPort: 9100}]}]'
  k rollout status daemonset/exporter
}
fault() { recreate api; container api api 'ports: [{containerPort: 8080, hostPort: 9100}]'; }
repair() { undo api; }
