# cause: An emptyDir is mounted on /app of gateway, where it hides the program.
# app: tickets
# expect: (mount|volume).*/app|/app.*(mount|volume)
# set: second
fault() {
  recreate gateway; pod gateway 'volumes: [{name: cache, emptyDir: {}}], containers: [{name: gateway, volumeMounts: [{name: cache, mountPath: /app}]}]'
}
repair() { undo gateway; }
