# Lines of logs that only rules make something of: no word for the reader, so neither id nor samples (tests/input/logs/signatures.txt has them).

- signal: kubeadm-cert-expired
  programs: kubeadm
  requires_program: true
  patterns: <invalid>
- signal: kubeadm-control-plane
  programs: kubeadm
  requires_program: true
  patterns:
    - is not healthy after
    - phase wait-control-plane
    - phase kubelet-start
    - couldn't initialize a Kubernetes cluster
    - couldn't upgrade control plane
    - It seems like the kubelet isn't running
    - failed to init node with kubeadm
    - Unfortunately, an error has occurred
- signal: kubeadm-done
  programs: kubeadm
  requires_program: true
  patterns:
    - control-plane has initialized successfully
    - This node has joined the cluster
    - Your cluster was upgraded to

- signal: etcd-cert-expired
  patterns: rejected connection … bad certificate
- signal: etcd-cert-expired
  programs: etcd
  requires_program: true
  unless: is before
  patterns: ['remote error: tls: bad certificate', 'tls: expired certificate', certificate has expired]
- signal: etcd-cert-expired
  programs: kube-apiserver
  unless: is before
  patterns: authentication handshake failed … certificate has expired
- signal: etcd-no-leader
  programs: [etcd, kube-apiserver]
  matches_info: true
  patterns:
    - 'etcdserver: no leader'
    - is starting a new election at term
    - failed to publish local member to cluster through raft
    - 'publish error: etcdserver: request timed out'
- signal: etcd-leader-changes
  programs: etcd
  matches_info: true
  patterns:
    - elected leader … at term
    - lost leader … at term
    - changed leader from … at term
    - became leader at term
- signal: etcd-leader-changes
  patterns: 'etcdserver: leader changed'

- signal: apiserver-etcd-unreachable
  programs: kube-apiserver
  patterns: 'retrying of unary invoker failed … :2379 … deadline exceeded'
- signal: apiserver-request-timeout-etcd
  patterns: apiserver received an error that is not … context deadline exceeded
- signal: apiserver-flag-file-not-mounted
  programs: kube-apiserver
  requires_program: true
  patterns: 'open /… no such file or directory'
- signal: controlplane-container-exits
  programs: kubelet
  patterns: [restarting failed container=etcd, restarting failed container=kube-apiserver]
- signal: bgp-not-established
  programs: calico
  patterns: Unexpected connect from unknown address

- signal: node-service-up
  programs: kubelet
  matches_info: true
  patterns: [Successfully registered node, was previously registered, as it just became ready]
- signal: node-service-up
  programs: [k3s, rke2]
  requires_program: true
  matches_info: true
  patterns: is up and running
- signal: installer-done
  matches_info: true
  patterns: 'Done! kubectl is now configured to use'
# A pod on the host network gets a sandbox without a network plugin. Such pods are usually in the namespaces of the system.
- signal: pod-network-up
  matches_info: true
  unless: ['-system', operator, flannel, cilium, calico, openshift-, monitoring, exporter, ingress]
  patterns: 'RunPodSandbox for … returns sandbox id'
- signal: pod-network-up
  matches_info: true
  patterns: ['RunPodSandbox for … Name:coredns … returns sandbox id', Found CNI network]
- signal: kubelet-api-unreachable
  programs: kubelet
  patterns:
    - connection refused … :6443
    - :6443 … connection refused
    - :6443 … no route to host
    - :6443 … i/o timeout
    - :6443 … network is unreachable
    - :6443 … context deadline exceeded
    - :6443 … TLS handshake timeout
