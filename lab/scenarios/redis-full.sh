# cause: Redis has reached its maxmemory and refuses writes. All pods are ready.
# app: shop
# expect: maxmemory
# set: second
fault() { container cache redis 'args: [--maxmemory, 100kb]'; }
repair() { undo cache; }
