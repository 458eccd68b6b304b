#!/usr/bin/env bash
# Runs one step of a scenario. This file has the default steps, and the commands that scenarios are written with.
# usage: steps.sh SCENARIO APP NAMESPACE deploy | prepare | fault | works | repair | remove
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

# Prints a new certificate for the webhook in base64, and stores it with its key in the Secret.
renew_webhook_certificate() {
  local dir=/var/tmp/$ns
  on site sh -ec "mkdir -p $dir; openssl req -x509 -newkey rsa:2048 -noenc -subj /CN=policy -addext subjectAltName=DNS:policy.$ns.svc -keyout $dir/key -out $dir/crt" 2> /dev/null
  k create secret tls policy --cert <(on site cat "$dir/crt") --key <(on site cat "$dir/key") --dry-run=client -o yaml | k apply -f - >&2
  on site base64 -w0 "$dir/crt"
}
add_webhook() { sed "s/NAMESPACE/$ns/; s|AUTHORITY|$(renew_webhook_certificate)|" "$here/apps/tickets/webhook.yaml" | k apply -f -; }

deploy() {
  k create namespace "$ns"
  [ "$app" = shop ] || on worker-1 install -d -o 999 -g 999 "/var/volumes/$ns"
  sed "s/NAMESPACE/$ns/" "$here/apps/$app/app.yaml" | k apply --server-side -f -
}
prepare() { :; }

# A request passes through every program of the application, and every workload has all its pods ready in the current revision.
serves() {
  local service=gateway path=book state address
  [ "$app" != shop ] || service=web path=orders
  state=$(k get deployments,statefulsets,services --request-timeout=10s -o go-template='{{range .items}}{{if eq .kind "Service"}}{{.metadata.name}}={{.spec.clusterIP}}
{{else if ne (print .spec.replicas .spec.replicas .spec.replicas .metadata.generation) (print (or .status.replicas 0) (or .status.readyReplicas 0) (or .status.updatedReplicas 0) .status.observedGeneration)}}unready
{{end}}{{end}}') || return
  address=$(sed -n "s/^$service=//p" <<< "$state")
  ! grep -qx unready <<< "$state" && on cp-1 busybox timeout 8 busybox wget -q -O /dev/null "http://$address/$path"
}
works() { serves; }

remove() {
  k delete validatingwebhookconfiguration,persistentvolume "$ns" --ignore-not-found --wait=false
  k delete deployments,statefulsets,cronjobs --all --wait=false
  k delete namespace "$ns" --wait=false
}

# shellcheck source=/dev/null
. "$here/scenarios/$1.sh"
"$4"
