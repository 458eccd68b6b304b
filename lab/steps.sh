#!/usr/bin/env bash
# Runs one step of a scenario. This file has the default steps, and the commands that scenarios are written with.
# The steps.sh of the application adds to them.
# usage: steps.sh SCENARIO APP NAMESPACE namespaces | isolate | deploy | prepare | traffic | fault | works | responds | rolled_out | repair | remove
set -euo pipefail
here=$(cd "$(dirname "$0")" && pwd) app=$2 ns=$3

on() { "$here/cluster.sh" on "$@"; }
k() { "$here/cluster.sh" kubectl -n "$ns" "$@"; }
system() { ns=kube-system "$@"; }
# Patches a container: DEPLOYMENT CONTAINER FIELDS.
container() { k patch deployment "$1" -p "spec: {template: {spec: {containers: [{name: $2, $3}]}}}"; }
# Patches the pod template: DEPLOYMENT FIELDS.
pod() { k patch deployment "$1" -p "spec: {template: {spec: {$2}}}"; }
# Without this, the old pod keeps serving during the rollout.
recreate() { k patch deployment "$1" -p 'spec: {strategy: {type: Recreate, rollingUpdate: null}}'; }
# Edits an object with sed: KIND/NAME SCRIPT.
edit() { k get "$1" -o yaml | sed "$2" | k replace -f -; }
restart() { k delete pod -l "app=$1" --wait=false; }
undo() { k rollout undo "deployment/$1"; }
node_of() { k get pod -l "app=$1" -o 'jsonpath={.items[0].spec.nodeName}'; }
# Moves the pod of a Deployment: DEPLOYMENT NODE.
pin() { pod "$1" "nodeSelector: {kubernetes.io/hostname: $2}"; k rollout status "deployment/$1"; }

apply_manifest() { sed "s/NAMESPACE/$ns/" "$here/apps/$app/app.yaml" | k apply --server-side -f -; }
# Creates or replaces the Secret for the lab's registry: [PASSWORD].
pull_secret() {
  k create secret docker-registry registry --docker-server registry.test --docker-username puller --docker-password "${1:-lab-only}" --dry-run=client -o yaml |
    k apply --server-side -f -
}
# Creates a small local volume on worker-2: NAME CLAIM.
volume() {
  on worker-2 mount --mkdir -t tmpfs -o size=96m,mode=777 tmpfs "/var/volumes/$ns-$1"
  sed "s/NAMESPACE/$ns/g; s/VOLUME/$ns-$1/; s/CLAIM/$2/" "$here/node/volume.yaml" | k apply --server-side -f -
}

# Calls a Service from a node: SERVICE PATH.
request() {
  local address
  address=$(k get service "$1" --request-timeout=10s -o 'jsonpath={.spec.clusterIP}') || return
  on cp-1 busybox timeout 8 busybox wget -q -O /dev/null "http://$address/$2"
}
visitor=/var/tmp/$ns.curl
# Defines the request of a user outside the cluster. Each argument is a line of a curl configuration file.
define_visitor() { printf '%s\n' fail silent show-error 'max-time 12' "$@" | on site tee "$visitor" > /dev/null; }
responds() { on site curl --config "$visitor"; }
# Repeats that request until the application is removed. The pause puts successful requests into the logs before the fault.
traffic() {
  on site test -e "$visitor" || return 0
  on site setsid --fork sh -c "while [ -e $visitor ]; do curl --config $visitor; sleep 5; done" < /dev/null &> /dev/null
  sleep 15
}

# An ingress controller that earlier scenarios have used would appear in a collection of all namespaces.
isolate() { k delete namespace/traefik ingressclass/traefik --ignore-not-found; }
prepare() { :; }
namespaces() { echo "$ns"; }

# Every workload has all its pods ready in the current revision.
rolled_out() {
  local unready
  unready=$(k get deployments,statefulsets --request-timeout=10s -o go-template='{{range .items}}
{{- if ne (print .spec.replicas .spec.replicas .spec.replicas .metadata.generation) (print (or .status.replicas 0) (or .status.readyReplicas 0) (or .status.updatedReplicas 0) .status.observedGeneration)}}{{.metadata.name}} {{end}}
{{- end}}') && [ -z "$unready" ]
}
serves() { rolled_out && responds; }
works() { serves; }

remove() {
  on site rm -f "$visitor"
  k delete validatingwebhookconfiguration,mutatingwebhookconfiguration,priorityclass,persistentvolume "$ns" --ignore-not-found --wait=false
  k delete persistentvolumes -l "for=$ns" --wait=false
  k delete deployments,statefulsets,cronjobs --all --wait=false
  k delete namespace "$ns" --wait=false
  on worker-2 sh -c "umount --lazy --quiet /var/volumes/$ns-* || true"
}

# shellcheck source=/dev/null
. "$here/apps/$app/steps.sh"
# shellcheck source=/dev/null
. "$here/scenarios/$1.sh"
"$4"
