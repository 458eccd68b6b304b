brief:
  title: [Unsupported version skew, 版本偏差不受支持]
en:
  summary: The version skew between kubectl and the API server is unsupported.
  title: kubectl {client} and the API server {server} are more than one minor release apart
  why: kubectl supports servers up to one minor release older or newer. Beyond that, some commands fail or ignore newer fields.
  fix: Install the kubectl version that matches the server.
  shows: both versions
  note_kubectl: kubectl
  note_api_server: the API server
zh:
  summary: kubectl 与 API Server 的版本相差过大。
  title: kubectl {client} 与 API Server {server} 相差超过一个次要版本
  why: kubectl 只支持相差一个次要版本以内的服务器。相差更大时，部分命令会失败，或忽略较新的字段。
  fix: 使用与服务器版本一致的 kubectl。
  shows: 两者的版本
  note_kubectl: kubectl
  note_api_server: API Server
