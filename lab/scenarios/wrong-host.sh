# cause: DB_HOST in ConfigMap api is "postgres", but the Service is called db.
# app: shop
# expect: postgres\b.*(resolve|exist)|resolve.*\bpostgres\b
# severity: critical
fault() { edit configmap/api 's/DB_HOST: db/DB_HOST: postgres/'; restart api; }
repair() { edit configmap/api 's/DB_HOST: postgres/DB_HOST: db/'; restart api; }
