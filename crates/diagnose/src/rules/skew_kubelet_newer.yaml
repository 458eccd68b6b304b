short_why:
  why: [2]
brief:
  title: [Kubelet is too new, kubelet 版本过新]
en:
  summary: A kubelet is newer than the API server.
  title: The kubelet on {which} is newer than the API server ({version})
  why: A kubelet must not be newer than the API server because it may rely on fields and APIs that the server lacks. These nodes were upgraded or joined before the control plane was upgraded.
  fix: Upgrade the control plane to the kubelet's version, or reinstall those nodes with the API server's version.
  shows: all versions side by side
zh:
  summary: kubelet 的版本高于 API Server。
  title: '{which} 的 kubelet 版本高于 API Server（{version}）'
  why: kubelet 可以比 API Server 旧，但绝不能比它新：它可能使用服务器没有的字段和 API。这些节点在控制平面升级之前就已升级或加入。
  fix: 把控制平面升级到 kubelet 的版本，或用 API Server 的版本重装这些节点。
  shows: 并列查看所有版本
