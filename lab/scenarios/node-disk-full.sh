# cause: A file outside any pod fills the kubelet's file system on worker-1, so the kubelet evicts its pods.
# app: shop
# expect: disk|DiskPressure
# never: add a toleration|crash-looping
# alone: yes
# wait: 60
prepare() {
  # Beside the database's emptyDir, the file would not fit.
  k patch statefulset db -p 'spec: {template: {spec: {nodeSelector: {kubernetes.io/hostname: worker-2}}}}'
  k rollout status statefulset/db
  pin api worker-1
}
fault() { on worker-1 fallocate -l 480M /var/lib/kubelet/backup.tar; }
repair() { on worker-1 rm /var/lib/kubelet/backup.tar; }
