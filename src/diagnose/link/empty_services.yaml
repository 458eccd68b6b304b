en:
  lacks_these_pods: the Service selects the pods that are missing
zh:
  lacks_these_pods: 该 Service 选择的正是缺少的这些 Pod
