# cause: ConfigMap web proxies to the host backend, but the Service is called api.
# app: shop
# expect: backend
# severity: critical
fault() { edit configmap/web 's|http://api:|http://backend:|'; restart web; }
repair() { edit configmap/web 's|http://backend:|http://api:|'; restart web; }
