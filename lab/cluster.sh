#!/usr/bin/env bash
# A real three-node kubeadm cluster in Linux namespaces, with no link to this machine's network. See docs/lab.md.
# usage: [LAB=DIR] [CLUSTER=N] cluster.sh up | down | kubectl ARG... | collect ARG... | run COMMAND... | on NODE COMMAND... | reboot NODE
set -euo pipefail
here=$(cd "$(dirname "$0")" && pwd)
LAB=$(realpath -m "${LAB:-${XDG_CACHE_HOME:-$HOME/.cache}/porthole/lab}")
cgroup=porthole-lab-${CLUSTER:=1} STATE=$LAB/cluster-$CLUSTER
nodes=(cp-1 worker-1 worker-2)
controllers=(cpu cpuacct cpuset memory devices freezer blkio pids systemd)
path=/usr/sbin:/usr/bin

say() { printf '[cluster %d, %3d s] %s\n' "$CLUSTER" "$SECONDS" "$*" >&2; }
pid_of() { echo "$(< "$STATE/$1/pid")"; }
join_cgroups() { local dir; while read -r dir; do echo "$BASHPID" > "$dir/$1/cgroup.procs"; done < "$STATE/cgroups"; }
on() { (join_cgroups "$1"; exec nsenter -t "$(pid_of "$1")" -a --wdns="$PWD" env -i PATH=$path LAB="$LAB" STATE="$STATE" "${@:2}"); }
# Runs a command of this machine in the network of the cluster.
run() { nsenter -t "$(pid_of site)" -n env -i PATH="$LAB/tools/conda/bin:$PATH" HOME="$STATE" LANG=C.UTF-8 GOGC=800 KUBECONFIG="${LAB_KUBECONFIG:-$STATE/kubeconfig}" "$@"; }
# Runs the plugin, one collection at a time and within the limits of the cluster, so that collections do not time out or make probes fail.
collect() { join_cgroups site; run flock "$STATE/collecting" kubectl porthole "$@"; }

# Packages are unpacked, not installed, so no service starts on this machine.
fetch_tools() {
  local root=$LAB/tools/root deb packages=(containerd runc containernetworking-plugins iptables conntrack iproute2 busybox
    nginx redis-server redis-tools postgresql-15 postgresql-client-15 python3 python3-psycopg2 python3-redis openssl
    openjdk-17-jdk-headless libpostgresql-jdbc-java
    curl docker-registry apache2-utils mariadb-{server,client}-core php8.2-{fpm,memcache} haproxy memcached nats-server prometheus
    golang-1.19-go golang-github-{nats-io-go-nats,go-sql-driver-mysql}-dev
    caddy puma ruby-{sinatra,sqlite3,beaneater} sqlite3 apache2-bin beanstalkd mosquitto{,-clients} pgbouncer rabbitmq-server)
  [ "${packages[*]}" = "$(cat "$LAB/tools/done" 2> /dev/null)" ] && return
  say "unpacking into $LAB: Kubernetes, etcd, CoreDNS, Traefik and Helm from conda-forge, and from Debian ${packages[*]}"
  rm -rf "$LAB"/{tools,images}
  apt-get update -qq
  micromamba create -qy -p "$LAB/tools/conda" --override-channels -c conda-forge kubernetes-{server,node,client}=1.34.3 etcd=3.4.16 coredns=1.8.4 traefik=3 kubernetes-helm=4
  mkdir -p "$root"/usr/{bin,sbin,lib} "$root/etc" "$LAB/tools/debs"
  for deb in bin sbin lib; do ln -sfn "usr/$deb" "$root/$deb"; done
  apt-get install -s --no-install-recommends "${packages[@]}" | awk '/^Inst/ {print $2}' | (cd "$LAB/tools/debs" && xargs -r apt-get download -qq)
  find "$LAB/tools/debs" -name '*.deb' | while read -r deb; do dpkg --fsys-tarfile "$deb" | tar -x --keep-directory-symlink -C "$root"; done
  rm -r "$LAB/tools/debs"
  ln -f "$LAB"/tools/conda/bin/{kube*,etcd*,coredns,traefik} "$root/usr/bin/"
  for deb in ip{,6}tables{,-save,-restore}; do ln -sf xtables-legacy-multi "$root/usr/sbin/$deb"; done
  echo "${packages[*]}" > "$LAB/tools/done"
}

# The subtree is below the caller's own cgroups, so their limits still apply.
create_cgroups() {
  local name dir machine
  for name in "${controllers[@]}"; do
    dir=/sys/fs/cgroup/$name$(awk -F: -v name="$name" '$2 == name || $2 == "name=" name {print $3}' /proc/self/cgroup)/$cgroup
    mkdir "$dir" && echo "$dir" >> "$STATE/cgroups"
    case $name in
      memory) echo 6G > "$dir/memory.limit_in_bytes" ;;
      cpu) echo 3072 > "$dir/cpu.shares"; echo 150000 > "$dir/cpu.cfs_quota_us" ;;
      cpuset) cat "$dir/../cpuset.cpus" > "$dir/cpuset.cpus"; cat "$dir/../cpuset.mems" > "$dir/cpuset.mems"; echo 1 > "$dir/cgroup.clone_children" ;;
    esac
    for machine in site "${nodes[@]}"; do mkdir "$dir/$machine"; done
  done
}

boot() { # name index
  local dir=$STATE/$1 parent
  mkdir -p "$dir"
  (join_cgroups "$1"; exec setsid env -i PATH=$path LAB="$LAB" STATE="$STATE" unshare --net --mount --pid --uts --ipc --cgroup --fork --kill-child \
    bash "$here/node/boot.sh" "$1" "$2") < /dev/null > "$dir/boot.log" 2>&1 &
  parent=$!
  until [ -e "$dir/booted" ]; do kill -0 $parent || { cat "$dir/boot.log"; exit 1; }; sleep 0.2; done
  pgrep -P $parent > "$dir/pid"
}

connect() { # name index
  local other
  nsenter -t "$(pid_of site)" -n ip link add "to-$1" up master lan type veth peer name eth0 netns "$(pid_of "$1")"
  on "$1" sh -ec "ip addr add 172.30.0.1$2/24 dev eth0; ip link set eth0 up; ip route add default via 172.30.0.1"
  on site ip route replace "10.244.$2.0/24" via "172.30.0.1$2"
  for other in "${!nodes[@]}"; do [ "$other" = "$2" ] || on "$1" ip route add "10.244.$other.0/24" via "172.30.0.1$other"; done
}

up() {
  local i image images token
  if [ "$(id -u)" != 0 ] || [ ! -d /sys/fs/cgroup/memory ] || ! type micromamba node pip apt-get > /dev/null; then
    say "the lab needs root on Debian 12, cgroup v1, micromamba, pip and Node.js"; exit 1
  fi
  [ ! -e "$STATE" ] || { say "run 'cluster.sh down' first"; exit 1; }
  fetch_tools
  LAB=$LAB bash "$here/apps/gallery/fetch.sh"
  mkdir -p "$STATE"
  create_cgroups
  boot site 0
  on site bash "$here/registry.sh" start
  on site bash "$here/images.sh" "$(command -v node)"
  token=$(on site kubeadm token generate)
  for i in "${!nodes[@]}"; do
    say "starting ${nodes[i]}"
    boot "${nodes[i]}" "$i"
    connect "${nodes[i]}" "$i"
    on "${nodes[i]}" systemctl start containerd
    if [ "$i" = 0 ]; then images=("$LAB"/images/{all,control}/*.tar); else images=("$LAB"/images/{all,worker}/*.tar); fi
    for image in "${images[@]}"; do on "${nodes[i]}" ctr -n k8s.io images import "$image" > /dev/null; done
    if [ "$i" = 0 ]; then
      sed "s/TOKEN/$token/; s|PATCHES|$here/node/patches|" "$here/node/kubeadm.yaml" > "$STATE/kubeadm.yaml"
      on cp-1 install -D -m 644 "$here/node/audit.yaml" /etc/kubernetes/audit/policy.yaml
      on cp-1 kubeadm init --config "$STATE/kubeadm.yaml" --skip-phases preflight,addon/kube-proxy >> "$STATE/kubeadm.log" 2>&1
      on cp-1 cat /etc/kubernetes/admin.conf > "$STATE/kubeconfig"
      # A privileged kube-proxy could write the global sysctls of this machine.
      on cp-1 kubeadm init phase addon kube-proxy --config "$STATE/kubeadm.yaml" --print-manifest |
        sed 's/privileged: true/capabilities: {add: [NET_ADMIN]}/' | run kubectl apply -f - > /dev/null
      # CoreDNS 1.8 does not know the cache option "disable".
      run kubectl -n kube-system get configmap coredns -o yaml | sed '/^ *disable /d' | run kubectl replace -f - > /dev/null
    else
      on "${nodes[i]}" kubeadm join 172.30.0.10:6443 --token "$token" --discovery-token-unsafe-skip-ca-verification --skip-phases preflight >> "$STATE/kubeadm.log" 2>&1
    fi
  done
  run kubectl wait --for=condition=Ready nodes --all --timeout=300s > /dev/null
  run kubectl -n kube-system rollout status deployment/coredns --timeout=300s > /dev/null
  say "ready"
}

# Kills every process of a node, and starts it again with its disk. /run is lost, as in a real reboot.
reboot() {
  local index
  for index in "${!nodes[@]}"; do [ "${nodes[index]}" != "$1" ] || break; done
  on "$1" tar -C /var/lib/kubelet -cf /var/tmp/kubelet.tar config.yaml pki
  kill -KILL "$(pid_of "$1")"
  while [ -d "/proc/$(pid_of "$1")" ]; do sleep 0.2; done
  on site ip link delete "to-$1" 2> /dev/null || true
  rm "$STATE/$1/booted"
  boot "$1" "$index"
  connect "$1" "$index"
  on "$1" sh -ec 'tar -C /var/lib/kubelet -xf /var/tmp/kubelet.tar; systemctl start containerd; systemctl start kubelet'
}

# When process 1 of a PID namespace exits, the kernel ends its other processes and frees its mounts and links.
down() {
  local name dir
  for name in "${nodes[@]}" site; do
    [ -s "$STATE/$name/pid" ] && grep -qs "$cgroup" "/proc/$(pid_of "$name")/cgroup" && kill -KILL "$(pid_of "$name")"
  done
  [ ! -e "$STATE/cgroups" ] || while read -r dir; do
    for _ in {1..60}; do [ -d "$dir" ] || break; find "$dir" -depth -type d -exec rmdir {} + 2> /dev/null || sleep 1; done
    [ ! -d "$dir" ] || { say "$dir still has processes"; exit 1; }
  done < "$STATE/cgroups"
  rm -rf "$STATE"
}

case ${1:-} in
  up | down) "$1" ;;
  kubectl) run "$@" ;;
  collect | run | on | reboot) "$@" ;;
  *) sed -n '3s/^# //p' "$0" >&2; exit 2 ;;
esac
