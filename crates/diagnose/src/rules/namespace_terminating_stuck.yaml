short_why:
  why_namespace_only_all: [2]
  why_namespace_only_empty: [2]
brief:
  title: [Stuck in Terminating, 卡在 Terminating]
en:
  summary: A namespace is stuck in Terminating.
  note_being_deleted: being deleted
  note_blocks_deletion: what blocks the deletion
  note_remaining_resources: the remaining resources
  why_namespace_only_all: A namespace is only removed once all its objects are gone. An APIService is unavailable, so the namespace controller cannot list what remains.
  fix_restore_unavailable: Restore the unavailable APIService, or delete it if it is unused; the deletion then completes automatically. Do not remove the namespace's finalizer, as that would orphan its objects.
  why_namespace_only_empty: A namespace is only removed once it is empty. The usual blocker is an object whose finalizer needs a controller that was already uninstalled, or a pod on an unreachable node.
  fix_find_remaining: Find the remaining object and restore its controller. Removing that object's finalizer would skip the cleanup of resources such as cloud disks. Never remove the namespace's own finalizer.
  title: Namespace {name} is stuck in Terminating
  shows_conditions_show: the conditions show what remains and what could not be listed
  shows_any_apiservice: is any APIService unavailable (False)?
  shows_all_objects: all objects remaining in the namespace
zh:
  summary: 命名空间一直处于 Terminating。
  note_being_deleted: 它正在被删除
  note_blocks_deletion: 为何没有删除完成
  note_remaining_resources: 残留的对象
  why_namespace_only_all: 只有其中的对象全部删除之后，命名空间才会被删除。某个 APIService 不可用，命名空间控制器无法列出剩余的对象。
  fix_restore_unavailable: 恢复不可用的 APIService；若已不再需要，则删除它，命名空间随后会自行消失。不要移除命名空间的 finalizer：其中的对象会残留。
  why_namespace_only_empty: 只有清空之后，命名空间才会被删除。残留的通常是 finalizer 仍在等待已卸载控制器的对象，或位于失联节点上的 Pod。
  fix_find_remaining: 找出残留的对象并恢复它的控制器。移除该对象的 finalizer 会跳过对云盘等资源的清理；不要移除命名空间的 finalizer。
  title: 命名空间 {name} 一直处于 Terminating
  shows_conditions_show: 其状况会说明还剩下什么，哪些无法列出
  shows_any_apiservice: 是否有不可用（False）的 API？
  shows_all_objects: 其中残留的所有对象
guesses: [why_namespace_only_empty]
