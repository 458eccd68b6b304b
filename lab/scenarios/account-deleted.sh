# cause: ServiceAccount pricing was deleted, so no pod of pricing can be created.
# app: tickets
# expect: service ?account.*pricing
# set: second
fault() { k delete serviceaccount pricing; restart pricing; }
repair() { k create serviceaccount pricing; }
