# cause: The liveness probe of gateway uses port 8080, but gateway listens on 3000.
# app: tickets
# expect: 8080.*3000|3000.*8080
# set: second
# wait: 75
works() { serves && k get pods -l app=gateway -o 'jsonpath={..restartCount}' | grep -qx 0; }
fault() { recreate gateway; container gateway gateway 'livenessProbe: {httpGet: {path: /healthz, port: 8080}, periodSeconds: 3}'; }
repair() { undo gateway; }
