en:
  roll_back: You can roll back to revision {previous}, which reverts {fields}.
  check_migration: Before a rollback, check that the old revision can read any migrated data.
  roll_back_masked: You can roll back to revision {previous}, which reverts {fields}, and any change to a masked value.
zh:
  roll_back: 可以回滚到修订版本 {previous}，这会还原 {fields}。
  check_migration: 如果新版本已迁移过数据，回滚前请确认旧版本仍能读取。
  roll_back_masked: 可以回滚到修订版本 {previous}，这会还原 {fields}，以及对已脱敏的值所做的任何修改。
