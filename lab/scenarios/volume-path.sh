# cause: The directory of the local volume of store is gone from worker-1.
# app: tickets
# expect: /var/volumes|path.*not exist
# never: nothing listening
# set: second
fault() {
  k scale deployment/store --replicas=0; k wait --for=delete pod -l app=store; sleep 5
  on worker-1 mv "/var/volumes/$ns" "/var/volumes/$ns.old"; k scale deployment/store --replicas=1
}
repair() { on worker-1 mv "/var/volumes/$ns.old" "/var/volumes/$ns"; }
