# cause: worker-2 got a NoExecute taint for maintenance; the local volume of MariaDB is there.
# app: clinic
# set: shared
# expect: worker-2.*taint
# alone: yes
# wait: 60
fault() { k taint node worker-2 maintenance=planned:NoExecute; }
repair() { k taint node worker-2 maintenance-; }
