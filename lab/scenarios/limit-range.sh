# cause: A LimitRange allows 200Mi of memory per container, and booking has a limit of 256Mi.
# app: tickets
# expect: LimitRange|200Mi
# set: second
fault() {
  k create -f - <<< '{"apiVersion": "v1", "kind": "LimitRange", "metadata": {"name": "caps"}, "spec": {"limits": [{"type": "Container", "max": {"memory": "200Mi"}}]}}'
  sleep 3; restart booking
}
repair() { k delete limitrange caps; }
