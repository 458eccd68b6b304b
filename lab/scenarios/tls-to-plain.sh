# cause: PRICING_URL of booking uses https, but pricing serves plain HTTP. All pods are ready.
# app: tickets
# expect: plain|not (speak|use|serve) (TLS|HTTPS)|without TLS
# set: second
# wait: 60
fault() { k set env deployment/booking PRICING_URL=https://pricing:4000; }
repair() { undo booking; }
