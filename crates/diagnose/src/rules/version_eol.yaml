brief:
  title: [End of life, 已停止维护]
en:
  summary: The Kubernetes release is past its end of life.
  note_kubelet_version: a kubelet's version
  title: '{version} reached end of life on {end}'
  why: This release no longer receives upstream fixes, including security patches. Your vendor may still support it (dates as of {as_of}).
  fix: Plan an upgrade. Fix existing faults first, then upgrade one minor release at a time, starting with the control plane.
  shows: the API server's version
zh:
  summary: 该 Kubernetes 版本已停止维护。
  note_kubelet_version: kubelet 的版本
  title: '{version} 已于 {end} 停止维护'
  why: 社区不再修复该版本的任何问题，包括安全漏洞。厂商可能仍在自行维护（数据截至 {as_of}）。
  fix: 请规划升级：每次只升一个次要版本，先升控制平面；升级前先修复现有故障。
  shows: API Server 自身的版本
