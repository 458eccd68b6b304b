# Device plugins and operators for GPUs and other accelerators.
- id: nvidia-device-plugin
  name: NVIDIA device plugin
  role: AddOn
  placement: per-node
  prefixes: [nvidia-device-plugin, nvidia-device-plugin-daemonset, nvdp-nvidia-device-plugin]
  source: NVIDIA/cloud-native-docs gpu-operator/troubleshooting.rst
  check: kubectl describe nodes
  talks: [kubelet]
  en: [advertises NVIDIA GPUs, 'Reports the node''s NVIDIA GPUs to the kubelet, so that pods can request them.', New pods that request these devices cannot start on that node. Running pods keep their devices.]
  zh: [上报 GPU, 向 kubelet 上报节点的 NVIDIA GPU，供 Pod 申请使用。, 申请这些设备的新 Pod 无法在该节点启动。已运行的 Pod 可继续使用设备。]
- id: nvidia-gpu-operator
  name: NVIDIA GPU Operator
  role: AddOn
  placement: replicas
  prefixes: [gpu-operator, nvidia-operator-validator, nvidia-container-toolkit-daemonset, nvidia-driver-daemonset, nvidia-dcgm-exporter, nvidia-dcgm, gpu-feature-discovery, nvidia-cuda-validator, nvidia-mig-manager, nvidia-device-plugin-validator, nvidia-node-status-exporter]
  namespaces: [gpu-operator, gpu-operator-resources, nvidia-gpu-operator]
  images: [gpu-operator]
  source: NVIDIA/cloud-native-docs gpu-operator/troubleshooting.rst
  check: kubectl get clusterpolicies.nvidia.com
  talks: [kube-apiserver]
  en: [sets up GPU nodes, Installs the drivers and plugins that pods need to use NVIDIA GPUs., New GPU nodes are not set up. Running pods are not affected.]
  zh: [配置 GPU 节点, 安装 Pod 使用 NVIDIA GPU 所需的驱动和插件。, 新的 GPU 节点不会被配置。已运行的 Pod 不受影响。]
  parts:
    - names: [driver]
      name: NVIDIA driver
      en: [loads the GPU driver, Installs and loads the NVIDIA kernel driver on its node., 'GPU workloads on that node can fail. The other NVIDIA pods there stay in Init.']
      zh: [加载 GPU 驱动, 在本节点上安装并加载 NVIDIA 内核驱动。, 该节点上的 GPU 工作负载可能失败，其他 NVIDIA Pod 会停在 Init 状态。]
    - names: [container-toolkit]
      name: NVIDIA Container Toolkit
      talks: [container-runtime]
      en: [adds the GPU runtime, Configures the container runtime to give containers access to GPUs., New GPU pods on that node can fail to start without the nvidia runtime.]
      zh: [配置 GPU 运行时, 配置容器运行时，使容器能够访问 GPU。, 该节点上新的 GPU Pod 可能因缺少 nvidia 运行时而无法启动。]
    - names: [operator-validator]
      name: NVIDIA operator validator
      en: [validates GPU setup, 'Checks that the driver, container toolkit, CUDA and device plugin work on its node.', Other NVIDIA pods on that node can stay in Init. The failing init container shows which check failed.]
      zh: [校验 GPU 环境, 检查本节点的驱动、容器工具包、CUDA 和设备插件是否正常。, 该节点上的其他 NVIDIA Pod 可能停在 Init 状态。从失败的 Init 容器可看出哪项检查未通过。]
    - names: [cuda-validator, device-plugin-validator]
      name: NVIDIA validation pod
      source: NVIDIA/gpu-operator validator/manifests/cuda-workload-validation.yaml
      en: [runs a GPU test, 'Runs a short test workload on a GPU, and then exits.', 'If the test fails, GPU workloads on that node probably fail too. Completed is its normal status.']
      zh: [运行 GPU 测试, 在 GPU 上运行一个简短的测试，完成后退出。Completed 是正常状态。, 如果测试失败，该节点上的 GPU 工作负载很可能也会失败。]
    - names: [dcgm-exporter]
      name: NVIDIA DCGM exporter
      source: NVIDIA/gpu-operator README.md
      talks: [kubelet]
      en: [exports GPU metrics, 'Exposes GPU utilization, memory and temperature as Prometheus metrics.', These metrics are missing. Applications are not affected.]
      zh: [导出 GPU 指标, 以 Prometheus 指标的形式提供 GPU 的利用率、显存和温度。, 这些指标会缺失。应用不受影响。]
    - names: [dcgm]
      name: NVIDIA DCGM
      source: NVIDIA/gpu-operator assets/state-dcgm/0400_dcgm.yml
      en: [monitors GPUs, Reads the health and usage of the node's GPUs for the DCGM exporter., These metrics are missing. Applications are not affected.]
      zh: [监控 GPU, 为 DCGM exporter 读取节点上 GPU 的健康状况和用量。, 这些指标会缺失。应用不受影响。]
    - names: [node-status-exporter]
      name: NVIDIA node status exporter
      source: NVIDIA/gpu-operator validator/metrics.go
      talks: [kube-apiserver]
      en: [exports GPU setup status, Exposes the results of the node's GPU validation as metrics., These metrics are missing. Applications are not affected.]
      zh: [导出校验状态, 以指标形式提供本节点的 GPU 校验结果。, 这些指标会缺失。应用不受影响。]
    - names: [gpu-feature-discovery]
      name: GPU Feature Discovery
      source: NVIDIA/gpu-operator README.md
      en: [labels GPU nodes, 'Generates node labels for the GPU model, memory and driver version.', 'New nodes do not get these labels, so pods that select them may stay Pending.']
      zh: [标记 GPU 节点, 根据 GPU 型号、显存和驱动版本生成节点标签。, 新节点得不到这些标签，依赖它们的 Pod 可能一直处于 Pending。]
    - names: [node-feature-discovery]
      name: Node Feature Discovery
      source: NVIDIA/gpu-operator README.md
      en: [labels node hardware, 'Labels nodes with their hardware features, so that the GPU Operator can find GPU nodes.', New GPU nodes are not detected or set up.]
      zh: [标记节点硬件, 根据硬件特性为节点添加标签，供 GPU Operator 识别 GPU 节点。, 新的 GPU 节点不会被识别和配置。]
    - names: [mig-manager]
      name: NVIDIA MIG manager
      source: NVIDIA/mig-parted README.md
      en: [partitions GPUs, Splits the node's GPUs into isolated Multi-Instance GPU (MIG) devices., Changes to the partitioning are not applied on that node.]
      zh: [切分 GPU, 把节点的 GPU 切分为相互隔离的 MIG 设备。, 该节点上的切分配置变更不会生效。]
  kinds:
    - {kind: ClusterPolicy, group: nvidia.com, en: Configures the components that the GPU Operator installs., zh: 配置 GPU Operator 安装的各个组件。}
    - {kind: NVIDIADriver, group: nvidia.com, en: Sets the GPU driver version for a group of nodes., zh: 为一组节点设置 GPU 驱动版本。}
- id: amd-device-plugin
  name: AMD GPU device plugin
  role: AddOn
  placement: per-node
  prefixes: [amdgpu-device-plugin-daemonset]
  source: ROCm/k8s-device-plugin README.md
  check: kubectl describe nodes
  talks: [kubelet]
  en: [advertises AMD GPUs, 'Reports the node''s AMD GPUs to the kubelet, so that pods can request them.', New pods that request these devices cannot start on that node. Running pods keep their devices.]
  zh: [上报 GPU, 向 kubelet 上报节点的 AMD GPU，供 Pod 申请使用。, 申请这些设备的新 Pod 无法在该节点启动。已运行的 Pod 可继续使用设备。]
- id: ascend-device-plugin
  name: Ascend device plugin
  role: AddOn
  placement: per-node
  prefixes: [ascend-device-plugin]
  images: [ascend-k8sdeviceplugin]
  source: Ascend/ascend-device-plugin README.md
  check: kubectl describe nodes
  talks: [kubelet]
  en: [advertises Ascend NPUs, 'Reports the node''s Ascend NPUs to the kubelet, so that pods can request them.', New pods that request these devices cannot start on that node. Running pods keep their devices.]
  zh: [上报昇腾 NPU, 向 kubelet 上报节点的昇腾 NPU，供 Pod 申请使用。, 申请这些设备的新 Pod 无法在该节点启动。已运行的 Pod 可继续使用设备。]
- id: intel-device-plugins
  name: Intel device plugins
  role: AddOn
  placement: per-node
  prefixes: [intel-gpu-plugin, intel-qat-plugin, intel-sgx-plugin, inteldeviceplugins-controller-manager]
  images: [intel-gpu-plugin]
  source: intel/intel-device-plugins-for-kubernetes cmd/operator/README.md
  talks: [kubelet]
  en: [advertises Intel devices, 'Reports the node''s Intel GPUs or other devices to the kubelet, so that pods can request them.', New pods that request these devices cannot start on that node. Running pods keep their devices.]
  zh: [上报 Intel 设备, 向 kubelet 上报节点的 Intel GPU 或其他设备，供 Pod 申请使用。, 申请这些设备的新 Pod 无法在该节点启动。已运行的 Pod 可继续使用设备。]
  parts:
    - names: [controller-manager]
      name: Intel device plugins operator
      talks: [kube-apiserver]
      en: [deploys device plugins, Installs and upgrades Intel's device plugins., Configuration changes and upgrades are not applied.]
      zh: [部署设备插件, 安装并升级 Intel 的设备插件。, 配置变更和升级不会生效。]
- id: hami
  name: HAMi
  role: AddOn
  placement: per-node
  prefixes: [hami-device-plugin, hami-scheduler]
  source: Project-HAMi/HAMi README.md
  talks: [kube-apiserver, kubelet]
  en: [shares GPUs between pods, 'Lets several pods share a GPU, each with its own memory and compute limit.', New pods that request these devices cannot start on that node. Running pods keep their devices.]
  zh: [共享 GPU, 让多个 Pod 共享一块 GPU，并分别限制显存和算力。, 申请这些设备的新 Pod 无法在该节点启动。已运行的 Pod 可继续使用设备。]
  parts:
    - names: [scheduler]
      name: HAMi scheduler
      talks: [kube-apiserver]
      en: [schedules GPU shares, Chooses a node and a GPU for each pod that requests a GPU share., HAMi does not assign GPU shares to new pods.]
      zh: [调度共享 GPU, 为申请共享 GPU 的 Pod 选择节点和 GPU。, HAMi 不再为新 Pod 分配共享 GPU。]
