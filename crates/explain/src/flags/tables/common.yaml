# Flags of every component except etcd. The keys are described in crates/codegen/src/flags.rs.

- name: feature-gates
  en: Enables or disables individual features.
  zh: 逐个开启或关闭特性。
  judge: common::feature_gates
- name: v
  en: Log verbosity, from 0 (least) to 10 (most).
  zh: 日志详细程度：0 最少，10 最多。
  default: "0"
  judge: common::verbosity
- name: vmodule
  en: Log verbosity for individual source files.
  zh: 针对单个源文件的日志级别。
- name: logging-format
  en: "The log format: text or JSON."
  zh: 日志格式：文本或 JSON。
  default: text
- name: logtostderr
  en: Logs to standard error instead of files.
  zh: 把日志写到标准错误输出，而不是文件。
- name: kubeconfig
  en: The file that holds the API server's address and this component's credentials.
  zh: 写有 API Server 地址和本组件凭据的文件。
- name: master
  en: The API server's address; overrides the kubeconfig.
  zh: API Server 地址；会覆盖 kubeconfig 中的地址。
