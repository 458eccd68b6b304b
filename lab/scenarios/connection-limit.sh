# cause: The pool of booking has 20 connections, but store allows 10.
# app: tickets
# expect: too many|limit.*connections|max_connections
# wait: 60
# severity: critical
fault() { container store store 'args: [-c, max_connections=10]'; recreate booking; k set env deployment/booking POOL_SIZE=20; }
repair() { undo store; }
