# cause: The password in Secret db was changed, but the password in PostgreSQL was not.
# app: shop
# expect: password|authentication
# severity: critical
fault() { k patch secret db -p 'stringData: {password: rotated-in-the-lab}'; restart api; }
repair() { k patch secret db -p 'stringData: {password: made-for-the-lab}'; }
