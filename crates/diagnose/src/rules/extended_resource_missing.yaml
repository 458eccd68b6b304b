short_why:
  why_device_plugin_exists: [2]
brief:
  title: ['No node offers {resource}', '没有节点提供 {resource}']
en:
  summary: A pod requests a device that no node offers.
  why_device_plugin_exists: A device plugin must register {resource} with the kubelet. A plugin exists ({name}), but it is failing, finds no devices, or runs on other nodes.
  why_device_plugin_none: A device plugin must register {resource} with the kubelet, but none appears in the pasted output.
  title: no node offers {resource}
  fix: Install the driver and the device plugin on the nodes that have the device, or correct the resource name.
  shows: whether a device plugin is installed and its pods are running
zh:
  summary: Pod 请求的设备没有任何节点提供。
  why_device_plugin_exists: '{resource} 由设备插件向 kubelet 注册。集群里有一个插件（{name}），但它运行失败、找不到设备，或运行在别的节点上。'
  why_device_plugin_none: '{resource} 由设备插件向 kubelet 注册；文本中没有这样的插件。'
  title: 没有节点提供 {resource}
  fix: 在带有该设备的节点上安装驱动和设备插件，或更正资源名称。
  shows: 是否有设备插件，其 Pod 是否在运行
guesses: [why_device_plugin_exists]
