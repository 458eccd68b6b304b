# cause: The new claim of store names the StorageClass fast, which does not exist.
# app: tickets
# expect: \bfast\b
# severity: critical
fault() {
  k create -f - <<< '{"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": {"name": "store-v2"},
    "spec": {"storageClassName": "fast", "accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}}'
  pod store 'volumes: [{name: data, persistentVolumeClaim: {claimName: store-v2}}]'
}
repair() { undo store; k delete pvc store-v2; }
