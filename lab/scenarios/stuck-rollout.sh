# cause: The new version of api reads the missing variable REDIS_HOST. The old pod still serves.
# app: shop
# expect: REDIS_HOST
fault() {
  k create configmap api-v2 --from-literal=DB_HOST=db --from-literal=DB_PORT=5432 --from-literal=REDIS_URL=redis://cache
  container api api 'envFrom: [{configMapRef: {name: api-v2}}]'
}
repair() { k patch configmap api-v2 -p 'data: {REDIS_HOST: cache}'; }
