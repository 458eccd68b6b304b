# cause: DB_PORT is not set, so api reads the variable that Kubernetes injects for Service db: tcp://ADDRESS:5432.
# app: shop
# expect: DB_PORT|enableServiceLinks
# severity: critical
fault() { k patch configmap api -p 'data: {DB_PORT: null}'; restart api; }
repair() { k set env deployment/api DB_PORT=5432; }
