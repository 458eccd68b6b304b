# cause: The etcd process is frozen, so the requests of the API server time out.
# app: shop
# expect: etcd
# alone: yes
# wait: 3
# severity: critical
fault() { on cp-1 pkill -STOP -x etcd; }
repair() { on cp-1 pkill -CONT -x etcd || true; }
