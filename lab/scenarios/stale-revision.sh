# cause: StatefulSet db was corrected, but its crashing pod still has the broken revision, which blocks the rollout.
# app: shop
# expect: revision
# severity: critical
fault() {
  k patch statefulset db -p 'spec: {template: {spec: {containers: [{name: postgres, args: [-c, max_connections=2OO]}]}}}'; sleep 30
  k patch statefulset db -p 'spec: {template: {spec: {containers: [{name: postgres, args: [-c, max_connections=200]}]}}}'; restart api
}
repair() { restart db; }
