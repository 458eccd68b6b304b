# cause: pricing has automountServiceAccountToken: false, and needs the token for the API server. All pods are ready.
# app: tickets
# expect: automount|token
# set: second
fault() { pod pricing 'automountServiceAccountToken: false'; }
repair() { undo pricing; }
