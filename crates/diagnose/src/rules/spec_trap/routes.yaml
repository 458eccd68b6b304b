brief:
  title_rewrite: [Wrong rewrite-target, rewrite-target 不对]
  title_ingressclassname: [Conflicting ingress classes, Ingress 类冲突]
  title_path: [Path is matched literally, 路径按字面匹配]
  title_tls: [TLS host has no rule, TLS 主机没有规则]
  title_strict: [Path must be literal, 路径必须是字面值]
en:
  title_rewrite_target_sends: The rewrite-target of {object} sends every request under {value} to the same path
  why_ingress_nginx: ingress-nginx replaces the whole path with the target. Without a capture group, the rest of the path is lost.
  title_rewrite_target_uses: The rewrite-target of {object} uses a capture group that the path {value} does not have
  why_missing_capture: A missing capture group expands to nothing, so the rest of the path is lost and every request goes to the same backend path.
  title_ingressclassname_but: '{object} has ingressClassName {value}, but a different class in its kubernetes.io/ingress.class annotation'
  why_api_server: The API server refuses to create an Ingress in which the two differ. For an existing Ingress, which one takes precedence depends on the controller.
  fix_remove_annotation: Remove the annotation and set the correct class in `ingressClassName`.
  title_path_matched: The path {value} of {object} is matched literally, not as a wildcard or regular expression
  why_prefix_exact: Prefix and exact paths are compared character by character, so no real request matches this one.
  fix_use_plain: Use a plain prefix, which also matches all subpaths, or your controller's path type for regular expressions.
  fix_strip_prefix: 'To strip a prefix, use a path such as `/api(/|$)(.*)` with `pathType: ImplementationSpecific` and `rewrite-target: /$2`. To keep the path, remove the annotation.'
  title_tls_but: '{object} has TLS for {value}, but no rule for that host'
  why_none_tls: None of the TLS hosts appears in a rule. The hosts in the rules get the controller's default certificate unless this certificate also covers them.
  fix_use_same: Use the same host in `tls` and in `rules`.
  title_strict_path: '{object} has the regular expression {value} in a path that must be literal'
  why_strict_path: Since version 1.12, ingress-nginx rejects regular expressions in Prefix and Exact paths by default.
  fix_strict_path: 'Set `pathType: ImplementationSpecific` for this path.'
zh:
  title_strict_path: '{object} 在必须是字面值的路径中使用了正则表达式 {value}'
  why_strict_path: 从 1.12 版起，ingress-nginx 默认拒绝 Prefix 和 Exact 路径中的正则表达式。
  fix_strict_path: '为该路径设置 `pathType: ImplementationSpecific`。'
  title_rewrite_target_sends: '{object} 的 rewrite-target 把 {value} 下的所有请求都发往同一个路径'
  why_ingress_nginx: ingress-nginx 会用目标替换整个路径。没有捕获组时，路径的其余部分会丢失。
  title_rewrite_target_uses: '{object} 的 rewrite-target 使用了路径 {value} 中不存在的捕获组'
  why_missing_capture: 不存在的捕获组为空，因此路径的其余部分会丢失，所有请求都到达后端的同一个路径。
  title_ingressclassname_but: '{object} 的 ingressClassName 是 {value}，但注解 kubernetes.io/ingress.class 指定了另一个类'
  why_api_server: 两者不一致时，API Server 会拒绝创建该 Ingress。对于已有的 Ingress，以哪个为准取决于控制器。
  fix_remove_annotation: 删除该注解，在 `ingressClassName` 中保留正确的类。
  title_path_matched: '{object} 的路径 {value} 按字面匹配，不是通配符或正则表达式'
  why_prefix_exact: 前缀路径和精确路径是逐字符比较的，因此没有真实请求能匹配该路径。
  fix_use_plain: 只写前缀本身（它也匹配其下的所有路径），或改用控制器支持正则表达式的路径类型。
  fix_strip_prefix: '要去掉前缀，请使用 `/api(/|$)(.*)` 这样的路径，并设置 `pathType: ImplementationSpecific` 和 `rewrite-target: /$2`。要保留路径，请删除该注解。'
  title_tls_but: '{object} 为 {value} 配置了 TLS，但没有该主机的规则'
  why_none_tls: 它的 TLS 主机都不是规则中的主机。除非证书也涵盖规则中的主机，否则这些主机会得到控制器的默认证书。
  fix_use_same: 在 `tls` 和 `rules` 中使用相同的主机。
