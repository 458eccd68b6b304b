# cause: A sidecar of web writes more than the sizeLimit of its emptyDir, so the kubelet evicts the pod repeatedly.
# app: shop
# expect: emptyDir|sizeLimit
# never: no endpoints
# wait: 130
# The kubelet checks the size about once a minute, so a pod that has run for longer than that is safe.
works() {
  local started
  started=$(k get pods -l app=web --field-selector=status.phase=Running -o 'jsonpath={.items[0].status.startTime}')
  serves && { ! k get deployment web -o yaml | grep -q sizeLimit || (($(date +%s) - $(date -d "$started" +%s) > 120)); }
}
fault() {
  pod web 'terminationGracePeriodSeconds: 1, volumes: [{name: spool, emptyDir: {sizeLimit: 5Mi}}],
    containers: [{name: spooler, image: "images.test/busybox:1.35", volumeMounts: [{name: spool, mountPath: /spool}],
    command: [sh, -c, "dd if=/dev/zero of=/spool/batch bs=1M count=8; sleep 9999"]}]'
}
repair() {
  pod web 'volumes: [{name: spool, emptyDir: {sizeLimit: 50Mi}}]'
}
