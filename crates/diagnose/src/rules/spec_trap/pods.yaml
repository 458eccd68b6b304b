short_why:
  why_command_not: [2]
brief:
  title_memory: [Memory limit too low, 内存限制过低]
  title_uses: [No cluster DNS, 没有集群 DNS]
  title_probe: [Probe targets the node, 探针指向了节点]
  title_mounts_volume_over: [Volume hides the image's files, 卷覆盖了镜像中的文件]
  title_mounts_volume_without: [Mount lacks subPath, 挂载缺少 subPath]
  title_whole: [Command is not split, 命令未拆分]
en:
  title_memory_limit: The memory limit {value} of {object} is less than one megabyte
  why_suffix_m: The suffix `m` means thousandths of a byte, and a number without a suffix means bytes. No container can start with so little memory.
  fix_use_suffix: Use the suffix `Mi` (mebibytes).
  title_uses_hostnetwork: '{object} uses hostNetwork without ClusterFirstWithHostNet, so it cannot resolve the Service that it calls'
  why_pod_host: A pod on the host network uses the node's DNS servers, which cannot resolve Service names.
  fix_set_dnspolicy: 'Set `dnsPolicy: ClusterFirstWithHostNet`.'
  title_probe_connects: A probe of {object} connects to {value}, which is the node and not the pod
  why_kubelet_sends: The kubelet sends probes from the node's network namespace, so this probe never reaches the container.
  fix_remove_host: Remove `host` so that the probe uses the pod's IP address.
  title_mounts_volume_over: '{object} mounts a volume over {value}, which hides the image''s files there'
  why_mount_replaces: The mount replaces the whole directory with a read-only one, hiding files that the container needs.
  title_mounts_volume_without: '{object} mounts a volume at {value} without subPath, so that path is a directory and not a file'
  why_configmap_secret: A ConfigMap or Secret is mounted as a directory. If the image has a file there, the container fails to start with "not a directory".
  title_whole_command: '{object} has a whole command line in the first item of command'
  why_command_not: The command is not run through a shell. The runtime treats the whole string as the executable's name and fails with "executable file not found" or "no such file or directory".
  fix_put_each: Put each argument in its own list item, or add `sh` and `-c` as the first two items.
  fix_set_mountpath: Set `mountPath` to the path of the file and `subPath` to its key.
zh:
  title_memory_limit: '{object} 的内存限制 {value} 不足 1 MB'
  why_suffix_m: 后缀 `m` 表示千分之一字节，没有后缀的数字表示字节。内存这么少，容器无法启动。
  fix_use_suffix: 使用后缀 `Mi`（MiB）。
  title_uses_hostnetwork: '{object} 使用 hostNetwork 但未设置 ClusterFirstWithHostNet，因此无法解析它调用的 Service'
  why_pod_host: 使用主机网络的 Pod 会使用节点的 DNS 服务器，而它们无法解析 Service 名称。
  fix_set_dnspolicy: '设置 `dnsPolicy: ClusterFirstWithHostNet`。'
  title_probe_connects: '{object} 的探针连接 {value}，这是节点而不是 Pod'
  why_kubelet_sends: kubelet 从节点的网络命名空间发出探测，因此该探针到达不了容器。
  fix_remove_host: 删除 `host`，让探针使用 Pod 的 IP 地址。
  title_mounts_volume_over: '{object} 把卷挂载到 {value}，挡住了镜像在该目录下的文件'
  why_mount_replaces: 挂载会用只读目录替换整个目录，而容器需要其中原有的文件。
  title_mounts_volume_without: '{object} 把卷挂载到 {value} 但没有 subPath，因此该路径是目录而不是文件'
  why_configmap_secret: ConfigMap 或 Secret 以目录形式挂载。如果镜像在该路径有文件，容器会因 "not a directory" 而无法启动。
  title_whole_command: '{object} 把整条命令行写在了 command 的第一项中'
  why_command_not: 该命令不经过 shell 执行。运行时会把整个字符串当作程序名查找，并报错 "executable file not found" 或 "no such file or directory"。
  fix_put_each: 把每个参数写成单独的一项，或把 `sh` 和 `-c` 加为前两项。
  fix_set_mountpath: 把 `mountPath` 设为文件的路径，把 `subPath` 设为对应的键。
