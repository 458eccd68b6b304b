# cause: api listens on 127.0.0.1, so probes and callers cannot reach it.
# app: shop
# expect: listens (only )?on (loopback|127\.0\.0\.1|localhost)
# severity: critical
fault() { recreate api; k set env deployment/api HOST=127.0.0.1; }
repair() { k set env deployment/api HOST=0.0.0.0; }
