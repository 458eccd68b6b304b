# cause: api now writes 96 MiB to /dev/shm when it starts. No volume is mounted there, so the default size of 64 MiB applies.
# app: shop
# set: sregym
# workload: api
# expect: \bshm\b|shared.memory
fault() {
  recreate api
  container api api 'resources: {limits: {memory: 256Mi}}, command: [sh, -c, "dd if=/dev/zero of=/dev/shm/index bs=1M count=96 && exec python3 -u /app/api.py"]'
}
repair() { pod api 'volumes: [{name: scratch, emptyDir: {medium: Memory, sizeLimit: 128Mi}}], containers: [{name: api, volumeMounts: [{name: scratch, mountPath: /dev/shm}]}]'; }
