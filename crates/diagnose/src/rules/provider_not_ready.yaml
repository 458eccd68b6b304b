brief:
  title: [Not ready yet, 尚未就绪]
  title_status: [Not ready yet, 尚未就绪]
en:
  summary: A data store or a node's agent has not started yet, and pods that usually need it fail.
  title: '{name} is not ready yet'
  title_status: '{name} is not ready yet ({status})'
  why: The pod is new, and may still be starting.
  fix: Wait a few minutes. If the pod does not become ready, fix the problem that its events show.
  shows: what the pod is waiting for, under `Events`
zh:
  summary: 数据存储或节点代理尚未启动，通常依赖它的 Pod 出现故障。
  title: '{name} 尚未就绪'
  title_status: '{name} 尚未就绪（{status}）'
  why: 该 Pod 刚创建，可能仍在启动。
  fix: 等待几分钟。如果 Pod 仍未就绪，请修复其事件所显示的问题。
  shows: Pod 在等待什么，见 `Events`
