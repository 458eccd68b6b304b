short_why:
  started_after: [1, 2]
  started_later: [1, 2]
en:
  edited: '{object} was edited {age} ago by {manager}.'
  failures_began: 'Requests began to fail within two minutes of this edit.'
  note_editor: 'who last wrote it'
  set_by: '`{field}` was set by {manager}.'
  set_by_at: '`{field}` was set by {manager}, whose last write was at {time}.'
  started_after: 'This pod started after the edit of {object}, and a working replica before it. Do not restart the working pods yet.'
  started_before: 'This pod started before the edit of {object}, and a working replica after it, so this pod may still use the old values.'
  started_later: 'This pod started at {started}, and a working replica at {earlier}, so it may have read newer values from {objects}. Do not restart the working pods yet.'
zh:
  edited: '{object} 在 {age}前被 {manager} 修改过。'
  failures_began: '这次修改后两分钟内，请求开始失败。'
  note_editor: '最后的修改者'
  set_by: '`{field}` 由 {manager} 设置。'
  set_by_at: '`{field}` 由 {manager} 设置，其最后一次写入是在 {time}。'
  started_after: '该 Pod 在 {object} 被修改之后启动，而正常的副本在此之前启动。请先不要重启正常的 Pod。'
  started_before: '该 Pod 在 {object} 被修改之前启动，而正常的副本在此之后启动，因此该 Pod 可能仍在使用旧值。'
  started_later: '该 Pod 启动于 {started}，而正常的副本启动于 {earlier}，因此它可能从 {objects} 读到了较新的值。请先不要重启正常的 Pod。'
guesses: [started_before, started_later]
