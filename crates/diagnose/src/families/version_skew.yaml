en:
  note_api_server: the API server is {version}
  note_kubelet: a kubelet at {version}
zh:
  note_api_server: API Server 为 {version}
  note_kubelet: kubelet 为 {version}
