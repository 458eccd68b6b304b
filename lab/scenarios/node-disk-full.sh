# cause: A file outside any pod fills the kubelet's file system on worker-1, so the kubelet evicts its pods.
# app: shop
# expect: disk|DiskPressure
# never: add a toleration|crash-looping
# alone: yes
# wait: 60
prepare() { pin api worker-1; }
fault() {
  local free_mib
  free_mib=$(on worker-1 df -m --output=avail /var/lib/kubelet | tail -n 1)
  on worker-1 fallocate -l "$((free_mib - 30))M" /var/lib/kubelet/backup.tar
}
repair() { on worker-1 rm /var/lib/kubelet/backup.tar; }
