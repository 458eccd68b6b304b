brief:
  title: [Waiting for a finalizer, 正在等待 Finalizer]
en:
  summary: A finalizer is blocking an object's deletion.
  title_deletion_waiting_finalizers: Deletion of {name} is waiting for its finalizers
  title_deletion_waiting_finalizer: Deletion of {name} is waiting for finalizer {finalizer}
  why: The object remains until the controller that set the finalizer has cleaned up and removed it. If this takes more than a few minutes, the controller is probably not running, or its clean-up is failing.
  fix: Check that controller's log, or reinstall the controller if it was removed first. Removing the finalizer by hand would orphan anything that it should have cleaned up.
  shows: the object's events and conditions
  note_when_deletion: when deletion was requested
  note_finalizer_blocking: the finalizer blocking deletion
zh:
  summary: finalizer 阻止了对象的删除。
  title_deletion_waiting_finalizers: '{name} 正在删除，在等待其 finalizer'
  title_deletion_waiting_finalizer: '{name} 正在删除，在等待 finalizer {finalizer}'
  why: 只有设置该 finalizer 的控制器完成清理并将其移除后，对象才会消失。如果几分钟后仍未消失，很可能是该控制器没有运行，或清理失败。
  fix: 查看该控制器的日志；如果它已先被删除，则重新安装。手动移除 finalizer 会使本应清理的资源遗留下来。
  shows: 它的事件和状况
  note_when_deletion: 此时被删除
  note_finalizer_blocking: 阻止删除的 finalizer
