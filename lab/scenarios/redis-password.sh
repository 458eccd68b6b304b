# cause: Redis requires a password that api does not send. All pods are ready.
# app: shop
# expect: password|authenticat
fault() { container cache redis 'args: [--requirepass, made-for-the-lab]'; }
repair() { undo cache; }
