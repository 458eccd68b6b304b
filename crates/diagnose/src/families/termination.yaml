short_why:
  why_command_exists: [1]
  why_command_not: [1]
  why_container_exited: [2]
  why_container_killed: [2]
  why_container_stopped: [1]
  why_often_indicates: [1]
  why_process_aborted: [1]
  why_process_crashed: [1]
  why_process_exited: [1]
  why_process_hit: [1, 2]
  why_runtime_could: [1]
brief:
  why_container_exited: [Exits without an error, 无错误却反复退出]
  why_command_exists: [Command is not executable, 命令不可执行]
  why_command_not: [Command not found, 找不到命令]
  why_process_hit: [Illegal instruction, 非法指令]
  why_process_crashed: [Segmentation fault, 段错误]
en:
  why_container_exited: 'The container exited successfully and was restarted by the pod''s restart policy. The main process does not stay running: it may be a shell with no command, a daemon that forked into the background, or a task that finished.'
  fix_run_one: Run a one-off task as a Job. Otherwise, give the container a command that stays in the foreground.
  why_command_exists: 'The command exists but cannot be executed: it lacks execute permission, is a directory, or is a script without an interpreter.'
  fix_correct_permissions: Correct the permissions in the image, or `command` in the pod.
  why_command_not: 'A command was not found: the path is wrong, the executable is not in the image, or a library is missing.'
  fix_check_command: Check `command` and `args` against the image's contents. Minimal images may have no shell.
  why_runtime_could: The runtime could not start the container's process.
  fix_check_message: Check the message under Last State to see what failed to start.
  why_process_hit: The process hit an illegal instruction (SIGILL). Usually it was built for a newer CPU, or the virtual machine hides some of the host's CPU features.
  fix_set_virtual: Set the virtual machine's CPU type to `host`, run the pod on another node, or use an older image.
  why_process_aborted: The process aborted (SIGABRT) after a failed assertion or a fatal error in the language runtime.
  fix_check_log_abort: Check the log for the reason for the abort.
  why_container_killed: The container was killed (SIGKILL) but not reported as OOMKilled. Most likely the container was killed because it did not exit within its grace period after a failed liveness probe or a deletion. With cgroup v1, the node itself may have run out of memory.
  fix_check_killing_pod: Check for `Killing` and `Unhealthy` events on the pod, and for SystemOOM on the node.
  why_process_crashed: The process crashed with a segmentation fault (SIGSEGV), caused by a bug or an incompatible library.
  why_roll_back: Roll back to the last working image.
  why_container_stopped: 'The container was stopped by a signal (143: SIGTERM, 130: SIGINT), usually after a failed liveness or startup probe.'
  fix_check_killing_see: Check the `Killing` and `Unhealthy` events to see which probe is failing.
  why_process_exited: The process exited with -1, or the container was lost when its node or runtime restarted.
  why_reason_unknown: If the reason is Unknown, check whether the node rebooted. Otherwise, check the log.
  why_often_indicates: This often indicates an invalid argument or, in Go, a panic.
  fix_check_log_failed: Check the log of the failed run. The last lines usually give the reason.
  why_usually_indicates: This usually indicates an application error.
  fix_fix_error: Look up the quoted error in the documentation of the program, and check what changed before the first crash.
  why_restarted_together: The kubelet stopped it because another container's exit matched a `RestartAllContainers` rule.
  fix_find_first_exit: Find the container with that rule in `restartPolicyRules`, and read the log of its previous run.
  why_container_lost: That code is only a placeholder, because the kubelet could no longer find the container.
  fix_check_node_events: Check for an eviction or a restart of the node at that time.
zh:
  why_container_exited: 它正常退出，Pod 的重启策略又重新启动了它。主进程没有持续运行，可能是没有命令的 shell、转入后台的程序，或已经完成的任务。
  fix_run_one: 如果是一次性任务，就用 Job 运行；否则给它一个在前台持续运行的命令。
  why_command_exists: 命令存在，但无法执行：没有执行权限、是目录，或脚本缺少解释器。
  fix_correct_permissions: 修正镜像中的文件权限，或 Pod 中的 `command`。
  why_command_not: 找不到命令：路径写错、镜像中没有该程序，或缺少动态库。
  fix_check_command: 对照镜像内容检查 `command` 和 `args`；精简镜像可能没有 shell。
  why_runtime_could: 容器运行时无法启动它的进程。
  fix_check_message: 查看 Last State 下的消息，确认是什么无法启动。
  why_process_hit: 进程执行了非法指令（SIGILL）。通常是它为更新的 CPU 构建，或虚拟机屏蔽了宿主机的部分 CPU 特性。
  fix_set_virtual: 把虚拟机的 CPU 类型设为 `host`，换用其他节点，或使用较旧的镜像。
  why_process_aborted: 它自行中止（SIGABRT）：断言失败，或语言运行时发生致命错误。
  fix_check_log_abort: 查看日志，找出中止的原因。
  why_container_killed: 容器被强制终止（SIGKILL），但没有报告为 OOMKilled。多半是容器在存活探针失败或被删除后，没有在宽限期内退出而被强制终止。使用 cgroup v1 时，也可能是节点自身内存耗尽。
  fix_check_killing_pod: 查看该 Pod 的 `Killing` 和 `Unhealthy` 事件，以及节点上的 SystemOOM。
  why_process_crashed: 它发生了段错误（SIGSEGV）：程序缺陷，或动态库不兼容。
  why_roll_back: 回退到上一个正常的镜像。
  why_container_stopped: 它收到终止信号后退出（143：SIGTERM，130：SIGINT），通常是因为存活探针或启动探针失败。
  fix_check_killing_see: 查看 `Killing` 和 `Unhealthy` 事件：其中说明了是哪个探针失败。
  why_process_exited: 程序以 -1 退出，或该容器在节点或容器运行时重启时丢失。
  why_reason_unknown: 若原因是 Unknown，检查节点是否重启过；否则查看日志。
  why_often_indicates: 这往往表示参数无效，在 Go 程序中也可能是 panic。
  fix_check_log_failed: 查看上次退出前的日志，最后几行通常就是原因。
  why_usually_indicates: 这通常表示应用自身出错。
  fix_fix_error: 在该程序的文档中查找所引用的错误，并检查首次崩溃之前有哪些变更。
  why_restarted_together: kubelet 停止了它，因为另一个容器的退出匹配了 `RestartAllContainers` 规则。
  fix_find_first_exit: 找到 `restartPolicyRules` 中带有该规则的容器，查看它上一次运行的日志。
  why_container_lost: 该退出码只是占位值，因为 kubelet 已找不到该容器。
  fix_check_node_events: 检查当时是否发生过驱逐或节点重启。
guesses: [why_container_exited, why_command_exists, why_command_not, why_process_hit, why_container_killed, why_container_stopped, why_process_exited, why_often_indicates, why_usually_indicates]
