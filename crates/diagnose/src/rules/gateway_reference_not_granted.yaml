brief:
  title: [No ReferenceGrant, 缺少 ReferenceGrant]
en:
  summary: A route or Gateway references an object in another namespace without a ReferenceGrant.
  note_cross_namespace: the cross-namespace reference
  note_referencegrant_not: a ReferenceGrant that does not cover this reference
  title: '{holder} references {target} in namespace {to}, but no pasted ReferenceGrant allows it'
  why: A cross-namespace reference requires a ReferenceGrant in the target's namespace. Without one, the controller reports RefNotPermitted, and requests that depend on the target fail.
  fix: Create a ReferenceGrant in {to} with `from` set to group {group}, kind {kind} and namespace {from}, and with `to` covering {target}.
  shows_resolvedrefs_condition: the ResolvedRefs condition and its reason
  shows_existing_referencegrants: the existing ReferenceGrants
zh:
  summary: 路由或 Gateway 使用了其他命名空间的对象，但没有 ReferenceGrant。
  note_cross_namespace: 对其他命名空间的引用
  note_referencegrant_not: 未涵盖该引用的 ReferenceGrant
  title: '{holder} 使用了命名空间 {to} 中的 {target}，但粘贴的内容中没有允许该引用的 ReferenceGrant'
  why: 跨命名空间的引用需要目标所在命名空间中有 ReferenceGrant。否则控制器会报告 RefNotPermitted，依赖该目标的请求都会失败。
  fix: 在 {to} 中创建 ReferenceGrant：`from` 的 group 为 {group}、kind 为 {kind}、namespace 为 {from}，`to` 涵盖 {target}。
  shows_resolvedrefs_condition: ResolvedRefs 状况及其原因
  shows_existing_referencegrants: 存在哪些授权
