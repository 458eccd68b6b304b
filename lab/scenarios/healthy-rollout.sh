# cause: None. Every workload has just been restarted.
# app: shop
fault() { k rollout restart deployment/web deployment/api deployment/cache; }
