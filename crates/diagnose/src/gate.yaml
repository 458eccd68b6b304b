short_why:
  harms_nothing: [1]
  no_routes: [1]
en:
  harms_nothing: 'Nothing in the input fails because of this.'
  check_first: 'First check whether anything needs it.'
  no_routes: 'The input has no list of Ingresses, so a route may still send requests to it.'
  shows_routes: 'an Ingress that may use the Service'
zh:
  harms_nothing: '输入中没有任何对象因此出现故障。'
  check_first: '请先确认是否有对象需要它。'
  no_routes: '输入中没有 Ingress 列表，因此仍可能有路由把请求转发给它。'
  shows_routes: '可能使用该 Service 的 Ingress'
guesses: [no_routes]
