brief:
  title: ['Invalid {name}', '{name} 无效']
  cannot: ['Invalid {name}', '{name} 无效']
  out_range: ['{name} is out of range', '{name} 超出范围']
  value_not_base64: [Value is not base64, 值不是 base64]
en:
  why_node_ports: Node ports must be between 30000 and 32767, unless the cluster sets another `--service-node-port-range`.
  fix_change: Change `{name}` to `{meant}`.
  fix_set_one: Set `{name}` to one of the allowed values.
  cannot: '{name} cannot be {value}'
  why_only_allows: 'In this {kind}, `{name}` only allows: {values}. Values are case-sensitive.'
  least: at least {min}
  between: between {min} and {max}
  fix_write_mode: Write the mode in octal with a leading zero, such as `0644`.
  fix_set_number: Set `{name}` to a number that is {range}.
  out_range: '{name} {value} is out of range'
  why_must: '`{name}` must be {range}.'
  fix_remove_quotes: Remove the quotes around {value}.
  fix_replace_valid: Replace `{value}` with a valid value wherever it is used.
  title: '{name} "{value}" is invalid'
  value_not_base64: the value of {key} is not base64
  why_every_value: Every value under a Secret's `data` must be base64-encoded.
  fix_move_plain: Move plain values to `stringData`, or encode them with base64.
zh:
  why_node_ports: 节点端口必须在 30000 到 32767 之间，除非集群另行设置了 `--service-node-port-range`。
  fix_change: 将 `{name}` 改为 `{meant}`。
  fix_set_one: 将 `{name}` 设为允许的值之一。
  cannot: '{name} 不能是 {value}'
  why_only_allows: 在此 {kind} 中，`{name}` 只允许：{values}。取值区分大小写。
  least: 不小于 {min}
  between: 在 {min} 到 {max} 之间
  fix_write_mode: 用带前导零的八进制表示权限，例如 `0644`。
  fix_set_number: 将 `{name}` 设为{range}的数。
  out_range: '{name} {value} 超出范围'
  why_must: '`{name}` 必须{range}。'
  fix_remove_quotes: 去掉 {value} 两侧的引号。
  fix_replace_valid: 将所有用到 `{value}` 的地方改为有效的值。
  title: '{name}“{value}”无效'
  value_not_base64: '{key} 的值不是 base64'
  why_every_value: Secret 的 `data` 下每个值都必须经过 base64 编码。
  fix_move_plain: 将明文值移到 `stringData` 下，或对其进行 base64 编码。
