brief:
  title: [Still uses Docker, 仍在使用 Docker]
en:
  summary: A node uses Docker, although its Kubernetes version has no dockershim.
  note_version_runtime: version and runtime
  title: The nodes still run containers with Docker, through cri-dockerd or a vendor patch
  why: Dockershim was removed in Kubernetes v1.24, but the runtime on {which} is still `docker://`. A separate adapter therefore connects the kubelet to Docker, and it is one more component that can fail and needs updates.
  fix: Migrate to containerd during the next upgrade, one node at a time.
  shows: whether cri-dockerd is the adapter
zh:
  summary: 版本已移除 dockershim，运行时却仍是 Docker。
  note_version_runtime: 版本与运行时
  title: 节点仍通过 Docker 运行容器，经由 cri-dockerd 或厂商补丁
  why: Kubernetes 自 v1.24 起不再内置 dockershim，但 {which} 仍报告 `docker://`。这说明 kubelet 与 Docker 之间另有一个适配器：多了一个可能出错、需要单独更新的组件。
  fix: 在下次升级时逐个节点迁移到 containerd。
  shows: 适配器是 cri-dockerd 吗？
