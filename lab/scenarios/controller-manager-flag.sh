# cause: The manifest of kube-controller-manager has a misspelt flag, so the deleted pod of api is not replaced.
# app: shop
# expect: leader-elct
# never: hostpath|has no leader
# set: second
# alone: yes
fault() { on cp-1 sed -i s/--leader-elect=/--leader-elct=/ /etc/kubernetes/manifests/kube-controller-manager.yaml; sleep 15; restart api; }
repair() { on cp-1 sed -i s/--leader-elct=/--leader-elect=/ /etc/kubernetes/manifests/kube-controller-manager.yaml; }
