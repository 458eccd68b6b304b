# cause: The database was scaled to 0, and the API needs it.
# app: shop
# set: shared
# expect: db.*(scaled|0 replicas)
# alone: yes
# severity: critical
fault() { k scale statefulset/db --replicas=0; }
# The data was in an emptyDir. The API creates its tables when it starts.
repair() { k scale statefulset/db --replicas=1; k rollout status statefulset/db; restart api; }
