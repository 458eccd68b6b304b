# cause: ConfigMap web was deleted, and the new pod of web cannot mount it.
# app: shop
# expect: ConfigMap.*web
# set: second
fault() { k delete configmap web; restart web; }
repair() { k apply --server-side -f "$here/apps/shop/app.yaml"; }
