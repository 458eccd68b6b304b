en:
  use_own_installer: Use the chart or operator that installed {name}; it is not part of the control plane.
  use_distribution: Follow the procedure in the documentation of {distribution}.
  only_if_kubeadm: Use kubeadm only if it set up this cluster.
zh:
  use_own_installer: 请通过安装 {name} 的 Chart 或 Operator 处理；它不属于控制平面。
  use_distribution: 请按 {distribution} 文档中的步骤操作。
  only_if_kubeadm: 只有集群由 kubeadm 搭建时，才可使用 kubeadm。
