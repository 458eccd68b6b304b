# Flags of kube-scheduler. The keys are described in crates/codegen/src/flags.rs.

- name: config
  en: The configuration file with scheduling profiles and plugins. It overrides the API client and profiling flags.
  zh: 写有调度配置与插件的文件，决定如何挑选节点。它会覆盖 API 请求与性能剖析方面的参数。
- name: kube-api-qps
  en: The sustained rate limit for requests to the API server, per second.
  zh: 平均每秒最多向 API Server 发送的请求数。
  default: "50"
- name: kube-api-burst
  en: The burst limit for requests to the API server.
  zh: 允许瞬间向 API Server 发送的请求数。
  default: "100"
- name: pod-max-in-unschedulable-pods-duration
  en: The longest an unschedulable Pod waits before it is retried.
  zh: 找不到节点的 Pod 最迟多久后重新尝试调度。
  default: 5m0s
- name: policy-config-file
  en: The legacy scheduling policy file, replaced by `--config`.
  zh: 旧的调度策略文件；由 `--config` 取代。
- name: address
  en: The address of the legacy unencrypted port.
  zh: 旧的非加密端口的监听地址。
