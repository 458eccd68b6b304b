short_why:
  why_service_failed: []
brief:
  title_timed_out: ['{service} timed out', '{service} 超时']
  title_hung: ['{service} hung', '{service} 无响应']
  title_ran_out: ['{service} ran out of memory', '{service} 内存耗尽']
  title_killed: ['{service} was killed', '{service} 被终止']
  title_stuck: ['{service} is stuck starting', '{service} 卡在启动阶段']
  title_title_reason: []
en:
  summary: The kubelet or another node service failed or was killed.
  reported_systemd: reported by systemd
  last_error: the last error
  service_doing_waiting: what the service was doing or waiting for
  kernel_killed_used: whether the kernel killed it, and what used the memory
  title_timed_out: '{service} timed out, and systemd killed it'
  why_service_did: The service did not finish starting or stopping in time. It was slow or blocked, and did not exit with an error.
  fix_check_service: 'Check what the service is waiting for: a slow disk, etcd or an unreachable address. Only raise TimeoutStartSec or TimeoutStopSec if it really needs longer.'
  title_hung_systemd: '{service} hung, and systemd killed it after a watchdog timeout'
  why_service_missed: The service missed its watchdog deadline (WatchdogSec), usually because the host is overloaded or its disk has stalled.
  fix_check_host: Check the host's CPU, memory and disk load at that time.
  title_ran_out: '{service} ran out of memory and was killed (OOM)'
  why_host_ran: The host ran out of memory, or the unit reached its MemoryMax.
  fix_set_memory: Set memory limits on pods, and reserve host memory with systemReserved in the kubelet configuration.
  title_killed_sigkill: '{service} was killed with SIGKILL'
  why_signal_came: The signal came from the kernel's OOM killer, from systemd after a timeout, or from a user. The service did not exit on its own.
  fix_check_kernel: Check the kernel log for an OOM kill at that time.
  title_stuck_starting: '{service} is stuck starting'
  why_unit_still: 'The unit is still activating: it is either blocked, or failing and being restarted by systemd.'
  fix_read_service: Read the service's log on that host and fix the recurring error.
  crash_looping: '{service} is crash-looping'
  why_systemd_restarts: systemd restarts the service every few seconds.
  exited_error: '{service} exited with an error'
  why_service_failed: The service failed.
  title_title_reason: '{title}: {reason}'
  why_cause_service: The cause is in the service's log, not in the unit status.
  why_last_error: 'Last error: "{error}".'
  fix_restore_unreachable: Restore the unreachable service at the address in that line. This service should then stay up.
  fix_fix_last: Read the service's last lines before it exits, and correct the option, file or address that they name. A restart alone will not help.
  why_state_reason: '{state} {reason}'
  line_shows_cause: the last lines before the exit
zh:
  summary: 节点上的 kubelet 或其他服务失败或被终止。
  reported_systemd: systemd 的报告
  last_error: 它最后的错误
  service_doing_waiting: 它当时在做什么或等待什么
  kernel_killed_used: 是否被内核终止，内存被什么占用
  title_timed_out: '{service} 超时，被 systemd 终止'
  why_service_did: 它没有按时完成启动或停止。它并非因报错退出，而是过慢或被阻塞。
  fix_check_service: 检查它在等待什么：过慢的磁盘、etcd，或无法访问的地址。只有确实需要更长时间时，才调高 TimeoutStartSec 或 TimeoutStopSec。
  title_hung_systemd: '{service} 卡住，看门狗超时后被 systemd 终止'
  why_service_missed: 它没有按时向看门狗报告（WatchdogSec），通常是主机过载或磁盘卡顿。
  fix_check_host: 检查主机当时的 CPU、内存和磁盘负载。
  title_ran_out: '{service} 因内存不足（OOM）被终止'
  why_host_ran: 主机内存耗尽，或该单元达到了 MemoryMax。
  fix_set_memory: 为 Pod 设置内存限制，并在 kubelet 配置中用 systemReserved 为主机预留内存。
  title_killed_sigkill: '{service} 被 SIGKILL 终止'
  why_signal_came: 信号来自内核的 OOM killer、超时后的 systemd，或某个用户。该服务并非自行退出。
  fix_check_kernel: 查看内核日志，确认当时是否发生了 OOM。
  title_stuck_starting: '{service} 一直没有完成启动'
  why_unit_still: 该单元仍处于 activating：它被阻塞，或者失败后被 systemd 重新启动。
  fix_read_service: 在该主机上查看它的日志，解决反复出现的错误。
  crash_looping: '{service} 反复退出'
  why_systemd_restarts: systemd 每隔几秒就会重新启动它。
  exited_error: '{service} 因错误退出'
  why_service_failed: 该服务运行失败。
  title_title_reason: '{title}：{reason}'
  why_cause_service: 退出的原因在它的日志里，而不在单元状态中。
  why_last_error: 最后的错误：“{error}”。
  fix_restore_unreachable: 该行中的地址无法访问：先修复那里的服务，本服务随后应能保持运行。
  fix_fix_last: 查看服务退出前的最后几行日志，修正其中提到的参数、文件或地址。仅仅重启没有用。
  why_state_reason: '{state}{reason}'
  line_shows_cause: 退出前的最后几行
