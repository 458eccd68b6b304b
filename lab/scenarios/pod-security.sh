# cause: The namespace enforces the restricted Pod Security level, which the new pod of api does not meet.
# app: shop
# expect: Pod ?Security|restricted
# set: second
fault() { k label namespace "$ns" pod-security.kubernetes.io/enforce=restricted; restart api; }
repair() { k label namespace "$ns" pod-security.kubernetes.io/enforce-; }
