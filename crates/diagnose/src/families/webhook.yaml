short_why:
  why_webhook_failurepolicy: [1]
en:
  note_failed_call: failed call
  note_another_failed: another failed call
  why_webhook_failurepolicy: The webhook's failurePolicy is Ignore, so requests still go through, but unchecked and possibly delayed.
  why_unless_webhook: Unless the webhook's failurePolicy is Ignore, every request that matches its rules is rejected until it recovers. This can include new pods.
  shows_ready_pods: whether {service} has ready pods
  shows_rules_namespaceselector: its rules, namespaceSelector, failurePolicy and timeout
zh:
  note_failed_call: 失败的调用
  note_another_failed: 再次失败
  why_webhook_failurepolicy: 该 Webhook 的 failurePolicy 是 Ignore：请求仍会通过，但未经检查，而且可能变慢。
  why_unless_webhook: 除非其 failurePolicy 为 Ignore，否则在它恢复响应之前，匹配其规则的请求都会被拒绝。可能包括新建的 Pod。
  shows_ready_pods: '{service} 是否有就绪的 Pod'
  shows_rules_namespaceselector: 它的规则、namespaceSelector、failurePolicy 与超时
guesses: [why_webhook_failurepolicy]
