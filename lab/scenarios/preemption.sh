# cause: A new default PriorityClass ranks trainer above the older pod of api. trainer preempted that pod and requests the memory of the only node that api may use.
# app: shop
# set: sregym
# workload: api trainer
# expect: preempt(ed|s|ing)\b|preemption (by|of)|priorit
# missed: The report names the lack of memory, and not the pod that preempted it.
# alone: yes
prepare() { pin api worker-1; }
# Prints the MiB of worker-1 that remain beside CoreDNS, which requests 70Mi for each pod and cannot be preempted.
available_memory() {
  local allocatable dns
  allocatable=$(k get node worker-1 -o 'jsonpath={.status.allocatable.memory}')
  dns=$(system k get pods -l k8s-app=kube-dns --field-selector spec.nodeName=worker-1 -o name | wc -l)
  echo $(($(numfmt --from=auto "$allocatable") / 1048576 - 70 * dns))
}
fault() {
  k create priorityclass "$ns" --value 50000 --global-default
  sleep 2
  k create deployment trainer --image images.test/busybox:1.35 --replicas 0 -- sleep 86400
  pod trainer 'terminationGracePeriodSeconds: 1, nodeSelector: {kubernetes.io/hostname: worker-1}'
  k set resources deployment/trainer --requests "memory=$(($(available_memory) - 40))Mi"
  k scale deployment/trainer --replicas=1
}
repair() { k delete priorityclass "$ns"; k delete deployment trainer; }
