# The images of the gallery. fetch.sh gets their programs.
own=$LAB/gallery
conda() { install -D "$own/conda/bin/$1" "$root/usr/local/bin/$1"; mkdir -p "$root/usr/local/lib"
  ldd "$own/conda/bin/$1" 2> /dev/null | grep -oP "=> \K$own\S+" | xargs -r cp -L -t "$root/usr/local/lib" || true; }
libc() { add /usr/lib/x86_64-linux-gnu/lib{m.so.6,dl.so.2,rt.so.1,pthread.so.0,resolv.so.2,util.so.1,gcc_s.so.1,stdc++.so.6*}; }
# Pushes the last image under another name.
retag() { sed -i "s/RELEASE=[^\"]*/RELEASE=${1#*:}/" "$out/build/config.json"; bash "$here/registry.sh" push "${1%:*}" "${1#*:}" "$out/build"; }

begin; shell; add /usr/sbin/nginx; install -d -m 777 "$root"/var/{lib,log}/nginx; push edge:1.22 '["nginx","-e","stderr","-g","daemon off;"]'
begin; shell; libc; conda minio; push minio:2025-01-20 '["minio"]'
begin; shell; libc; conda mongod; push mongo:8 '["mongod"]'
begin; shell; add /usr/sbin/pgbouncer; push pgbouncer:1.18 '["pgbouncer","/etc/pgbouncer/pgbouncer.ini"]'
begin; shell; add /usr/lib/postgresql/15/bin/{postgres,initdb,psql} /usr/lib/postgresql/15/lib/{plpgsql,dict_snowball}.so /usr/share/postgresql/15 /usr/share/zoneinfo/{UTC,Etc}
install "$source/postgres.sh" "$root/usr/bin/start-postgres"; push postgres:15 '["start-postgres"]'
begin; add /usr/bin/{df,dash}; ln -s dash "$root/usr/bin/sh"; shell; add /usr/lib/{erlang,rabbitmq} /usr/bin/{erl,epmd,escript} /usr/lib/locale/C.utf8
# Unused plugins slow the start.
find "$root"/usr/lib/rabbitmq/lib/*/plugins -maxdepth 1 -regextype egrep -regex ".*/(rabbitmq_|eetcd|gun|jose|cow|prometheus|amqp10_client)[^/]*" ! -name "rabbitmq_prelaunch*" -exec rm -r {} +
push rabbitmq:3.10.8 '["/usr/lib/rabbitmq/bin/rabbitmq-server"]'

begin; shell; libc; add /usr/bin/python3{,.11} /usr/lib/python3.11 /usr/share/zoneinfo/{UTC,Etc}
site=$root/usr/local/lib/python3.11/dist-packages
mkdir -p "${site%/*}"; cp -a "$own/python" "$site"; cp -r "$source/src" "$root/app"
rm -rf "$root"/usr/lib/python3.11/{config-*,test} "$site"/django/contrib/{admin,admindocs,gis,*/locale}
for it in gunicorn celery uvicorn django-admin; do sed '1c#!/usr/bin/python3' "$site/bin/$it" > "$root/usr/local/bin/$it"; chmod +x "$root/usr/local/bin/$it"; done
push gallery:4.1.0 null
for it in gallery:4.{1.1,2.0} search:{1.8.{0,1,2},1.9.0} pricing:0.6.{0,1}; do retag "$it"; done
