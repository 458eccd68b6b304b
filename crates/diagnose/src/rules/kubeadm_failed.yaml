short_why:
  why_kubelet_should: [2]
brief:
  kubeadm_failed_preflight: [Preflight checks failed, 预检失败]
  kubeadm_upgrade_failed: [Upgrade failed, 升级失败]
  kubeadm_timed_out: [Control plane did not start, 控制平面未能启动]
en:
  summary: kubeadm stopped with an error.
  note_kubeadm_error: kubeadm's error
  note_another_error: another error
  kubeadm_failed_preflight: kubeadm failed its preflight checks and made no changes
  why_kubeadm_reports: 'kubeadm reports: "{said}".'
  fix_fix_each: Fix each listed error, then rerun kubeadm.
  shows_container_runtime: are the container runtime and the kubelet running?
  kubeadm_upgrade_failed: kubeadm upgrade failed and tried to restore the previous control plane
  why_kubelet_did: The kubelet did not start a new static pod in time, so kubeadm restored the saved manifests. Verify that the cluster is running as before.
  fix_check_new: Check the new pod's image and log to find out why it did not start, then rerun the same upgrade.
  shows_containers_kubelet: the containers, the kubelet's log and the saved manifests
  kubeadm_timed_out: 'kubeadm timed out: the control plane on this host did not start'
  why_kubelet_should: The kubelet should have started kube-apiserver, etcd and the other components from the new manifests. Either the kubelet is not running, or one of the control-plane containers exits immediately.
  fix_read_log: 'If the kubelet is not running, or has started no containers, read its log. Otherwise read the log of the exited container, etcd first, then kube-apiserver. Common causes: mismatched cgroup drivers, a pause image that cannot be pulled, or an advertise address that belongs to another host.'
  shows_exited_containers: the exited containers and the kubelet's log
zh:
  summary: kubeadm 因错误而中止。
  note_kubeadm_error: kubeadm 的报错
  note_another_error: 另一个错误
  kubeadm_failed_preflight: kubeadm 在预检阶段中止，没有做任何改动
  why_kubeadm_reports: 它报告：“{said}”。
  fix_fix_each: 解决其中列出的所有错误，然后重新执行。
  shows_container_runtime: 容器运行时和 kubelet 是否在运行？
  kubeadm_upgrade_failed: kubeadm upgrade 失败，并已尝试恢复原来的控制平面
  why_kubelet_did: kubelet 没有及时启动某个新的静态 Pod，因此 kubeadm 放回了事先保存的清单。请确认集群仍按原样运行。
  fix_check_new: 查明新的 Pod 为何没有启动（镜像、日志），然后重新执行同一升级命令。
  shows_containers_kubelet: 容器、kubelet 日志以及保存的清单
  kubeadm_timed_out: kubeadm 等待超时：本机的控制平面没有启动
  why_kubelet_should: kubelet 本应按新写入的清单启动 kube-apiserver、etcd 等。要么 kubelet 没有运行，要么某个控制平面容器一启动就退出。
  fix_read_log: 如果 kubelet 没有运行或没有启动任何容器，查看它的日志；否则查看已退出容器的日志，先看 etcd 再看 kube-apiserver。常见原因：cgroup 驱动不一致，拉取不到 pause 镜像，advertise 地址不属于本机。
  shows_exited_containers: 已退出的容器与 kubelet 日志
