# Workloads and policies: controllers, quotas, admission, autoscaling, jobs.
# docs/meanings.md describes the format.

# Quotas and limits.

- id: quota-used-up
  severity: critical
  role: cause
  speakers: any
  superseded_by: quota-exceeded
  patterns:
    - 'exceeded quota: {quota}, requested: {requested...}, used: {used...}, limited: {limited...}'
    - 'exceeded quota: {quota}'
    - 'exceeded quota'
  en:
    title: 'the quota {quota|of resources} of the namespace is used up'
    why: 'Asked for: {requested|more}, in use: {used|too many}, allowed: {limited|no more}. Requests count, not what is really used.'
    fix: Remove what is no longer needed in the namespace, lower requests or replicas, or have the quota raised.
  zh:
    title: '命名空间的配额 {quota|（见消息）} 已用尽'
    why: 请求 {requested|更多}，已用 {used|过多}，上限 {limited|已达到}。计算依据是请求量，而不是实际用量。
    fix: 清理该命名空间中不再需要的对象，降低请求量或副本数，或申请提高配额。
  next:
    - kubectl describe quota{in}
  samples:
    - 'create Pod db-0 in StatefulSet db failed error: pods "db-0" is forbidden: exceeded quota: team-quota, requested: pods=1, used: pods=20, limited: pods=20'

- id: quota-wants-requests
  severity: critical
  role: cause
  speakers: any
  superseded_by: quota-requires-limits
  patterns:
    - 'failed quota: {quota}: must specify {missing...}'
  en:
    title: 'the quota {quota} demands requests and limits that the pod does not state'
    why: 'Missing: {missing}. Every container has to state them.'
    fix: Set `resources` for each container, sidecars included, or create a LimitRange with default values in the namespace.
  zh:
    title: '配额 {quota} 要求声明请求和限制，而 Pod 没有声明'
    why: 缺少：{missing}。每个容器都必须声明。
    fix: 为每个容器（包括边车）设置 `resources`，或在命名空间中创建带默认值的 LimitRange。
  next:
    - kubectl describe quota{in}
    - kubectl describe limitrange{in}
  samples:
    - 'Error creating: pods "web-7d4b9c6f5-x2x4z" is forbidden: failed quota: team-quota: must specify limits.cpu for: web; requests.cpu for: web'

- id: quota-status-unknown
  severity: warning
  role: cause
  speakers: any
  patterns: 'status unknown for quota: {quota}, resources: {resources...}'
  en:
    title: 'the quota {quota} is new, and its use has not been counted yet'
    why: Until the control plane has counted what the namespace uses, nothing that falls under the quota is admitted.
    fix: Try again after some seconds. If it stays, look at kube-controller-manager, which does the counting.
  zh:
    title: '配额 {quota} 刚创建，尚未统计用量'
    why: 在控制平面统计出命名空间的用量之前，受该配额约束的对象都不会被接受。
    fix: 几秒后重试。如果一直如此，请检查负责统计的 kube-controller-manager。
  next:
    - kubectl describe quota{in}
  samples:
    - 'Error creating: pods "web-7d4b9c6f5-x2x4z" is forbidden: status unknown for quota: team-quota, resources: limits.memory, requests.cpu'

- id: quota-of-priority-missing
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'insufficient quota to match these scopes: {scopes...}'
    - 'insufficient quota to consume: {resources...}'
  en:
    title: 'the namespace may not run pods of this priority class'
    why: A ResourceQuota there has to name the class. Often it is system-cluster-critical outside kube-system.
    fix: Create a ResourceQuota with a scopeSelector for that class in the namespace, or use another PriorityClass.
  zh:
    title: '该命名空间不允许运行此优先级类别的 Pod'
    why: 其中必须有 ResourceQuota 指定该类。常见于在 kube-system 之外使用 system-cluster-critical。
    fix: 在该命名空间中创建带有相应 scopeSelector 的 ResourceQuota，或改用其他 PriorityClass。
  next:
    - kubectl get quota{in}
  samples:
    - 'Error creating: insufficient quota to match these scopes: [{PriorityClass In [system-node-critical system-cluster-critical]}]'

- id: limitrange-maximum
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'maximum {resource} usage per {scope} is {allowed}, but limit is {wanted}'
    - 'maximum {resource} usage per {scope} is {allowed}, but request is {wanted}'
    - 'maximum {resource} usage per {scope} is {allowed}. No limit is specified'
    - 'maximum {resource} usage per {scope} is {allowed}. No request is specified'
  en:
    title: 'a LimitRange allows at most {allowed} of {resource} per {scope}, and the pod asks for {wanted|no fixed amount}'
    why: The pod is not created.
    fix: Lower the value in the workload, or raise `max` in the LimitRange of the namespace.
  zh:
    title: 'LimitRange 规定每个 {scope} 的 {resource} 最多为 {allowed}，而 Pod 要求 {wanted|不限量}'
    why: 因此没有创建 Pod。
    fix: 在工作负载中降低该值，或在命名空间的 LimitRange 中调高 `max`。
  next:
    - kubectl describe limitrange{in}
  samples:
    - 'Error creating: pods "web-7d4b9c6f5-x2x4z" is forbidden: maximum memory usage per Container is 1Gi, but limit is 2Gi'

- id: limitrange-minimum
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'minimum {resource} usage per {scope} is {allowed}, but request is {wanted}'
    - 'minimum {resource} usage per {scope} is {allowed}, but limit is {wanted}'
    - 'minimum {resource} usage per {scope} is {allowed}. No request is specified'
  en:
    title: 'a LimitRange demands at least {allowed} of {resource} per {scope}, and the pod asks for {wanted|nothing}'
    why: The pod is not created.
    fix: Raise the value in the workload, or lower `min` in the LimitRange of the namespace.
  zh:
    title: 'LimitRange 规定每个 {scope} 的 {resource} 至少为 {allowed}，而 Pod 要求 {wanted|未声明}'
    why: 因此没有创建 Pod。
    fix: 在工作负载中调高该值，或在命名空间的 LimitRange 中调低 `min`。
  next:
    - kubectl describe limitrange{in}
  samples:
    - 'Error creating: pods "web-7d4b9c6f5-x2x4z" is forbidden: minimum cpu usage per Container is 100m, but request is 50m'

- id: limitrange-ratio
  severity: critical
  role: cause
  speakers: any
  patterns:
    - '{resource} max limit to request ratio per {scope} is {allowed}, but provided ratio is {wanted}'
    - '{resource} max limit to request ratio per {scope} is {allowed}, but no'
  en:
    title: 'the {resource} limit may be at most {allowed} times the request'
    why: A LimitRange of the namespace bounds how far limit and request may lie apart, and the pod is beyond that.
    fix: Bring request and limit closer together in the workload.
  zh:
    title: '{resource} 的限制最多只能是请求的 {allowed} 倍'
    why: 命名空间的 LimitRange 规定了限制与请求的最大比例，而该 Pod 超出了它。
    fix: 在工作负载中缩小请求与限制的差距。
  next:
    - kubectl describe limitrange{in}
  samples:
    - 'Error creating: pods "web-7d4b9c6f5-x2x4z" is forbidden: memory max limit to request ratio per Container is 2, but provided ratio is 8.000000'

# What a pod refers to.

- id: serviceaccount-missing
  severity: critical
  role: cause
  speakers: any
  patterns: 'error looking up service account {where}/{account}: serviceaccount "{name}" not found'
  en:
    title: 'the service account {account} does not exist in the namespace {where}'
    why: A pod can only be created once its service account is there.
    fix: Create it with `kubectl create serviceaccount {account} -n {where}`, or correct serviceAccountName.
  zh:
    title: '命名空间 {where} 中不存在服务账号 {account}'
    why: 只有在服务账号存在之后才能创建 Pod。
    fix: 用 `kubectl create serviceaccount {account} -n {where}` 创建它，或修正 serviceAccountName。
  next:
    - kubectl get serviceaccounts -n {where}
  samples:
    - 'Error creating: pods "web-7d4b9c6f5-" is forbidden: error looking up service account shop/builder: serviceaccount "builder" not found'

- id: priorityclass-missing
  severity: critical
  role: cause
  speakers: any
  patterns: 'no PriorityClass with name {class} was found'
  en:
    title: 'the PriorityClass {class} does not exist'
    why: The workload names it in priorityClassName, and no pod is created without it.
    fix: Create the PriorityClass {class}, or take the name out of the workload.
  zh:
    title: 'PriorityClass {class} 不存在'
    why: 工作负载在 priorityClassName 中引用了它，缺少它就不会创建任何 Pod。
    fix: 创建 PriorityClass {class}，或从工作负载中去掉该名称。
  next:
    - kubectl get priorityclasses
  samples:
    - 'Error creating: pods "web-7d4b9c6f5-" is forbidden: no PriorityClass with name high-priority was found'

- id: runtimeclass-missing
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'pod rejected: RuntimeClass "{class}" not found'
    - 'RuntimeClass "{class}" not found'
  en:
    title: 'the RuntimeClass {class} does not exist'
    why: It stands for a special runtime, such as gVisor, Kata or that of NVIDIA.
    fix: Install that runtime with its RuntimeClass, or take runtimeClassName out of the workload.
  zh:
    title: 'RuntimeClass {class} 不存在'
    why: 它代表特殊的运行时，例如 gVisor、Kata 或 NVIDIA 的运行时。
    fix: 安装该运行时及其 RuntimeClass，或从工作负载中去掉 runtimeClassName。
  next:
    - kubectl get runtimeclasses
  samples:
    - 'Error creating: pods "web-7d4b9c6f5-" is forbidden: pod rejected: RuntimeClass "gvisor" not found'

- id: priority-value-copied
  severity: critical
  role: cause
  speakers: any
  patterns: 'the integer value of priority ({value}) must not be provided in pod spec'
  en:
    title: 'the manifest sets `priority` by hand, which only the cluster may do'
    why: It was copied from a running pod.
    fix: Take `priority` out of the pod template and keep priorityClassName.
  zh:
    title: '清单中手动设置了 `priority`，而它只能由集群设置'
    why: 清单是从运行中的 Pod 复制而来。
    fix: 从 Pod 模板中去掉 `priority`，保留 priorityClassName。
  next:
    - kubectl get priorityclasses
  samples:
    - 'pods "web" is forbidden: the integer value of priority (0) must not be provided in pod spec; priority admission controller computed 1000 from the given PriorityClass name'

- id: old-pod-still-deleted
  severity: info
  role: cause
  speakers: any
  patterns:
    - 'object is being deleted: pods "{pod}" already exists'
    - 'object is being deleted: {kind} "{pod}" already exists'
  en:
    title: 'the new {pod} has to wait until the old one of that name is gone'
    why: The old object is marked as deleted, but still ends its work or waits for a finalizer.
    fix: Wait. If it takes more than some minutes, look at why {pod} does not go.
  zh:
    title: '要等同名的旧 {pod} 消失后才能创建新的'
    why: 旧对象已标记为删除，但仍在结束工作或等待 finalizer。
    fix: 请等待。如果超过几分钟，请查看 {pod} 为何没有消失。
  next:
    - kubectl get pods{all}
  samples:
    - 'create Pod db-0 in StatefulSet db failed error: object is being deleted: pods "db-0" already exists'

# Policies that refuse pods.

- id: podsecurity-restricted
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'Error creating: … violates PodSecurity "restricted:{version}": {breaches...}'
    - 'failed error: … violates PodSecurity "restricted:{version}": {breaches...}'
  unless: [would violate]
  en:
    title: 'Pod Security refuses the pod: the namespace demands the level restricted'
    why: 'The pod does not give up all special rights: {breaches}.'
    fix: 'Set for every container `allowPrivilegeEscalation: false`, `runAsNonRoot: true`, `capabilities.drop: ["ALL"]` and `seccompProfile.type: RuntimeDefault`.'
  zh:
    title: 'Pod 安全准入拒绝了该 Pod：命名空间要求 restricted 级别'
    why: 'Pod 没有放弃全部特殊权限：{breaches}。'
    fix: '为每个容器设置 `allowPrivilegeEscalation: false`、`runAsNonRoot: true`、`capabilities.drop: ["ALL"]` 和 `seccompProfile.type: RuntimeDefault`。'
  next:
    - run: kubectl get namespaces -L pod-security.kubernetes.io/enforce
      en: which level each namespace demands
      zh: 各命名空间要求的级别
  samples:
    - 'Error creating: pods "web-7d4b9c6f5-x2x4z" is forbidden: violates PodSecurity "restricted:latest": allowPrivilegeEscalation != false (container "web" must set securityContext.allowPrivilegeEscalation=false), unrestricted capabilities (container "web" must set securityContext.capabilities.drop=["ALL"])'

- id: podsecurity-baseline
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'Error creating: … violates PodSecurity "baseline:{version}": {reason...}'
    - 'failed error: … violates PodSecurity "baseline:{version}": {reason...}'
  unless: [would violate]
  en:
    title: 'Pod Security refuses the pod: it wants rights on the node that the namespace forbids'
    why: 'Refused: {reason}.'
    fix: Take these settings out of the workload. Agents that truly need them belong into a namespace of their own with the label `pod-security.kubernetes.io/enforce=privileged`.
  zh:
    title: 'Pod 安全准入拒绝了该 Pod：它要求的节点权限被命名空间禁止'
    why: 被拒绝的设置：{reason}。
    fix: 从工作负载中去掉这些设置。确实需要它们的代理应放在单独的命名空间中，并添加标签 `pod-security.kubernetes.io/enforce=privileged`。
  next:
    - run: kubectl get namespaces -L pod-security.kubernetes.io/enforce
      en: which level each namespace demands
      zh: 各命名空间要求的级别
  samples:
    - 'Error creating: pods "agent-x2x4z" is forbidden: violates PodSecurity "baseline:latest": host namespaces (hostNetwork=true), hostPath volumes (volume "docker-sock")'

- id: kyverno-refuses
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'admission webhook "validate.kyverno.svc-fail" denied the request: … was blocked due to the following policies {policy}: {reason...}'
    - 'was blocked due to the following policies {policy}: {reason...}'
  en:
    title: 'the Kyverno policy {policy} forbids the object'
    why: 'A rule of this cluster is not met: {reason}.'
    fix: Change the manifest as the rule asks. An exception has to come from those who keep the policy (PolicyException).
  zh:
    title: 'Kyverno 策略 {policy} 禁止该对象'
    why: '没有满足集群的一条规则：{reason}。'
    fix: 按规则的要求修改清单。如需例外（PolicyException），请联系策略的维护者。
  next:
    - run: kubectl get clusterpolicies
      en: which policies there are
      zh: 现有的策略
  samples:
    - "admission webhook \"validate.kyverno.svc-fail\" denied the request: resource Pod/shop/web-7d4b9c6f5-x2x4z was blocked due to the following policies disallow-latest-tag: validate-image-tag: 'validation error: Using a mutable image tag e.g. ''latest'' is not allowed.'"

- id: kyverno-rule-broken
  severity: warning
  role: cause
  speakers: any
  patterns:
    - 'validation error: {reason...} rule {rule_name} failed at path'
    - 'validation failure: validation error: {reason...}'
  unless: [' fail: ', 'failed. ']
  en:
    title: 'the object breaks a Kyverno policy: {reason}'
    why: A policy that enforces refuses it; one that audits only reports it.
    fix: Change the manifest as the rule asks.
  zh:
    title: 该对象违反了 Kyverno 策略：{reason}
    why: 强制执行的策略会拒绝它，仅审计的策略只作报告。
    fix: 按规则的要求修改清单。
  next:
    - kubectl get clusterpolicies
  samples: "check-for-labels: 'validation error: The label app is required. rule check-for-labels failed at path /metadata/labels/app/'"

- id: kyverno-reports
  severity: info
  role: cause
  speakers: any
  patterns:
    - 'policy {policy}/{rule} fail: {reason...}'
    - "policy '{policy}' (Validation) rule '{rule}' failed. {reason...}"
  event_reasons: [PolicyViolation]
  en:
    title: the object violates the Kyverno policy {policy}
    why: 'Kyverno reports: {reason}. Background scans record this event for policies in both Audit and Enforce mode.'
    fix: Correct the workload, and check the policy's failure action. With Audit, Kyverno only reports. With Enforce, it can refuse the next pod or update.
  zh:
    title: 该对象违反了 Kyverno 策略 {policy}
    why: Kyverno 报告：{reason}。无论策略处于 Audit 还是 Enforce 模式，后台扫描都会记录该事件。
    fix: 修正工作负载，并检查策略的失败动作：Audit 只作报告；Enforce 可能拒绝下一个 Pod 或下一次更新。
  next:
    - run: kubectl get policyreports{all}
      en: what else breaks a policy
      zh: 还有哪些对象违反策略
  samples:
    - "policy require-labels/check-for-labels fail: validation error: The label app.kubernetes.io/name is required. rule check-for-labels failed at path /metadata/labels/"

- id: gatekeeper-refuses
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'admission webhook "validation.gatekeeper.sh" denied the request: [denied by {constraint}] {reason...}'
    - 'admission webhook "validation.gatekeeper.sh" denied the request: [{constraint}] {reason...}'
  en:
    title: 'the Gatekeeper constraint {constraint} forbids the object'
    why: 'A rule of this cluster is not met: {reason}.'
    fix: Change the manifest as the rule asks, or have the namespace exempted in the constraint.
  zh:
    title: 'Gatekeeper 约束 {constraint} 禁止该对象'
    why: '没有满足集群的一条规则：{reason}。'
    fix: 按规则的要求修改清单，或在约束中豁免该命名空间。
  next:
    - run: kubectl get constraint
      en: which constraints there are
      zh: 现有的约束
  samples:
    - 'Error creating: admission webhook "validation.gatekeeper.sh" denied the request: [psp-privileged-container] Privileged container is not allowed: web, securityContext: {"privileged": true}'

- id: gatekeeper-audit
  severity: warning
  role: cause
  speakers: any
  patterns: 'Resource Namespace: {place}, Constraint: {constraint}, Message: {reason...}'
  en:
    title: the object violates the Gatekeeper constraint {constraint}
    why: 'Gatekeeper reports: {reason}. If the event is FailedAdmission ("denied request"), the object was refused. After an audit, a warning or a dry run, the object keeps running.'
    fix: Change the manifest to meet the constraint, then apply it again. A constraint with enforcementAction deny refuses the object until then.
  zh:
    title: 该对象违反了 Gatekeeper 约束 {constraint}
    why: Gatekeeper 报告：{reason}。如果事件是 FailedAdmission（“denied request”），该对象已被拒绝；如果来自审计、警告或试运行，该对象仍在运行。
    fix: 修改清单使其符合约束，然后重新应用。在此之前，enforcementAction 为 deny 的约束会拒绝该对象。
  next:
    - run: kubectl get constraint
      en: which constraints there are, and how many violations
      zh: 现有的约束和违规数量
  samples:
    - 'Timestamp: 2026-12-07T05:21:51Z, Resource Namespace: shop, Constraint: no-latest-tag, Message: container web uses the tag latest'

- id: gatekeeper-kind-missing
  severity: warning
  role: cause
  speakers: any
  patterns: 'no matches for kind "{kind}" in version "constraints.gatekeeper.sh/'
  en:
    title: Gatekeeper has not made the constraint kind {kind}
    why: The ConstraintTemplate of that name is missing or has an error, or Gatekeeper's pods do not run.
    fix: Apply the template first, and read its status if the kind does not appear.
  zh:
    title: Gatekeeper 尚未创建约束类型 {kind}
    why: 同名的 ConstraintTemplate 缺失或有错误，或 Gatekeeper 的 Pod 没有运行。
    fix: 先应用模板；如果该类型仍未出现，查看模板的状态。
  next:
    - kubectl describe constrainttemplates
    - kubectl get pods -n gatekeeper-system
  samples:
    - 'error: unable to recognize "all.yaml": no matches for kind "K8sRequiredLabels" in version "constraints.gatekeeper.sh/v1beta1"'

- id: rego-code-wrong
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'rego_parse_error: {reason...}'
    - 'rego_type_error: {reason...}'
    - 'rego_unsafe_var_error: {reason...}'
    - 'rego_compile_error: {reason...}'
  en:
    title: 'the Rego code of the policy has an error: {reason}'
    why: Until it is corrected, the policy has no effect.
    fix: Correct the named line, then test the policy with `opa check` or `gator test`.
  zh:
    title: 策略的 Rego 代码有错误：{reason}
    why: 修正之前，该策略不起作用。
    fix: 修正所指的行，然后用 `opa check` 或 `gator test` 测试。
  samples:
    - 'rego_parse_error: unexpected eof token'

- id: podsecuritypolicy-refuses
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'PodSecurityPolicy: unable to admit pod: {reason...}'
    - 'unable to validate against any pod security policy: {reason...}'
  en:
    title: 'no PodSecurityPolicy allows the pod'
    why: 'It says: {reason}.'
    fix: Allow the service account to use a fitting policy through a Role. Since 1.25 there are no such policies; plan for Pod Security admission.
  zh:
    title: '没有 PodSecurityPolicy 允许该 Pod'
    why: 内容：{reason}。
    fix: 通过 Role 允许服务账号使用合适的策略。1.25 起已没有这类策略，请计划改用 Pod 安全准入。
  next:
    - kubectl get psp
  samples:
    - 'Error creating: pods "web-7d4b9c6f5-" is forbidden: PodSecurityPolicy: unable to admit pod: [spec.containers[0].securityContext.privileged: Invalid value: true: Privileged containers are not allowed]'

- id: gke-autopilot-refuses
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'GKE Warden rejected the request because it violates one or more constraints'
    - 'GKE Policy Controller rejected the request because it violates one or more policies'
  en:
    title: 'GKE Autopilot does not allow what the pod asks for'
    why: Pods may not use host paths, host namespaces, privileged mode or most capabilities there.
    fix: Take these settings out of the workload, or run it in a Standard cluster.
  zh:
    title: 'GKE Autopilot 不允许该 Pod 的要求'
    why: Pod 不能使用主机路径、主机命名空间、特权模式以及大多数权能。
    fix: 从工作负载中去掉这些设置，或在 Standard 集群中运行。
  next:
    - kubectl get events{all} --field-selector reason=FailedCreate
  samples:
    - 'admission webhook "warden-validating.common-webhooks.networking.gke.io" denied the request: GKE Warden rejected the request because it violates one or more constraints.'

- id: namespace-selector-conflict
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'pod node label selector conflicts with its namespace node label selector'
    - 'pod node label selector labels conflict with its namespace whitelist'
  en:
    title: 'the pod wants other nodes than its namespace allows'
    why: The namespace fixes a node selector by annotation, and nodeSelector of the pod contradicts it.
    fix: Take the label out of nodeSelector, or change the annotation scheduler.alpha.kubernetes.io/node-selector of the namespace.
  zh:
    title: 'Pod 要求的节点不在命名空间允许的范围内'
    why: 命名空间通过注解固定了节点选择算符，而 Pod 的 nodeSelector 与之冲突。
    fix: 从 nodeSelector 中去掉该标签，或修改命名空间的注解 scheduler.alpha.kubernetes.io/node-selector。
  next:
    - kubectl get events{all} --field-selector reason=FailedCreate
  samples:
    - 'Error creating: pods "web-7d4b9c6f5-" is forbidden: pod node label selector conflicts with its namespace node label selector'

- id: external-ips-denied
  severity: critical
  role: cause
  speakers: any
  patterns: 'Use of external IPs is denied by admission control'
  en:
    title: 'the cluster does not allow externalIPs in Services'
    why: With them a Service could take traffic that is meant for others, so the API server is set to refuse them.
    fix: Use a Service of type LoadBalancer, or an Ingress.
  zh:
    title: '集群不允许在 Service 中使用 externalIPs'
    why: 借助它，Service 可能截获发往他处的流量，因此 API 服务器被设置为拒绝。
    fix: 改用 LoadBalancer 类型的 Service 或 Ingress。
  next:
    - kubectl get services{all}
  samples:
    - 'services "web" is forbidden: Use of external IPs is denied by admission control'

- id: workload-pods-refused
  severity: critical
  role: wrapper
  speakers: any
  superseded_by: [rs-failedcreate, quota-exceeded, quota-requires-limits, limitrange-violation, webhook-backend-down, webhook-ca-mismatch, webhook-timeout-slow, webhook-blocks-own-recovery]
  patterns:
    - 'Error creating: {reason...}'
    - 'create Pod {pod} in StatefulSet {set} failed error: {reason...}'
  event_reasons: [FailedCreate, ReplicaFailure]
  unless: [calling webhook]
  en:
    title: the controller cannot create the workload's pods
    why: 'The usual cause is that the API server refuses the pod. The error is: {reason}.'
    fix: Correct what the message names in the pod template. The controller tries again by itself, after some minutes at the latest.
  zh:
    title: 控制器无法为工作负载创建 Pod
    why: 常见原因是 API 服务器拒绝了该 Pod。错误为：{reason}。
    fix: 在 Pod 模板中修正消息提到的问题。控制器会自动重试，最迟几分钟之后。
  next:
    - kubectl get events{all} --field-selector reason=FailedCreate
  samples:
    - 'Error creating: pods "web-7d4b9c6f5-" is forbidden: a mirror pod may not reference secrets'

- id: api-server-asks-to-retry
  severity: warning
  role: generic
  speakers: any
  patterns: 'The {verb} operation against {what} could not be completed at this time, please try again'
  en:
    title: the API server could not finish a request in time
    why: It was overloaded, or etcd or an admission step answered too slowly. Controllers and kubectl may simply ask again.
    fix: If it happens again and again, look at the load of the API server, at etcd and at the webhooks.
  zh:
    title: API 服务器未能及时完成请求
    why: 它负载过高，或者 etcd、准入环节响应太慢。控制器会自动重试，kubectl 重新执行即可。
    fix: 如果反复出现，请检查 API 服务器的负载、etcd 和 Webhook。
  next:
    - run: 'kubectl get --raw=''/readyz?verbose'''
      en: what the API server checks, and whether etcd answers
      zh: API 服务器的各项检查，以及 etcd 是否应答
  samples:
    - 'create Pod db-1 in StatefulSet db failed error: The POST operation against Pod could not be completed at this time, please try again.'

- id: workload-pods-time-out
  severity: critical
  role: cause
  speakers: any
  superseded_by: [webhook-backend-down, webhook-timeout-slow, webhook-blocks-own-recovery]
  patterns:
    - 'Error creating: Timeout: request did not complete within requested timeout'
    - 'Error creating: Timeout: request did not complete within allowed duration'
    - 'Error creating: the server was unable to return a response in the time allotted'
  en:
    title: 'the workload gets no pods: creating one times out, mostly at an admission webhook'
    why: The API server waits for each webhook, even if its failurePolicy is Ignore.
    fix: Get the server of the webhook running, or delete its configuration. If other changes are slow too, look at etcd.
  zh:
    title: 工作负载无法创建 Pod：创建请求超时，多半卡在准入 Webhook
    why: 即使 failurePolicy 为 Ignore，API 服务器也会等待每个 Webhook 应答。
    fix: 恢复该 Webhook 的服务，或删除其配置。如果其他修改也很慢，则检查 etcd。
  next:
    - kubectl get validatingwebhookconfigurations,mutatingwebhookconfigurations
  samples:
    - 'Error creating: Timeout: request did not complete within requested timeout - context deadline exceeded'

# Deployments.

- id: rollout-timed-out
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
    title: 'the rollout is stuck: the new pods of {replicaset|the Deployment} do not become ready'
    why: The old pods go on serving as far as the strategy allows.
    fix: See why the new pods fail. `kubectl rollout undo` brings back the former version.
  zh:
    title: '发布停滞：{replicaset|Deployment} 的新 Pod 一直未就绪'
    why: 在策略允许的范围内，旧 Pod 仍在提供服务。
    fix: 查明新 Pod 失败的原因。`kubectl rollout undo` 可恢复到上一版本。
  next:
    - kubectl get pods{all}
    - kubectl describe deployments{all}
  samples:
    - 'ReplicaSet "web-7d4b9c6f5" has timed out progressing.'
    - 'error: deployment "web" exceeded its progress deadline'

- id: deployment-below-minimum
  severity: warning
  role: state
  speakers: any
  superseded_by: [workload-unavailable, deploy-rollout-stuck]
  patterns: 'Deployment does not have minimum availability'
  en:
    title: 'too few pods of the Deployment are ready'
    why: The condition tells that they are missing, not why.
    fix: Look at its pods; the one that is not ready names the reason.
  zh:
    title: 'Deployment 就绪的 Pod 过少'
    why: 该状况只说明缺少，不说明原因。
    fix: 查看它的 Pod，未就绪的那个会说明原因。
  next:
    - kubectl get pods{all}
    - kubectl describe deployments{all}
  samples:
    - 'Deployment does not have minimum availability.'

- id: selector-takes-all
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'This deployment is selecting all pods. A non-empty selector is required'
    - 'This daemon set is selecting all pods. A non-empty selector is required'
  en:
    title: 'the workload has an empty selector, so its controller ignores it'
    why: An empty selector would match every pod of the namespace, also those of others.
    fix: Create the workload anew with a selector that matches the labels of its own pod template.
  zh:
    title: '工作负载的选择算符为空，控制器会忽略它'
    why: 空的选择算符会匹配命名空间中的所有 Pod，包括其他工作负载的。
    fix: 重新创建该工作负载，并让选择算符匹配自身 Pod 模板的标签。
  next:
    - kubectl get deployments,daemonsets{all}
  samples:
    - 'This deployment is selecting all pods. A non-empty selector is required.'

- id: replicaset-not-created
  severity: critical
  role: wrapper
  speakers: any
  patterns: 'Failed to create new replica set "{replicaset}": {reason...}'
  en:
    title: the Deployment cannot create its new ReplicaSet
    why: 'The rollout cannot begin, usually because the API server refused the ReplicaSet. The error is: {reason}.'
    fix: Correct what the message names. Often a quota for replicasets is used up, or a webhook does not answer.
  zh:
    title: Deployment 无法创建新的 ReplicaSet
    why: 发布无法开始，通常是因为 API 服务器拒绝了该 ReplicaSet。错误为：{reason}。
    fix: 修正消息中提到的问题。多半是 ReplicaSet 数量的配额已用尽，或某个 Webhook 没有响应。
  next:
    - kubectl describe deployments{all}
  samples:
    - 'Failed to create new replica set "web-7d4b9c6f5": replicasets.apps "web-7d4b9c6f5" is forbidden: must not create more'

- id: rollback-without-effect
  severity: info
  role: cause
  speakers: any
  patterns:
    - 'The rollback revision contains the same template as current deployment "{deployment}"'
    - 'Unable to find last revision'
    - 'Unable to find the revision to rollback to'
  en:
    title: 'there was nothing to roll back'
    why: The chosen revision is the same as the current one, or no older revision has been kept.
    fix: List the revisions with `kubectl rollout history` and name one with `--to-revision`.
  zh:
    title: '没有可回滚的内容'
    why: 所选的修订版本与当前版本相同，或没有保留更早的修订版本。
    fix: 用 `kubectl rollout history` 列出修订版本，并用 `--to-revision` 指定。
  next:
    - run: kubectl get replicasets{all}
      en: which versions are kept
      zh: 保留了哪些版本
  samples:
    - 'The rollback revision contains the same template as current deployment "web"'

# StatefulSets and DaemonSets.

- id: statefulset-claim-refused
  severity: critical
  role: wrapper
  speakers: any
  patterns:
    - 'create Claim {claim} for Pod {pod} in StatefulSet {set} failed error: {reason...}'
    - 'create Claim {claim} Pod {pod} in StatefulSet {set} failed error: {reason...}'
  en:
    title: 'the claim {claim} cannot be created, so {pod} does not start'
    why: 'The API server answers: {reason}.'
    fix: Correct what the message names, mostly a quota for storage or a wrong value in volumeClaimTemplates.
  zh:
    title: '无法创建 PVC {claim}，因此 {pod} 无法启动'
    why: API 服务器的回答：{reason}。
    fix: 修正消息中提到的问题，多为存储配额，或 volumeClaimTemplates 中的值有误。
  next:
    - kubectl describe quota{in}
    - kubectl describe statefulsets{all}
  samples:
    - 'create Claim data-db-0 for Pod db-0 in StatefulSet db failed error: persistentvolumeclaims "data-db-0" is forbidden: must not be created here'

- id: statefulset-recreates-pod
  severity: warning
  role: outcome
  speakers: any
  patterns:
    - 'StatefulSet {set} is recreating failed Pod {pod}'
    - 'StatefulSet {set} is recreating terminated Pod {pod}'
  en:
    title: 'the StatefulSet replaces its pod {pod}, which had failed'
    why: The new one keeps its name and its volume.
    fix: If it repeats, read the log and the events of the pod before it is replaced.
  zh:
    title: 'StatefulSet 正在替换失败的 Pod {pod}'
    why: 新的 Pod 会沿用其名称和卷。
    fix: 如果反复出现，请在被替换之前查看该 Pod 的日志和事件。
  next:
    - kubectl get pods{all}
  samples:
    - 'StatefulSet shop/db is recreating failed Pod db-0'

- id: daemon-pod-replaced
  severity: warning
  role: outcome
  speakers: any
  patterns: 'Found failed daemon pod {pod} on node {node}, will try to kill it'
  en:
    title: 'the pod {pod} failed on {node} and is replaced'
    why: It ended for good on that node, mostly because it was evicted or refused there.
    fix: If it repeats, the node is short of disk or memory, or refuses the pod. Look at the events of the node.
  zh:
    title: 'Pod {pod} 在 {node} 上失败，正在替换'
    why: 它在该节点上已彻底结束，多半是被驱逐或被拒绝。
    fix: 如果反复出现，说明该节点磁盘或内存不足，或拒绝该 Pod。请查看节点的事件。
  next:
    - kubectl describe node {node}
  samples:
    - 'Found failed daemon pod kube-system/node-agent-8x2kd on node node-1, will try to kill it'

# Jobs.

- id: job-gave-up
  severity: critical
  role: outcome
  speakers: any
  superseded_by: job-failed
  patterns:
    - 'Job has reached the specified backoff limit'
    - 'BackoffLimitExceeded'
  en:
    title: 'the Job gave up: its pods failed more often than backoffLimit allows'
    why: Each attempt ended with an error, and after the last one (6 unless set) the Job makes no further pods.
    fix: Read the log of a failed pod, correct the cause, and create the Job anew. A Job that has failed does not start again.
  zh:
    title: 'Job 已放弃：Pod 失败次数超过 backoffLimit'
    why: 每次尝试都以错误结束；达到次数（默认 6 次）后，Job 不再创建 Pod。
    fix: 查看失败 Pod 的日志，修正原因后重新创建 Job。已失败的 Job 不会再次启动。
  next:
    - run: kubectl get pods{all} --field-selector status.phase=Failed
      en: which pods failed
      zh: 哪些 Pod 失败了
    - kubectl describe jobs{all}
  samples:
    - 'Job has reached the specified backoff limit'

- id: job-deadline
  severity: critical
  role: outcome
  speakers: any
  superseded_by: job-failed
  patterns: 'Job was active longer than specified deadline'
  en:
    title: 'the Job was stopped: it took longer than activeDeadlineSeconds allows'
    why: When the time is over, the Job ends its pods, however far they are, and counts as failed.
    fix: Raise activeDeadlineSeconds, or find out what takes so long. Pods that waited for a node or an image count as well.
  zh:
    title: 'Job 已停止：运行时间超过 activeDeadlineSeconds'
    why: 时间一到，无论进度如何，Job 都会终止其 Pod，并视为失败。
    fix: 调高 activeDeadlineSeconds，或查明耗时的原因。Pod 等待节点或镜像的时间也计算在内。
  next:
    - kubectl describe jobs{all}
  samples:
    - 'Job was active longer than specified deadline'

- id: job-ended-by-exit-code
  severity: critical
  role: outcome
  speakers: any
  patterns: 'Container {container} for pod {pod} failed with exit code {code} matching {action} rule at index {index}'
  en:
    title: 'container {container} ended with exit code {code}, and the Job does not retry that'
    why: podFailurePolicy of the Job has a rule ({action}) for this exit code, so it did not use up its other attempts.
    fix: Read the log of the pod for what {code} means in this program, and create the Job anew when that is corrected.
  zh:
    title: '容器 {container} 以退出码 {code} 结束，Job 不再重试'
    why: Job 的 podFailurePolicy 对该退出码有规则（{action}），因此没有继续使用剩余的尝试次数。
    fix: 查看 Pod 的日志，了解 {code} 在该程序中的含义，修正后重新创建 Job。
  next:
    - kubectl describe jobs{all}
  samples:
    - 'Container migrate for pod shop/migrate-7xk2p failed with exit code 42 matching FailJob rule at index 0'

- id: job-ended-by-condition
  severity: critical
  role: cause
  speakers: any
  patterns: 'Pod {pod} has condition {condition} matching {action} rule at index {index}'
  en:
    title: 'a pod of the Job was disrupted ({condition}), and the Job does not retry that'
    why: podFailurePolicy of the Job has a rule ({action}) for pods that were evicted, preempted or lost with their node.
    fix: Create the Job anew. To let it survive such disruptions, use the action Ignore for DisruptionTarget.
  zh:
    title: 'Job 的 Pod 被中断（{condition}），Job 不再重试'
    why: Job 的 podFailurePolicy 对被驱逐、被抢占或随节点丢失的 Pod 有规则（{action}）。
    fix: 重新创建 Job。若要在此类中断后继续，请对 DisruptionTarget 使用 Ignore 动作。
  next:
    - kubectl describe jobs{all}
  samples:
    - 'Pod shop/migrate-7xk2p has condition DisruptionTarget matching FailJob rule at index 0'

- id: job-indexes-failed
  severity: critical
  role: outcome
  speakers: any
  patterns:
    - 'Job has failed indexes'
    - 'Job has exceeded the specified maximal number of failed indexes'
  en:
    title: 'some parts of the Job failed for good'
    why: An indexed Job works in numbered parts, and the attempts for some of them are used up.
    fix: The status of the Job lists the numbers under failedIndexes. Read the logs of their pods.
  zh:
    title: 'Job 的部分任务彻底失败'
    why: 带索引的 Job 分为编号的任务，其中一些的尝试次数已用完。
    fix: Job 的状态在 failedIndexes 中列出了编号。查看相应 Pod 的日志。
  next:
    - kubectl describe jobs{all}
  samples:
    - 'Job has failed indexes'

- id: job-too-many-succeeded
  severity: info
  role: cause
  speakers: any
  patterns: 'Too many succeeded pods running after completion count reached'
  en:
    title: 'more pods of the Job succeeded than were needed'
    why: Some pods finished at the same moment, or parallelism was raised while the Job ran.
    fix: Nothing to do, unless the work must not be done twice.
  zh:
    title: 'Job 成功的 Pod 多于所需数量'
    why: 多个 Pod 同时完成，或在 Job 运行期间调高了 parallelism。
    fix: 无需处理，除非该任务不能重复执行。
  next:
    - kubectl describe jobs{all}
  samples:
    - 'Too many succeeded pods running after completion count reached'

- id: cron-too-many-missed
  severity: warning
  role: state
  speakers: any
  superseded_by: cron-missed
  patterns:
    - 'too many missed start times. Set or decrease .spec.startingDeadlineSeconds or check clock skew'
    - 'too many missed start time (> 100). Set or decrease .spec.startingDeadlineSeconds or check clock skew'
    - 'too many missed start time'
  en:
    title: 'the CronJob missed more than 100 runs'
    why: It was suspended, or the control plane was down or its clock wrong for a long time.
    fix: Set startingDeadlineSeconds, for instance to 200, so that only recent runs count as missed.
  zh:
    title: 'CronJob 错过了 100 次以上的运行'
    why: CronJob 曾被挂起，或控制平面长时间停止或时钟不准。
    fix: 设置 startingDeadlineSeconds（例如 200），这样只有最近错过的才会计入。
  next:
    - kubectl describe cronjobs{all}
  samples:
    - 'too many missed start times. Set or decrease .spec.startingDeadlineSeconds or check clock skew'
    - 'Cannot determine if job needs to be started: too many missed start time (> 100). Set or decrease .spec.startingDeadlineSeconds or check clock skew'

- id: cron-missed-run
  severity: warning
  role: outcome
  speakers: any
  superseded_by: cron-missed
  patterns: 'Missed scheduled time to start a job: {time...}'
  en:
    title: 'the CronJob left out its run of {time}'
    why: The run could not begin within startingDeadlineSeconds, because the control plane was busy or down, or the former run was still going.
    fix: Raise startingDeadlineSeconds. To catch up at once, use `kubectl create job --from=cronjob/…`.
  zh:
    title: 'CronJob 跳过了 {time} 的运行'
    why: 由于控制平面繁忙或停止，或上一次运行尚未结束，未能在 startingDeadlineSeconds 之内开始。
    fix: 调高 startingDeadlineSeconds。如需立即补跑，请使用 `kubectl create job --from=cronjob/…`。
  next:
    - kubectl describe cronjobs{all}
  samples:
    - 'Missed scheduled time to start a job: Thu, 18 Dec 2025 03:00:00 +0000'

- id: cron-still-running
  severity: info
  role: cause
  speakers: any
  patterns:
    - 'Not starting job because prior execution is running and concurrency policy is Forbid'
    - 'Not starting job because prior execution is still running and concurrency policy is Forbid'
  en:
    title: 'this run is left out, because the previous one has not finished'
    why: concurrencyPolicy Forbid allows one run at a time.
    fix: Nothing to do if it happens now and then. If it is always so, the work takes longer than the interval, or an old run hangs.
  zh:
    title: '上一次运行尚未结束，本次运行被跳过'
    why: concurrencyPolicy 为 Forbid 时，同一时间只允许一次运行。
    fix: 偶尔出现无需处理。如果总是如此，说明任务耗时超过了间隔，或旧的运行已卡住。
  next:
    - kubectl get jobs{all}
  samples:
    - 'Not starting job because prior execution is running and concurrency policy is Forbid'

- id: cron-job-refused
  severity: critical
  role: wrapper
  speakers: any
  patterns: 'Error creating job: {reason...}'
  en:
    title: 'the CronJob could not create its Job'
    why: 'The API server answers: {reason}.'
    fix: Correct what the message names in jobTemplate. Names of CronJobs may have 52 characters at most.
  zh:
    title: 'CronJob 无法创建 Job'
    why: 'API 服务器的回答：{reason}。'
    fix: 在 jobTemplate 中修正消息提到的问题。CronJob 的名称最多 52 个字符。
  next:
    - kubectl describe cronjobs{all}
  samples:
    - 'Error creating job: jobs.batch "backup-28712345" is forbidden: no jobs allowed here'

- id: cron-foreign-job
  severity: info
  role: cause
  speakers: any
  patterns:
    - 'Saw a job that the controller did not create or forgot: {job}'
    - 'Active job went missing: {job}'
  en:
    title: 'the Job {job} was started or deleted by hand'
    why: The CronJob found a Job under its name that it does not remember, or misses one that it had started.
    fix: Nothing to do if somebody did that on purpose.
  zh:
    title: 'Job {job} 是手动启动或删除的'
    why: CronJob 发现了名下不记得创建过的 Job，或找不到自己启动过的 Job。
    fix: 如果是有意为之，则无需处理。
  next:
    - kubectl get jobs{all}
  samples:
    - 'Saw a job that the controller did not create or forgot: backup-manual'

- id: job-suspended
  severity: info
  role: state
  speakers: any
  patterns: 'Job suspended'
  event_reasons: [Suspended, JobSuspended]
  en:
    title: 'the Job is paused and runs no pods'
    why: Kueue and similar controllers set spec.suspend until there is room for the Job.
    fix: 'To start it by hand, set `suspend: false`, unless a queue manages the Job.'
  zh:
    title: 'Job 已挂起，不运行任何 Pod'
    why: Kueue 等控制器会设置 spec.suspend，直到有空间运行该 Job。
    fix: '如需手动启动，请设置 `suspend: false`，除非该 Job 由队列管理。'
  next:
    - kubectl describe jobs{all}
  samples:
    - 'Job suspended'

- id: cron-schedule-invalid
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'unparseable schedule: "{schedule...}" : {reason...}'
    - 'unparseable schedule for cronjob: {schedule...}'
    - 'invalid schedule: {schedule...} : {reason...}'
  en:
    title: 'the CronJob never runs: its schedule "{schedule}" is invalid'
    why: A schedule needs five valid fields (minute, hour, day of month, month, day of week) and a date that exists. For example, 31 February never occurs.
    fix: Correct the schedule, for instance `0 3 * * *` for every night at three.
  zh:
    title: CronJob 不会运行：计划“{schedule}”无效
    why: 表达式需要五个有效的字段（分、时、日、月、星期），且日期必须存在，例如 2 月 31 日永远不会到来。
    fix: 修正调度表达式，例如每天凌晨三点为 `0 3 * * *`。
  next:
    - kubectl describe cronjobs{all}
  samples:
    - 'unparseable schedule: "0 25 * * *" : end of range (25) above maximum (23): 25'

- id: cron-timezone-unknown
  severity: critical
  role: cause
  speakers: any
  patterns: 'invalid timeZone: "{zone}": {reason...}'
  en:
    title: 'the CronJob never runs: there is no time zone {zone}'
    why: spec.timeZone takes names of the time zone database, such as Europe/Berlin, and no abbreviations such as CEST.
    fix: Correct spec.timeZone, or leave it out to use the time of the control plane, mostly UTC.
  zh:
    title: 'CronJob 不会运行：时区 {zone} 不存在'
    why: spec.timeZone 使用时区数据库中的名称，例如 Asia/Shanghai，不能使用 CST 之类的缩写。
    fix: 修正 spec.timeZone；或去掉它，使用控制平面的时间，通常为 UTC。
  next:
    - kubectl describe cronjobs{all}
  samples:
    - 'invalid timeZone: "Europe/Berln": unknown time zone Europe/Berln'

- id: cron-timezone-in-schedule
  severity: info
  role: cause
  speakers: any
  patterns: 'CRON_TZ or TZ used in schedule "{schedule...}" is not officially supported'
  en:
    title: 'the schedule contains a time zone in an unsupported form'
    why: TZ= or CRON_TZ= inside the schedule works in some releases only, and new ones refuse it.
    fix: Move the zone to spec.timeZone.
  zh:
    title: '计划中以不受支持的方式写了时区'
    why: 计划中的 TZ= 或 CRON_TZ= 只在部分版本中有效，新版本会拒绝。
    fix: 把时区移到 spec.timeZone。
  next:
    - kubectl describe cronjobs{all}
  samples:
    - 'CRON_TZ or TZ used in schedule "CRON_TZ=Europe/Berlin 0 3 * * *" is not officially supported, see https://kubernetes.io/docs/concepts/workloads/controllers/cron-jobs/ for more details'

# Autoscaling.

- id: hpa-metrics-api-missing
  severity: critical
  role: cause
  speakers: any
  tags: [of-autoscaler]
  patterns:
    - 'unable to get metrics for resource {resource}: unable to fetch metrics from resource metrics API: the server could not find the requested resource'
    - 'unable to fetch metrics from resource metrics API: the server could not find the requested resource'
  en:
    title: 'the autoscaler has no figures: metrics-server is not installed'
    why: '`kubectl top` fails for the same reason.'
    fix: Install metrics-server. On minikube that is `minikube addons enable metrics-server`.
  zh:
    title: 'HPA 没有数据：未安装 metrics-server'
    why: '`kubectl top` 也会因此失败。'
    fix: 安装 metrics-server。在 minikube 上执行 `minikube addons enable metrics-server`。
  next:
    - run: kubectl get apiservices v1beta1.metrics.k8s.io
      en: whether the metrics API is served
      zh: 是否有组件提供指标接口
  samples:
    - 'failed to get cpu utilization: unable to get metrics for resource cpu: unable to fetch metrics from resource metrics API: the server could not find the requested resource (get pods.metrics.k8s.io)'

- id: hpa-metrics-api-down
  severity: critical
  role: wrapper
  speakers: any
  patterns:
    - 'unable to fetch metrics from resource metrics API: the server is currently unable to handle the request'
    - 'unable to fetch metrics from resource metrics API: {reason...}'
  en:
    title: the autoscaler cannot fetch metrics from metrics-server
    why: 'The usual cause is that metrics-server does not answer: it is installed, but its pod is not ready or the API server cannot reach it.'
    fix: Look at the pod of metrics-server in kube-system and at its log.
  zh:
    title: HPA 无法从 metrics-server 获取指标
    why: 常见原因是 metrics-server 没有响应：它已安装，但其 Pod 未就绪，或 API 服务器无法访问它。
    fix: 检查 kube-system 中 metrics-server 的 Pod 及其日志。
  next:
    - run: kubectl get apiservices v1beta1.metrics.k8s.io
      en: why the metrics API is not available
      zh: 指标接口为何不可用
    - kubectl get pods -n kube-system
  samples:
    - 'failed to get memory utilization: unable to get metrics for resource memory: unable to fetch metrics from resource metrics API: the server is currently unable to handle the request (get pods.metrics.k8s.io)'

- id: hpa-no-figures-yet
  severity: warning
  role: state
  speakers: any
  patterns:
    - 'no metrics returned from resource metrics API'
    - 'did not receive metrics for any ready pods'
    - 'did not receive metrics for targeted pods (pods might be unready)'
    - 'no metrics returned matched known pods'
  en:
    title: 'the autoscaler has no figures of its pods yet'
    why: They have just started, are not ready, or metrics-server cannot read the kubelet of their node.
    fix: Wait two minutes after a start. If it stays, see whether the pods are ready, then read the log of metrics-server.
  zh:
    title: 'HPA 尚未得到其 Pod 的数据'
    why: Pod 刚启动、未就绪，或 metrics-server 无法读取其节点上的 kubelet。
    fix: 启动后请等待两分钟。如果一直如此，先查看 Pod 是否就绪，再查看 metrics-server 的日志。
  next:
    - kubectl get pods{all}
    - kubectl logs -n kube-system deploy/metrics-server
  samples:
    - 'failed to get cpu utilization: unable to get metrics for resource cpu: no metrics returned from resource metrics API'
    - 'failed to get cpu utilization: did not receive metrics for targeted pods (pods might be unready)'

- id: hpa-request-missing
  severity: critical
  role: cause
  speakers: any
  tags: [of-autoscaler]
  patterns:
    - 'missing request for {resource} in container {container} of Pod {pod}'
    - 'missing pod-level request for {resource} in Pod {pod}'
    - 'utilization: missing request for {resource}'
    - 'missing request for cpu'
    - 'missing request for memory'
  en:
    title: 'the autoscaler cannot work: a container states no {resource|CPU or memory} request'
    why: The target is a percentage of the request. Pods of other workloads count too if they carry the same labels.
    fix: Set `resources.requests` for every container in the pod template, sidecars included.
  zh:
    title: 'HPA 无法工作：有容器没有声明 {resource|CPU 或内存} 请求'
    why: 目标值是请求量的百分比。其他工作负载的 Pod 如果带有相同的标签，也会计算在内。
    fix: 在 Pod 模板中为每个容器（包括边车）设置 `resources.requests`。
  next:
    - kubectl describe hpa{all}
  samples:
    - 'failed to get cpu utilization: missing request for cpu in container web of Pod web-7d4b9c6f5-x2x4z'
    - 'failed to get cpu utilization: missing request for cpu'

- id: hpa-custom-metric-missing
  severity: critical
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
    why: 'Its adapter, such as prometheus-adapter, is missing or down, or does not offer this metric: {reason|see the line}.'
    fix: Install or repair the adapter, and compare the name of the metric with what it offers.
  zh:
    title: 'HPA 无法读取自定义指标'
    why: 适配器（例如 prometheus-adapter）缺失或故障，或没有提供该指标：{reason|见该行}。
    fix: 安装或修复适配器，并核对指标名称是否在其提供的范围内。
  next:
    - run: kubectl get --raw /apis/custom.metrics.k8s.io/v1beta1
      en: which custom metrics there are
      zh: 现有的自定义指标
  samples:
    - 'unable to get metric http_requests: unable to fetch metrics from custom metrics API: the server could not find the metric http_requests for pods'

- id: hpa-external-metric-missing
  severity: critical
  role: wrapper
  speakers: any
  tags: [of-autoscaler]
  patterns:
    - 'unable to get external metric {metric}/&LabelSelector… {reason...}'
    - 'unable to fetch metrics from external metrics API: {reason...}'
    - 'no external metrics API (external.metrics.k8s.io) registered'
    - 'no metrics returned from external metrics API'
  en:
    title: 'the autoscaler cannot read its external metric: {reason|there is no value}'
    why: Its adapter, mostly KEDA or that of the cloud, is missing or down, or its source does not answer.
    fix: Look at the pods of the adapter and at their log. With KEDA, describe the ScaledObject.
  zh:
    title: 'HPA 无法读取外部指标：{reason|没有值}'
    why: 适配器（多为 KEDA 或云厂商的适配器）缺失或故障，或其数据源没有响应。
    fix: 检查适配器的 Pod 及其日志。使用 KEDA 时，请用 describe 查看 ScaledObject。
  next:
    - run: kubectl get apiservices v1beta1.external.metrics.k8s.io
      en: who serves external metrics
      zh: 由谁提供外部指标
  samples:
    - 'unable to get external metric shop/s0-rabbitmq/&LabelSelector{MatchLabels:map[string]string{scaledobject.keda.sh/name: web,},}: unable to fetch metrics from external metrics API: rpc error: code = Unknown desc = error when getting metric values'

- id: hpa-target-missing
  severity: critical
  role: wrapper
  speakers: any
  patterns:
    - "the HPA controller was unable to get the target's current scale: {kind} \"{target}\" not found"
    - "the HPA controller was unable to get the target's current scale: {reason...}"
    - '{kind}/scale.apps "{target}" not found'
  en:
    title: the autoscaler cannot read the scale of {target|its target workload}
    why: 'The usual cause is that the workload is not found: scaleTargetRef names an object that does not exist in this namespace, or an apiVersion that the cluster no longer serves.'
    fix: Correct kind, name and apiVersion in scaleTargetRef. For a Deployment that is apps/v1.
  zh:
    title: HPA 无法读取 {target|目标工作负载} 的副本数
    why: 常见原因是找不到该工作负载：scaleTargetRef 引用的对象不在该命名空间中，或使用了集群已不支持的 apiVersion。
    fix: 修正 scaleTargetRef 中的 kind、name 和 apiVersion。Deployment 应为 apps/v1。
  next:
    - kubectl get deployments{all}
    - kubectl describe hpa{all}
  samples:
    - "the HPA controller was unable to get the target's current scale: deployments.apps \"web\" not found"

- id: hpa-target-not-found
  severity: critical
  role: cause
  speakers: any
  event_reasons: [FailedGetScale]
  patterns:
    - 'deployments.apps "{target}" not found'
    - 'statefulsets.apps "{target}" not found'
    - '{kind}.apps "{target}" not found'
  en:
    title: the autoscaler's target {target} does not exist
    why: scaleTargetRef names a workload that is not in the namespace of the autoscaler.
    fix: Correct kind and name in scaleTargetRef, or delete the autoscaler if its target is no longer needed.
  zh:
    title: HPA 的目标 {target} 不存在
    why: scaleTargetRef 引用的工作负载不在该 HPA 所在的命名空间中。
    fix: 修正 scaleTargetRef 中的 kind 和 name；如果目标已不再需要，请删除该 HPA。
  next:
    - kubectl get deployments,statefulsets{all}
  samples:
    - 'deployments.apps "web" not found'

- id: hpa-several
  severity: critical
  role: cause
  speakers: any
  tags: [of-autoscaler]
  patterns: 'pods by selector {selector} are controlled by multiple HPAs: [{autoscalers...}]'
  en:
    title: 'two autoscalers want to scale the same pods, so neither acts'
    why: 'These select the same pods by {selector}: {autoscalers}.'
    fix: Delete one of them, or put all metrics into one HorizontalPodAutoscaler. If they belong to different workloads, give those different selectors.
  zh:
    title: '两个 HPA 要伸缩相同的 Pod，因此都不生效'
    why: '它们通过 {selector} 选中了相同的 Pod：{autoscalers}。'
    fix: 删除其中一个，或把所有指标合并到一个 HorizontalPodAutoscaler。如果它们属于不同的工作负载，请使用不同的选择算符。
  next:
    - kubectl get hpa{all}
  samples:
    - 'pods by selector app=web are controlled by multiple HPAs: [shop/web shop/web-cpu]'

- id: hpa-selector-missing
  severity: critical
  role: cause
  speakers: any
  tags: [of-autoscaler]
  patterns:
    - "the HPA target's scale is missing a selector"
    - 'couldn''t convert selector into a corresponding internal selector object'
  en:
    title: 'the autoscaler does not know which pods belong to its target'
    why: The target is a custom resource, and its scale subresource names no selector.
    fix: Let the autoscaler scale the Deployment or StatefulSet behind it, or update the operator of that resource.
  zh:
    title: 'HPA 不知道哪些 Pod 属于其目标'
    why: 目标是自定义资源，而它的 scale 子资源没有提供选择算符。
    fix: 让 HPA 伸缩其背后的 Deployment 或 StatefulSet，或升级该资源的 Operator。
  next:
    - kubectl describe hpa{all}
  samples:
    - "the HPA target's scale is missing a selector"

- id: hpa-target-at-zero
  severity: info
  role: state
  speakers: any
  patterns: 'scaling is disabled since the replica count of the target is zero'
  en:
    title: 'the autoscaler rests, because its workload is scaled to zero'
    why: Somebody set the replicas to 0.
    fix: Nothing to do if it is meant so. Otherwise scale the workload to 1; the autoscaler then takes over.
  zh:
    title: '工作负载已缩容为零，HPA 暂停工作'
    why: 有人把副本数设为 0。
    fix: 如果是有意为之，则无需处理。否则请把工作负载扩容到 1，之后由 HPA 接管。
  next:
    - kubectl describe hpa{all}
  samples:
    - 'scaling is disabled since the replica count of the target is zero'

- id: hpa-wants-more
  severity: warning
  role: state
  speakers: any
  superseded_by: hpa-at-max
  patterns: 'the desired replica count is more than the maximum replica count'
  en:
    title: 'the autoscaler wants more pods than its maximum allows'
    why: The pods stay busier than they should.
    fix: Raise maxReplicas if nodes and budget allow it, or make the program need less.
  zh:
    title: 'HPA 需要的 Pod 数超过了上限'
    why: Pod 会持续高负载。
    fix: 在节点和预算允许时调高 maxReplicas，或降低程序的资源消耗。
  next:
    - kubectl get hpa{all}
  samples:
    - 'the desired replica count is more than the maximum replica count'

- id: hpa-works
  severity: harmless
  role: noise
  speakers: any
  patterns:
    - 'the desired replica count is less than the minimum replica count'
    - 'the desired count is within the acceptable range'
    - 'recent recommendations were higher than current one, applying the highest recent recommendation'
    - 'recommended size matches current size'
    - 'the desired replica count is increasing faster than the maximum scale rate'
  en:
    title: 'harmless: the autoscaler works as it should'
    why: It waits some minutes before it removes pods.
    fix: Nothing to do.
  zh:
    title: '无害：HPA 工作正常'
    why: 它会等待几分钟后才缩容。
    fix: 无需处理。
  samples:
    - 'the desired replica count is less than the minimum replica count'

- id: vpa-no-pods
  severity: warning
  role: cause
  speakers: any
  patterns: 'No pods match this VPA object'
  en:
    title: 'the vertical autoscaler finds no pods, so it recommends nothing'
    why: Its target does not exist, is scaled to zero, or has just been created.
    fix: Compare targetRef with the name of the workload. It has to be in the same namespace.
  zh:
    title: 'VPA 找不到 Pod，因此没有给出建议'
    why: 其目标不存在、已缩容为零，或刚刚创建。
    fix: 核对 targetRef 与工作负载的名称。两者必须在同一命名空间中。
  next:
    - kubectl describe vpa{all}
  samples:
    - 'No pods match this VPA object'

- id: vpa-target-unusable
  severity: critical
  role: wrapper
  speakers: any
  patterns:
    - 'Cannot read targetRef. Reason: {reason...}'
    - 'The targetRef controller has a parent but it should point to a topmost well-known or scalable controller'
  en:
    title: 'the vertical autoscaler cannot use its target'
    why: The workload in targetRef does not exist, or it is itself managed by another object, such as the custom resource of an operator.
    fix: Point targetRef to the topmost object that owns the pods, and check kind, name and namespace.
  zh:
    title: 'VPA 无法使用其目标'
    why: targetRef 中的工作负载不存在，或它自身由其他对象管理，例如 Operator 的自定义资源。
    fix: 让 targetRef 指向拥有这些 Pod 的最上层对象，并核对 kind、name 和命名空间。
  next:
    - kubectl describe vpa{all}
  samples:
    - 'Cannot read targetRef. Reason: Deployment shop/web does not exist'

- id: vpa-no-admission
  severity: warning
  role: wrapper
  speakers: any
  patterns:
    - 'Admission Controller status … Skipping'
  en:
    title: the VPA updater cannot check its admission controller and skips evictions
    why: The usual cause is that the admission controller is not running. Without it, a new pod would not get the recommended values.
    fix: Look at the pod and log of vpa-admission-controller. It often lacks the Secret vpa-tls-certs.
  zh:
    title: VPA updater 无法确认其准入控制器的状态，跳过了驱逐
    why: 常见原因是准入控制器没有运行。没有它，新的 Pod 不会使用建议值。
    fix: 查看 vpa-admission-controller 的 Pod 和日志，它常因缺少 Secret vpa-tls-certs 而无法启动。
  next:
    - kubectl get pods,leases -A
  samples:
    - 'Error getting Admission Controller status: leases.coordination.k8s.io "vpa-admission-controller" not found. Skipping eviction loop'

- id: vpa-not-for-pod
  severity: info
  role: cause
  speakers: any
  matches_info: true
  patterns: 'No matching VPA found for pod'
  en:
    title: no VerticalPodAutoscaler applies to the pod, so its requests stay as they are
    why: Normal for pods without one. Otherwise its targetRef does not name the owner exactly, or its updateMode is Off.
    fix: Compare apiVersion, kind (with a capital letter, as in Deployment), name and namespace with the workload.
  zh:
    title: 没有适用于该 Pod 的 VerticalPodAutoscaler，其资源请求保持不变
    why: 没有配置 VPA 的 Pod 属于正常；否则是 targetRef 与所属工作负载不完全一致，或 updateMode 为 Off。
    fix: 核对工作负载的 apiVersion、kind（首字母大写，如 Deployment）、名称和命名空间。
  next:
    - kubectl get vpa -A
  samples:
    - 'No matching VPA found for pod demo/web-5d7c6b9f84-%'

- id: vpa-too-few-replicas
  severity: info
  role: cause
  speakers: any
  matches_info: true
  patterns:
    - 'Too few replicas … livePods= … requiredPods='
    - 'too few replicas for {kind} {workload}. Found {count} live pods'
  en:
    title: the vertical autoscaler does not replace the pod, because its workload has too few replicas
    why: By default it evicts only where at least two pods run.
    fix: Run two replicas, or set minReplicas to 1 in the updatePolicy of the VPA.
  zh:
    title: 工作负载的副本过少，VPA 不会替换该 Pod
    why: 默认情况下，只有至少两个 Pod 在运行时才会驱逐。
    fix: 运行两个副本，或在 VPA 的 updatePolicy 中把 minReplicas 设为 1。
  samples:
    - '"Too few replicas" kind="ReplicaSet" object="shop/web-5d7c6b9f84" livePods=1 requiredPods=2 globalMinReplicas=2'

- id: vpa-evicts
  severity: info
  role: cause
  speakers: any
  patterns: 'Pod was evicted by VPA Updater to apply resource recommendation'
  en:
    title: 'the vertical autoscaler replaced the pod to give it other resources'
    why: The new pod gets the recommended values.
    fix: Nothing to do. If the restarts disturb, set updateMode to Initial or Off.
  zh:
    title: 'VPA 替换了该 Pod，以调整其资源'
    why: 新的 Pod 会使用建议值。
    fix: 无需处理。如果重启造成影响，请把 updateMode 设为 Initial 或 Off。
  next:
    - kubectl get vpa{all}
  samples:
    - 'Pod was evicted by VPA Updater to apply resource recommendation.'

# Disruption budgets.

- id: pdb-without-pods
  severity: info
  role: cause
  speakers: any
  patterns: 'No matching pods found'
  event_reasons: [NoPods]
  en:
    title: 'the disruption budget protects nothing: its selector matches no pod'
    why: Its labels differ from those of the pods, or the workload is scaled to zero.
    fix: Compare the selector of the PodDisruptionBudget with the labels of the pods.
  zh:
    title: 'PDB 没有保护任何 Pod：选择算符没有匹配的 Pod'
    why: 其标签与 Pod 的标签不一致，或工作负载已缩容为零。
    fix: 核对 PodDisruptionBudget 的选择算符与 Pod 的标签。
  next:
    - run: kubectl get pods{all} --show-labels
      en: which labels the pods have
      zh: Pod 的标签
  samples:
    - 'No matching pods found'

- id: pdb-unmanaged-pods
  severity: warning
  role: cause
  speakers: any
  patterns:
    - 'Pods selected by this PodDisruptionBudget (selector: {selector...}) were found to be unmanaged'
    - 'Failed to calculate the number of expected pods: {reason...}'
    - 'found no controllers for pod "{pod}"'
    - 'does not implement the scale subresource'
  en:
    title: 'the disruption budget cannot count its pods'
    why: maxUnavailable and percentages need a controller that the cluster knows.
    fix: Set minAvailable to a whole number instead.
  zh:
    title: 'PDB 无法计算其 Pod 的数量'
    why: maxUnavailable 和百分比需要集群可识别的控制器。
    fix: 改为把 minAvailable 设为整数。
  next:
    - kubectl describe pdb{all}
  samples:
    - 'Failed to calculate the number of expected pods: found no controllers for pod "web-0"'

- id: pdb-needs-its-pods
  severity: warning
  role: cause
  speakers: any
  superseded_by: pdb-blocks-drain
  patterns:
    - 'The disruption budget {budget} needs {needed} healthy pods and has {healthy} currently'
    - 'The disruption budget {budget} does not allow evicting pods currently'
  en:
    title: 'the disruption budget {budget} lets no pod go at the moment'
    why: It wants {needed|a certain number of} healthy pods, and there are {healthy|no more than that}.
    fix: Run one replica more than minAvailable, or repair the pods that are not healthy.
  zh:
    title: 'PDB {budget} 目前不允许驱逐任何 Pod'
    why: 它要求有 {needed|一定数量的} 个健康的 Pod，目前有 {healthy|刚好这么多} 个。
    fix: 让副本数比 minAvailable 多一个，或修复不健康的 Pod。
  next:
    - kubectl get pdb{all}
  samples:
    - 'The disruption budget web needs 2 healthy pods and has 2 currently'

- id: pdb-several
  aliases: drain-several-budgets
  severity: warning
  role: cause
  speakers: any
  patterns:
    - 'matches multiple PodDisruptionBudgets. Chose "{budget}" arbitrarily'
    - 'This pod has more than one PodDisruptionBudget, which the eviction subresource does not support'
  en:
    title: 'two disruption budgets select the same pod, so it cannot be evicted'
    why: '`kubectl drain` and the autoscaler stop at it.'
    fix: Delete one of the budgets, or narrow its selector.
  zh:
    title: '两个 PDB 选中了同一个 Pod，因此无法驱逐它'
    why: '`kubectl drain` 和自动扩缩会因此停住。'
    fix: 删除其中一个 PDB，或缩小其选择算符的范围。
  next:
    - kubectl get pdb{all}
  samples:
    - 'Pod "shop"/"web-0" matches multiple PodDisruptionBudgets.  Chose "web" arbitrarily.'
    - 'This pod has more than one PodDisruptionBudget, which the eviction subresource does not support.'

# Namespaces, owners, finalizers.

- id: namespace-has-finalizers
  severity: warning
  role: cause
  speakers: any
  superseded_by: namespace-terminating-stuck
  patterns: 'Some content in the namespace has finalizers remaining: {finalizers...}'
  en:
    title: 'the namespace stays Terminating: objects in it wait for their controller'
    why: 'Finalizers hold them until a controller has cleaned up: {finalizers}.'
    fix: Start that controller again, so that it cleans up. Removing a finalizer by hand may leave disks or load balancers behind that nobody manages.
  zh:
    title: '命名空间一直处于 Terminating：其中的对象在等待其控制器'
    why: finalizer 会保留对象，直到控制器完成清理：{finalizers}。
    fix: 重新启动该控制器，由它完成清理。手动删除 finalizer 可能会留下无人管理的磁盘或负载均衡器。
  next:
    - kubectl describe namespaces
  samples:
    - 'Some content in the namespace has finalizers remaining: kafka.example.com/cleanup in 2 resource instances'

- id: namespace-has-content
  severity: info
  role: state
  speakers: any
  superseded_by: namespace-terminating-stuck
  patterns: 'Some resources are remaining: {resources...}'
  en:
    title: 'the namespace is still being emptied'
    why: 'These objects are left: {resources}.'
    fix: Wait a little. If the numbers do not change, look at these objects; a finalizer holds them.
  zh:
    title: '命名空间仍在清理中'
    why: '剩余的对象：{resources}。'
    fix: 稍等片刻。如果数量不再变化，请查看这些对象，它们被 finalizer 保留着。
  next:
    - kubectl describe namespaces
  samples:
    - 'Some resources are remaining: pods. has 3 resource instances'

- id: namespace-discovery-failed
  severity: critical
  role: cause
  speakers: any
  superseded_by: [namespace-terminating-stuck, apiservice-unavailable]
  patterns:
    - 'Discovery failed for some groups, {count} failing: unable to retrieve the complete list of server APIs: {group}: {reason...}'
    - 'Discovery failed for some groups'
  en:
    title: 'no namespace can be deleted, because the API {group|of an add-on} does not answer'
    why: The control plane has to look there for objects of the namespace first.
    fix: Repair the pods behind that APIService. If the add-on is gone for good, delete its APIService.
  zh:
    title: '命名空间无法删除，因为 {group|某个附加组件} 的 API 没有响应'
    why: 控制平面必须先在其中查找该命名空间的对象。
    fix: 修复该 APIService 背后的 Pod；如果附加组件已永久移除，请删除其 APIService。
  next:
    - kubectl get apiservices
  samples:
    - 'Discovery failed for some groups, 1 failing: unable to retrieve the complete list of server APIs: metrics.k8s.io/v1beta1: stale GroupVersion discovery: metrics.k8s.io/v1beta1'

- id: owner-in-other-namespace
  severity: warning
  role: cause
  speakers: any
  patterns: 'ownerRef [{owner...}] does not exist in namespace "{where}"'
  en:
    title: 'the object names an owner that is not in its namespace, so it will be deleted'
    why: An owner has to be in the same namespace or cluster-wide.
    fix: Correct ownerReferences in the program that creates the object. Objects restored or copied from elsewhere should come without them.
  zh:
    title: '对象的属主不在其命名空间中，因此会被删除'
    why: 属主必须位于同一命名空间，或是集群级对象。
    fix: 在创建该对象的程序中修正 ownerReferences。从别处恢复或复制的对象不应带有它。
  next:
    - run: kubectl get {object} -o jsonpath='{.metadata.ownerReferences}'
      en: which owners the object names
      zh: 对象的属主
  samples:
    - 'ownerRef [apps/v1/Deployment, namespace: shop, name: web, uid: 0f7a3f0e-6f4c-4b52-8d2e-5d0f6a1b7c11] does not exist in namespace "shop"'

- id: owner-finalizer-right
  severity: critical
  role: cause
  speakers: any
  patterns:
    - "cannot set blockOwnerDeletion if an ownerReference refers to a resource you can't set finalizers on"
  en:
    title: 'a controller may not make itself the owner of what it creates'
    why: It lacks the right to change the finalizers of the owner.
    fix: Add the verb update on the subresource `finalizers` of the owner's kind to the Role of the controller.
  zh:
    title: '控制器无权成为其所建对象的属主'
    why: 它无权更改属主的 finalizer。
    fix: 在控制器的 Role 中，为属主类型的子资源 `finalizers` 添加动词 update。
  next:
    - kubectl get roles,clusterroles{in}
  samples:
    - "deployments.apps \"web\" is forbidden: cannot set blockOwnerDeletion if an ownerReference refers to a resource you can't set finalizers on: , <nil>"

- id: owner-kind-unknown
  severity: warning
  role: cause
  speakers: any
  programs: [kube-controller-manager, garbage]
  patterns: 'If {kind} is an invalid resource, then you should manually remove ownerReferences that refer'
  en:
    title: 'the garbage collector does not know the kind {kind} of an owner'
    why: Its CustomResourceDefinition was deleted, or its API does not answer.
    fix: Install the definition again, or remove the ownerReferences of the objects that are left.
  zh:
    title: '垃圾收集器不认识属主的类型 {kind}'
    why: 其 CustomResourceDefinition 已删除，或其 API 没有响应。
    fix: 重新安装该定义，或从剩余的对象中删除 ownerReferences。
  next:
    - kubectl get crds
  samples:
    - 'unable to get REST mapping for example.com/v1/Kafka. If example.com/v1/Kafka is an invalid resource, then you should manually remove ownerReferences that refer example.com/v1/Kafka objects.'

- id: owned-object-already-deleted
  severity: info
  role: cause
  speakers: any
  event_reasons: [FailedGet, FailedDelete]
  patterns:
    - 'job: jobs.batch "{deleted}" not found'
    - 'failed error: pods "{deleted}" not found'
    - 'Error deleting: pods "{deleted}" not found'
  en:
    title: '{deleted} was already deleted when its controller looked for it'
    why: A user or another controller deleted it first. The controller continues without it.
    fix: No action is needed, unless this repeats.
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
  severity: info
  role: outcome
  speakers: any
  patterns:
    - 'Marking for deletion Pod {pod}'
    - 'Taint manager: deleting due to NoExecute taint'
  en:
    title: 'the pod is deleted, because its node is out of reach or no longer wants it'
    why: Most often the node has not reported for five minutes.
    fix: Look at the node. The workload makes a new pod elsewhere.
  zh:
    title: 'Pod 被删除，因为其节点不可达或不再接受它'
    why: 多半是节点已有五分钟没有上报状态。
    fix: 检查该节点。工作负载会在其他节点上创建新的 Pod。
  next:
    - kubectl get nodes
  samples:
    - 'Marking for deletion Pod shop/web-7d4b9c6f5-x2x4z'

- id: node-back-pod-kept
  severity: harmless
  role: noise
  speakers: any
  patterns: 'Cancelling deletion of Pod {pod}'
  en:
    title: 'harmless: the node came back in time, and the pod stays'
    why: It had been out of reach for a moment.
    fix: Nothing to do. If it happens often, look at the network and the load of the node.
  zh:
    title: '无害：节点及时恢复，Pod 得以保留'
    why: 节点曾短暂失联。
    fix: 无需处理。如果经常出现，请检查节点的网络和负载。
  samples:
    - 'Cancelling deletion of Pod shop/web-7d4b9c6f5-x2x4z'

- id: pod-of-lost-node
  severity: info
  role: cause
  speakers: any
  patterns: 'PodGC: node no longer exists'
  en:
    title: 'the pod was removed, because its node no longer exists'
    why: The node was deleted from the cluster, for instance by an autoscaler.
    fix: Nothing to do; the workload makes a new pod.
  zh:
    title: 'Pod 被清理，因为其节点已不存在'
    why: 节点已从集群中删除，例如由自动扩缩组件删除。
    fix: 无需处理，工作负载会创建新的 Pod。
  next:
    - kubectl get nodes
  samples:
    - 'PodGC: node no longer exists'

# Services.

- id: endpoints-conflict
  severity: harmless
  role: noise
  speakers: any
  patterns:
    - 'EndpointSlice informer cache is out of date'
  en:
    title: 'harmless: two updates of the addresses behind a Service met'
    why: Normal while pods come and go.
    fix: Nothing to do.
  zh:
    title: '无害：Service 后端地址的两次更新相遇'
    why: Pod 变动时属于正常。
    fix: 无需处理。
  samples:
    - 'Error updating Endpoint Slices for Service shop/web: EndpointSlice informer cache is out of date'

- id: endpoints-not-updated
  severity: warning
  role: wrapper
  speakers: any
  patterns:
    - 'Error updating Endpoint Slices for Service {service}: {reason...}'
    - 'Failed to create endpoint for service {service}: {reason...}'
  unless: [Operation cannot be fulfilled, out of date]
  en:
    title: 'the addresses behind the Service {service} are not up to date'
    why: 'The control plane could not write them: {reason}. Until then traffic may go to pods that are gone.'
    fix: Correct what the message names. If the namespace is just being deleted, there is nothing to do.
  zh:
    title: 'Service {service} 的后端地址没有更新'
    why: '控制平面无法写入：{reason}。在此期间，流量可能会发往已不存在的 Pod。'
    fix: 修正消息中提到的问题。如果命名空间正在删除，则无需处理。
  next:
    - kubectl get endpointslices{all}
  samples:
    - 'Error updating Endpoint Slices for Service shop/web: node "node-9" not found'

- id: topology-hints-off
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
    title: 'harmless: the Service sends to all zones instead of preferring its own'
    why: Preferring needs zones on all nodes and several pods in each.
    fix: Nothing to do. To save traffic between zones, run about three pods per zone, or use `trafficDistribution` of the Service.
  zh:
    title: '无害：Service 会把流量发往所有区域，而不是优先本区域'
    why: 优先本区域需要所有节点带有区域标签，并且每个区域有多个 Pod。
    fix: 无需处理。如需减少跨区域流量，请在每个区域运行约三个 Pod，或使用 Service 的 `trafficDistribution`。
  samples:
    - 'Insufficient Node information: allocatable CPU or zone not specified on one or more nodes, addressType: IPv4'

- id: service-range-full
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'Service CIDR {range} is full; you must widen the CIDR in order to create new services'
    - 'the service CIDR {range} is full'
  en:
    title: 'no address is left for new Services'
    why: Every Service takes one of a fixed range.
    fix: Delete Services that nobody uses. Since Kubernetes 1.33 a further range can be added as a ServiceCIDR.
  zh:
    title: '没有可分配给新 Service 的地址'
    why: 每个 Service 占用固定网段中的一个地址。
    fix: 删除不再使用的 Service。自 Kubernetes 1.33 起，可以通过 ServiceCIDR 添加新的网段。
  next:
    - kubectl get services -A
  samples:
    - 'Service CIDR 10.96.0.0/24 is full; you must widen the CIDR in order to create new services for Cluster IP [IPv4]:10.96.0.12'

- id: service-ip-twice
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
    title: 'the cluster IP of the Service is not usable: taken twice, or outside the range'
    why: The range of Services was changed, or Services were restored from another cluster with their old addresses.
    fix: Delete the Service and create it again without clusterIP, so that it gets a new address. Clients that use its name notice nothing.
  zh:
    title: 'Service 的集群 IP 不可用：重复分配，或不在网段内'
    why: Service 网段曾被更改，或从其他集群恢复 Service 时带上了旧地址。
    fix: 删除该 Service，并在不指定 clusterIP 的情况下重新创建，以获得新地址。通过名称访问的客户端不受影响。
  next:
    - kubectl get services{all}
  samples:
    - 'Cluster IP [IPv4]: 10.100.0.12 is not within any configured Service CIDR; please recreate service'

- id: endpoints-over-capacity
  severity: info
  role: cause
  speakers: any
  patterns:
    - 'can be mirrored to EndpointSlices per Endpoints subset'
    - 'Endpoints over capacity'
  en:
    title: 'a Service has more than 1,000 addresses; its Endpoints object shows only a part'
    why: kube-proxy uses EndpointSlices, which hold them all.
    fix: Nothing to do unless a program still reads Endpoints; then let it read EndpointSlices.
  zh:
    title: 'Service 的后端地址超过 1000 个，Endpoints 对象只显示一部分'
    why: kube-proxy 使用包含全部地址的 EndpointSlice。
    fix: 无需处理。如果有程序仍在读取 Endpoints，请改为读取 EndpointSlice。
  next:
    - kubectl get endpointslices{all}
  samples:
    - 'A max of 1000 addresses can be mirrored to EndpointSlices per Endpoints subset. 12 addresses were skipped'
