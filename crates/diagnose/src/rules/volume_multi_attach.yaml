short_why:
  why_volume_attached_not: [2]
brief:
  title: [Volume is on another node, 卷挂接在其他节点]
en:
  summary: A volume is still attached to another node.
  note_why_attachment: why the attachment fails
  note_pod_uses: the pod that uses it
  why_volume_attached_not: This volume can be attached to only one node at a time. {who} still holds the volume on {node}, which is not ready and cannot confirm the unmount. Kubernetes force-detaches the volume only six minutes after that pod is removed from the API.
  why_volume_attached_using: 'This volume can be attached to only one node at a time, and {who} is still using it. A rolling update deadlocks here: the old pod stays until the new one is ready, while the new one waits for the volume.'
  why_volume_attached_another: This volume can be attached to only one node at a time, and another node still holds it. It can move once the old pod is gone and that node has unmounted it.
  fix_bring_old: Bring the old node back so that it releases the volume.
  fix_set_deployment: Set the Deployment's strategy to Recreate, which stops the old pod first and so causes brief downtime. A StatefulSet always replaces pods this way.
  title: '{name} is waiting for volume {disk}, which is attached to another node'
  shows_node_volume: which node the volume is attached to
  shows_old_pod: whether the old pod still exists
zh:
  summary: 卷仍挂接在另一个节点上。
  note_why_attachment: 挂接失败的原因
  note_pod_uses: 占用该卷的 Pod
  why_volume_attached_not: 该卷同一时间只能挂接到一个节点。{who} 仍在 {node} 上占用该卷；该节点未就绪，无法确认已卸载。该 Pod 从 API 中消失六分钟之后，Kubernetes 才会强制分离。
  why_volume_attached_using: 该卷同一时间只能挂接到一个节点，而 {who} 仍占用它。滚动更新时会形成死锁：旧 Pod 要等新 Pod 就绪才会退出，新 Pod 又在等这个卷。
  why_volume_attached_another: 该卷同一时间只能挂接到一个节点，而它仍挂接在另一个节点上。旧 Pod 消失、其节点卸载该卷之后，它才能转移。
  fix_bring_old: 恢复旧节点后，它会释放该卷。
  fix_set_deployment: 把 Deployment 的更新策略改为 Recreate，它会先停止旧 Pod，因此服务会短暂中断。StatefulSet 始终如此。
  title: '{name} 在等待卷 {disk}，它仍挂接在另一个节点上'
  shows_node_volume: 该卷挂接在哪个节点
  shows_old_pod: 旧 Pod 是否还在
