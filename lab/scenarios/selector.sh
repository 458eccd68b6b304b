# cause: The selector of Service api is app=backend, but the pod has app=api. All pods are ready.
# app: shop
# expect: select
# severity: critical
fault() { k set selector service api app=backend; }
repair() { k set selector service api app=api; }
