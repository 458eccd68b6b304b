brief:
  title: [No audit policy, 没有审计策略]
en:
  summary: '--audit-log-path is set without --audit-policy-file.'
  title: 'The audit log stays empty: no audit policy is set'
  why: '`--audit-log-path={path}` is set, but without `--audit-policy-file` the API server logs no requests.'
  fix: Write an audit policy, mount it into the pod and set `--audit-policy-file`. If you do not need auditing, remove `--audit-log-path`.
  note: a log path, but no `--audit-policy-file`
zh:
  summary: 设置了 --audit-log-path，却没有 --audit-policy-file。
  title: 审计日志始终为空：没有设置审计策略
  why: '`--audit-log-path={path}` 指定了文件，但没有 `--audit-policy-file`，API Server 不会记录任何请求。'
  fix: 编写审计策略，挂载到 Pod 中并设置 `--audit-policy-file`。如果不需要审计，则去掉 `--audit-log-path`。
  note: 有路径，但命令中没有 `--audit-policy-file`
