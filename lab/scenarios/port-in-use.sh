# cause: A new sidecar of api listens on port 8080 first, so the api container cannot bind it.
# app: shop
# set: sregym
# workload: api
# expect: (address|port|8080).*(in use|taken|conflict|occupied)|same port|(both|already|also) (listen|bind|use)|EADDRINUSE
# The warm-up ensures that the sidecar binds the port first.
prepare() { k set env deployment/api WARMUP_SECONDS=5; }
fault() {
  recreate api
  pod api 'terminationGracePeriodSeconds: 2, containers: [{name: metrics, image: "images.test/busybox:1.35", command: [httpd, -f, -p, "8080", -h, /tmp]}]'
}
repair() { undo api; }
