# cause: Service api has targetPort 8000, but the container listens on 8080.
# app: shop
# expect: 8000.*8080|8080.*8000
# severity: critical
fault() { k patch service api --type=json -p '[{op: replace, path: /spec/ports/0/targetPort, value: 8000}]'; }
repair() { k patch service api --type=json -p '[{op: replace, path: /spec/ports/0/targetPort, value: 8080}]'; }
