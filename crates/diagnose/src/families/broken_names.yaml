brief:
  but_here_called: ['Wrong {kind} name', '{kind} 名称不对']
  namespace_not: [Wrong namespace, 命名空间不对]
en:
  note_referenced_name: the referenced name
  but_here_called: but the {kind} here is called {other}
  fix_check_meant: 'Check which {kind} was meant, and create {name} if it is missing. Use {other} only if you know that it is the one: that changes who has which permissions.'
  fix_change: Change {name} to {other}.
  fix_change_unless: Change {name} to {other}, unless {kind} {name} exists in the cluster and was not pasted.
  note_name_exists: the name that exists
  fix_put_same: Put {holder} and {target} in the same namespace, or set the namespace in the reference if it has such a field.
  namespace_not: which is in namespace {other}, not {own}
  note_other_namespace: the other namespace
  not_exist: which does not exist
  fix_correct_name: Correct the name, or create {name} in the same namespace.
  note_missing_list: the pasted list has no object of that name
  fix_other_namespace: Create {kind} {name} in {own} if it is missing. Did you mean the one in {other}? Use `{qualified}` only if {other} is not another environment or tenant.
  fix_ask_if_meant: 'Create {kind} {name} if it is missing. Did you mean {other}? Check first that it does not belong to another workload.'
zh:
  note_referenced_name: 它引用的名称
  but_here_called: 但这里的 {kind} 名为 {other}
  fix_check_meant: 确认原本要引用哪个 {kind}；如果缺少 {name}，请创建它。只有确定应当是 {other} 时才改用它：这会改变权限的归属。
  fix_change: 把 {name} 改为 {other}。
  fix_change_unless: 把 {name} 改为 {other}，除非集群中另有未粘贴的 {kind} {name}。
  note_name_exists: 实际存在的名称
  fix_put_same: 把 {holder} 和 {target} 放入同一命名空间；如果该引用有命名空间字段，也可以在其中写明。
  namespace_not: 但它位于命名空间 {other}，而不是 {own}
  note_other_namespace: 另一个命名空间
  not_exist: 但它不存在
  fix_correct_name: 更正名称，或在同一命名空间创建 {name}。
  note_missing_list: 粘贴的列表中没有这个名称的对象
  fix_other_namespace: 如果缺少 {kind} {name}，请在 {own} 中创建。原本是否想引用 {other} 中的那个？只有确认 {other} 不属于其他环境或租户，才可改用 `{qualified}`。
  fix_ask_if_meant: 如果缺少 {kind} {name}，请创建它。原本是否想引用 {other}？请先确认它不属于其他工作负载。
