# cause: The manifest of kube-scheduler was moved away, so the new pod of api stays Pending.
# app: shop
# expect: scheduler
# alone: yes
# severity: critical
fault() { on cp-1 mv /etc/kubernetes/manifests/kube-scheduler.yaml /etc/kubernetes/; sleep 10; restart api; }
repair() { on cp-1 mv /etc/kubernetes/kube-scheduler.yaml /etc/kubernetes/manifests/; }
