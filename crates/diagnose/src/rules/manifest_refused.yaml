brief:
  title: [Rejected by the API server, 被 API Server 拒绝]
en:
  summary: A manifest has a value that the API server rejects.
  title: 'The API server rejects {object}: {fault}'
  why: '{reason} The object will not be created or updated.'
zh:
  summary: 清单中有 API Server 会拒绝的值。
  title: API Server 会拒绝 {object}：{fault}
  why: '{reason}该对象不会被创建或更新。'
