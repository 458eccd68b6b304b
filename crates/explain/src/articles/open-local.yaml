name:
  en: open-local
  zh: open-local
picture:
  en: Volumes on node-local disks.
  zh: 基于节点本地磁盘的卷。
# Source: alibaba/open-local README.md, helm/templates/controller.yaml.
what:
  en: Open-Local provisions volumes on local disks. An agent on each node manages the disks, the controller creates volumes, and the scheduler extender finds nodes with free space. Local volumes are fast but tied to one node.
  zh: open-local 用节点自带的磁盘提供卷。每个节点上的 agent 管磁盘，controller 创建卷，scheduler-extender 告诉调度器哪个节点还有空间。这种卷速度快，但和节点绑定在一起。
check:
  en: The controller, the scheduler extender and the agent on each node are ready. No PVC in `kubectl get pvc -A` is stuck in Pending.
  zh: 每个节点一个就绪的 agent，controller 和 scheduler-extender 也都就绪；`kubectl get pvc -A` 中没有一直 Pending 的 PVC。
without:
  en: Pods that need new local volumes stay Pending. Volumes in use keep working; if their node fails, their data is unavailable.
  zh: 需要新建本地卷的 Pod 会一直 Pending。正在使用的卷不受影响；但所在节点一旦故障，数据就访问不到了。
