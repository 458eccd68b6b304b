# The possible causes of faults of image pulls, the most common first.

- replaces: [image-tag-missing]
  causes:
    - when: [image=bitnami/, says=docker.io/bitnami/]
      cause:
        - the tag is one of those that Bitnami removed from Docker Hub in 2025
        - 该标签属于 Bitnami 在 2025 年从 Docker Hub 移除的标签
      fix:
        - use the same tag from `bitnamilegacy`, which gets no updates, until you have moved to a maintained image
        - 在迁移到仍有维护的镜像之前，改用 `bitnamilegacy` 中的同名标签（不再更新）
    - cause:
        - the name or tag in {image|the image reference} is wrong
        - 所用的 {image|镜像} 名称或标签有误
      fix:
        - correct the image name and tag in the workload or Dockerfile
        - 在工作负载或 Dockerfile 中更正镜像名称和标签
    - cause:
        - the tag was never pushed or has been deleted
        - 该标签从未推送或已被删除
      fix:
        - push the image to the registry
        - 把镜像推送到镜像仓库

- replaces: [image-registry-ca-unknown]
  causes:
    - only: [distribution=k3s]
      cause:
        - the nodes run k3s
        - 节点运行 k3s
      fix:
        - set `tls.ca_file` for the registry in /etc/rancher/k3s/registries.yaml on every node, then restart k3s
        - 在每个节点的 /etc/rancher/k3s/registries.yaml 中为该仓库设置 `tls.ca_file`，然后重启 k3s
    - only: [distribution=rke2]
      cause:
        - the nodes run RKE2
        - 节点运行 RKE2
      fix:
        - set `tls.ca_file` for the registry in /etc/rancher/rke2/registries.yaml on every node, then restart RKE2
        - 在每个节点的 /etc/rancher/rke2/registries.yaml 中为该仓库设置 `tls.ca_file`，然后重启 RKE2
    - only: [distribution=openshift]
      cause:
        - the cluster is OpenShift
        - 集群是 OpenShift
      fix:
        - add the CA certificate to the ConfigMap in `spec.additionalTrustedCA` of image.config.openshift.io/cluster
        - 把 CA 证书加入 image.config.openshift.io/cluster 的 `spec.additionalTrustedCA` 所指的 ConfigMap
    - only: [distribution=talos]
      cause:
        - the nodes run Talos
        - 节点运行 Talos
      fix:
        - add the CA certificate to the registry's TLS settings in the machine configuration
        - 在机器配置中把 CA 证书加入该仓库的 TLS 设置
    - only: [distribution=microk8s]
      cause:
        - the nodes run MicroK8s
        - 节点运行 MicroK8s
      fix:
        - set `ca` in the registry's hosts.toml under /var/snap/microk8s/current/args/certs.d on every node
        - 在每个节点的 /var/snap/microk8s/current/args/certs.d 下该仓库的 hosts.toml 中设置 `ca`
    - unless: [not runtime=containerd, distribution=k3s|rke2|openshift|talos|microk8s]
      cause:
        - the runtime is containerd
        - 运行时是 containerd
      fix:
        - install the CA certificate on every node, and set `ca` in the registry's hosts.toml under /etc/containerd/certs.d
        - 在每个节点上安装 CA 证书，并在 /etc/containerd/certs.d 下该仓库的 hosts.toml 中设置 `ca`
      check: kubectl get nodes -o wide
    - unless: [not runtime=cri-o, distribution=k3s|rke2|openshift|talos|microk8s]
      cause:
        - the runtime is CRI-O
        - 运行时是 CRI-O
      fix:
        - install the CA certificate on every node, in the registry's folder under /etc/containers/certs.d
        - 把 CA 证书放入每个节点的 /etc/containers/certs.d 下该仓库的目录
      check: kubectl get nodes -o wide
    - unless: [not runtime=docker, distribution=k3s|rke2|openshift|talos|microk8s]
      cause:
        - the runtime is Docker
        - 运行时是 Docker
      fix:
        - install the CA certificate on every node, in the registry's folder under /etc/docker/certs.d
        - 把 CA 证书放入每个节点的 /etc/docker/certs.d 下该仓库的目录
      check: kubectl get nodes -o wide

- replaces: [image-access-denied]
  causes:
    - only: [bare_image]
      unless: [typed=push]
      cause:
        - '{image|the image} was built locally'
        - '{image|该镜像} 是在本地构建的'
      fix:
        - load the image into the cluster (`minikube image load`, `kind load docker-image`) and set `imagePullPolicy` to `IfNotPresent`, or push it to a registry
        - 把镜像加载到集群中（`minikube image load`、`kind load docker-image`）并把 `imagePullPolicy` 设为 `IfNotPresent`，或把它推送到镜像仓库
    - only: [bare_image]
      cause:
        - it is in your own registry or account
        - 它位于你自己的镜像仓库或账号中
      fix:
        - put that registry or account before the name, which otherwise means an official image on Docker Hub
        - 在名称前加上该镜像仓库或账号，否则它指的是 Docker Hub 的官方镜像
    - cause:
        - the name of {image|the image} is misspelled
        - 所用的 {image|镜像} 名称拼写有误
      fix:
        - correct the spelling of the repository name
        - 更正仓库名称的拼写
    - unless: [sets=imagePullSecrets, typed=push, bare_image]
      cause:
        - the repository is private and the pod has no pull secret
        - 仓库是私有的，而 Pod 没有拉取凭据
      fix:
        - create a docker-registry Secret in the pod's namespace and add it to `imagePullSecrets`
        - 在 Pod 所在的命名空间创建 docker-registry Secret，并加入 `imagePullSecrets`
      check: kubectl get pod {pod} -o yaml
    - only: [pull_secret]
      cause:
        - the pull secret is for another registry or account
        - 拉取凭据属于其他镜像仓库或账号
      fix:
        - put credentials that can read this repository in {pull_secret|the pull secret}
        - 在 {pull_secret|拉取凭据} 中填入能读取该仓库的凭据
    - unless: [says=pull|pulling]
      cause:
        - a push was denied
        - 被拒绝的是推送
      fix:
        - log in to the registry with an account that has write access
        - 用有写权限的账号登录镜像仓库

- replaces: [image-login-missing]
  causes:
    - cause:
        - the registry requires authentication
        - 镜像仓库要求认证
      fix:
        - create a docker-registry Secret for this exact registry host in the pod's namespace, and add it to `imagePullSecrets` on the pod or its service account
        - 在 Pod 所在的命名空间为该镜像仓库的准确主机名创建 docker-registry Secret，并加入 Pod 或其服务账号的 `imagePullSecrets`
      check: kubectl get pod {pod} -o yaml
    - unless: [says=unauthorized|forbidden|no basic auth credentials|authentication required]
      cause:
        - the message ends with a network error
        - 消息以网络错误结尾
      fix:
        - check the node's access to the token URL in the message
        - 检查节点能否访问消息中的令牌 URL

- replaces: [image-login-refused]
  causes:
    - cause:
        - the credentials are missing, wrong or expired
        - 凭据缺失、有误或已过期
      fix:
        - create or replace the pull secret with valid credentials; if the pod references it, the kubelet uses it on the next retry
        - 用有效的凭据创建或替换拉取凭据；只要 Pod 引用了它，kubelet 下次重试时就会使用
      check: kubectl get pod {pod} -o yaml
    - unless: [says=unauthorized|forbidden]
      cause:
        - the message ends with a network error
        - 消息以网络错误结尾
      fix:
        - check the node's access to the token URL in the message
        - 检查节点能否访问消息中的令牌 URL

- replaces: [image-registry-timeout]
  causes:
    - cause:
        - a firewall or a missing route blocks the registry
        - 防火墙或缺少路由导致镜像仓库不可达
      fix:
        - allow traffic from the nodes to the registry (usually port 443)
        - 放行节点到镜像仓库的流量（通常是 443 端口）
    - cause:
        - the nodes need a proxy
        - 节点需要通过代理访问
      fix:
        - set `HTTPS_PROXY` in the container runtime's service, not in a shell, and restart the service
        - 在容器运行时的服务中（而不是 shell 中）设置 `HTTPS_PROXY`，然后重启该服务
    - cause:
        - the registry cannot be reached from this network
        - 该网络无法访问此镜像仓库
      fix:
        - pull the image from a reachable mirror
        - 从可访问的镜像加速器拉取镜像

- replaces: [image_pull.fix_read_error]
  causes:
    - cause:
        - the pod's events say that the image was not found
        - 该 Pod 的事件显示找不到镜像
      fix:
        - correct the image name and tag in the workload
        - 在工作负载中更正镜像名称和标签
      check: kubectl describe pod {pod}
    - cause:
        - the events say that access was denied
        - 事件显示访问被拒绝
      fix:
        - check the repository name, then add or correct the pod's pull secret
        - 先核对仓库名称，再添加或更正 Pod 的拉取凭据
      check: kubectl describe pod {pod}
    - cause:
        - the events show a timeout or a DNS error
        - 事件显示超时或 DNS 错误
      fix:
        - fix the network path from the node to the registry
        - 修复节点到镜像仓库的网络
      check: kubectl describe pod {pod}

- replaces: [image-never-pulled, image_pull.fix_load_image]
  causes:
    - unless: [not distribution=minikube]
      cause:
        - the image was never loaded into a minikube cluster
        - 镜像从未加载到 minikube 集群中
      fix:
        - load it with `minikube image load IMAGE`
        - 用 `minikube image load IMAGE` 加载该镜像
    - unless: [not distribution=kind]
      cause:
        - the image was never loaded into a kind cluster
        - 镜像从未加载到 kind 集群中
      fix:
        - load it with `kind load docker-image IMAGE`
        - 用 `kind load docker-image IMAGE` 加载该镜像
    - cause:
        - the image is in a registry
        - 镜像已在镜像仓库中
      fix:
        - set `imagePullPolicy` to `IfNotPresent`
        - 把 `imagePullPolicy` 设为 `IfNotPresent`
    - unless: [distribution=minikube|kind]
      cause:
        - the image is in no registry
        - 镜像不在任何镜像仓库中
      fix:
        - import it on every node under the name that the pod uses
        - 以 Pod 所用的名称把它导入每个节点
