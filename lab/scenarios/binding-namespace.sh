# cause: RoleBinding read-prices names the ServiceAccount pricing in the namespace default. All pods are ready.
# app: tickets
# expect: pricing.*get.*configmaps|read-prices.*default
# set: second
fault() { k patch rolebinding read-prices --type=json -p '[{op: replace, path: /subjects/0/namespace, value: default}]'; }
repair() { k patch rolebinding read-prices --type=json -p "[{op: replace, path: /subjects/0/namespace, value: $ns}]"; }
