name:
  en: OOMKilled
  zh: OOMKilled
synonyms: [OOM, out of memory, 内存溢出]
picture:
  en: The container ran out of memory.
  zh: 容器内存耗尽。
# Source: containerd/containerd pkg/oom/v2/v2.go, Linux Documentation/admin-guide/cgroup-v2.rst.
what:
  en: The kernel's OOM killer terminated a process (exit code 137). Usually the container exceeded its memory limit; sometimes the whole node ran out of memory.
  zh: 内存不足，内核终止了一个进程，退出码为 137。通常是容器达到了自己的内存限制，有时是整个节点的内存用完了。
check:
  en: "`kubectl describe pod NAME` shows `OOMKilled` and the container's limits. A `SystemOOM` event on the node means the node itself ran out of memory."
  zh: "`kubectl describe pod NAME` 会显示 `OOMKilled` 和容器的内存限制。如果节点有 `SystemOOM` 事件，说明是节点自身内存耗尽。"
without:
  en: The container restarts and is killed again when it reaches the same usage. If the usage is legitimate, raise the limit. If it keeps growing, suspect a memory leak; a higher limit only delays the next kill.
  zh: 容器会重启，用到那么多内存时又会被终止。如果确实需要，就提高限制。如果用量只增不减，可能是内存泄漏，提高限制只能拖延时间。
