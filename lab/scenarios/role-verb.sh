# cause: Role read-prices allows list, but pricing needs get. All pods are ready.
# app: tickets
# expect: pricing.*get.*configmaps
fault() { edit role/read-prices 's/- get/- list/'; }
repair() { edit role/read-prices 's/- list/- get/'; }
