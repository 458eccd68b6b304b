# cause: web has readOnlyRootFilesystem, and nginx must write to /var/lib/nginx and /tmp.
# app: shop
# expect: read-?only
# severity: critical
fault() { recreate web; container web nginx 'securityContext: {readOnlyRootFilesystem: true}'; }
repair() { undo web; }
