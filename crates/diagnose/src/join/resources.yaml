en:
  depends_on: it depends on {kind} {name}
  creates: '{kind} {name} should create {product}'
  named_after: the failing object is named after {kind} {name}
  waits_for: its status names {kind} {name}
zh:
  depends_on: 它依赖 {kind} {name}
  creates: '{product} 应由 {kind} {name} 创建'
  named_after: 出故障的对象以 {kind} {name} 命名
  waits_for: 它的状态提到了 {kind} {name}
