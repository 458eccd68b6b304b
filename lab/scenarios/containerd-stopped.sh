# cause: containerd was stopped on worker-1.
# app: shop
# expect: worker-1.*(runtime|containerd)|(runtime|containerd).*worker-1
# never: add a toleration
# alone: yes
# wait: 15
prepare() { pin api worker-1; }
fault() { on worker-1 systemctl stop containerd; sleep 40; restart api; }
repair() { on worker-1 systemctl start containerd; }
