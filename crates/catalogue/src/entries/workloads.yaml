# Workloads and policies: controllers, quotas, admission, autoscaling, jobs.
# docs/catalogue.md describes the format.

# Quotas and limits.

- id: quota-used-up
  source: kubernetes/kubernetes staging/src/k8s.io/apiserver/pkg/admission/plugin/resourcequota/controller.go
  severity: critical
  site: [controllers, api-server]
  role: cause
  certain: true
  speakers: any
  superseded_by: quota-exceeded
  patterns:
    - 'exceeded quota: {quota}, requested: {requested...}, used: {used...}, limited: {limited...}'
    - 'exceeded quota: {quota}'
    - 'exceeded quota'
  en:
    title: 'the namespace''s resource quota is exceeded ({quota|name not shown})'
    why: 'Requested: {requested|not shown}; used: {used|not shown}; limit: {limited|not shown}. Quotas count declared requests, limits and objects, not actual usage.'
    fix: Delete unused objects in the namespace, lower requests or replicas, or raise the quota.
  zh:
    title: '超出了命名空间的资源配额（{quota|未显示名称}）'
    why: '请求：{requested|未显示}；已用：{used|未显示}；上限：{limited|未显示}。配额统计的是声明的请求、限制和对象数量，而不是实际用量。'
    fix: 删除该命名空间中不再使用的对象，降低请求量或副本数，或提高配额。
  next:
    - kubectl describe quota{in}
  samples:
    - 'create Pod db-0 in StatefulSet db failed error: pods "db-0" is forbidden: exceeded quota: team-quota, requested: pods=1, used: pods=20, limited: pods=20'

- id: quota-wants-requests
  source: kubernetes/kubernetes pkg/quota/v1/evaluator/core/pods.go
  severity: critical
  site: [controllers, api-server]
  role: cause
  certain: true
  speakers: any
  superseded_by: quota-requires-limits
  patterns:
    - 'failed quota: {quota}: must specify {missing...}'
  brief: [Quota requires resources, 配额要求设置资源]
  en:
    title: 'the quota {quota} requires requests or limits that the pod does not set'
    why: 'Missing: {missing}. Every container must set them.'
    fix: Set `resources` on every container, including sidecars, or create a LimitRange with defaults in the namespace.
  zh:
    title: '配额 {quota} 要求设置请求或限制，而 Pod 没有设置'
    why: 缺少：{missing}。每个容器都必须声明。
    fix: 为每个容器（包括 sidecar）设置 `resources`，或在命名空间中创建带默认值的 LimitRange。
  next:
    - kubectl describe quota{in}
    - kubectl describe limitrange{in}
  samples:
    - 'Error creating: pods "web-7d4b9c6f5-x2x4z" is forbidden: failed quota: team-quota: must specify limits.cpu for: web; requests.cpu for: web'

- id: quota-status-unknown
  source: kubernetes/kubernetes staging/src/k8s.io/apiserver/pkg/admission/plugin/resourcequota/controller.go
  severity: warning
  role: cause
  certain: true
  speakers: any
  patterns: 'status unknown for quota: {quota}, resources: {resources...}'
  en:
    title: 'usage for the quota {quota} has not been calculated yet'
    why: Objects covered by a new or changed quota are rejected until the quota controller has calculated its usage.
    fix: Retry in a few seconds. If the error persists, check kube-controller-manager.
  zh:
    title: '配额 {quota} 的用量尚未统计'
    why: 配额新建或变更后，在配额控制器统计出用量之前，受其约束的对象都会被拒绝。
    fix: 几秒后重试。如果错误持续出现，请检查 kube-controller-manager。
  next:
    - kubectl describe quota{in}
  samples:
    - 'Error creating: pods "web-7d4b9c6f5-x2x4z" is forbidden: status unknown for quota: team-quota, resources: limits.memory, requests.cpu'

- id: quota-of-priority-missing
  source: kubernetes/kubernetes staging/src/k8s.io/apiserver/pkg/admission/plugin/resourcequota/controller.go
  severity: critical
  role: cause
  certain: true
  speakers: any
  patterns:
    - 'insufficient quota to match these scopes: {scopes...}'
    - 'insufficient quota to consume: {resources...}'
  en:
    title: the namespace has no quota for this priority class, scope or resource
    why: The cluster only allows it in namespaces with a matching ResourceQuota. A common case is system-cluster-critical outside kube-system.
    fix: Create a ResourceQuota that covers it (with a scopeSelector for a priority class or other scope), or remove the setting that needs the quota, such as priorityClassName.
  zh:
    title: 命名空间没有此 PriorityClass、作用域或资源的配额
    why: 集群只允许在有相应 ResourceQuota 的命名空间中使用它。常见于在 kube-system 之外使用 system-cluster-critical。
    fix: 创建涵盖它的 ResourceQuota（PriorityClass 或其他作用域需使用 scopeSelector），或去掉需要该配额的设置，例如 priorityClassName。
  next:
    - kubectl get quota{in}
  samples:
    - 'Error creating: insufficient quota to match these scopes: [{PriorityClass In [system-node-critical system-cluster-critical]}]'

- id: limitrange-maximum
  source: kubernetes/kubernetes plugin/pkg/admission/limitranger/admission.go
  severity: critical
  site: [controllers, api-server]
  role: cause
  certain: true
  speakers: any
  patterns:
    - 'maximum {resource} usage per {scope} is {allowed}, but limit is {wanted}'
    - 'maximum {resource} usage per {scope} is {allowed}, but request is {wanted}'
    - 'maximum {resource} usage per {scope} is {allowed}. No limit is specified'
    - 'maximum {resource} usage per {scope} is {allowed}. No request is specified'
  short_why: []
  brief: [Above the LimitRange maximum, 超过 LimitRange 的上限]
  en:
    title: 'the LimitRange requires a {resource} value of at most {allowed} per {scope} (value: {wanted|not set})'
    why: The API server rejects the object.
    fix: Set a value within the maximum, or raise `max` in the namespace's LimitRange.
  zh:
    title: 'LimitRange 要求每个 {scope} 设置 {resource} 且不超过 {allowed}（当前值：{wanted|未设置}）'
    why: API Server 会拒绝该对象。
    fix: 设置一个不超过上限的值，或在命名空间的 LimitRange 中调高 `max`。
  next:
    - kubectl describe limitrange{in}
  samples:
    - 'Error creating: pods "web-7d4b9c6f5-x2x4z" is forbidden: maximum memory usage per Container is 1Gi, but limit is 2Gi'

- id: limitrange-minimum
  source: kubernetes/kubernetes plugin/pkg/admission/limitranger/admission.go
  severity: critical
  site: [controllers, api-server]
  role: cause
  certain: true
  speakers: any
  patterns:
    - 'minimum {resource} usage per {scope} is {allowed}, but request is {wanted}'
    - 'minimum {resource} usage per {scope} is {allowed}, but limit is {wanted}'
    - 'minimum {resource} usage per {scope} is {allowed}. No request is specified'
  brief: [Below the LimitRange minimum, 低于 LimitRange 的下限]
  en:
    title: 'the LimitRange requires a {resource} value of at least {allowed} per {scope} (value: {wanted|not set})'
    why: The API server rejects the object.
    fix: Set a value at or above the minimum, or lower `min` in the namespace's LimitRange.
  zh:
    title: 'LimitRange 要求每个 {scope} 设置 {resource} 且不低于 {allowed}（当前值：{wanted|未设置}）'
    why: API Server 会拒绝该对象。
    fix: 设置一个不低于下限的值，或在命名空间的 LimitRange 中调低 `min`。
  next:
    - kubectl describe limitrange{in}
  samples:
    - 'Error creating: pods "web-7d4b9c6f5-x2x4z" is forbidden: minimum cpu usage per Container is 100m, but request is 50m'

- id: limitrange-ratio
  source: kubernetes/kubernetes plugin/pkg/admission/limitranger/admission.go
  severity: critical
  site: [controllers, api-server]
  role: cause
  speakers: any
  patterns:
    - '{resource} max limit to request ratio per {scope} is {allowed}, but provided ratio is {wanted}'
    - '{resource} max limit to request ratio per {scope} is {allowed}, but no'
  brief: [Violates the LimitRange, 违反 LimitRange]
  en:
    title: 'the {resource} limit must not exceed {allowed} times the request'
    why: The pod exceeds maxLimitRequestRatio in the namespace's LimitRange, or omits the request or the limit.
    fix: Set both values, and raise the request or lower the limit to meet the ratio.
  zh:
    title: '{resource} 的限制最多只能是请求的 {allowed} 倍'
    why: 该 Pod 超出了命名空间 LimitRange 的 maxLimitRequestRatio，或没有设置请求或限制。
    fix: 同时设置两者，并调高请求或调低限制以满足该比例。
  next:
    - kubectl describe limitrange{in}
  samples:
    - 'Error creating: pods "web-7d4b9c6f5-x2x4z" is forbidden: memory max limit to request ratio per Container is 2, but provided ratio is 8.000000'

# What a pod refers to.

- id: serviceaccount-missing
  source: kubernetes/kubernetes plugin/pkg/admission/serviceaccount/admission.go
  severity: critical
  site: [controllers, api-server]
  role: cause
  certain: true
  speakers: any
  patterns: 'error looking up service account {where}/{account}: serviceaccount "{name}" not found'
  brief: [Service account not found, 找不到服务账号]
  en:
    title: 'the service account {account} does not exist in namespace {where}'
    why: Pods are rejected until their service account exists.
    fix: Create it with `kubectl create serviceaccount {account} -n {where}`, or correct serviceAccountName.
  zh:
    title: '命名空间 {where} 中不存在服务账号 {account}'
    why: 只有在服务账号存在之后才能创建 Pod。
    fix: 用 `kubectl create serviceaccount {account} -n {where}` 创建它，或修正 serviceAccountName。
  next:
    - kubectl get serviceaccounts -n {where}
  variants:
    - when: {contains: ['"default" not found']}
      brief: [Default service account is missing, 缺少默认服务账号]
      en:
        title: 'namespace {where} has no `default` service account yet'
        why: kube-controller-manager creates this account automatically, a few seconds after the namespace or the cluster.
        fix: Wait a few seconds and try again. If the account is still missing, check that kube-controller-manager is running.
      zh:
        title: '命名空间 {where} 中还没有 `default` 服务账号'
        why: 命名空间或集群创建几秒后，kube-controller-manager 会自动创建该账号。
        fix: 等待几秒后重试。如果该账号仍不存在，检查 kube-controller-manager 是否在运行。
      next:
        - run: kubectl get pods -n kube-system -l component=kube-controller-manager
          en: whether the controller manager is running
          zh: 控制器管理器是否在运行
  samples:
    - 'Error creating: pods "web-7d4b9c6f5-" is forbidden: error looking up service account shop/builder: serviceaccount "builder" not found'

- id: priorityclass-missing
  source: kubernetes/kubernetes plugin/pkg/admission/priority/admission.go
  severity: critical
  role: cause
  certain: true
  speakers: any
  patterns: 'no PriorityClass with name {class} was found'
  en:
    title: 'the PriorityClass {class} does not exist'
    why: Pods that reference it in priorityClassName are rejected.
    fix: 'Create the PriorityClass {class}, or remove priorityClassName from the workload.'
  zh:
    title: 'PriorityClass {class} 不存在'
    why: 在 priorityClassName 中引用它的 Pod 会被拒绝。
    fix: '创建 PriorityClass {class}，或从工作负载中去掉 priorityClassName。'
  next:
    - kubectl get priorityclasses
  samples:
    - 'Error creating: pods "web-7d4b9c6f5-" is forbidden: no PriorityClass with name high-priority was found'

- id: runtimeclass-missing
  source: kubernetes/kubernetes plugin/pkg/admission/runtimeclass/admission.go
  severity: critical
  role: cause
  certain: true
  speakers: any
  patterns:
    - 'pod rejected: RuntimeClass "{class}" not found'
    - 'RuntimeClass "{class}" not found'
  en:
    title: 'the RuntimeClass {class} does not exist'
    why: A RuntimeClass selects an alternative container runtime, such as gVisor, Kata or NVIDIA's.
    fix: Install the runtime and its RuntimeClass, or remove runtimeClassName from the workload. The pod then uses the default runtime, without the isolation that gVisor or Kata provides.
  zh:
    title: 'RuntimeClass {class} 不存在'
    why: RuntimeClass 用于选择其他容器运行时，例如 gVisor、Kata 或 NVIDIA 的运行时。
    fix: 安装该运行时及其 RuntimeClass，或从工作负载中去掉 runtimeClassName。去掉后 Pod 使用默认运行时，不再有 gVisor 或 Kata 提供的隔离。
  next:
    - kubectl get runtimeclasses
  samples:
    - 'Error creating: pods "web-7d4b9c6f5-" is forbidden: pod rejected: RuntimeClass "gvisor" not found'

- id: priority-value-copied
  source: kubernetes/kubernetes plugin/pkg/admission/priority/admission.go
  severity: critical
  role: cause
  speakers: any
  patterns: 'the integer value of priority ({value}) must not be provided in pod spec'
  short_why: [2]
  en:
    title: the pod's `priority` does not match its PriorityClass
    why: The API server computes this field. Usually the manifest was copied from a running pod, or a mutating webhook changed priorityClassName after the value was computed.
    fix: Remove `priority` from the pod spec and keep priorityClassName. Make any webhook that changes priorityClassName remove `priority` too.
  zh:
    title: Pod 的 `priority` 与其 PriorityClass 不符
    why: 该字段由 API Server 计算。通常是清单复制自运行中的 Pod，或变更型 Webhook 在该值算出后修改了 priorityClassName。
    fix: 从 Pod 的 spec 中去掉 `priority`，保留 priorityClassName。修改 priorityClassName 的 Webhook 也应同时去掉 `priority`。
  next:
    - kubectl get priorityclasses
  samples:
    - 'pods "web" is forbidden: the integer value of priority (0) must not be provided in pod spec; priority admission controller computed 1000 from the given PriorityClass name'

- id: old-pod-still-deleted
  source: kubernetes/kubernetes staging/src/k8s.io/apiserver/pkg/registry/generic/registry/store.go
  severity: info
  role: cause
  certain: true
  speakers: any
  patterns:
    - 'object is being deleted: pods "{pod}" already exists'
  en:
    title: '{pod} cannot be recreated until the old object is deleted'
    why: The old object is still terminating or waiting on a finalizer.
    fix: 'Wait a few minutes. If {pod} is still terminating, check its finalizers and events.'
  zh:
    title: '旧对象删除完成之前，无法重新创建 {pod}'
    why: 旧对象仍在终止中，或在等待 finalizer。
    fix: '等待几分钟。如果 {pod} 仍在终止中，检查它的 finalizer 和事件。'
  next:
    - kubectl get pods{all}
  samples:
    - 'create Pod db-0 in StatefulSet db failed error: object is being deleted: pods "db-0" already exists'

# Policies that refuse pods.

- id: podsecurity-restricted
  source: kubernetes/kubernetes staging/src/k8s.io/pod-security-admission/admission/admission.go
  severity: critical
  site: [controllers, api-server]
  role: cause
  certain: true
  speakers: any
  patterns:
    - 'Error creating: … violates PodSecurity "restricted:{version}": {breaches...}'
    - 'failed error: … violates PodSecurity "restricted:{version}": {breaches...}'
  unless: [would violate]
  brief: [Violates Pod Security, 违反 Pod 安全标准]
  en:
    title: 'Pod Security rejected the pod: the namespace enforces the restricted level'
    why: 'Violations: {breaches}.'
    fix: 'Fix each violation. Every container needs `allowPrivilegeEscalation: false`, `runAsNonRoot: true`, `capabilities.drop: ["ALL"]` and `seccompProfile.type: RuntimeDefault`.'
  zh:
    title: 'Pod 安全准入拒绝了该 Pod：命名空间要求 restricted 级别'
    why: '违规项：{breaches}。'
    fix: '逐项修复违规。每个容器都需要 `allowPrivilegeEscalation: false`、`runAsNonRoot: true`、`capabilities.drop: ["ALL"]` 和 `seccompProfile.type: RuntimeDefault`。'
  next:
    - run: kubectl get namespaces -L pod-security.kubernetes.io/enforce
      en: the level that each namespace enforces
      zh: 各命名空间要求的级别
  samples:
    - 'Error creating: pods "web-7d4b9c6f5-x2x4z" is forbidden: violates PodSecurity "restricted:latest": allowPrivilegeEscalation != false (container "web" must set securityContext.allowPrivilegeEscalation=false), unrestricted capabilities (container "web" must set securityContext.capabilities.drop=["ALL"])'

- id: podsecurity-baseline
  source: kubernetes/kubernetes staging/src/k8s.io/pod-security-admission/admission/admission.go
  severity: critical
  site: [controllers, api-server]
  role: cause
  certain: true
  speakers: any
  patterns:
    - 'Error creating: … violates PodSecurity "baseline:{version}": {reason...}'
    - 'failed error: … violates PodSecurity "baseline:{version}": {reason...}'
  unless: [would violate]
  brief: [Violates Pod Security, 违反 Pod 安全标准]
  en:
    title: 'Pod Security rejected the pod: the namespace enforces the baseline level'
    why: 'Violations: {reason}.'
    fix: Remove these settings. Run agents that need them in a dedicated namespace labeled `pod-security.kubernetes.io/enforce=privileged`, which lifts all Pod Security restrictions there.
  zh:
    title: Pod 安全准入拒绝了该 Pod：命名空间要求 baseline 级别
    why: '违规项：{reason}。'
    fix: 去掉这些设置。确实需要它们的代理应放在带有标签 `pod-security.kubernetes.io/enforce=privileged` 的专用命名空间中，该标签会取消其中所有的 Pod 安全限制。
  next:
    - run: kubectl get namespaces -L pod-security.kubernetes.io/enforce
      en: the level that each namespace enforces
      zh: 各命名空间要求的级别
  samples:
    - 'Error creating: pods "agent-x2x4z" is forbidden: violates PodSecurity "baseline:latest": host namespaces (hostNetwork=true), hostPath volumes (volume "docker-sock")'

- id: kyverno-refuses
  source: kyverno/kyverno pkg/webhooks/utils/block.go
  severity: critical
  role: cause
  certain: true
  speakers: any
  patterns:
    - 'admission webhook "validate.kyverno.svc-fail" denied the request: … was blocked due to the following policies {policy}: {reason...}'
    - 'was blocked due to the following policies {policy}: {reason...}'
  en:
    title: 'the Kyverno policy {policy} blocked the object'
    why: 'Kyverno reports: {reason}.'
    fix: Change the manifest to satisfy the rule, or ask the policy's owners for a PolicyException. If the message says that the rule could not be evaluated, fix the policy or the service that it calls.
  zh:
    title: 'Kyverno 策略 {policy} 拦截了该对象'
    why: 'Kyverno 报告：{reason}。'
    fix: 按规则的要求修改清单。如需例外（PolicyException），请联系策略的维护者。如果消息表明规则无法求值，请修复该策略或它调用的服务。
  next:
    - run: kubectl get clusterpolicies
      en: which policies exist
      zh: 现有的策略
  samples:
    - "admission webhook \"validate.kyverno.svc-fail\" denied the request: resource Pod/shop/web-7d4b9c6f5-x2x4z was blocked due to the following policies disallow-latest-tag: validate-image-tag: 'validation error: Using a mutable image tag e.g. ''latest'' is not allowed.'"

- id: kyverno-rule-broken
  source: kyverno/kyverno pkg/engine/handlers/validation/validate_resource.go
  severity: warning
  role: cause
  certain: true
  speakers: any
  patterns:
    - 'validation error: {reason...} rule {rule_name} failed at path'
    - 'validation failure: validation error: {reason...}'
  unless: [' fail: ', 'failed. ']
  short_why: [1, 2]
  en:
    title: 'the object violates a Kyverno policy: {reason}'
    why: In Enforce mode, Kyverno rejects new objects that violate the rule. Audit mode and background scans of existing objects only report the violation.
    fix: Change the manifest to satisfy the rule.
  zh:
    title: 该对象违反了 Kyverno 策略：{reason}
    why: 在 Enforce 模式下，Kyverno 会拒绝违反该规则的新对象。Audit 模式和对现有对象的后台扫描只报告违规。
    fix: 按规则的要求修改清单。
  next:
    - kubectl get clusterpolicies
  samples: "check-for-labels: 'validation error: The label app is required. rule check-for-labels failed at path /metadata/labels/app/'"

- id: kyverno-reports
  source: kyverno/kyverno pkg/event/events.go
  severity: info
  role: cause
  certain: true
  speakers: any
  patterns:
    - 'policy {policy}/{rule} fail: {reason...}'
    - "policy '{policy}' (Validation) rule '{rule}' failed. {reason...}"
  event_reasons: [PolicyViolation]
  short_why: []
  en:
    title: the object violates the Kyverno policy {policy}
    why: 'Kyverno reports: {reason}. Background scans record this event for policies in both Audit and Enforce mode.'
    fix: Fix the workload and check the policy's failure action. Audit only reports violations; Enforce can reject the next pod or update.
  zh:
    title: 该对象违反了 Kyverno 策略 {policy}
    why: Kyverno 报告：{reason}。无论策略处于 Audit 还是 Enforce 模式，后台扫描都会记录该事件。
    fix: 修正工作负载，并检查策略的失败动作：Audit 只作报告；Enforce 可能拒绝下一个 Pod 或下一次更新。
  next:
    - run: kubectl get policyreports{all}
      en: other policy violations
      zh: 还有哪些对象违反策略
  samples:
    - "policy require-labels/check-for-labels fail: validation error: The label app.kubernetes.io/name is required. rule check-for-labels failed at path /metadata/labels/"

- id: gatekeeper-refuses
  source: open-policy-agent/gatekeeper pkg/webhook/policy.go
  severity: critical
  role: cause
  certain: true
  speakers: any
  patterns:
    - 'admission webhook "validation.gatekeeper.sh" denied the request: [denied by {constraint}] {reason...}'
    - 'admission webhook "validation.gatekeeper.sh" denied the request: [{constraint}] {reason...}'
  brief: [Denied by Gatekeeper, 被 Gatekeeper 拒绝]
  en:
    title: 'the Gatekeeper constraint {constraint} denied the object'
    why: 'Gatekeeper reports: {reason}.'
    fix: Change the manifest to satisfy the constraint, or ask its owners to exempt the namespace.
  zh:
    title: 'Gatekeeper 约束 {constraint} 拒绝了该对象'
    why: 'Gatekeeper 报告：{reason}。'
    fix: 修改清单使其符合约束，或请约束的维护者豁免该命名空间。
  next:
    - run: kubectl get constraint
      en: which constraints exist
      zh: 现有的约束
  samples:
    - 'Error creating: admission webhook "validation.gatekeeper.sh" denied the request: [psp-privileged-container] Privileged container is not allowed: web, securityContext: {"privileged": true}'

- id: gatekeeper-audit
  source: open-policy-agent/gatekeeper pkg/audit/manager.go; open-policy-agent/gatekeeper pkg/webhook/policy.go
  severity: warning
  role: cause
  certain: true
  speakers: any
  patterns: 'Resource Namespace: {place}, Constraint: {constraint}, Message: {reason...}'
  en:
    title: the object violates the Gatekeeper constraint {constraint}
    why: 'Gatekeeper reports: {reason}. A FailedAdmission event ("denied request") means that the object was rejected. Audit, warning and dry-run events do not block it.'
    fix: Change the manifest to satisfy the constraint and reapply it. Until then, a constraint with enforcementAction deny rejects the object.
  zh:
    title: 该对象违反了 Gatekeeper 约束 {constraint}
    why: 'Gatekeeper 报告：{reason}。FailedAdmission 事件（“denied request”）表示该对象已被拒绝。审计、警告和试运行事件不会阻止它。'
    fix: 修改清单使其符合约束，然后重新应用。在此之前，enforcementAction 为 deny 的约束会拒绝该对象。
  next:
    - run: kubectl get constraint
      en: the constraints and their violation counts
      zh: 现有的约束和违规数量
  samples:
    - 'Timestamp: 2026-12-07T05:21:51Z, Resource Namespace: shop, Constraint: no-latest-tag, Message: container web uses the tag latest'

- id: gatekeeper-kind-missing
  source: unconfirmed
  severity: warning
  role: cause
  speakers: any
  patterns: 'no matches for kind "{kind}" in version "constraints.gatekeeper.sh/'
  en:
    title: 'Gatekeeper has not created the constraint kind {kind}'
    why: Its ConstraintTemplate is missing, invalid or not processed yet, or Gatekeeper is not running.
    fix: Apply the template first. If the kind does not appear, check the template's status.
  zh:
    title: Gatekeeper 尚未创建约束类型 {kind}
    why: 对应的 ConstraintTemplate 缺失、有错误或尚未处理，或 Gatekeeper 没有运行。
    fix: 先应用模板；如果该类型仍未出现，查看模板的状态。
  next:
    - kubectl describe constrainttemplates
    - kubectl get pods -n gatekeeper-system
  samples:
    - 'error: unable to recognize "all.yaml": no matches for kind "K8sRequiredLabels" in version "constraints.gatekeeper.sh/v1beta1"'

- id: rego-code-wrong
  source: unconfirmed
  severity: critical
  role: cause
  certain: true
  speakers: any
  patterns:
    - 'rego_parse_error: {reason...}'
    - 'rego_type_error: {reason...}'
    - 'rego_unsafe_var_error: {reason...}'
    - 'rego_compile_error: {reason...}'
  en:
    title: 'the policy''s Rego does not compile: {reason}'
    why: This version of the policy cannot be loaded until the error is fixed.
    fix: Fix the line named in the error, then test the policy with `opa check` or `gator test`.
  zh:
    title: '策略的 Rego 代码无法编译：{reason}'
    why: 修正之前，无法加载该版本的策略。
    fix: 修正错误中指出的行，然后用 `opa check` 或 `gator test` 测试策略。
  samples:
    - 'rego_parse_error: unexpected eof token'

- id: podsecuritypolicy-refuses
  source: unconfirmed
  severity: critical
  role: cause
  certain: true
  speakers: any
  tags: [grants]
  patterns:
    - 'PodSecurityPolicy: unable to admit pod: {reason...}'
    - 'unable to validate against any pod security policy: {reason...}'
  en:
    title: 'no PodSecurityPolicy allows the pod'
    why: 'The admission error is: {reason}.'
    fix: Fix the listed settings, or grant the service account `use` on a suitable policy through RBAC. PodSecurityPolicy was removed in 1.25, so plan a move to Pod Security admission.
  zh:
    title: '没有 PodSecurityPolicy 允许该 Pod'
    why: '准入错误为：{reason}。'
    fix: 修正列出的设置，或通过 RBAC 授予服务账号对合适策略的 `use` 权限。PodSecurityPolicy 已在 1.25 中移除，请计划迁移到 Pod 安全准入。
  next:
    - kubectl get psp
  samples:
    - 'Error creating: pods "web-7d4b9c6f5-" is forbidden: PodSecurityPolicy: unable to admit pod: [spec.containers[0].securityContext.privileged: Invalid value: true: Privileged containers are not allowed]'

- id: gke-autopilot-refuses
  source: unconfirmed
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'GKE Warden rejected the request because it violates one or more constraints'
    - 'GKE Policy Controller rejected the request because it violates one or more policies'
  en:
    title: GKE rejected the workload for violating its constraints
    why: Usually the cause is Autopilot, which restricts hostPath volumes, host namespaces, privileged mode, capabilities and resource requests, among other settings. Standard clusters enforce some constraints too, such as those for TPUs.
    fix: Change the settings listed in the violation details. If the constraint applies only to Autopilot, you can run the workload in a Standard cluster instead.
  zh:
    title: GKE 因违反约束而拒绝了该工作负载
    why: 通常是 Autopilot 的限制，涉及 hostPath 卷、主机命名空间、特权模式、权能和资源请求等设置。Standard 集群也会执行部分约束，例如针对 TPU 的约束。
    fix: 修改违规详情中列出的设置。如果该约束仅适用于 Autopilot，也可以改在 Standard 集群中运行。
  next:
    - kubectl get events{all} --field-selector reason=FailedCreate
  samples:
    - 'admission webhook "warden-validating.common-webhooks.networking.gke.io" denied the request: GKE Warden rejected the request because it violates one or more constraints.'

- id: namespace-selector-conflict
  source: kubernetes/kubernetes plugin/pkg/admission/podnodeselector/admission.go
  severity: critical
  role: cause
  certain: true
  speakers: any
  patterns:
    - 'pod node label selector conflicts with its namespace node label selector'
    - 'pod node label selector labels conflict with its namespace whitelist'
  en:
    title: the pod's nodeSelector conflicts with its namespace's node selector
    why: The PodNodeSelector admission plugin restricts which nodes this namespace can use.
    fix: Remove the conflicting label from nodeSelector. Or change the namespace's scheduler.alpha.kubernetes.io/node-selector annotation; a whitelist is set in the plugin's configuration file.
  zh:
    title: Pod 的 nodeSelector 与命名空间的节点选择算符冲突
    why: 准入插件 PodNodeSelector 限制了该命名空间可用的节点。
    fix: 从 nodeSelector 中去掉冲突的标签，或修改命名空间的注解 scheduler.alpha.kubernetes.io/node-selector；白名单（whitelist）则在该插件的配置文件中设置。
  next:
    - kubectl get events{all} --field-selector reason=FailedCreate
  samples:
    - 'Error creating: pods "web-7d4b9c6f5-" is forbidden: pod node label selector conflicts with its namespace node label selector'

- id: external-ips-denied
  source: kubernetes/kubernetes plugin/pkg/admission/network/denyserviceexternalips/admission.go
  severity: critical
  role: cause
  certain: true
  speakers: any
  patterns: 'Use of external IPs is denied by admission control'
  en:
    title: 'the cluster does not allow externalIPs in Services'
    why: The DenyServiceExternalIPs admission plugin is enabled because externalIPs can be used to intercept traffic.
    fix: Use a LoadBalancer Service or an Ingress instead.
  zh:
    title: '集群不允许在 Service 中使用 externalIPs'
    why: externalIPs 可被用来截获流量，因此集群启用了准入插件 DenyServiceExternalIPs。
    fix: 改用 LoadBalancer 类型的 Service 或 Ingress。
  next:
    - kubectl get services{all}
  samples:
    - 'services "web" is forbidden: Use of external IPs is denied by admission control'

- id: workload-pods-refused
  source: kubernetes/kubernetes pkg/controller/controller_utils.go
  severity: critical
  site: [controllers, api-server]
  role: wrapper
  speakers: any
  superseded_by: [rs-failedcreate, quota-exceeded, quota-requires-limits, limitrange-violation, webhook-backend-down, webhook-ca-mismatch, webhook-timeout-slow, webhook-blocks-own-recovery]
  patterns:
    - 'Error creating: {reason...}'
    - 'create Pod {pod} in StatefulSet {set} failed error: {reason...}'
  event_reasons: [FailedCreate, ReplicaFailure]
  unless: [calling webhook]
  short_why: []
  en:
    title: the controller cannot create the workload's pods
    why: 'Usually the API server rejected the pod. The error is: {reason}.'
    fix: 'Correct what the error names, usually in the pod template. The controller retries automatically with backoff.'
  zh:
    title: 控制器无法为工作负载创建 Pod
    why: 常见原因是 API Server 拒绝了该 Pod。错误为：{reason}。
    fix: '修正报错中提到的内容（通常在 Pod 模板中）。控制器会按退避间隔自动重试。'
  next:
    - kubectl get events{all} --field-selector reason=FailedCreate
  samples:
    - 'Error creating: pods "web-7d4b9c6f5-" is forbidden: a mirror pod may not reference secrets'

- id: api-server-asks-to-retry
  source: kubernetes/kubernetes staging/src/k8s.io/apimachinery/pkg/api/errors/errors.go
  severity: warning
  role: generic
  speakers: any
  patterns: 'The {verb} operation against {what} could not be completed at this time, please try again'
  en:
    title: the API server could not complete the request and asked for a retry
    why: Usually etcd is slow or unreachable, or the API server is overloaded. For a POST, older releases also report a name that is already taken this way, such as a StatefulSet pod that still exists.
    fix: Retry. If this recurs, check for an existing object of that name, then check etcd and the API server's load.
  zh:
    title: API Server 未能完成请求，要求重试
    why: 通常是 etcd 响应缓慢或不可达，或 API Server 负载过高。对于 POST，旧版本在名称已被占用时也会这样报告，例如 StatefulSet 的同名 Pod 仍然存在。
    fix: 请重试。如果反复出现，先检查是否已有同名对象，再检查 etcd 和 API Server 的负载。
  next:
    - run: 'kubectl get --raw=''/readyz?verbose'''
      en: which checks fail, especially etcd
      zh: 哪些检查失败，尤其是 etcd
  samples:
    - 'create Pod db-1 in StatefulSet db failed error: The POST operation against Pod could not be completed at this time, please try again.'

- id: workload-pods-time-out
  source: kubernetes/kubernetes staging/src/k8s.io/apiserver/pkg/admission/plugin/webhook/mutating/dispatcher.go
  severity: critical
  site: [controllers, api-server]
  role: cause
  tags: [guesses]
  speakers: any
  superseded_by: [webhook-backend-down, webhook-timeout-slow, webhook-blocks-own-recovery]
  patterns:
    - 'Error creating: Timeout: request did not complete within requested timeout'
    - 'Error creating: Timeout: request did not complete within allowed duration'
    - 'Error creating: the server was unable to return a response in the time allotted'
  brief: [Pod creation times out, 创建 Pod 超时]
  en:
    title: pod creation is timing out, usually in an admission webhook
    why: The API server waits for each webhook, even if its failurePolicy is Ignore.
    fix: Restore the webhook's backend. As a last resort, delete its configuration, which disables its checks. If other writes are also slow, check etcd.
  zh:
    title: 创建 Pod 超时，通常卡在准入 Webhook
    why: 即使 failurePolicy 为 Ignore，API Server 也会等待每个 Webhook 应答。
    fix: 恢复该 Webhook 的后端。万不得已时删除其配置，这会停用它的检查。如果其他写入也很慢，检查 etcd。
  next:
    - kubectl get validatingwebhookconfigurations,mutatingwebhookconfigurations
  samples:
    - 'Error creating: Timeout: request did not complete within requested timeout - context deadline exceeded'

# Deployments.

- id: rollout-timed-out
  source: kubernetes/kubernetes pkg/controller/deployment/progress.go
  aliases: rollout-deadline-exceeded
  severity: critical
  role: outcome
  speakers: any
  superseded_by: deploy-rollout-stuck
  patterns:
    - 'ReplicaSet "{replicaset}" has timed out progressing'
    - 'Deployment "{replicaset}" has timed out progressing'
    - 'Waiting for rollout to finish: … replicas wanted; … replicas Ready'
    - 'ProgressDeadlineExceeded'
    - 'deployment "{replicaset}" exceeded its progress deadline'
  en:
    title: 'the rollout of {replicaset|the workload} is stuck'
    why: The new pods were not created or did not become ready in time. Any old pods keep serving as far as the update strategy allows.
    fix: Find out why the new pods are failing.
  zh:
    title: '{replicaset|工作负载} 的发布停滞'
    why: 新 Pod 未能及时创建或就绪。如果有旧 Pod，它们会在更新策略允许的范围内继续提供服务。
    fix: 查明新 Pod 失败的原因。
  next:
    - kubectl get pods{all}
    - kubectl describe deployments{all}
  samples:
    - 'ReplicaSet "web-7d4b9c6f5" has timed out progressing.'
    - 'error: deployment "web" exceeded its progress deadline'

- id: deployment-below-minimum
  source: kubernetes/kubernetes pkg/controller/deployment/sync.go
  severity: warning
  role: state
  tags: [symptom]
  speakers: any
  superseded_by: [workload-unavailable, deploy-rollout-stuck]
  patterns: 'Deployment does not have minimum availability'
  en:
    title: the Deployment has too few available pods
    why: This condition does not include the cause.
    fix: Describe the pods that are not ready. If pods are missing, check the ReplicaSet's events.
  zh:
    title: Deployment 可用的 Pod 过少
    why: 该状况不包含原因。
    fix: 用 describe 查看未就绪的 Pod。如果缺少 Pod，查看 ReplicaSet 的事件。
  next:
    - kubectl get pods{all}
    - kubectl describe deployments{all}
  samples:
    - 'Deployment does not have minimum availability.'

- id: selector-takes-all
  source: kubernetes/kubernetes pkg/controller/deployment/deployment_controller.go
  severity: critical
  role: cause
  certain: true
  speakers: any
  patterns:
    - 'This deployment is selecting all pods. A non-empty selector is required'
    - 'This daemon set is selecting all pods. A non-empty selector is required'
  en:
    title: 'the workload has an empty selector, so its controller ignores it'
    why: An empty selector would match every pod in the namespace.
    fix: Recreate the workload with a selector that matches its pod template's labels.
  zh:
    title: '工作负载的选择算符为空，控制器会忽略它'
    why: 空的选择算符会匹配命名空间中的所有 Pod。
    fix: 重新创建该工作负载，并让选择算符匹配自身 Pod 模板的标签。
  next:
    - kubectl get deployments,daemonsets{all}
  samples:
    - 'This deployment is selecting all pods. A non-empty selector is required.'

- id: replicaset-not-created
  source: kubernetes/kubernetes pkg/controller/deployment/sync.go
  severity: critical
  role: wrapper
  speakers: any
  patterns: 'Failed to create new replica set "{replicaset}": {reason...}'
  en:
    title: the Deployment cannot create its new ReplicaSet
    why: 'The rollout cannot start, usually because the API server rejected the ReplicaSet. The error is: {reason}.'
    fix: 'Check for an exceeded ReplicaSet quota or an unavailable webhook.'
  zh:
    title: Deployment 无法创建新的 ReplicaSet
    why: 发布无法开始，通常是因为 API Server 拒绝了该 ReplicaSet。错误为：{reason}。
    fix: '检查以下常见原因：ReplicaSet 配额超限或 Webhook 不可用。'
  next:
    - kubectl describe deployments{all}
  samples:
    - 'Failed to create new replica set "web-7d4b9c6f5": replicasets.apps "web-7d4b9c6f5" is forbidden: must not create more'

- id: rollback-without-effect
  source: kubernetes/kubernetes pkg/controller/deployment/rollback.go
  severity: info
  role: cause
  certain: true
  speakers: any
  patterns:
    - 'The rollback revision contains the same template as current deployment "{deployment}"'
    - 'Unable to find last revision'
    - 'Unable to find the revision to rollback to'
  en:
    title: the rollback had no effect
    why: The requested revision matches the current template or is not in the history.
    fix: List the revisions with `kubectl rollout history` and select one with `--to-revision`.
  zh:
    title: 回滚没有生效
    why: 所选的修订版本与当前模板相同，或不在历史记录中。
    fix: 用 `kubectl rollout history` 列出修订版本，并用 `--to-revision` 指定。
  next:
    - run: kubectl get replicasets{all}
      en: which revisions are retained
      zh: 保留了哪些修订版本
  samples:
    - 'The rollback revision contains the same template as current deployment "web"'

# StatefulSets and DaemonSets.

- id: statefulset-claim-refused
  source: kubernetes/kubernetes pkg/controller/statefulset/stateful_pod_control.go
  severity: critical
  site: [controllers, api-server]
  role: wrapper
  speakers: any
  patterns:
    - 'create Claim {claim} for Pod {pod} in StatefulSet {set} failed error: {reason...}'
    - 'create Claim {claim} Pod {pod} in StatefulSet {set} failed error: {reason...}'
  brief: [Cannot create its PVC, 无法创建 PVC]
  en:
    title: 'the PVC {claim} cannot be created, so {pod} cannot start'
    why: 'The error is: {reason}.'
    fix: 'Correct what the error names, usually an exceeded storage quota or an invalid value in volumeClaimTemplates.'
  zh:
    title: '无法创建 PVC {claim}，因此 {pod} 无法启动'
    why: '错误为：{reason}。'
    fix: '修正报错中提到的内容，通常是存储配额超限，或 volumeClaimTemplates 中的值无效。'
  next:
    - kubectl describe quota{in}
    - kubectl describe statefulsets{all}
  samples:
    - 'create Claim data-db-0 for Pod db-0 in StatefulSet db failed error: persistentvolumeclaims "data-db-0" is forbidden: must not be created here'

- id: statefulset-recreates-pod
  source: unconfirmed
  severity: warning
  role: outcome
  speakers: any
  patterns:
    - 'StatefulSet {set} is recreating failed Pod {pod}'
    - 'StatefulSet {set} is recreating terminated Pod {pod}'
  en:
    title: 'the StatefulSet is recreating its terminated pod {pod}'
    why: The new pod keeps the same name and persistent volumes.
    fix: If this recurs, capture the pod's logs and events before it is replaced.
  zh:
    title: 'StatefulSet 正在重建已终止的 Pod {pod}'
    why: 新 Pod 沿用相同的名称和持久卷。
    fix: 如果反复出现，请在 Pod 被替换之前保存其日志和事件。
  next:
    - kubectl get pods{all}
  samples:
    - 'StatefulSet shop/db is recreating failed Pod db-0'

- id: daemon-pod-replaced
  source: kubernetes/kubernetes pkg/controller/daemon/daemon_controller.go
  severity: warning
  role: outcome
  speakers: any
  patterns: 'Found failed daemon pod {pod} on node {node}, will try to kill it'
  en:
    title: 'the DaemonSet pod {pod} failed on {node} and is being replaced'
    why: Usually the kubelet evicted or rejected the pod.
    fix: If this recurs, check the node for disk or memory pressure and read its events.
  zh:
    title: 'DaemonSet 的 Pod {pod} 在 {node} 上失败，正在被替换'
    why: 通常是 kubelet 驱逐或拒绝了该 Pod。
    fix: 如果反复出现，检查节点是否有磁盘或内存压力，并查看其事件。
  next:
    - kubectl describe node {node}
  samples:
    - 'Found failed daemon pod kube-system/node-agent-8x2kd on node node-1, will try to kill it'

# Jobs.

- id: job-gave-up
  source: kubernetes/kubernetes pkg/controller/job/job_controller.go
  severity: critical
  role: outcome
  speakers: any
  superseded_by: job-failed
  patterns:
    - 'Job has reached the specified backoff limit'
    - 'BackoffLimitExceeded'
  en:
    title: the Job failed after reaching its backoffLimit
    why: The Job used all its retries (6 by default) and creates no more pods.
    fix: Read a failed pod's log, fix the cause, and recreate the Job. A failed Job does not restart. With restartPolicy OnFailure the pod is deleted, so use Never to keep its log.
  zh:
    title: Job 达到 backoffLimit 后失败
    why: Job 已用完重试次数（默认 6 次），不再创建 Pod。
    fix: 查看失败 Pod 的日志，修复问题后重新创建 Job。已失败的 Job 不会再次启动。restartPolicy 为 OnFailure 时 Pod 会被删除，改用 Never 可保留日志。
  next:
    - run: kubectl get pods{all} --field-selector status.phase=Failed
      en: which pods failed
      zh: 哪些 Pod 失败了
    - kubectl describe jobs{all}
  samples:
    - 'Job has reached the specified backoff limit'

- id: job-deadline
  source: kubernetes/kubernetes pkg/controller/job/job_controller.go
  severity: critical
  role: outcome
  speakers: any
  superseded_by: job-failed
  patterns: 'Job was active longer than specified deadline'
  brief: [Deadline exceeded, 超过截止时间]
  en:
    title: the Job failed after exceeding activeDeadlineSeconds
    why: At the deadline, the Job terminates its pods and is marked as failed. Time spent on scheduling and image pulls counts too.
    fix: Find out why the Job is slow, or raise activeDeadlineSeconds. Then recreate the Job.
  zh:
    title: Job 因超过 activeDeadlineSeconds 而失败
    why: 到达期限时，Job 会终止其 Pod 并标记为失败。等待调度和拉取镜像的时间也计算在内。
    fix: 查明耗时的原因，或调高 activeDeadlineSeconds，然后重新创建 Job。
  next:
    - kubectl describe jobs{all}
  samples:
    - 'Job was active longer than specified deadline'

- id: job-ended-by-exit-code
  source: kubernetes/kubernetes pkg/controller/job/pod_failure_policy.go
  severity: critical
  role: outcome
  speakers: any
  patterns: 'Container {container} for pod {pod} failed with exit code {code} matching {action} rule at index {index}'
  en:
    title: 'container {container} exited with code {code}, which the Job does not retry'
    why: 'A podFailurePolicy rule ({action}) matches this exit code, so the remaining retries were skipped.'
    fix: 'Read the pod''s log to find the cause of exit code {code}, fix it, and recreate the Job.'
  zh:
    title: '容器 {container} 以退出码 {code} 结束，Job 不再重试'
    why: 'podFailurePolicy 的规则（{action}）匹配了该退出码，因此跳过了剩余的重试。'
    fix: '查看 Pod 的日志，找出退出码 {code} 的原因，修复后重新创建 Job。'
  next:
    - kubectl describe jobs{all}
  samples:
    - 'Container migrate for pod shop/migrate-7xk2p failed with exit code 42 matching FailJob rule at index 0'

- id: job-ended-by-condition
  source: kubernetes/kubernetes pkg/controller/job/pod_failure_policy.go
  severity: critical
  role: cause
  certain: true
  speakers: any
  patterns: 'Pod {pod} has condition {condition} matching {action} rule at index {index}'
  en:
    title: 'a pod has the condition {condition}, which the Job does not retry'
    why: 'A podFailurePolicy rule ({action}) matches this condition. DisruptionTarget means that the pod was evicted, preempted or lost with its node.'
    fix: Recreate the Job. To tolerate disruptions, use the Ignore action for DisruptionTarget.
  zh:
    title: 'Pod 出现状况 {condition}，Job 不再重试'
    why: 'podFailurePolicy 的规则（{action}）匹配了该状况。DisruptionTarget 表示 Pod 被驱逐、被抢占或随节点丢失。'
    fix: 重新创建 Job。若要在此类中断后继续，请对 DisruptionTarget 使用 Ignore 动作。
  next:
    - kubectl describe jobs{all}
  samples:
    - 'Pod shop/migrate-7xk2p has condition DisruptionTarget matching FailJob rule at index 0'

- id: job-indexes-failed
  source: kubernetes/kubernetes pkg/controller/job/job_controller.go
  severity: critical
  role: outcome
  speakers: any
  patterns:
    - 'Job has failed indexes'
    - 'Job has exceeded the specified maximal number of failed indexes'
  en:
    title: the Job has failed indexes
    why: Some indexes of this Indexed Job used all their retries or matched a FailIndex rule.
    fix: Find the indexes in status.failedIndexes and read their pods' logs.
  zh:
    title: Job 有失败的索引
    why: 该 Indexed Job 的部分索引已用完重试次数，或匹配了 FailIndex 规则。
    fix: 在 status.failedIndexes 中找到这些索引，并查看相应 Pod 的日志。
  next:
    - 'kubectl get jobs{all} -o custom-columns=NAME:.metadata.name,FAILED:.status.failedIndexes'
  samples:
    - 'Job has failed indexes'

- id: job-too-many-succeeded
  source: kubernetes/kubernetes pkg/controller/job/job_controller.go
  severity: info
  role: cause
  certain: true
  speakers: any
  patterns: 'Too many succeeded pods running after completion count reached'
  en:
    title: more pods succeeded than the Job required
    why: The Job completed, but its count of succeeded pods exceeds spec.completions.
    fix: Nothing to do unless the work must not run twice.
  zh:
    title: 'Job 成功的 Pod 多于所需数量'
    why: Job 已完成，但成功的 Pod 数超过了 spec.completions。
    fix: 无需处理，除非该任务不能重复执行。
  next:
    - kubectl describe jobs{all}
  samples:
    - 'Too many succeeded pods running after completion count reached'

- id: cron-too-many-missed
  source: kubernetes/kubernetes pkg/controller/cronjob/utils.go
  severity: warning
  site: [controllers]
  role: state
  speakers: any
  superseded_by: cron-missed
  patterns:
    - 'too many missed start times. Set or decrease .spec.startingDeadlineSeconds or check clock skew'
    - 'too many missed start time (> 100). Set or decrease .spec.startingDeadlineSeconds or check clock skew'
    - 'too many missed start time'
    - 'Cannot determine if {namespace}/{cronjob} needs to be started: too many missed start time (> 100). Set or decrease .spec.startingDeadlineSeconds'
  en:
    title: the CronJob missed more than 100 scheduled runs
    why: Usually the CronJob was suspended or blocked by a long-running Job, the control plane was down, or the clock was wrong.
    fix: Set startingDeadlineSeconds, for example to 200, so that only recent runs count as missed. A run that is delayed for longer is then skipped.
  zh:
    title: 'CronJob 错过了 100 次以上的运行'
    why: 通常是 CronJob 曾被挂起或被长时间运行的 Job 阻塞、控制平面曾停止，或时钟不准。
    fix: 设置 startingDeadlineSeconds（例如 200），这样只有最近错过的才会计入。延迟超过该时长的运行将被跳过。
  next:
    - kubectl describe cronjobs{all}
  samples:
    - 'too many missed start times. Set or decrease .spec.startingDeadlineSeconds or check clock skew'
    - 'Cannot determine if job needs to be started: too many missed start time (> 100). Set or decrease .spec.startingDeadlineSeconds or check clock skew'

- id: cron-missed-run
  source: kubernetes/kubernetes pkg/controller/cronjob/cronjob_controllerv2.go
  severity: warning
  site: [controllers]
  role: outcome
  speakers: any
  superseded_by: cron-missed
  patterns: 'Missed scheduled time to start a job: {time...}'
  short_why: [2]
  en:
    title: 'the CronJob missed its run at {time}'
    why: The run could not start within startingDeadlineSeconds. Usually the control plane was busy or down, or the previous run was still active.
    fix: Raise startingDeadlineSeconds. A manual Job ignores concurrencyPolicy, so check that the previous run has finished before you start one with `kubectl create job NAME --from=cronjob/…`.
  zh:
    title: 'CronJob 错过了 {time} 的运行'
    why: 本次运行未能在 startingDeadlineSeconds 之内开始。通常是控制平面繁忙或停止，或上一次运行尚未结束。
    fix: 调高 startingDeadlineSeconds。手动创建的 Job 不受 concurrencyPolicy 约束，如需立即补跑，请先确认上一次运行已结束，再执行 `kubectl create job NAME --from=cronjob/…`。
  next:
    - kubectl describe cronjobs{all}
  samples:
    - 'Missed scheduled time to start a job: Thu, 18 Dec 2025 03:00:00 +0000'

- id: cron-still-running
  source: kubernetes/kubernetes pkg/controller/cronjob/cronjob_controllerv2.go
  severity: info
  site: [controllers]
  role: cause
  certain: true
  speakers: any
  patterns:
    - 'Not starting job because prior execution is running and concurrency policy is Forbid'
    - 'Not starting job because prior execution is still running and concurrency policy is Forbid'
  en:
    title: the CronJob did not start a run because the previous one is still active
    why: concurrencyPolicy Forbid allows one run at a time.
    fix: Ignore occasional occurrences. If it happens every time, check for a hung Job or lengthen the schedule's interval.
  zh:
    title: 上一次运行尚未结束，CronJob 没有启动新的运行
    why: concurrencyPolicy 为 Forbid 时，同一时间只允许一次运行。
    fix: 偶尔出现无需处理。如果每次都如此，检查是否有 Job 卡住，或加大调度间隔。
  next:
    - kubectl get jobs{all}
  samples:
    - 'Not starting job because prior execution is running and concurrency policy is Forbid'

- id: cron-job-refused
  source: kubernetes/kubernetes pkg/controller/cronjob/cronjob_controllerv2.go
  severity: critical
  site: [controllers, api-server]
  role: wrapper
  speakers: any
  patterns: 'Error creating job: {reason...}'
  en:
    title: 'the CronJob could not create its Job'
    why: 'The error is: {reason}.'
    fix: 'Correct what the error names, usually an exceeded quota or a jobTemplate that an admission policy rejects.'
  zh:
    title: 'CronJob 无法创建 Job'
    why: '错误为：{reason}。'
    fix: '修正报错中提到的内容，通常是配额超限，或 jobTemplate 被准入策略拒绝。'
  next:
    - kubectl describe cronjobs{all}
  samples:
    - 'Error creating job: jobs.batch "backup-28712345" is forbidden: no jobs allowed here'

- id: cron-foreign-job
  source: kubernetes/kubernetes pkg/controller/cronjob/cronjob_controllerv2.go
  severity: info
  site: [controllers]
  role: cause
  speakers: any
  patterns:
    - 'Saw a job that the controller did not create or forgot: {job}'
    - 'Active job went missing: {job}'
  en:
    title: 'the Job {job} does not match the CronJob''s list of active Jobs'
    why: Usually the Job was created or deleted manually. A delayed status update in the controller can also cause this.
    fix: Nothing to do if this was intentional or happens rarely.
  zh:
    title: 'Job {job} 与 CronJob 的活动 Job 列表不一致'
    why: 通常是该 Job 被手动创建或删除。控制器的状态更新延迟也会导致这种情况。
    fix: 如果是有意为之或只是偶尔出现，则无需处理。
  next:
    - kubectl get jobs{all}
  samples:
    - 'Saw a job that the controller did not create or forgot: backup-manual'

- id: job-suspended
  source: kubernetes/kubernetes pkg/controller/job/job_controller.go
  severity: info
  role: state
  speakers: any
  patterns: 'Job suspended'
  event_reasons: [Suspended, JobSuspended]
  en:
    title: the Job is suspended and runs no pods
    why: spec.suspend is true. Queue controllers such as Kueue set it until capacity is available.
    fix: 'Set `suspend: false` to resume the Job, unless a queue manages it.'
  zh:
    title: 'Job 已挂起，不运行任何 Pod'
    why: spec.suspend 为 true。Kueue 等队列控制器会设置它，直到有可用容量。
    fix: '设置 `suspend: false` 以恢复 Job，除非它由队列管理。'
  next:
    - kubectl describe jobs{all}
  samples:
    - 'Job suspended'

- id: cron-schedule-invalid
  source: kubernetes/kubernetes pkg/controller/cronjob/cronjob_controllerv2.go
  severity: critical
  site: [controllers]
  role: cause
  certain: true
  speakers: any
  patterns:
    - 'unparseable schedule: "{schedule...}" : {reason...}'
    - 'unparseable schedule for cronjob: {schedule...}'
    - 'invalid schedule: {schedule...} : {reason...}'
  brief: [Invalid schedule, 调度表达式无效]
  en:
    title: 'the CronJob cannot run: its schedule "{schedule}" is invalid'
    why: A schedule needs five valid fields (minute, hour, day of month, month, day of week) and a date that exists. For example, 31 February never occurs.
    fix: Correct the schedule. For example, `0 3 * * *` runs daily at 03:00.
  zh:
    title: CronJob 不会运行：计划“{schedule}”无效
    why: 表达式需要五个有效的字段（分、时、日、月、星期），且日期必须存在。例如 2 月 31 日永远不会到来。
    fix: 修正调度表达式，例如每天凌晨三点为 `0 3 * * *`。
  next:
    - kubectl describe cronjobs{all}
  samples:
    - 'unparseable schedule: "0 25 * * *" : end of range (25) above maximum (23): 25'

- id: cron-timezone-unknown
  source: kubernetes/kubernetes pkg/controller/cronjob/cronjob_controllerv2.go
  severity: critical
  site: [controllers]
  role: cause
  certain: true
  speakers: any
  patterns: 'invalid timeZone: "{zone}": {reason...}'
  brief: [Unknown time zone, 未知时区]
  en:
    title: 'the CronJob cannot run: the time zone {zone} is unknown'
    why: spec.timeZone must be an IANA name such as Europe/Berlin, not an abbreviation such as CEST. A valid name also fails if kube-controller-manager's time zone database lacks it.
    fix: Correct spec.timeZone, or omit it to use kube-controller-manager's time zone, usually UTC.
  zh:
    title: 'CronJob 无法运行：时区 {zone} 未知'
    why: spec.timeZone 必须是 IANA 时区名称（例如 Asia/Shanghai），不能是 CST 之类的缩写。如果 kube-controller-manager 的时区数据库中没有该名称，即使名称有效也会失败。
    fix: 修正 spec.timeZone；或去掉它，使用 kube-controller-manager 的时区，通常为 UTC。
  next:
    - kubectl describe cronjobs{all}
  samples:
    - 'invalid timeZone: "Europe/Berln": unknown time zone Europe/Berln'

- id: cron-timezone-in-schedule
  source: kubernetes/kubernetes pkg/controller/cronjob/cronjob_controllerv2.go
  severity: info
  site: [controllers]
  role: cause
  certain: true
  speakers: any
  patterns: 'CRON_TZ or TZ used in schedule "{schedule...}" is not officially supported'
  en:
    title: the schedule sets a time zone in an unsupported way
    why: TZ= and CRON_TZ= are not supported in the schedule. Current releases reject them in new CronJobs.
    fix: Move the time zone to spec.timeZone.
  zh:
    title: '计划中以不受支持的方式写了时区'
    why: 计划中不支持 TZ= 和 CRON_TZ=。当前版本会拒绝这样写的新 CronJob。
    fix: 把时区移到 spec.timeZone。
  next:
    - kubectl describe cronjobs{all}
  samples:
    - 'CRON_TZ or TZ used in schedule "CRON_TZ=Europe/Berlin 0 3 * * *" is not officially supported, see https://kubernetes.io/docs/concepts/workloads/controllers/cron-jobs/ for more details'

# Autoscaling.

- id: hpa-metrics-api-missing
  source: kubernetes/kubernetes pkg/controller/podautoscaler/metrics/client.go
  severity: critical
  site: [controllers]
  role: cause
  speakers: any
  tags: [of-autoscaler]
  patterns:
    - 'unable to get metrics for resource {resource}: unable to fetch metrics from resource metrics API: the server could not find the requested resource'
    - 'unable to fetch metrics from resource metrics API: the server could not find the requested resource'
  brief: [No metrics API, 没有指标 API]
  en:
    title: 'the autoscaler has no metrics: the resource metrics API was not found'
    why: Usually metrics-server is not installed, and `kubectl top` fails too. The APIService may also point to an adapter that does not serve pod metrics.
    fix: Install metrics-server. On minikube, run `minikube addons enable metrics-server`. If the APIService already exists, check which Service it points to.
  zh:
    title: HPA 没有指标：找不到资源指标 API
    why: 通常是没有安装 metrics-server，`kubectl top` 也会因此失败。也可能是 APIService 指向了不提供 Pod 指标的适配器。
    fix: 安装 metrics-server。在 minikube 上执行 `minikube addons enable metrics-server`。如果 APIService 已存在，请检查它指向哪个 Service。
  next:
    - run: kubectl get apiservices v1beta1.metrics.k8s.io
      en: whether the metrics API is served
      zh: 指标 API 是否可用
  samples:
    - 'failed to get cpu utilization: unable to get metrics for resource cpu: unable to fetch metrics from resource metrics API: the server could not find the requested resource (get pods.metrics.k8s.io)'

- id: hpa-metrics-api-down
  source: kubernetes/kubernetes pkg/controller/podautoscaler/metrics/client.go
  severity: critical
  site: [controllers]
  role: wrapper
  speakers: any
  patterns:
    - 'unable to fetch metrics from resource metrics API: the server is currently unable to handle the request'
    - 'unable to fetch metrics from resource metrics API: {reason...}'
  brief: [Cannot read metrics, 无法读取指标]
  en:
    title: the autoscaler cannot fetch metrics from the resource metrics API
    why: Usually the metrics-server pod is not ready, or the API server cannot reach it.
    fix: Check the pod behind the APIService, usually metrics-server in kube-system, and read its log.
  zh:
    title: HPA 无法从资源指标 API 获取指标
    why: 通常是 metrics-server 的 Pod 未就绪，或 API Server 无法访问它。
    fix: 检查该 APIService 背后的 Pod（通常是 kube-system 中的 metrics-server）及其日志。
  next:
    - run: kubectl get apiservices v1beta1.metrics.k8s.io
      en: why the metrics API is unavailable
      zh: 指标 API 为何不可用
    - kubectl get pods -n kube-system
  samples:
    - 'failed to get memory utilization: unable to get metrics for resource memory: unable to fetch metrics from resource metrics API: the server is currently unable to handle the request (get pods.metrics.k8s.io)'

- id: hpa-no-figures-yet
  source: kubernetes/kubernetes pkg/controller/podautoscaler/metrics/client.go
  severity: warning
  site: [controllers]
  role: state
  speakers: any
  patterns:
    - 'no metrics returned from resource metrics API'
    - 'did not receive metrics for any ready pods'
    - 'did not receive metrics for targeted pods (pods might be unready)'
    - 'no metrics returned matched known pods'
  en:
    title: the autoscaler has no metrics for its pods yet
    why: Usually the pods have just started or are not ready, or metrics-server cannot scrape their node's kubelet. "No metrics returned matched known pods" also appears when the pods' requests are 0.
    fix: Allow two minutes after startup. If metrics are still missing, check that the pods are ready, then read the metrics-server log.
  zh:
    title: HPA 尚未获得其 Pod 的指标
    why: 通常是 Pod 刚启动或未就绪，或 metrics-server 无法从其节点的 kubelet 采集指标。Pod 的请求量为 0 时，也会出现“no metrics returned matched known pods”。
    fix: 启动后请等待两分钟。如果仍没有指标，先确认 Pod 已就绪，再查看 metrics-server 的日志。
  next:
    - kubectl get pods{all}
    - kubectl logs -n kube-system deploy/metrics-server
  samples:
    - 'failed to get cpu utilization: unable to get metrics for resource cpu: no metrics returned from resource metrics API'
    - 'failed to get cpu utilization: did not receive metrics for targeted pods (pods might be unready)'

- id: hpa-request-missing
  source: kubernetes/kubernetes pkg/controller/podautoscaler/replica_calculator.go
  severity: critical
  site: [controllers]
  role: cause
  certain: true
  speakers: any
  tags: [of-autoscaler]
  patterns:
    - 'missing request for {resource} in container {container} of Pod {pod}'
    - 'missing pod-level request for {resource} in Pod {pod}'
    - 'utilization: missing request for {resource}'
    - 'missing request for cpu'
    - 'missing request for memory'
  brief: [Resource request missing, 缺少资源请求]
  en:
    title: 'the autoscaler cannot calculate utilization: a {resource|CPU or memory} request is missing'
    why: Utilization is a percentage of the request. Pods of other workloads also count if they match the selector.
    fix: Set `resources.requests` on every container in the pod template, including sidecars.
  zh:
    title: 'HPA 无法计算利用率：缺少 {resource|CPU 或内存} 请求'
    why: 利用率是相对于请求量的百分比。其他工作负载的 Pod 如果匹配该选择算符，也会计算在内。
    fix: 在 Pod 模板中为每个容器（包括 sidecar）设置 `resources.requests`。
  next:
    - kubectl describe hpa{all}
  samples:
    - 'failed to get cpu utilization: missing request for cpu in container web of Pod web-7d4b9c6f5-x2x4z'
    - 'failed to get cpu utilization: missing request for cpu'

- id: hpa-custom-metric-missing
  source: kubernetes/kubernetes pkg/controller/podautoscaler/metrics/client.go
  severity: critical
  site: [controllers]
  role: wrapper
  speakers: any
  tags: [of-autoscaler]
  patterns:
    - 'unable to fetch metrics from custom metrics API: {reason...}'
    - 'no custom metrics API (custom.metrics.k8s.io) registered'
    - 'the server could not find the metric {metric} for'
    - 'failed to get object metric value: {reason...}'
    - 'failed to get pods metric value: {reason...}'
    - 'no metrics returned from custom metrics API'
  en:
    title: 'the autoscaler cannot read its custom metric'
    why: 'Usually the metrics adapter, such as prometheus-adapter, is missing, down or not exposing this metric: {reason|no value was returned}.'
    fix: Install or fix the adapter, and check that it exposes a metric with this name.
  zh:
    title: 'HPA 无法读取自定义指标'
    why: '通常是指标适配器（例如 prometheus-adapter）缺失、故障，或没有提供该指标：{reason|没有返回值}。'
    fix: 安装或修复适配器，并确认它提供了该名称的指标。
  next:
    - run: kubectl get --raw /apis/custom.metrics.k8s.io/v1beta1
      en: which custom metrics are available
      zh: 现有的自定义指标
  samples:
    - 'unable to get metric http_requests: unable to fetch metrics from custom metrics API: the server could not find the metric http_requests for pods'

- id: hpa-external-metric-missing
  source: kubernetes/kubernetes pkg/controller/podautoscaler/replica_calculator.go
  severity: critical
  site: [controllers]
  role: wrapper
  speakers: any
  tags: [of-autoscaler]
  patterns:
    - 'unable to get external metric {metric}/&LabelSelector… {reason...}'
    - 'unable to fetch metrics from external metrics API: {reason...}'
    - 'no external metrics API (external.metrics.k8s.io) registered'
    - 'no metrics returned from external metrics API'
  en:
    title: 'the autoscaler cannot read its external metric: {reason|no value was returned}'
    why: Usually the metrics adapter (such as KEDA or the cloud provider's) is missing or down, or its data source is failing. The metric's name or selector may also match no data.
    fix: Check the adapter's pods and logs, and the metric's name and selector. With KEDA, describe the ScaledObject.
  zh:
    title: 'HPA 无法读取外部指标：{reason|没有返回值}'
    why: 通常是指标适配器（例如 KEDA 或云厂商的适配器）缺失或故障，或其数据源出错。也可能是指标的名称或选择算符没有匹配到任何数据。
    fix: 检查适配器的 Pod 及其日志，并核对指标的名称和选择算符。使用 KEDA 时，请用 describe 查看 ScaledObject。
  next:
    - run: kubectl get apiservices v1beta1.external.metrics.k8s.io
      en: which Service provides external metrics
      zh: 哪个 Service 提供外部指标
  samples:
    - 'unable to get external metric shop/s0-rabbitmq/&LabelSelector{MatchLabels:map[string]string{scaledobject.keda.sh/name: web,},}: unable to fetch metrics from external metrics API: rpc error: code = Unknown desc = error when getting metric values'

- id: hpa-target-missing
  source: kubernetes/kubernetes pkg/controller/podautoscaler/horizontal.go
  severity: critical
  site: [controllers]
  role: wrapper
  speakers: any
  patterns:
    - "the HPA controller was unable to get the target's current scale: {kind} \"{target}\" not found"
    - "the HPA controller was unable to get the target's current scale: {reason...}"
    - '{kind}/scale.apps "{target}" not found'
  en:
    title: the autoscaler cannot read the scale of {target|its target workload}
    why: Usually scaleTargetRef names an object that does not exist in this namespace, or an apiVersion that the cluster no longer serves.
    fix: Correct kind, name and apiVersion in scaleTargetRef. Deployments use apps/v1.
  zh:
    title: HPA 无法读取 {target|目标工作负载} 的副本数
    why: 通常是 scaleTargetRef 引用的对象不在该命名空间中，或使用了集群已不再提供的 apiVersion。
    fix: 修正 scaleTargetRef 中的 kind、name 和 apiVersion。Deployment 应为 apps/v1。
  next:
    - kubectl get deployments{all}
    - kubectl describe hpa{all}
  samples:
    - "the HPA controller was unable to get the target's current scale: deployments.apps \"web\" not found"

- id: hpa-target-not-found
  source: kubernetes/kubernetes pkg/controller/podautoscaler/horizontal.go
  severity: critical
  site: [controllers]
  role: cause
  certain: true
  speakers: any
  event_reasons: [FailedGetScale]
  patterns:
    - 'deployments.apps "{target}" not found'
    - 'statefulsets.apps "{target}" not found'
    - '{kind}.apps "{target}" not found'
  en:
    title: the autoscaler's target {target} does not exist
    why: scaleTargetRef must name a workload in the autoscaler's namespace.
    fix: Correct kind and name in scaleTargetRef, or delete the autoscaler if its target is no longer needed.
  zh:
    title: HPA 的目标 {target} 不存在
    why: scaleTargetRef 必须引用 HPA 所在命名空间中的工作负载。
    fix: 修正 scaleTargetRef 中的 kind 和 name；如果目标已不再需要，请删除该 HPA。
  next:
    - kubectl get deployments,statefulsets{all}
  samples:
    - 'deployments.apps "web" not found'

- id: hpa-several
  source: kubernetes/kubernetes pkg/controller/podautoscaler/horizontal.go
  severity: critical
  site: [controllers]
  role: cause
  certain: true
  speakers: any
  tags: [of-autoscaler]
  patterns: 'pods by selector {selector} are controlled by multiple HPAs: [{autoscalers...}]'
  en:
    title: multiple autoscalers select the same pods, so scaling is disabled
    why: 'These autoscalers control pods matching {selector}: {autoscalers}.'
    fix: Keep one HorizontalPodAutoscaler and move all metrics into it. If they target different workloads, make the workloads' selectors distinct.
  zh:
    title: 多个 HPA 选中了相同的 Pod，伸缩因此停用
    why: '以下 HPA 都在控制匹配 {selector} 的 Pod：{autoscalers}。'
    fix: 只保留一个 HorizontalPodAutoscaler，并把所有指标合并进去。如果它们的目标是不同的工作负载，请让这些工作负载的选择算符互不重叠。
  next:
    - kubectl get hpa{all}
  samples:
    - 'pods by selector app=web are controlled by multiple HPAs: [shop/web shop/web-cpu]'

- id: hpa-selector-missing
  source: kubernetes/kubernetes pkg/controller/podautoscaler/horizontal.go
  severity: critical
  site: [controllers]
  role: cause
  speakers: any
  tags: [of-autoscaler]
  patterns:
    - "the HPA target's scale is missing a selector"
    - 'couldn''t convert selector into a corresponding internal selector object'
  en:
    title: the autoscaler's target has no valid pod selector
    why: Usually the target is a custom resource whose scale subresource does not expose a selector.
    fix: Upgrade the resource's operator, or set labelSelectorPath in the CRD's scale subresource.
  zh:
    title: HPA 的目标没有有效的 Pod 选择算符
    why: 目标通常是自定义资源，而它的 scale 子资源没有提供选择算符。
    fix: 升级该资源的 Operator，或在 CRD 的 scale 子资源中设置 labelSelectorPath。
  next:
    - kubectl describe hpa{all}
  samples:
    - "the HPA target's scale is missing a selector"

- id: hpa-target-at-zero
  source: kubernetes/kubernetes pkg/controller/podautoscaler/horizontal.go
  severity: info
  site: [controllers]
  role: state
  speakers: any
  patterns: 'scaling is disabled since the replica count of the target is zero'
  en:
    title: the autoscaler is inactive because its target is scaled to zero
    why: The autoscaler does not scale a workload whose replicas were set to 0.
    fix: Nothing to do if this is intentional, or if KEDA scales the workload to zero. Otherwise scale the workload to 1, and autoscaling resumes.
  zh:
    title: '工作负载已缩容为零，HPA 暂停工作'
    why: 副本数被设为 0 的工作负载，HPA 不会对其伸缩。
    fix: 如果是有意为之，或由 KEDA 缩容为零，则无需处理。否则请把工作负载扩容到 1，自动伸缩即会恢复。
  next:
    - kubectl describe hpa{all}
  samples:
    - 'scaling is disabled since the replica count of the target is zero'

- id: hpa-wants-more
  source: kubernetes/kubernetes pkg/controller/podautoscaler/horizontal.go
  severity: warning
  site: [controllers]
  role: state
  speakers: any
  superseded_by: hpa-at-max
  patterns: 'the desired replica count is more than the maximum replica count'
  en:
    title: the autoscaler is capped at maxReplicas
    why: The metrics call for more replicas than the maximum, so the pods stay above their target load.
    fix: Raise maxReplicas if you have the capacity, or reduce the load per pod.
  zh:
    title: HPA 已达到 maxReplicas 上限
    why: 指标所需的副本数超过了上限，Pod 的负载会持续高于目标值。
    fix: 容量允许时调高 maxReplicas，或降低每个 Pod 的负载。
  next:
    - kubectl get hpa{all}
  samples:
    - 'the desired replica count is more than the maximum replica count'

- id: hpa-works
  source: kubernetes/kubernetes pkg/controller/podautoscaler/horizontal.go
  severity: harmless
  site: [controllers]
  role: noise
  speakers: any
  patterns:
    - 'the desired replica count is less than the minimum replica count'
    - 'the desired count is within the acceptable range'
    - 'recent recommendations were higher than current one, applying the highest recent recommendation'
    - 'recommended size matches current size'
    - 'the desired replica count is increasing faster than the maximum scale rate'
  en:
    title: 'a routine status message from the autoscaler'
    why: The autoscaler applies minReplicas and scaling rate limits, and waits five minutes by default before scaling down.
    fix: Nothing to do. If the workload does not scale as expected, check the ScalingActive and ScalingLimited conditions.
  zh:
    title: HPA 的常规状态消息
    why: HPA 会遵守 minReplicas 和伸缩速率限制，默认等待五分钟后才缩容。
    fix: 无需处理。如果工作负载没有按预期伸缩，请查看 ScalingActive 和 ScalingLimited 状况。
  samples:
    - 'the desired replica count is less than the minimum replica count'

- id: vpa-no-pods
  source: kubernetes/autoscaler vertical-pod-autoscaler/pkg/recommender/model/vpa.go
  severity: warning
  role: cause
  speakers: any
  patterns: 'No pods match this VPA object'
  en:
    title: no pods match the VerticalPodAutoscaler
    why: Usually its target does not exist, cannot be read, is scaled to zero or was just created.
    fix: Check that targetRef names a workload in the same namespace.
  zh:
    title: 没有 Pod 与该 VPA 匹配
    why: 通常是其目标不存在、无法读取、已缩容为零，或刚刚创建。
    fix: 核对 targetRef 与工作负载的名称。两者必须在同一命名空间中。
  next:
    - kubectl describe vpa{all}
  samples:
    - 'No pods match this VPA object'

- id: vpa-target-unusable
  source: kubernetes/autoscaler vertical-pod-autoscaler/pkg/recommender/input/cluster_feeder.go
  severity: critical
  role: wrapper
  speakers: any
  patterns:
    - 'Cannot read targetRef. Reason: {reason...}'
    - 'The targetRef controller has a parent but it should point to a topmost well-known or scalable controller'
  en:
    title: the VerticalPodAutoscaler cannot use its target
    why: Usually the workload in targetRef does not exist or is owned by another object, such as an operator's custom resource.
    fix: Point targetRef to the pods' top-level scalable owner, and check its kind, name and namespace.
  zh:
    title: 'VPA 无法使用其目标'
    why: 通常是 targetRef 中的工作负载不存在，或它自身由其他对象管理，例如 Operator 的自定义资源。
    fix: 让 targetRef 指向这些 Pod 最上层的可伸缩属主，并核对其 kind、name 和命名空间。
  next:
    - kubectl describe vpa{all}
  samples:
    - 'Cannot read targetRef. Reason: Deployment shop/web does not exist'

- id: vpa-no-admission
  source: kubernetes/autoscaler vertical-pod-autoscaler/pkg/updater/logic/updater.go
  severity: warning
  role: wrapper
  speakers: any
  patterns:
    - 'Admission Controller status … Skipping'
  en:
    title: 'the VPA updater is skipping evictions: it cannot confirm that the admission controller is healthy'
    why: Usually the admission controller is not running. Without it, replacement pods would not get the recommended resources.
    fix: Check the vpa-admission-controller pod and its log. A missing vpa-tls-certs Secret is a common cause.
  zh:
    title: VPA updater 无法确认其准入控制器的状态，跳过了驱逐
    why: 常见原因是准入控制器没有运行。没有它，新的 Pod 不会使用建议值。
    fix: 检查 vpa-admission-controller 的 Pod 及其日志。缺少 Secret vpa-tls-certs 是常见原因。
  next:
    - kubectl get pods,leases -A
  samples:
    - 'Error getting Admission Controller status: leases.coordination.k8s.io "vpa-admission-controller" not found. Skipping eviction loop'

- id: vpa-not-for-pod
  source: kubernetes/autoscaler vertical-pod-autoscaler/pkg/admission-controller/resource/pod/handler.go
  severity: info
  role: cause
  speakers: any
  matches_info: true
  patterns: 'No matching VPA found for pod'
  short_why: [1, 2]
  en:
    title: no VerticalPodAutoscaler matches the pod, so its requests are unchanged
    why: This is normal for pods without a VPA. Otherwise, usually targetRef does not match the pod's top-level owner, updateMode is Off, or the admission controller could not read the owner.
    fix: Compare apiVersion, kind (case-sensitive) and name in targetRef with the workload, and check the namespace.
  zh:
    title: 没有适用于该 Pod 的 VerticalPodAutoscaler，其资源请求保持不变
    why: 没有配置 VPA 的 Pod 属于正常。否则通常是 targetRef 与 Pod 最上层的属主不一致、updateMode 为 Off，或准入控制器无法读取该属主。
    fix: 将 targetRef 中的 apiVersion、kind（区分大小写）和 name 与工作负载核对，并检查命名空间。
  next:
    - kubectl get vpa -A
  samples:
    - 'No matching VPA found for pod demo/web-5d7c6b9f84-%'

- id: vpa-too-few-replicas
  source: kubernetes/autoscaler vertical-pod-autoscaler/pkg/updater/restriction/pods_restriction_factory.go
  severity: info
  role: cause
  certain: true
  speakers: any
  matches_info: true
  patterns:
    - 'Too few replicas … livePods= … requiredPods='
    - 'too few replicas for {kind} {workload}. Found {count} live pods'
  en:
    title: 'the VPA updater cannot evict the pod: the workload has too few replicas'
    why: By default, the updater only evicts pods of workloads with at least two live replicas.
    fix: Run two replicas, or set minReplicas to 1 in the VPA's updatePolicy and accept downtime during evictions.
  zh:
    title: VPA updater 无法驱逐该 Pod：工作负载的副本过少
    why: 默认情况下，updater 只驱逐至少有两个存活副本的工作负载的 Pod。
    fix: 运行两个副本，或在 VPA 的 updatePolicy 中把 minReplicas 设为 1（驱逐期间服务会中断）。
  samples:
    - '"Too few replicas" kind="ReplicaSet" object="shop/web-5d7c6b9f84" livePods=1 requiredPods=2 globalMinReplicas=2'

- id: vpa-evicts
  source: kubernetes/autoscaler vertical-pod-autoscaler/pkg/updater/restriction/pods_eviction_restriction.go
  severity: info
  role: cause
  certain: true
  speakers: any
  patterns: 'Pod was evicted by VPA Updater to apply resource recommendation'
  en:
    title: the VPA updater evicted the pod to apply new resource requests
    why: The replacement pod gets the recommended values if the VPA admission webhook is working. Otherwise the evictions can repeat.
    fix: Nothing to do if the new pod has the new requests; otherwise check vpa-admission-controller. If the restarts are disruptive, set updateMode to Initial or Off.
  zh:
    title: VPA updater 驱逐了该 Pod，以应用新的资源请求
    why: VPA 的准入 Webhook 正常时，新的 Pod 会使用建议值。否则驱逐可能反复发生。
    fix: 如果新 Pod 已使用新的请求量，则无需处理；否则请检查 vpa-admission-controller。如果重启造成影响，请把 updateMode 设为 Initial 或 Off。
  next:
    - kubectl get vpa{all}
  samples:
    - 'Pod was evicted by VPA Updater to apply resource recommendation.'

# Disruption budgets.

- id: pdb-without-pods
  source: kubernetes/kubernetes pkg/controller/disruption/disruption.go
  severity: info
  role: cause
  speakers: any
  patterns: 'No matching pods found'
  event_reasons: [NoPods]
  en:
    title: the PodDisruptionBudget's selector matches no pods
    why: Usually the selector differs from the pods' labels, or the workload is scaled to zero. During installation, the pods may not exist yet.
    fix: Compare the selector with the pods' labels.
  zh:
    title: PDB 的选择算符没有匹配任何 Pod
    why: 通常是选择算符与 Pod 的标签不一致，或工作负载已缩容为零。安装期间，Pod 也可能尚未创建。
    fix: 核对 PodDisruptionBudget 的选择算符与 Pod 的标签。
  next:
    - run: kubectl get pods{all} --show-labels
      en: the pods' labels
      zh: Pod 的标签
  samples:
    - 'No matching pods found'

- id: pdb-unmanaged-pods
  source: kubernetes/kubernetes pkg/controller/disruption/disruption.go
  severity: warning
  role: cause
  certain: true
  speakers: any
  patterns:
    - 'Pods selected by this PodDisruptionBudget (selector: {selector...}) were found to be unmanaged'
    - 'Failed to calculate the number of expected pods: {reason...}'
    - 'found no controllers for pod "{pod}"'
    - 'does not implement the scale subresource'
  en:
    title: the PodDisruptionBudget cannot calculate its expected pod count
    why: maxUnavailable and percentages only work for pods owned by a Deployment, ReplicaSet, StatefulSet or another resource with a scale subresource, not by a Job or DaemonSet. The calculation also fails if the owner was deleted or cannot be read.
    fix: Check that the pods' owner exists. If they have no scalable owner, use an integer minAvailable instead.
  zh:
    title: PDB 无法计算预期的 Pod 数量
    why: maxUnavailable 和百分比只适用于由 Deployment、ReplicaSet、StatefulSet 或其他带 scale 子资源的资源管理的 Pod，不适用于 Job 和 DaemonSet。属主已被删除或无法读取时，计算也会失败。
    fix: 确认 Pod 的属主存在。如果没有可伸缩的属主，请改用整数形式的 minAvailable。
  next:
    - kubectl describe pdb{all}
  samples:
    - 'Failed to calculate the number of expected pods: found no controllers for pod "web-0"'

- id: pdb-needs-its-pods
  source: kubernetes/kubernetes pkg/registry/core/pod/storage/eviction.go
  severity: warning
  role: cause
  certain: true
  speakers: any
  superseded_by: pdb-blocks-drain
  patterns:
    - 'The disruption budget {budget} needs {needed} healthy pods and has {healthy} currently'
    - 'The disruption budget {budget} does not allow evicting pods currently'
  brief: [Eviction is blocked, 驱逐被阻止]
  en:
    title: 'the PodDisruptionBudget {budget} is blocking the eviction'
    why: 'Healthy pods required: {needed|not shown}; currently healthy: {healthy|not shown}.'
    fix: Fix the unhealthy pods, add a replica above minAvailable, or relax the budget. If the message says "failed sync", fix the error that follows instead.
  zh:
    title: 'PDB {budget} 阻止了本次驱逐'
    why: '要求的健康 Pod 数：{needed|未显示}；当前健康数：{healthy|未显示}。'
    fix: 修复不健康的 Pod、让副本数多于 minAvailable，或放宽 PDB。如果消息中有“failed sync”，则应修复其后报告的错误。
  next:
    - kubectl get pdb{all}
  samples:
    - 'The disruption budget web needs 2 healthy pods and has 2 currently'

- id: pdb-several
  source: kubernetes/kubernetes pkg/registry/core/pod/storage/eviction.go
  aliases: drain-several-budgets
  severity: warning
  role: cause
  certain: true
  speakers: any
  patterns:
    - 'matches multiple PodDisruptionBudgets. Chose "{budget}" arbitrarily'
    - 'This pod has more than one PodDisruptionBudget, which the eviction subresource does not support'
  en:
    title: the pod matches multiple PodDisruptionBudgets and cannot be evicted
    why: This blocks `kubectl drain` and node scale-down.
    fix: Delete the extra budgets or narrow their selectors.
  zh:
    title: 该 Pod 匹配多个 PDB，因此无法驱逐
    why: 这会阻塞 `kubectl drain` 和节点缩容。
    fix: 删除多余的 PDB，或缩小其选择算符的范围。
  next:
    - kubectl get pdb{all}
  samples:
    - 'Pod "shop"/"web-0" matches multiple PodDisruptionBudgets.  Chose "web" arbitrarily.'
    - 'This pod has more than one PodDisruptionBudget, which the eviction subresource does not support.'

# Namespaces, owners, finalizers.

- id: namespace-has-finalizers
  source: kubernetes/kubernetes pkg/controller/namespace/deletion/status_condition_utils.go
  severity: warning
  site: [controllers]
  role: cause
  certain: true
  speakers: any
  superseded_by: namespace-terminating-stuck
  patterns: 'Some content in the namespace has finalizers remaining: {finalizers...}'
  brief: [Finalizers block deletion, Finalizer 阻止删除]
  en:
    title: 'the namespace is still Terminating: objects in it have finalizers'
    why: 'These finalizers are waiting for a controller to finish cleanup: {finalizers}. A short wait is normal during deletion.'
    fix: If this persists, check what that controller is waiting for (pvc-protection waits for pods that use the PVC), or restore it if it is gone. Removing a finalizer manually can orphan disks or load balancers.
  zh:
    title: 命名空间仍处于 Terminating：其中的对象还有 finalizer
    why: '以下 finalizer 正在等待控制器完成清理：{finalizers}。删除过程中短暂等待属于正常。'
    fix: 如果持续如此，请查明该控制器在等待什么（pvc-protection 等待的是使用该 PVC 的 Pod）；若控制器已不存在，请将其恢复。手动删除 finalizer 可能会留下无人管理的磁盘或负载均衡器。
  next:
    - kubectl describe namespaces
  samples:
    - 'Some content in the namespace has finalizers remaining: kafka.example.com/cleanup in 2 resource instances'

- id: namespace-has-content
  source: kubernetes/kubernetes pkg/controller/namespace/deletion/status_condition_utils.go
  severity: info
  site: [controllers]
  role: state
  speakers: any
  superseded_by: namespace-terminating-stuck
  patterns: 'Some resources are remaining: {resources...}'
  en:
    title: the namespace's contents are still being deleted
    why: 'Remaining resources: {resources}.'
    fix: Wait a few minutes. If the counts do not drop, check these objects for finalizers.
  zh:
    title: '命名空间仍在清理中'
    why: '剩余的资源：{resources}。'
    fix: 等待几分钟。如果数量没有减少，请检查这些对象是否带有 finalizer。
  next:
    - kubectl describe namespaces
  samples:
    - 'Some resources are remaining: pods. has 3 resource instances'

- id: namespace-discovery-failed
  source: kubernetes/kubernetes pkg/controller/namespace/deletion/status_condition_utils.go
  severity: critical
  site: [controllers]
  role: cause
  certain: true
  speakers: any
  superseded_by: [namespace-terminating-stuck, apiservice-unavailable]
  patterns:
    - 'Discovery failed for some groups, {count} failing: unable to retrieve the complete list of server APIs: {group}: {reason...}'
    - 'Discovery failed for some groups'
  en:
    title: 'namespace deletion is blocked: {group|an aggregated API} is unavailable'
    why: The namespace controller must check every API for remaining objects before it can finish.
    fix: Fix the pods behind the APIService. If the add-on was uninstalled, delete its APIService.
  zh:
    title: '命名空间删除受阻：{group|某个聚合 API} 不可用'
    why: 命名空间控制器必须检查每个 API 中是否还有剩余对象，才能完成删除。
    fix: 修复该 APIService 背后的 Pod；如果附加组件已卸载，请删除其 APIService。
  next:
    - kubectl get apiservices
  samples:
    - 'Discovery failed for some groups, 1 failing: unable to retrieve the complete list of server APIs: metrics.k8s.io/v1beta1: stale GroupVersion discovery: metrics.k8s.io/v1beta1'

- id: owner-in-other-namespace
  source: kubernetes/kubernetes pkg/controller/garbagecollector/graph_builder.go
  severity: warning
  role: cause
  certain: true
  speakers: any
  patterns: 'ownerRef [{owner...}] does not exist in namespace "{where}"'
  en:
    title: the object's ownerReference points outside its namespace
    why: An owner must be in the same namespace or cluster-scoped. The garbage collector deletes a namespaced object that has no valid owner left.
    fix: Fix ownerReferences in the controller that creates the object. Strip them from objects that you copy or restore.
  zh:
    title: 对象的 ownerReference 指向了其命名空间之外
    why: 属主必须位于同一命名空间，或是集群级对象。命名空间级对象没有任何有效属主时，会被垃圾收集器删除。
    fix: 在创建该对象的程序中修正 ownerReferences。从别处恢复或复制的对象不应带有它。
  next:
    - run: kubectl get {object} -o jsonpath='{.metadata.ownerReferences}'
      en: the object's owner references
      zh: 对象的属主
  samples:
    - 'ownerRef [apps/v1/Deployment, namespace: shop, name: web, uid: 0f7a3f0e-6f4c-4b52-8d2e-5d0f6a1b7c11] does not exist in namespace "shop"'

- id: owner-finalizer-right
  source: kubernetes/kubernetes plugin/pkg/admission/gc/gc_admission.go
  severity: critical
  role: cause
  certain: true
  speakers: any
  tags: [grants]
  patterns:
    - "cannot set blockOwnerDeletion if an ownerReference refers to a resource you can't set finalizers on"
  en:
    title: the controller is forbidden to set blockOwnerDeletion
    why: Setting it requires permission to update the owner's finalizers.
    fix: Grant the controller's role `update` on the owner's `finalizers` subresource.
  zh:
    title: 控制器无权设置 blockOwnerDeletion
    why: 设置该字段需要有更新属主 finalizer 的权限。
    fix: 为控制器的角色授予属主的 `finalizers` 子资源的 `update` 权限。
  next:
    - kubectl get roles,clusterroles{in}
  samples:
    - "deployments.apps \"web\" is forbidden: cannot set blockOwnerDeletion if an ownerReference refers to a resource you can't set finalizers on: , <nil>"

- id: owner-kind-unknown
  source: kubernetes/kubernetes pkg/controller/garbagecollector/errors.go
  severity: warning
  role: cause
  speakers: any
  programs: [kube-controller-manager, garbage]
  patterns: 'If {kind} is an invalid resource, then you should manually remove ownerReferences that refer'
  en:
    title: 'the garbage collector cannot resolve the owner kind {kind}'
    why: Usually its CustomResourceDefinition was deleted, its API is unavailable, or this API version is no longer served.
    fix: Restore the API or reinstall the CRD, or remove the stale ownerReferences from the remaining objects. Once the kind is back, objects whose owners are gone are deleted.
  zh:
    title: '垃圾收集器无法解析属主类型 {kind}'
    why: 通常是其 CustomResourceDefinition 已删除、其 API 不可用，或集群已不再提供该 API 版本。
    fix: 恢复该 API 或重新安装 CRD，或从剩余的对象中删除失效的 ownerReferences。该类型恢复后，属主已不存在的对象会被删除。
  next:
    - kubectl get crds
  samples:
    - 'unable to get REST mapping for example.com/v1/Kafka. If example.com/v1/Kafka is an invalid resource, then you should manually remove ownerReferences that refer example.com/v1/Kafka objects.'

- id: owned-object-already-deleted
  source: kubernetes/kubernetes pkg/controller/cronjob/cronjob_controllerv2.go; kubernetes/kubernetes pkg/controller/statefulset/stateful_pod_control.go
  severity: info
  role: cause
  certain: true
  speakers: any
  event_reasons: [FailedGet, FailedDelete]
  patterns:
    - 'job: jobs.batch "{deleted}" not found'
    - 'failed error: pods "{deleted}" not found'
    - 'Error deleting: pods "{deleted}" not found'
  en:
    title: '{deleted} had already been deleted when its controller tried to access it'
    why: A user or another controller deleted it first. The controller continues without it.
    fix: Nothing to do unless this recurs.
  zh:
    title: 控制器查找 {deleted} 时，它已被删除
    why: 用户或其他控制器先删除了它。控制器会继续工作。
    fix: 除非反复出现，否则无需处理。
  next:
    - kubectl describe {object}
  samples:
    - 'Get job: jobs.batch "tea-29801460" not found'

# Pods that controllers end.

- id: node-lost-pod-deleted
  source: kubernetes/kubernetes pkg/controller/tainteviction/taint_eviction.go
  severity: info
  site: [node]
  role: outcome
  speakers: any
  patterns:
    - 'Marking for deletion Pod {pod}'
    - 'Taint manager: deleting due to NoExecute taint'
  en:
    title: the pod is being evicted because of a NoExecute taint on its node
    why: Usually the node has been NotReady or unreachable for five minutes.
    fix: Check the node. A Deployment replaces the pod elsewhere; a StatefulSet waits until the old pod is gone.
  zh:
    title: 节点带有 NoExecute 污点，Pod 正被驱逐
    why: 通常是节点未就绪或不可达已达五分钟。
    fix: 检查该节点。Deployment 会在其他节点上重建 Pod；StatefulSet 则要等旧 Pod 消失。
  next:
    - kubectl get nodes
  variants:
    - when: {contains: [device taint manager]}
      en:
        title: 'the pod is being evicted because of a NoExecute taint on a device that it uses'
        why: 'The DRA driver or a DeviceTaintRule tainted an allocated device, usually for a fault or maintenance, and the claim does not tolerate the taint.'
        fix: 'Check the taints in ResourceSlices and DeviceTaintRules. Repair the device, or delete the rule if it is no longer needed.'
      zh:
        title: 'Pod 使用的设备带有 NoExecute 污点，Pod 正被驱逐'
        why: 'DRA 驱动或 DeviceTaintRule 给已分配的设备加了污点（通常因为故障或维护），而 ResourceClaim 不容忍该污点。'
        fix: '检查 ResourceSlice 和 DeviceTaintRule 中的污点。修复设备；如果不再需要该规则，请将其删除。'
      next:
        - run: kubectl get resourceslices -o yaml
          en: which devices the driver has tainted
          zh: 驱动给哪些设备加了污点
  samples:
    - 'Marking for deletion Pod shop/web-7d4b9c6f5-x2x4z'

- id: node-back-pod-kept
  source: kubernetes/kubernetes pkg/controller/tainteviction/taint_eviction.go
  severity: harmless
  site: [node]
  role: noise
  speakers: any
  patterns: 'Cancelling deletion of Pod {pod}'
  en:
    title: 'the pod''s pending eviction was canceled'
    why: Usually the node recovered and its NoExecute taint was removed in time. This event also appears when the pod is already deleted, or when a new taint evicts it at once.
    fix: Nothing to do if the pod is still running. If it is gone or this is frequent, check the node's taints, network and load.
  zh:
    title: 该 Pod 待执行的驱逐已取消
    why: 通常是节点及时恢复，NoExecute 污点已被移除。Pod 已被删除，或新的污点导致它被立即驱逐时，也会出现该事件。
    fix: 如果 Pod 仍在运行，则无需处理。如果 Pod 已消失或该事件经常出现，请检查节点的污点、网络和负载。
  samples:
    - 'Cancelling deletion of Pod shop/web-7d4b9c6f5-x2x4z'

- id: pod-of-lost-node
  source: kubernetes/kubernetes pkg/controller/podgc/gc_controller.go
  severity: info
  role: cause
  certain: true
  speakers: any
  patterns: 'PodGC: node no longer exists'
  en:
    title: the pod was deleted because its node no longer exists
    why: The node was removed from the cluster, for example by an autoscaler.
    fix: Nothing to do if a controller manages the pod. Recreate a standalone pod manually.
  zh:
    title: 'Pod 被清理，因为其节点已不存在'
    why: 节点已从集群中删除，例如由自动扩缩组件删除。
    fix: 由控制器管理的 Pod 无需处理；独立的 Pod 需要手动重建。
  next:
    - kubectl get nodes
  samples:
    - 'PodGC: node no longer exists'

# Services.

- id: endpoints-conflict
  source: kubernetes/kubernetes pkg/controller/endpointslice/endpointslice_controller.go
  severity: harmless
  role: noise
  speakers: any
  patterns:
    - 'EndpointSlice informer cache is out of date'
  en:
    title: 'the EndpointSlice controller''s cache was briefly out of date'
    why: This is normal while pods change. The controller retries.
    fix: Nothing to do, unless this keeps repeating for one Service and its endpoints stay out of date. In that case, restart kube-controller-manager.
  zh:
    title: EndpointSlice 控制器的缓存短暂过时
    why: Pod 变动时属于正常。控制器会重试。
    fix: 无需处理，除非同一个 Service 反复出现该消息且其端点一直未更新；此时请重启 kube-controller-manager。
  samples:
    - 'Error updating Endpoint Slices for Service shop/web: EndpointSlice informer cache is out of date'

- id: endpoints-already-created
  source: kubernetes/kubernetes pkg/controller/endpoint/endpoints_controller.go
  severity: harmless
  role: noise
  speakers: any
  patterns:
    - 'Failed to create endpoint for service {service}: endpoints "{found}" already exists'
  en:
    title: 'the Endpoints of Service {service} had already been created'
    why: 'The controller''s cache did not show the new object yet. The controller retries with an update.'
    fix: 'Nothing to do, unless this keeps repeating and the Service''s endpoints stay out of date.'
  zh:
    title: 'Service {service} 的 Endpoints 已经创建'
    why: '控制器的缓存中还没有这个新对象。控制器会重试并改为更新。'
    fix: '无需处理，除非该消息反复出现且 Service 的端点一直未更新。'
  samples:
    - 'Failed to create endpoint for service shop/web: endpoints "web" already exists'

- id: endpoints-not-updated
  source: kubernetes/kubernetes pkg/controller/endpointslice/endpointslice_controller.go
  severity: warning
  role: wrapper
  speakers: any
  patterns:
    - 'Error updating Endpoint Slices for Service {service}: {reason...}'
    - 'Failed to create endpoint for service {service}: {reason...}'
  unless: [Operation cannot be fulfilled, out of date]
  short_why: [2]
  en:
    title: 'the endpoints of Service {service} could not be updated'
    why: 'The error is: {reason}. Until an update succeeds, traffic may go to pods that no longer exist.'
    fix: 'If it recurs, check the health of the API server and any admission webhook for endpoints; the controller retries. Ignore it if the namespace is being deleted.'
  zh:
    title: '无法更新 Service {service} 的端点'
    why: '错误为：{reason}。更新成功之前，流量可能会发往已不存在的 Pod。'
    fix: '控制器会重试；如果反复出现，请检查 API Server 的健康状况和针对端点的准入 Webhook。命名空间正在删除时可以忽略。'
  next:
    - kubectl get endpointslices{all}
  samples:
    - 'Error updating Endpoint Slices for Service shop/web: node "node-9" not found'

- id: topology-hints-off
  source: kubernetes/kubernetes staging/src/k8s.io/endpointslice/topologycache/event.go
  severity: harmless
  role: noise
  speakers: any
  patterns:
    - 'Insufficient Node information: allocatable CPU or zone not specified on one or more nodes'
    - 'Unable to allocate minimum required endpoints to each zone without exceeding overload threshold'
    - 'Topology Aware Hints has been disabled'
    - 'Nodes only ready in one zone, addressType'
    - 'Insufficient number of endpoints ('
    - 'One or more endpoints do not have a zone specified'
  en:
    title: 'automatic topology hints are off for this Service'
    why: The hints require the Service's topology annotation, a zone label on every node, ready nodes in several zones and enough endpoints in each zone. Without hints, the Service uses all zones. `trafficDistribution` sets its own hints once the annotation is removed.
    fix: Nothing to do. To reduce cross-zone traffic, run about three pods per zone, or replace the Service's topology annotation with `trafficDistribution`.
  zh:
    title: 该 Service 的自动拓扑提示未生效
    why: 自动拓扑提示要求 Service 带有拓扑注解、每个节点都有可用区标签、多个可用区有就绪节点，且每个可用区有足够的端点。没有提示时，Service 会使用所有可用区。去掉该注解后，`trafficDistribution` 会自行设置提示。
    fix: 无需处理。如需减少跨可用区流量，请在每个可用区运行约三个 Pod，或用 `trafficDistribution` 取代 Service 的拓扑注解。
  samples:
    - 'Insufficient Node information: allocatable CPU or zone not specified on one or more nodes, addressType: IPv4'

- id: service-range-full
  source: kubernetes/kubernetes pkg/registry/core/service/ipallocator/controller/repair.go
  severity: critical
  role: cause
  certain: true
  speakers: any
  patterns:
    - 'Service CIDR {range} is full; you must widen the CIDR in order to create new services'
    - 'the service CIDR {range} is full'
  en:
    title: the Service CIDR has no free addresses
    why: Each Service with a cluster IP uses one address from this range.
    fix: Delete unused Services, or add a ServiceCIDR (Kubernetes 1.33 and later).
  zh:
    title: Service CIDR 中没有空闲地址
    why: 每个有集群 IP 的 Service 都会占用该网段中的一个地址。
    fix: 删除不再使用的 Service。自 Kubernetes 1.33 起，可以通过 ServiceCIDR 添加新的网段。
  next:
    - kubectl get services -A
  samples:
    - 'Service CIDR 10.96.0.0/24 is full; you must widen the CIDR in order to create new services for Cluster IP [IPv4]:10.96.0.12'

- id: service-ip-twice
  source: kubernetes/kubernetes pkg/registry/core/service/ipallocator/controller/repair.go; kubernetes/kubernetes pkg/registry/core/service/portallocator/controller/repair.go
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'was assigned to multiple services; please recreate service'
    - 'is not within the service CIDR {range}; please recreate service'
    - 'is not within any configured Service CIDR; please recreate service'
    - 'is not a valid IP; please recreate service'
    - 'is not within any service CIDR; please recreate'
  en:
    title: the Service's cluster IP is duplicated, invalid or outside the Service CIDR
    why: Usually the Service CIDR was changed, or Services were restored from another cluster with their old IPs.
    fix: Recreate the Service without clusterIP to get a new address. This interrupts traffic briefly, and a LoadBalancer Service may get a new external IP.
  zh:
    title: Service 的集群 IP 重复、无效或不在 Service 网段内
    why: 通常是 Service 网段曾被更改，或从其他集群恢复 Service 时带上了旧地址。
    fix: 在不指定 clusterIP 的情况下重建 Service，以获得新地址。这会短暂中断流量，LoadBalancer 类型的 Service 还可能更换外部 IP。
  next:
    - kubectl get services{all}
  variants:
    - when: {contains: ['Port 3', 'node port ', PortAlreadyAllocated]}
      en:
        title: the Service's node port is also assigned to another Service
        why: Traffic to this port may reach the wrong Service.
        fix: Give one of the Services a free nodePort, and update the clients and load balancers that use it.
      zh:
        title: Service 的节点端口同时分配给了另一个 Service
        why: 发往该端口的流量可能到达错误的 Service。
        fix: 为其中一个 Service 改用空闲的 nodePort，并更新使用该端口的客户端和负载均衡器。
      next:
        - kubectl get services -A
  samples:
    - 'Cluster IP [IPv4]: 10.100.0.12 is not within any configured Service CIDR; please recreate service'

- id: endpoints-over-capacity
  source: kubernetes/kubernetes pkg/controller/endpointslicemirroring/reconciler.go
  severity: info
  role: cause
  certain: true
  speakers: any
  patterns:
    - 'can be mirrored to EndpointSlices per Endpoints subset'
    - 'Endpoints over capacity'
  en:
    title: the Endpoints object has too many addresses (the default limit is 1,000)
    why: With manually managed Endpoints, the excess addresses are not mirrored to EndpointSlices and get no traffic. For a Service with a selector, only the Endpoints object is truncated.
    fix: Create and read EndpointSlices directly instead of Endpoints.
  zh:
    title: Endpoints 对象的地址过多（默认上限为 1000 个）
    why: 对于手动维护的 Endpoints，超出的地址不会镜像到 EndpointSlice，也收不到流量。对于带选择算符的 Service，只有 Endpoints 对象被截断。
    fix: 直接创建和读取 EndpointSlice，不再使用 Endpoints。
  next:
    - kubectl get endpointslices{all}
  samples:
    - 'A max of 1000 addresses can be mirrored to EndpointSlices per Endpoints subset. 12 addresses were skipped'
