name:
  en: static Pod
  zh: 静态 Pod
synonyms: [mirror Pod, 镜像 Pod]
picture:
  en: A Pod defined by a file on the node.
  zh: 由节点上的文件定义的 Pod。
# Source: kubernetes.io/docs/tasks/configure-pod-container/static-pod.
what:
  en: The kubelet starts a static Pod from a manifest file, without the API server. kubeadm runs the control plane this way, from `/etc/kubernetes/manifests`. Pod lists show only a mirror Pod, named after the component and node, such as `etcd-cp-1`.
  zh: kubelet 直接按文件启动它，不需要 API Server。kubeadm 就是这样启动控制平面的，文件在 `/etc/kubernetes/manifests`。Pod 列表里看到的只是它的镜像 Pod（mirror Pod），按组件和节点命名，例如 `etcd-cp-1`。
check:
  en: The mirror Pod in `kube-system` is ready. On the node, the manifest exists and `crictl ps -a` shows the container.
  zh: 它的镜像 Pod 在 `kube-system` 中并且就绪。在节点上：清单文件还在，`crictl ps -a` 能看到它的容器。
without:
  en: If the manifest is missing or invalid, the Pod disappears and no controller recreates it. Deleting the mirror Pod with kubectl does not restart the containers.
  zh: 文件丢失或无效时，Pod 就会从列表里消失，没有控制器会重建它。用 kubectl 删除镜像 Pod 不会重启容器。
