en:
  set: 'set `{field}: {value}`'
  remove: 'remove `{field}: {text}`'
  replace_volume: replace the `{field}` volume
zh:
  set: '设置 `{field}: {value}`'
  remove: '删除 `{field}: {text}`'
  replace_volume: 替换 `{field}` 卷
