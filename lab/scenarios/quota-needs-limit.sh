# cause: A new ResourceQuota covers limits.cpu, and api has no CPU limit, so its deleted pod cannot be replaced.
# app: shop
# set: sregym
# workload: api
# expect: ^(?=[^]*quota)[^]*(must (specify|set|have|declare)|requires?\b|demands|(\bno|not set|not specify|not declare|without|lacks?|missing) (an? |the )?(cpu|limit|resource))
fault() { k create quota compute --hard=limits.cpu=8; sleep 5; restart api; }
repair() { k delete quota compute; k rollout restart deployment/api; }
