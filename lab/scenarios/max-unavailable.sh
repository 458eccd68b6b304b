# cause: With maxUnavailable 100% and maxSurge 0, the rollout of api removed both old pods, and the init container of the new pods never exits.
# app: shop
# set: sregym
# workload: api
# expect: maxUnavailable|maxSurge|strategy|init.?container.*(never|not (yet )?(finish|complet|exit)|still|stuck|hang|wait|running for)|(stuck|wait|blocked).*init.?container
# missed: The report names the Service without a ready pod and the new init container, but not the rollout strategy.
prepare() { k scale deployment/api --replicas=2; }
fault() {
  k patch deployment api -p 'spec: {strategy: {rollingUpdate: {maxUnavailable: 100%, maxSurge: 0}}}'
  pod api 'terminationGracePeriodSeconds: 2, initContainers: [{name: setup, image: "images.test/busybox:1.35", command: [sleep, "86400"]}]'
}
repair() { undo api; }
