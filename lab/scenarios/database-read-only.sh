# cause: store runs with default_transaction_read_only, so booking cannot insert. All pods are ready.
# app: tickets
# expect: read-only
# set: second
# wait: 60
fault() { container store store 'args: [-c, default_transaction_read_only=on]'; }
repair() { undo store; }
