# cause: store mounts the claim store-data, but the claim is called store.
# app: tickets
# set: sregym
# workload: store
# expect: (claim|PVC|store-data).*(not exist|n't exist|missing|not found)|(\bno|missing|unknown|non-?existent|wrong) (PersistentVolumeClaim|PVC|(volume )?claim)
fault() { pod store 'volumes: [{name: data, persistentVolumeClaim: {claimName: store-data}}]'; }
repair() { undo store; }
