en:
  spec_contains_error: the fault in the workload's spec explains it
  shows: whether the API server accepts the file
zh:
  spec_contains_error: 该工作负载规约中的问题可以解释它
  shows: API Server 是否接受该文件
