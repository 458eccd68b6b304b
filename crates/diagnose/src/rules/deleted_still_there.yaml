short_why:
  why: [2]
brief:
  title: [Finalizer blocks deletion, Finalizer 阻止删除]
en:
  summary: A deleted object is still listed.
  shows_deletion_time: the deletion time and the remaining finalizers
  shows_objects_kind: objects of that kind, which must be deleted first
  title: '{name} was deleted but still exists: a finalizer is blocking deletion'
  why: While an object has finalizers, the API server only marks it for deletion, even with `--force`. The controller responsible for the finalizer is no longer running, or cannot finish its clean-up.
  fix: Restore that controller so that it can clean up. Removing the finalizer by hand would orphan the resources that it protects.
  note_deleted_here: deleted here
  note_still_listed: still listed afterwards
zh:
  summary: 对象已删除，却仍在列表中。
  shows_deletion_time: 何时删除，还剩哪些 finalizer
  shows_objects_kind: 该类型的对象：它们要先被删除
  title: '{name} 已删除却仍然存在：被 finalizer 阻止'
  why: 对象还有 finalizer 时，API Server 只把它标记为待删除，`--force` 也不例外。负责该 finalizer 的控制器已不再运行，或无法完成清理。
  fix: 恢复该控制器，让它完成清理。手动移除 finalizer 会使它所保护的资源遗留下来。
  note_deleted_here: 在这里执行了删除
  note_still_listed: 之后仍在列表中
