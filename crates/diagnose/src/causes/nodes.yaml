# The possible causes of faults of nodes and the control plane, the most common first.

- rule: etcd-member-missing
  causes:
    - id: manifest
      cause:
        - the etcd manifest was removed. If so, `ls` does not list it
        - etcd 的清单文件被移走：此时 `ls` 看不到它
    - id: disk
      cause:
        - the disk is full, so the kubelet cannot start the pod. If so, `df -h` shows 100%
        - 磁盘已满，kubelet 无法启动该 Pod：此时 `df -h` 显示 100%
    - id: removed
      cause:
        - the member was removed deliberately. If so, `etcdctl member list` does not include {node|it}
        - 该成员是被有意移除的：此时 `etcdctl member list` 中没有 {node|它}

- rule: node-all-notready-same-time
  causes:
    - cause:
        - the nodes cannot reach the API server because of a problem with its load balancer, virtual IP or certificate
        - 节点连不上 API Server：负载均衡器、虚拟 IP 或证书出了问题
    - cause:
        - the API server did not accept the kubelets' status updates because etcd has no leader or is overloaded
        - API Server 没有接收 kubelet 的上报：etcd 没有领导者，或负载过高
      check: kubectl get --raw '/readyz?verbose'
    - cause:
        - 'shared infrastructure failed: power, a switch or a hypervisor'
        - 主机共用的设施出了故障：电源、交换机、虚拟化平台

- rule: node-unknown-lost-heartbeat
  causes:
    - cause:
        - 'the host is down or hung: it does not respond to ping or on the console'
        - 主机宕机或卡死：ping 不通，控制台也没有响应
    - cause:
        - 'the host is running but cannot reach the API server: ping works, and the kubelet''s log shows timeouts or refused connections'
        - 主机在运行但连不上 API Server：能 ping 通，kubelet 日志中有超时或拒绝连接
    - cause:
        - 'only the kubelet is down: containers keep running, and `systemctl status kubelet` confirms it'
        - 只有 kubelet 停了：容器仍在运行，`systemctl status kubelet` 可以看出

- rule: pods-fail-on-one-node
  causes:
    - cause:
        - the pods have another dependency in common, such as a volume or Service that only they use
        - 它们还有其他共同点，例如只有它们使用的卷或 Service
      check: kubectl describe pod {pod}

- rule: pods-hang-together
  causes:
    - cause:
        - the node is up, but its container runtime or network agent cannot stop the pods
        - 节点正常，但其容器运行时或网络代理无法停止这些 Pod
      check: kubectl get events{all} --field-selector reason=FailedKillPod
    - cause:
        - the pods were deleted together and are waiting for a finalizer
        - 它们被一起删除，正在等待 finalizer
      check: kubectl get pod {pod} -o yaml

- rule: pvc-same-class-many
  causes:
    - cause:
        - the class is waiting for a pod to use the claim (`WaitForFirstConsumer`), and none does yet
        - 该存储类要等待使用 PVC 的 Pod（`WaitForFirstConsumer`），而目前没有这样的 Pod
      check: kubectl get storageclass

- replaces: [node_not_ready.fix_check_node]
  causes:
    - cause:
        - the node's Ready condition is Unknown
        - 节点的 Ready 状况为 Unknown
      fix:
        - check that the host is up, then that its kubelet is running and can reach the API server
        - 先确认主机在运行，再确认 kubelet 在运行且能访问 API Server
      check: kubectl describe {object}
    - cause:
        - the Ready condition reports NetworkPluginNotReady
        - 节点的 Ready 状况报告 NetworkPluginNotReady
      fix:
        - fix the network plugin's pod on that node, or install a network plugin
        - 修复该节点上网络插件的 Pod，或安装网络插件
      check: kubectl get pods -A -o wide
    - cause:
        - the Ready condition names the container runtime or PLEG
        - 节点的 Ready 状况提到容器运行时或 PLEG
      fix:
        - read the container runtime's log on that node
        - 在该节点上查看容器运行时的日志
      check: kubectl describe {object}

- replaces: [node-reclaims-disk]
  causes:
    - unless: [says=reclaim inodes]
      cause:
        - '`df -h` shows a nearly full file system'
        - 命令 `df -h` 显示文件系统快满了
      fix:
        - clean up the node's largest directories or expand its disk
        - 清理节点上最大的目录，或扩容磁盘
    - cause:
        - '`df -i` shows few free inodes'
        - 命令 `df -i` 显示 inode 所剩无几
      fix:
        - clean up the node's directories with the most files
        - 清理节点上文件数量最多的目录

- replaces: [kubelet-cri-v1-missing]
  causes:
    - unless: [not runtime=containerd|docker]
      cause:
        - '`disabled_plugins` lists "cri"'
        - 配置项 `disabled_plugins` 中有 "cri"
      fix:
        - remove "cri" from `disabled_plugins` in /etc/containerd/config.toml and restart containerd
        - 从 /etc/containerd/config.toml 的 `disabled_plugins` 中删除 "cri" 并重启 containerd
    - cause:
        - the runtime's CRI service failed to load
        - 运行时的 CRI 服务加载失败
      fix:
        - fix the error in the container runtime's log
        - 修复容器运行时日志中的错误
    - cause:
        - the runtime and its client support different CRI versions
        - 运行时与其客户端支持的 CRI 版本不同
      fix:
        - upgrade the older of the container runtime and its client
        - 升级容器运行时与其客户端中较旧的一方
      check: kubectl get nodes -o wide

- replaces: [flannel-no-interface]
  causes:
    - unless: [says=matches the interfaces]
      cause:
        - the node has no default route
        - 节点没有默认路由
      fix:
        - add a default route on the node for each enabled IP family
        - 在节点上为每个已启用的 IP 协议族添加默认路由
    - cause:
        - the chosen interface is missing or has no address
        - 所选网卡不存在或没有地址
      fix:
        - set --iface to an interface that exists and has an address on every node
        - 用 --iface 指定每个节点都有且配有地址的网卡
