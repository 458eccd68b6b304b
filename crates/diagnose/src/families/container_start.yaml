short_why:
  why_container_fails: [2]
  why_image_no: [1, 2]
  why_mount_already: [2]
brief:
  image_no: ['Image has no {program}', '镜像中没有 {program}']
  not_executable: [Command is not executable, 命令不可执行]
  subpath_not_match: [subPath does not match, subPath 不匹配]
  volume_mount_path: [Wrong mount path, 挂载路径不对]
  memory_limit_too: [Memory limit too low, 内存限制过低]
  container_runtime_reported: [Runtime cannot start it, 运行时无法启动容器]
en:
  image_no: the image has no `{program}`
  why_image_no: The image has no executable `{program}`. The path may be wrong, a slim image may have no shell, or a whole command line may have been written as one item.
  fix_correct_command: 'Correct `command` in the pod template: the executable first, then each argument as a separate item. Or use an image that includes the executable.'
  not_executable: '`{program}` is not executable'
  why_container_user: The container's user lacks execute permission on the file, or the path is a directory.
  fix_make_file: 'Make the file executable in the image (`chmod +x`), or set `defaultMode: 0755` if it comes from a ConfigMap.'
  subpath_not_match: its subPath does not match {path}
  why_mount_already: The mount already uses `subPath`. If the volume has no key or file that matches `subPath`, the kubelet creates a directory instead.
  fix_make_subpath: Make `subPath` match a key of the ConfigMap or Secret exactly, and check that `mountPath` is the full path of the file.
  volume_mount_path: a volume and its mount path do not match
  why_file_mounted: A file is mounted over a directory, or a directory over a file.
  why_mount_single: To mount a single file, put its name in `subPath` and at the end of `mountPath`.
  memory_limit_too: its memory limit is too low to start
  why_runtime_itself: The runtime itself needs more memory to start a container.
  fix_raise_limits: Raise `limits.memory`; a number without a unit means bytes.
  container_runtime_reported: the container runtime reported an error
  why_container_fails: 'The container fails before its process starts. The runtime reports: `{said}`.'
  fix_fix_error: Check the container's command, mounts and user against the runtime's message. The kubelet retries automatically.
zh:
  image_no: 镜像中没有 `{program}`
  why_image_no: 镜像中没有可执行文件 `{program}`。可能是路径写错、精简镜像缺少 shell，或把整行命令写成了一项。
  fix_correct_command: 修正 Pod 模板中的 `command`：第一项是程序，每个参数各占一项；或换用包含该程序的镜像。
  not_executable: '`{program}` 没有执行权限'
  why_container_user: 容器的用户没有该文件的执行权限，或它是一个目录。
  fix_make_file: '在镜像中设置执行权限（`chmod +x`）；如果文件来自 ConfigMap，则设置 `defaultMode: 0755`。'
  subpath_not_match: subPath 与 {path} 不匹配
  why_mount_already: 该挂载已经使用了 `subPath`。如果卷中没有与 `subPath` 同名的键或文件，kubelet 会改为创建一个目录。
  fix_make_subpath: 让 `subPath` 与 ConfigMap 或 Secret 中的键完全一致，并确认 `mountPath` 是文件的完整路径。
  volume_mount_path: 卷与挂载路径不匹配
  why_file_mounted: 把文件挂载到了目录上，或把目录挂载到了文件上。
  why_mount_single: 挂载单个文件时，在 `subPath` 和 `mountPath` 末尾写上文件名。
  memory_limit_too: 内存上限太低，无法启动
  why_runtime_itself: 上限低于容器运行时自身启动容器所需的内存。
  fix_raise_limits: 调高 `limits.memory`；不带单位的数字表示字节。
  container_runtime_reported: 容器运行时报错
  why_container_fails: 容器在程序启动之前就失败了。容器运行时报告：`{said}`。
  fix_fix_error: 根据容器运行时的消息，检查容器的命令、挂载和用户。kubelet 会自动重试。
guesses: [why_image_no, why_container_user, why_file_mounted]
