brief:
  title: [Stuck on an old revision, 卡在旧版本]
en:
  summary: A failing pod of an old revision blocks the rollout of its StatefulSet.
  title: '{name} is failing with an old revision, and blocks the rollout of StatefulSet {set}'
  why: A StatefulSet replaces its pods only while all of them are ready. The current template does not reach {name}, even if it fixes the fault.
  fix: If the current template is correct, delete {name}, so that it is recreated from that template. Its claims are kept; the contents of an emptyDir are lost.
  shows: the revisions
  note_revision: the revision to roll out
  note_pod: a pod of an older revision
zh:
  summary: 旧修订版本的故障 Pod 阻塞了 StatefulSet 的发布。
  title: '{name} 仍在使用旧的修订版本并且运行失败，阻塞了 StatefulSet {set} 的发布'
  why: StatefulSet 只在所有 Pod 都就绪时才替换 Pod。即使当前模板已修复故障，也不会应用到 {name}。
  fix: 如果当前模板正确，请删除 {name}，让它按该模板重建。它的 PVC 会保留，emptyDir 中的内容会丢失。
  shows: 各个修订版本
  note_revision: 要发布的修订版本
  note_pod: 旧修订版本的 Pod
