en:
  note_api_server: the API server is {version}
  note_kubelet: a kubelet at {version}
zh:
  note_api_server: API 服务器为 {version}
  note_kubelet: kubelet 为 {version}
