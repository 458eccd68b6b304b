# cause: The files on the volume of store belong to root, and PostgreSQL runs as user 999.
# app: tickets
# expect: permission|owner
# severity: critical
fault() { on worker-1 chown -R 0:0 "/var/volumes/$ns"; restart store; }
repair() { on worker-1 chown -R 999:999 "/var/volumes/$ns"; }
