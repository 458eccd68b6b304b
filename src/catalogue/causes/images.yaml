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
    - unless: [not runtime=cri-o, distribution=k3s|rke2|openshift|talos|microk8s]
      cause:
        - the runtime is CRI-O
        - 运行时是 CRI-O
      fix:
        - install the CA certificate on every node, in the registry's folder under /etc/containers/certs.d
        - 把 CA 证书放入每个节点的 /etc/containers/certs.d 下该仓库的目录
    - unless: [not runtime=docker, distribution=k3s|rke2|openshift|talos|microk8s]
      cause:
        - the runtime is Docker
        - 运行时是 Docker
      fix:
        - install the CA certificate on every node, in the registry's folder under /etc/docker/certs.d
        - 把 CA 证书放入每个节点的 /etc/docker/certs.d 下该仓库的目录
