brief:
  title_no_apiversion: [No apiVersion, 缺少 apiVersion]
  title_unknown_field: ['Unknown field {key}', '未知字段 {key}']
  title_must_not: ['Wrong type of {field}', '{field} 的类型不对']
en:
  summary: A manifest field is misspelt, wrongly nested or of the wrong type.
  title_no_apiversion: '{object} has no apiVersion'
  why_kubectl_rejects: kubectl rejects the manifest with `apiVersion not set`.
  fix_add_apiversion: 'Add `apiVersion: {version}` above `kind`.'
  note_start_manifest: the start of the manifest
  note_unknown_field: the unknown field
  title_unknown_field: '{object} has the unknown field {key}'
  why_kubernetes_no: Kubernetes {release} has no field `{path}`. kubectl rejects the manifest unless the cluster's version supports the field.
  fix_check_spelling: Check the spelling of `{key}`, or remove the field.
  correct_spelling: the correct spelling is {right}
  fix_rename: Rename `{key}` to `{right}`.
  api_version_uses: this API version uses {right}
  fix_use_instead: Use `{right}` instead.
  belongs_top_level: it belongs at the top level
  fix_move_top: Move `{key}` to the top level, at the same indentation as `kind`.
  belongs_under: it belongs under {place}
  fix_move_under: Move `{key}` under `{place}`, and check its indentation.
  title_unknown_field_hint: '{object} has the unknown field {key}: {hint}'
  why_not_field: '`{path}` is not a field of this kind. kubectl rejects the manifest; with validation off, the field is silently dropped.'
  string: a string
  integer: an integer
  true_false: true or false
  number_string: a number or a string
  list: a list
  map: a map
  number_boolean: a number or boolean
  title_must_not: '{object}: {field} must be {expected}, not {actual}'
  why_api_server: The API server cannot unmarshal `{path}` and rejects the object.
  note_value_wrong: this value has the wrong type
  fix_put_value: Put the value of `{path}` in quotes.
  fix_remove_matchlabels: Remove `matchLabels` and move its labels up one level.
  fix_remove_quotes: Remove the quotes from the value of `{path}`.
  fix_start_each: Start each item of `{path}` on a new line with `- `.
  fix_write_indented: 'Write `{path}` as indented `key: value` lines, with a space after each colon.'
  fix_set: Set `{path}` to {expected}.
zh:
  summary: 清单中的字段拼写错误、层级错误或类型错误。
  title_no_apiversion: '{object} 缺少 apiVersion'
  why_kubectl_rejects: kubectl 会拒绝该清单，并报错 `apiVersion not set`。
  fix_add_apiversion: '在 `kind` 上方写入 `apiVersion: {version}`。'
  note_start_manifest: 清单的开头
  note_unknown_field: 未知字段
  title_unknown_field: '{object} 含有未知字段 {key}'
  why_kubernetes_no: Kubernetes {release} 没有字段 `{path}`。除非集群的版本有该字段，否则 kubectl 会拒绝该清单。
  fix_check_spelling: 检查 `{key}` 的拼写，或删除该字段。
  correct_spelling: 正确的拼写是 {right}
  fix_rename: 把 `{key}` 改名为 `{right}`。
  api_version_uses: 此 API 版本使用 {right}
  fix_use_instead: 改用 `{right}`。
  belongs_top_level: 它应位于顶层
  fix_move_top: 把 `{key}` 移到顶层，缩进与 `kind` 相同。
  belongs_under: 它应位于 {place} 之下
  fix_move_under: 把 `{key}` 移到 `{place}` 之下，并检查缩进。
  title_unknown_field_hint: '{object} 含有未知字段 {key}：{hint}'
  why_not_field: '`{path}` 不是该类型的字段。kubectl 会拒绝该清单；如果不做校验，该字段会被静默丢弃。'
  string: 字符串
  integer: 整数
  true_false: 布尔值
  number_string: 数字或字符串
  list: 列表
  map: 映射
  number_boolean: 数字或布尔值
  title_must_not: '{object}：{field} 必须是{expected}，而不是{actual}'
  why_api_server: API Server 无法解析 `{path}`，会拒绝该对象。
  note_value_wrong: 类型错误的值
  fix_put_value: 给 `{path}` 的值加上引号。
  fix_remove_matchlabels: 删除 `matchLabels`，把其中的标签直接写在该位置。
  fix_remove_quotes: 去掉 `{path}` 的值的引号。
  fix_start_each: '`{path}` 的每一项另起一行，并以 `- ` 开头。'
  fix_write_indented: '把 `{path}` 写成缩进的 `key: value` 行，每个冒号后留一个空格。'
  fix_set: 把 `{path}` 设为{expected}。
