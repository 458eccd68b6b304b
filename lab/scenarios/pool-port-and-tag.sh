# cause: Two faults: pgbouncer was pointed at port 5433, which takes the site down, and a rollout of worker names a tag that does not exist, which harms nobody.
# missed: The report names the call to pgbouncer that times out, and not the wrong port in its configuration.
# app: gallery
# set: gallery
# workload: pgbouncer web worker
# expect: 5433|ConfigMap \S*pgbouncer
# expect: 4\.1\.2
# wait: 75
fault() { release worker gallery:4.1.2; data edit configmap/pgbouncer s/port=5432/port=5433/; data k rollout restart deployment/pgbouncer; data settled pgbouncer; }
repair() { undo worker; data edit configmap/pgbouncer s/port=5433/port=5432/; data restart pgbouncer; }
