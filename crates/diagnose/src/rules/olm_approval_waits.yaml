brief:
  title: [Awaiting approval, 等待批准]
en:
  summary: An operator installation or update is awaiting approval.
  title: '{name}: the OLM installation is awaiting approval'
  why: 'The Subscription has `installPlanApproval: Manual`, so nothing is installed or updated until its InstallPlan is approved. One plan may update several operators in the namespace.'
  fix: 'Review the plan, then approve it: `{approve}`.'
  shows: which plans are awaiting approval
  note: not approved
  update_waits: '{name}: an OLM update is awaiting approval'
zh:
  summary: Operator 的安装或更新在等待批准。
  title: '{name}：OLM 在等待人工批准安装'
  why: '该 Subscription 设置了 `installPlanApproval: Manual`，在 InstallPlan 获得批准之前，不会安装或更新任何内容。同一个计划可能包含该命名空间中多个 Operator 的更新。'
  fix: 先查看计划的内容，然后批准：`{approve}`。
  shows: 哪些计划在等待
  note: 尚未批准
  update_waits: '{name}：OLM 更新正在等待批准'
