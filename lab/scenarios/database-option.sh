# cause: db has an invalid value for max_connections. api crashes as a result.
# app: shop
# expect: max_connections
# severity: critical
fault() {
  k patch statefulset db -p 'spec: {template: {spec: {containers: [{name: postgres, args: [-c, max_connections=2OO]}]}}}'; sleep 5; restart api
}
repair() { k rollout undo statefulset/db; restart db; }
