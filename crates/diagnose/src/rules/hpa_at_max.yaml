brief:
  title: [At maximum replicas, 已达最大副本数]
en:
  summary: An HPA is at its maximum and needs more replicas.
  title_hpa_maximum_needs: HPA {name} is at its maximum of {most} ‹replica|replicas› and needs more
  title_hpa_maximum_still: HPA {name} is at its maximum of {most} ‹replica|replicas› and still above its target ({above})
  why: The HPA cannot add replicas, so additional load can cause slower responses or errors.
  fix: Raise `maxReplicas` if the nodes have capacity, or find out why the load is higher than expected.
  shows: the HPA's metrics, conditions and events
  note: above target at maximum replicas
zh:
  summary: HPA 已达最大副本数，仍需更多副本。
  title_hpa_maximum_needs: HPA {name} 已达最大副本数 {most}，仍需更多副本
  title_hpa_maximum_still: HPA {name} 已达最大副本数 {most}，指标仍高于目标（{above}）
  why: 副本数无法再增加，负载继续升高可能导致响应变慢或报错。
  fix: 如果节点还有余量，就调大 `maxReplicas`；或查明负载为何高于预期。
  shows: 它的指标、状况与事件
  note: 已达最大值且高于目标
