brief:
  reason: ['{name} is defined twice', '{name} 定义了两次']
en:
  why: 'The container defines `{name}` twice, and the last value counts.'
  fix: 'Remove the wrong one of the two `{name}` entries in `env`.'
  reason: '`{name}` is defined twice'
  note_last: 'the value that counts'
  note_first: 'the overridden value'
zh:
  why: '该容器定义了两次 `{name}`，以最后一个值为准。'
  fix: '删除 `env` 中两个 `{name}` 里错误的那一个。'
  reason: '`{name}` 定义了两次'
  note_last: '生效的值'
  note_first: '被覆盖的值'
