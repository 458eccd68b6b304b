en:
  if_applied: 'If the manifest is applied: '
zh:
  if_applied: 如果应用该清单：
