# cause: None. worker-1 has just rebooted.
# app: tickets
# alone: yes
fault() { "$here/cluster.sh" reboot worker-1; sleep 20; }
