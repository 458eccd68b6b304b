en:
  change_resource: '{object} is owned by {kind} {name}, so look for the setting there. Its operator can undo a direct change.'
  change_source: '{tool} manages {object}, so make the change in its source. The next sync would undo a direct change.'
  change_values: Helm manages {object}, so make the change in the values or the chart of release {release}, and upgrade it. After a direct change, Helm 4 can need `--force-conflicts` to upgrade.
  revert_resource: '{object} is owned by {kind} {name}, so revert the change there.'
  revert_source: '{tool} manages {object}, so revert the change in its source.'
  revert_release: Helm manages {object}, so a rollback reverts the whole release. Find its last working revision with `{history}`. Then run `{rollback}`.
zh:
  change_resource: '{object} 归 {kind} {name} 所有，请在该资源中查找相应设置。直接修改可能会被 Operator 还原。'
  change_source: '{object} 由 {tool} 管理，请在源文件中修改。直接修改会在下次同步时被还原。'
  change_values: '{object} 由 Helm 管理，请修改 release {release} 的 values 或 Chart，然后升级。如果直接修改，Helm 4 之后可能需要 `--force-conflicts` 才能升级。'
  revert_resource: '{object} 归 {kind} {name} 所有，请在该资源中撤销这次修改。'
  revert_source: '{object} 由 {tool} 管理，请在源文件中撤销这次修改。'
  revert_release: '{object} 由 Helm 管理，因此回滚会还原整个 release。查找最近一个正常的修订版本：`{history}`。然后执行 `{rollback}`。'
