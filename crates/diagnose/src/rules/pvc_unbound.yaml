brief:
  title: [PVC not found, 找不到 PVC]
  claim_pvc_unbound: [PVC is unbound, PVC 未绑定]
en:
  summary: A pod is waiting for an unbound claim.
  title: its claim {claim} (PVC) does not exist
  claim_pvc_unbound_claim: its claim {claim} (PVC) is unbound
  claim_pvc_unbound: its claim (PVC) is unbound
  why: A pod is not scheduled until its claims are bound, unless their class uses WaitForFirstConsumer. The nodes are not the problem.
  fix_create_claim: Create the claim, or correct its name in the pod.
  fix_check_claim: Check the claim's events to see why it is Pending.
  shows: why the claim is Pending
  shows_similar: whether the claim has another name or is in another namespace
zh:
  summary: Pod 在等待尚未绑定卷的 PVC。
  title: 它的 PVC {claim} 不存在
  claim_pvc_unbound_claim: 它的 PVC {claim} 还没有绑定卷
  claim_pvc_unbound: 它的 PVC 还没有绑定卷
  why: PVC 绑定之前不会调度 Pod，除非存储类在等待该 Pod（WaitForFirstConsumer）。节点本身没有问题。
  fix_create_claim: 创建该 PVC，或更正 Pod 中的名称。
  fix_check_claim: 查看该 PVC 的事件，了解它为何在等待。
  shows: PVC 为何在等待
  shows_similar: 该 PVC 是否使用了其他名称，或位于其他命名空间
