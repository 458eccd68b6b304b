name:
  en: container runtime
  zh: 容器运行时
synonyms: [runtime, containerd, CRI-O, Docker, CRI, 运行时]
picture:
  en: Runs the containers on a node.
  zh: 负责运行节点上的容器。
# Source: kubernetes.io/docs/setup/production-environment/container-runtimes.
what:
  en: The runtime pulls images and runs containers; common ones are containerd, CRI-O and Docker Engine. The kubelet controls it through the Container Runtime Interface (CRI). Since Kubernetes 1.24, Docker requires the cri-dockerd adapter.
  zh: 负责拉取镜像、运行容器的程序：containerd、CRI-O 或 Docker Engine。kubelet 通过名为 CRI 的接口与它通信。从 Kubernetes 1.24 起，使用 Docker 需要适配器 cri-dockerd。
check:
  en: The CONTAINER-RUNTIME column of `kubectl get nodes -o wide` shows the name and version. On the node, `crictl ps -a` lists the containers.
  zh: "`kubectl get nodes -o wide` 的 CONTAINER-RUNTIME 列会显示它的名称和版本。在节点上用 `crictl ps -a` 可以列出容器。"
without:
  en: Containers cannot be started or stopped on that node, and the node becomes NotReady.
  zh: 该节点上的容器既起不来也停不掉，kubelet 会把节点上报为 NotReady。
