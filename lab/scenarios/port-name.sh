# cause: Service pricing has targetPort http, and the container has no port with that name. All pods are ready.
# app: tickets
# expect: pricing.*\bhttp\b
# set: second
fault() { k patch service pricing --type=json -p '[{op: replace, path: /spec/ports/0/targetPort, value: http}]'; }
repair() { k patch service pricing --type=json -p '[{op: replace, path: /spec/ports/0/targetPort, value: 4000}]'; }
