# cause: A partner outside the cluster stopped answering, and the worker calls it without a timeout. It receives tasks and finishes none.
# missed: The headline names the stalled worker, but as a note and not as an incident.
# app: gallery
# set: gallery
# workload: worker
# expect: worker.*(stuck|hang|hung|stopped|silent|no longer|nothing)
# ready: yes
# wait: 120
variant='/queues=celery/a\          env: [{name: MODERATION_URL, value: "http://172.30.0.1:8099/"}]'
prepare() { on site setsid --fork timeout 1200 sh -c 'mkdir -p /var/tmp/partner; echo $$ > /var/tmp/partner.pid; exec python3 -m http.server -b 172.30.0.1 -d /var/tmp/partner 8099' < /dev/null &> /dev/null; sleep 3; }
fault() { on site sh -c 'kill -STOP $(cat /var/tmp/partner.pid)'; }
repair() { on site sh -c 'kill -CONT $(cat /var/tmp/partner.pid)'; }
