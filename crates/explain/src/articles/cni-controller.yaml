name:
  en: network controller
  zh: 网络控制组件
picture:
  en: Manages the Pod network.
  zh: 负责管理 Pod 网络。
what:
  en: This part of the network plugin carries no traffic. It allocates IP addresses, distributes policies or installs the node agents.
  zh: 网络控制组件属于 Pod 网络，但不转发流量：负责分配地址、下发策略，或安装每个节点上的代理。
check:
  en: Its Pods are ready and their restart counts are stable.
  zh: 它的 Pod 就绪，重启次数不再增加。
without:
  en: Existing traffic keeps flowing, but new nodes and addresses may not be processed. With some plugins, neither are new policies.
  zh: 现有流量照常，但新节点和新地址可能得不到处理。对某些插件而言，新策略也是如此。
