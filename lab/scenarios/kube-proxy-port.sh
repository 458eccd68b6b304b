# cause: The kubeconfig of kube-proxy has API server port 6444, so its rules still point at the old pod of api. All pods are ready.
# app: shop
# expect: kube-proxy
# alone: yes
fault() { system edit configmap/kube-proxy 's/:6443/:6444/'; system k delete pod -l k8s-app=kube-proxy; sleep 10; restart api; }
repair() { system edit configmap/kube-proxy 's/:6444/:6443/'; system k delete pod -l k8s-app=kube-proxy; }
