# cause: The kubelet was stopped on worker-2, so its pods are removed from their Services.
# app: shop
# expect: worker-2.*kubelet|kubelet.*worker-2
# alone: yes
# wait: 65
# severity: critical
prepare() { pin api worker-2; }
fault() { on worker-2 systemctl stop kubelet; }
repair() { on worker-2 systemctl start kubelet; }
