# cause: Service db has protocol UDP, and PostgreSQL uses TCP. All pods are ready.
# app: shop
# expect: UDP
# set: second
fault() { edit service/db 's/protocol: TCP/protocol: UDP/'; }
repair() { edit service/db 's/protocol: UDP/protocol: TCP/'; }
