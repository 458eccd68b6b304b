brief:
  title: [Different releases, 版本不一致]
en:
  summary: Nodes run different minor releases.
  note_still: still {version}
  note_already: already {version}
  title: 'Nodes run different minor releases (behind: {which})'
  why: An upgrade is in progress or was never finished. Mixed versions work within the supported skew, but pods may behave differently from node to node.
  fix: 'Finish the upgrade: drain, upgrade and uncordon the older nodes, one at a time.'
  shows: which nodes are behind
zh:
  summary: 节点运行着不同的次要版本。
  note_still: 仍为 {version}
  note_already: 已是 {version}
  title: 节点的次要版本不一致，落后的有：{which}
  why: 升级正在进行，或没有完成。在支持的版本偏差内两者可以共存，但 Pod 在不同节点上的行为可能不同。
  fix: 完成升级：逐个排空、升级落后的节点，再恢复调度。
  shows: 哪些节点落后
