short_why:
  why: [2]
brief:
  title: [Keeps syncing one commit, 反复同步同一提交]
en:
  summary: Argo CD keeps syncing the same commit.
  title: Argo CD keeps syncing the same commit ({commit})
  why: 'Each sync succeeds, but the objects soon drift from the repository again. Another controller is modifying the synced objects: an autoscaler (replicas), a webhook or operator (other fields), or a second Application.'
  fix: Find the field that drifts with `argocd app diff`. Remove it from the repository, or list it under `ignoreDifferences` and set the sync option RespectIgnoreDifferences=true.
  shows: the state of every Application
  note_synced: synced
  note_out_sync: out of sync again
  note_same_commit: the same commit
zh:
  summary: Argo CD 反复同步同一个提交。
  title: Argo CD 反复同步同一个提交（{commit}）
  why: 每次同步都成功，但对象很快又与仓库不一致。有别的组件在改写已同步的对象：自动扩缩器改副本数，Webhook 或 Operator 改其他字段，或者另一个 Application 也管理它们。
  fix: 查看哪个字段不一致（`argocd app diff`）。从仓库中去掉该字段，或把它列入 `ignoreDifferences`，并设置同步选项 RespectIgnoreDifferences=true。
  shows: 各个 Application 的状态
  note_synced: 已同步
  note_out_sync: 又变得不一致
  note_same_commit: 同一个提交
guesses: [why]
