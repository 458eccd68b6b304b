# cause: The CNI configuration was removed on worker-2.
# app: shop
# expect: worker-2.*(CNI|network plugin)|(CNI|network plugin).*worker-2
# alone: yes
# never: No network plugin is installed|stopped reporting
prepare() { pin api worker-2; }
fault() { on worker-2 mv /etc/cni/net.d/10-bridge.conflist /etc/cni/; sleep 15; restart api; }
repair() { on worker-2 mv /etc/cni/10-bridge.conflist /etc/cni/net.d/; on worker-2 systemctl restart containerd; }
