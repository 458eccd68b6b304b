# cause: api reads the key db-password of Secret db, whose only key is password.
# app: shop
# expect: db-password
# severity: critical
fault() { recreate api; container api api 'env: [{name: DB_PASSWORD, valueFrom: {secretKeyRef: {name: db, key: db-password}}}]'; }
repair() { undo api; }
