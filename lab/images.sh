#!/usr/bin/env bash
# Builds images from local programs, because none can be pulled. Runs in the site, where the unpacked packages are in /usr.
set -euo pipefail
apps=$(dirname "$0")/apps out=$LAB/images root=$LAB/images/build/root

begin() {
  rm -rf "$out/build"
  mkdir -p "$root"/{usr/{bin,sbin,lib,lib64,local/bin},etc,var/run} && mkdir -m 1777 "$root/tmp"
  for it in bin sbin lib lib64; do ln -s "usr/$it" "$root/$it"; done
  cp -L /lib64/ld-linux-x86-64.so.2 "$root/lib64/"
}
# Copies files and folders with the libraries that they need.
add() {
  tar -C / -c "${@#/}" | tar -C "$root" -x
  find "$@" -type f \( -name '*.so*' -o -perm -100 \) -exec ldd {} + 2> /dev/null | grep -oP '\s\K/\S+(?= \(0x)' | sed 's|^/lib|/usr/lib|' | sort -u | xargs -r cp -L --parents -t "$root" || true
}
shell() {
  add /usr/bin/busybox
  for it in $(busybox --list); do [ -e "$root/usr/bin/$it" ] || ln -s busybox "$root/usr/bin/$it"; done
  printf '%s\n' root:x:0:0::/:/bin/sh postgres:x:999:999::/tmp:/bin/sh app:x:1000:1000::/tmp:/bin/sh nobody:x:65534:65534::/:/bin/false > "$root/etc/passwd"
  printf '%s\n' root:x:0: postgres:x:999: app:x:1000: nogroup:x:65534: > "$root/etc/group"
}
finish() { # group name:tag entrypoint [user]
  mkdir -p "$out/$1"
  tar -C "$root" -cf "$out/build/layer.tar" .
  printf '{"architecture":"amd64","os":"linux","config":{"User":"%s","Entrypoint":%s,"Env":["PATH=/usr/local/bin:/usr/sbin:/usr/bin:/usr/lib/postgresql/15/bin"]},"rootfs":{"type":"layers","diff_ids":["sha256:%s"]}}' \
    "${4:-}" "$3" "$(openssl sha256 -r "$out/build/layer.tar" | cut -d' ' -f1)" > "$out/build/config.json"
  printf '[{"Config":"config.json","RepoTags":["images.test/%s"],"Layers":["layer.tar"]}]' "$2" > "$out/build/manifest.json"
  tar -C "$out/build" -cf "$out/$1/${2%:*}.tar" manifest.json config.json layer.tar
}

rm -rf "$out"
begin; shell; finish all pause:3.10.1 '["sh","-c","trap exit TERM INT; sleep 2147483647 & wait"]'
begin; shell; finish all busybox:1.35 null
begin; add /usr/bin/coredns; finish all coredns:v1.8.4 '["coredns"]'
begin; add /usr/bin/kube-proxy /usr/sbin/{xtables-legacy-multi,ip{,6}tables{,-save,-restore}} /usr/lib/x86_64-linux-gnu/xtables
ln -s /usr/bin/kube-proxy "$root/usr/local/bin/"; finish all kube-proxy:v1.34.3 null
for name in kube-{apiserver,controller-manager,scheduler}; do begin; add "/usr/bin/$name"; finish control "$name:v1.34.3" null; done
begin; add /usr/bin/etcd; finish control etcd:3.4.16 null

begin; shell; add /usr/sbin/nginx; mkdir -p "$root"/{etc/nginx/conf.d,var/lib/nginx,var/log/nginx}
echo 'error_log stderr notice; pid /tmp/nginx.pid; events {} http { access_log /dev/stdout; include /etc/nginx/conf.d/*.conf; }' > "$root/etc/nginx/nginx.conf"
finish worker nginx:1.22 '["nginx","-e","stderr","-g","daemon off;"]'
begin; shell; add /usr/bin/redis-{server,check-rdb,cli}; mkdir "$root/data"; finish worker redis:7.0 '["redis-server","--protected-mode","no","--dir","/data"]'
begin; shell; add /usr/lib/postgresql/15/bin/{postgres,initdb,psql,pg_isready} /usr/lib/postgresql/15/lib/{plpgsql,dict_snowball}.so /usr/share/postgresql/15
install "$apps/postgres.sh" "$root/usr/bin/start-postgres"; finish worker postgres:15 '["start-postgres"]' 999
begin; shell; add /usr/bin/python3{,.11} /usr/lib/python3.11 /usr/lib/python3/dist-packages/{psycopg2,redis,async_timeout,deprecated,wrapt,packaging}
rm -rf "$root"/usr/lib/python3.11/{config-*,test}; install -D "$apps/shop/api.py" "$root/app/api.py"
chroot "$root" python3 -m compileall -q /usr/lib/python3/dist-packages; finish worker shop-api:1.4.0 '["python3","-u","/app/api.py"]'
begin; shell; add "$(realpath "$1")"; ln -sf "$(realpath "$1")" "$root/usr/local/bin/node" || true
install -D -m 644 -t "$root/app" "$apps"/tickets/*.mjs; finish worker tickets-node:2.1 '["node"]' 1000

jdk=/usr/lib/jvm/java-17-openjdk-amd64
begin; shell; rm -rf /opt/java
"$jdk/bin/jlink" --add-modules java.sql,java.naming,java.management,java.net.http,jdk.httpserver --strip-java-debug-attributes --output /opt/java
/opt/java/bin/java -Xshare:dump > /dev/null
add /opt/java; ln -s /opt/java/bin/java "$root/usr/local/bin/"
install -D -m 644 -t "$root/app" /usr/share/java/postgresql.jar
"$jdk/bin/javac" -d "$root/app" "$apps/tickets/Booking.java"
finish worker tickets-booking:2.1 '["java","-XX:+UseSerialGC","-XX:TieredStopAtLevel=1","-cp","/app:/app/*","tickets.Booking"]' 1000
rm -rf "$out/build"
