# The steps of the gallery. Its stores are in a second namespace, and its users call a NodePort.
disks=/var/volumes/$ns-data visits=/var/tmp/$ns.visits
data() { local ns=$ns-data; "$@"; }
# A scenario can set this to a sed script that changes the manifests before they are installed.
variant=
manifest() { sed "$variant" "$here/apps/gallery/$1.yaml" | sed "s/NAMESPACE/$ns/g"; }

deploy() {
  local it
  k create namespace "$ns"; k create namespace "$ns-data"; pull_secret; data pull_secret
  on worker-2 sh -ec "mkdir -p -m 777 $disks-postgres $disks-mongo
    for it in minio rabbitmq; do mount --mkdir -t tmpfs -o size=96m,mode=777 tmpfs $disks-\$it; done; mkdir -m 777 $disks-minio/originals"
  for it in postgres mongo minio rabbitmq; do sed "s/NAMESPACE/$ns-data/g; s/VOLUME/$ns-data-$it/; s/CLAIM/$it/" "$here/node/volume.yaml"; echo ---; done | k apply --server-side --validate=false -f -
  manifest data | data k apply --server-side --validate=false -f -
  data k wait --for=jsonpath=.status.readyReplicas=1 statefulsets,deployments --all --timeout=300s
  manifest app | k apply --server-side --validate=false -f -
  k wait --for=condition=Complete job/setup --timeout=300s
  k rollout status deployments --timeout=300s
  visit
}
# The visitor has been calling since the installation. The pause puts successful requests into the logs before the fault.
traffic() { sleep 45; }
namespaces() { echo "$ns" "$ns-data"; }
visit() { on site setsid --fork python3 "$here/apps/gallery/visitor.py" "$(k get service edge -o 'jsonpath={.spec.ports[0].nodePort}')" "$visits" < /dev/null &> /dev/null; }
# The last 15 requests of users succeeded in time, and their photos were resized.
responds() { on site grep ' user ' "$visits" | tail -15 | awk '$4 !~ /^2/ || $5 > 4 || $6 > 3 {bad = 1} END {exit bad || NR < 15}'; }
works() { responds && rolled_out && data rolled_out; }
remove() {
  on site rm -f "$visits"
  k delete deployments,jobs --all --wait=false; data k delete deployments,statefulsets --all --wait=false
  k delete namespace "$ns" "$ns-data" --wait=false
  k delete persistentvolumes -l "for=$ns-data" --wait=false
  on worker-2 sh -c "umount --lazy --quiet $disks-*; rm -rf $disks-*; true"
}

release() { k set image "deployment/$1" "$1=registry.test/$2"; }
settled() { k rollout status "deployment/$1" --timeout=200s; }
pod_name() { k get pod -l "app=$1" -o "jsonpath={.items[${2:-0}].metadata.name}"; }
sql() { data k exec postgres-0 -- psql -h /tmp -U gallery -c "$1"; }
secret() { k patch secret "$1" -p "stringData: {$2}"; }
