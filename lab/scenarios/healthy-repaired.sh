# cause: None now. pgbouncer was scaled to zero for 45 seconds, and has been back for a minute.
# app: gallery
# set: gallery
fault() { data k scale deployment/pgbouncer --replicas 0; sleep 45; data k scale deployment/pgbouncer --replicas 1; data settled pgbouncer; sleep 60; }
