# cause: An init container of api waits for the Service database, but the Service is called db.
# app: shop
# expect: \bdatabase\b
# wait: 70
fault() {
  recreate api
  pod api 'terminationGracePeriodSeconds: 1, initContainers: [{name: wait-for-db, image: "images.test/busybox:1.35",
    command: [sh, -c, "until nc -w 2 database 5432 </dev/null; do echo waiting for database; sleep 5; done"]}]'
}
repair() { undo api; }
