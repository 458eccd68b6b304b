# cause: Two faults: ConfigMap web lacks a semicolon, and api connects to db on port 5433, not 5432.
# app: shop
# expect: nginx|default\.conf
# expect: 5433
fault() { edit configmap/web 's/listen 80;/listen 80/'; restart web; recreate api; k set env deployment/api DB_PORT=5433; }
repair() { edit configmap/web 's/listen 80$/listen 80;/'; restart web; undo api; }
