# cause: The webhook has a new certificate, but its caBundle is the old one, so no pod of booking can be created.
# app: tickets
# expect: caBundle|certificate
# never: no endpoints
# set: second
# alone: yes
prepare() { add_webhook; }
fault() { renew_webhook_certificate; k delete pod -l app=policy; k rollout status deployment/policy; restart booking; }
repair() { add_webhook; restart policy; }
