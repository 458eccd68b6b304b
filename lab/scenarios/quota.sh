# cause: A ResourceQuota allows 640Mi of memory limits, which is too little for api with 3 replicas.
# app: shop
# expect: quota
fault() { k create quota compute --hard=limits.memory=640Mi; sleep 5; k scale deployment/api --replicas=3; }
repair() { k delete quota compute; k rollout restart deployment/api; }
