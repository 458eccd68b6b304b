# cause: api loads an index of 200 MiB, but its memory limit is 128Mi.
# app: shop
# expect: memory
# severity: critical
fault() { recreate api; k set env deployment/api INDEX_MB=200; }
repair() { k set resources deployment/api --limits=memory=320Mi; }
