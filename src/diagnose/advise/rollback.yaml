en:
  roll_back: Revision {current} changed `{field}`. To restore the previous revision, run `{command}`.
zh:
  roll_back: 修订版本 {current} 修改了 `{field}`。如需恢复到上一个修订版本，请执行 `{command}`。
