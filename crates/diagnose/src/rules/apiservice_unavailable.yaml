brief:
  title: [API is unavailable, API 不可用]
en:
  summary: An aggregated API is unavailable.
  kubectl_top_hpas: '`kubectl top` and HPAs depend on this API'
  api_objects_namespace: this API's objects in the namespace cannot be listed
  title_api_not: API {name} is not responding
  why_api_server_up: The API server is up, but the extension server for this API group is not responding.
  fix_find_backing: Find the backing Service and restore its pods.
  shows_backing_service: the backing Service, and why it is unavailable
  note_kubectl_error: kubectl's error
  why_all_requests: All requests to this API group fail with 503, and namespace deletion hangs because the contents cannot be listed.
  why_service_no: Service {service} has no ready pods.
  why_service_not: 'Service {service} does not exist: the add-on was probably removed and its APIService left behind.'
  why_pods_exist: 'The pods exist, but the API server gets no valid response: either it cannot reach the pod network (firewall, port, hostNetwork), or the extension server is failing.'
  why_api_server_reports: The API server reports {reason}.
  note_unavailable: 'unavailable: {reason}'
  note_api_server: the API server's message
  title_api_unavailable: 'API {name} is unavailable: {reason}'
  fix_delete_apiservice: Delete the APIService if this API is no longer needed. Otherwise reinstall the add-on that serves it.
  fix_restore_pods: Restore the pods behind {service}, or the network path to them. Do not delete an APIService that is still in use.
  shows_ready_pods: whether {service} has ready pods
zh:
  summary: 聚合 API 不可用。
  kubectl_top_hpas: '`kubectl top` 和 HPA 都访问这个 API'
  api_objects_namespace: 无法列出命名空间中属于该 API 的对象
  title_api_not: API {name} 没有应答
  why_api_server_up: API Server 在运行，但提供该 API 组的扩展服务器没有应答。
  fix_find_backing: 查明它背后的 Service，并恢复其 Pod。
  shows_backing_service: 它背后的 Service，以及不可用的原因
  note_kubectl_error: kubectl 的报错
  why_all_requests: 该组的所有请求都会返回 503；命名空间也无法彻底删除，因为无法列出其中的内容。
  why_service_no: Service {service} 没有就绪的 Pod。
  why_service_not: Service {service} 不存在：很可能是组件已卸载，但其 APIService 被遗留下来。
  why_pods_exist: 它的 Pod 存在，但 API Server 得不到正常应答：可能是访问不到 Pod 网络（防火墙、端口、hostNetwork），也可能是扩展服务器出现故障。
  why_api_server_reports: API Server 报告的原因：{reason}。
  note_unavailable: 不可用：{reason}
  note_api_server: API Server 的消息
  title_api_unavailable: API {name} 不可用：{reason}
  fix_delete_apiservice: 如果不再需要该 API，删除这个 APIService；否则重新安装提供它的附加组件。
  fix_restore_pods: 恢复 {service} 后面的 Pod，或打通到它们的网络；不要删除仍在使用的 APIService。
  shows_ready_pods: '{service} 后面有就绪的 Pod 吗？'
guesses: [why_service_not, why_pods_exist]
