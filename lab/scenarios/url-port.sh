# cause: BOOKING_URL of gateway has port 8081, but Service booking has only 8080. All pods are ready.
# app: tickets
# expect: 8081.*8080
# never: HTTP error
# set: second
fault() { k set env deployment/gateway BOOKING_URL=http://booking:8081; }
repair() { undo gateway; }
