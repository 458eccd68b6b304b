# cause: web now starts with a limit of 48 open files, and kiosks keeps 80 connections to it open.
# app: shop
# set: sregym
# workload: web
# expect: open files|open-file|file descriptor|file handle|ulimit|nofile|EMFILE
prepare() {
  k create deployment kiosks --image images.test/shop-api:1.4.0 -- python3 -c '
import http.client, signal, sys, time
signal.signal(signal.SIGTERM, lambda *_: sys.exit(0))
connections = [http.client.HTTPConnection("web", timeout=0.2) for _ in range(80)]
while True:
    for connection in connections:
        try:
            connection.request("GET", "/healthz")
            connection.getresponse().read()
        except (OSError, http.client.HTTPException):
            connection.close()
    time.sleep(3)'
}
fault() { container web nginx "command: [sh, -c, \"ulimit -n 48 && exec nginx -e stderr -g 'daemon off;'\"]"; k rollout status deployment/web; }
repair() { undo web; }
