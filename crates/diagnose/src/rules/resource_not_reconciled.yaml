brief:
  no_status_after: [No status, 没有状态]
  unfinished_after: [Not ready, 未就绪]
  few_replicas: [Too few ready replicas, 就绪副本不足]
  still_pending: [Still pending, 仍在等待]
en:
  summary: A custom resource has been progressing, short of replicas or without a status for too long
  still_pending_after: '{object} is still pending, {since} after it was created'
  why_controller_seen: Its controller has seen it, but is waiting for something. The reason is usually in its status or events.
  no_status_after: '{object} has no status, {since} after it was created'
  why_ready_empty: READY is empty, so no controller has reported on it. The controller may be down, not watch this namespace, or fail before it writes a status.
  fix: Read its status and events, then the log of its controller.
  unfinished_after: '{object} is not ready after {since}: {state}'
  few_replicas: '{object} has {ready} of {wanted} replicas ready'
  why_few_replicas: The missing replicas were not created, or are not ready.
  not_reported_ready: '{object} is not reported as ready'
  why_ready_empty_or_new: READY is empty. Unless the object is new, its controller has failed to reconcile it, or is not running.
zh:
  summary: 自定义资源长时间处于进行中、副本不足或没有状态
  still_pending_after: '{object} 创建 {since} 后仍处于 pending 状态'
  why_controller_seen: 其控制器已经看到它，但在等待某个条件。原因通常写在它的状态或事件中。
  no_status_after: '{object} 创建 {since} 后仍没有状态'
  why_ready_empty: READY 为空，说明还没有控制器报告过它的状态。控制器可能没有运行、没有监视该命名空间，或在写入状态之前就失败了。
  fix: 先查看它的状态和事件，再查看其控制器的日志。
  unfinished_after: '{object} 经过 {since} 仍未就绪：{state}'
  few_replicas: '{object} 的 {wanted} 个副本中有 {ready} 个就绪'
  why_few_replicas: 缺少的副本没有被创建，或尚未就绪。
  not_reported_ready: '{object} 未报告就绪'
  why_ready_empty_or_new: READY 为空。除非该对象刚刚创建，否则就是其控制器调谐失败或没有运行。
