# cause: ConfigMap web proxies to api:80, but Service api has only port 8080. All pods are ready.
# app: shop
# expect: (port |:)80\b.*8080
# severity: critical
fault() { edit configmap/web 's|api:8080|api:80|'; restart web; }
repair() { edit configmap/web 's|api:80;|api:8080;|'; restart web; }
