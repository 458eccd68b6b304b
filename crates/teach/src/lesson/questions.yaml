# The texts of the homework questions. The keys are described in crates/codegen/src/lesson.rs; questions.rs finds the `{values}`.

- id: node-roles
  chapter: nodes
  level: read
  read_on: control-plane-node
  ask:
    en: According to the ROLES column, how many control-plane nodes and workers are there?
    zh: 按 ROLES 列，有几个控制平面节点、几个工作节点？
  right:
    en: "{deciding} control plane, {working} {workers}"
    zh: "{deciding} 个控制平面节点，{working} 个工作节点"
    english_only: [workers]
  wrong_from_cluster:
    - choice:
        en: "{d} control plane, {w} {workers}"
        zh: "{d} 个控制平面节点，{w} 个工作节点"
        english_only: [workers]
      why:
        en: Check the ROLES column and count again.
        zh: 再数一遍：区别在 ROLES 列。
  because: "{why}"

- id: what-ready-proves
  chapter: reading
  level: conclude
  read_on: node
  ask:
    en: Node {node} is `Ready`. What does that prove?
    zh: 节点 {node} 的状态是 `Ready`，这能证明什么？
  right:
    en: Its kubelet can reach at least one API server
    zh: 它的 kubelet 至少能连上一个 API Server
  wrong:
    - choice:
        en: All of its Pods are ready
        zh: 它上面的 Pod 全部就绪
      why:
        en: Each Pod has its own readiness.
        zh: 每个 Pod 都有自己的 READY。
    - choice:
        en: Its API server is healthy
        zh: 它上面的 API Server 正常
      why:
        en: The kubelet can send its heartbeat to a different API server.
        zh: 心跳可以送到别的 API Server。
    - choice:
        en: Its etcd member is healthy
        zh: 它上面的 etcd 成员正常
      why:
        en: The kubelet never talks to etcd.
        zh: kubelet 不会去问 etcd。
  because:
    en: "`Ready` is the kubelet's report on the node itself. The node's API server Pod is `{status}`, yet the node is `Ready`."
    zh: "`Ready` 是 kubelet 对所在节点的上报。那里的 API Server Pod 是 `{status}`，节点依然是 `Ready`。"

- id: which-cni
  chapter: network
  level: know
  read_on: cni
  ask:
    en: Which plugin provides this cluster's Pod network (CNI)?
    zh: 这个集群用的是哪种 Pod 网络插件（CNI）？
  right: "{cni}"
  wrong_from_cluster:
    - choice: "{other}"
      why:
        en: Nothing in this output points to that plugin.
        zh: 文本中没有一行提到它。
  wrong:
    - choice:
        en: "None: Pod networking is built in"
        zh: 没有：Kubernetes 自带网络
      why:
        en: Kubernetes has no built-in Pod network; it needs a plugin.
        zh: Kubernetes 不自带 Pod 网络，必须安装插件。
  because:
    en: "{cni}: {sign}."
    zh: "{cni}，{sign}。"

- id: k3s-cni
  chapter: network
  level: know
  read_on: cni
  ask:
    en: This k3s cluster has no network plugin Pod in `kube-system`. Which plugin (CNI) does k3s use by default?
    zh: 这个 k3s 集群的 `kube-system` 中没有网络插件的 Pod。k3s 默认使用哪种插件（CNI）？
  right: Flannel
  wrong:
    - choice: Calico
      why:
        en: Calico must be installed separately, and runs a Pod on each node.
        zh: Calico 需要另行安装，并且在每个节点上运行一个 Pod。
    - choice: Traefik
      why:
        en: Traefik is an ingress controller, not a network plugin.
        zh: Traefik 是 Ingress 控制器，不是网络插件。
    - choice:
        en: "None: Pods need no network plugin"
        zh: 没有：Pod 不需要网络插件
      why:
        en: Kubernetes has no built-in Pod network; it needs a plugin.
        zh: Kubernetes 不自带 Pod 网络，必须安装插件。
  because:
    en: k3s runs Flannel inside its own process, so Flannel has no Pod. To rule out another plugin, list the Pods of all namespaces.
    zh: k3s 在自身进程内运行 Flannel，所以 Flannel 没有 Pod。要排除其他插件，请列出所有命名空间的 Pod。

- id: k3s-ha
  chapter: api-server
  level: conclude
  read_on: kube-apiserver
  ask:
    en: k3s runs an API server on each server node. Is this cluster's API server highly available?
    zh: k3s 在每个 server 节点上运行一个 API Server。这个集群的 API Server 是高可用的吗？
  right: "{right}"
  wrong_from_cluster:
    - choice: "{wrong}"
      why:
        en: Count the nodes with the `control-plane` role, then count the ready ones.
        zh: 数一数角色为 `control-plane` 的节点，以及其中就绪的。
  because:
    en: "Ready server nodes: {ready} of {n}. High availability requires several behind one address, and at least three with embedded etcd."
    zh: "{n} 个 server 节点中有 {ready} 个就绪。高可用需要同一个入口背后有多个 server 节点；使用内置 etcd 时至少需要三个。"

- id: not-in-the-list
  chapter: network
  level: conclude
  read_on: namespace-scope
  ask:
    en: The Pod list shows no agent of the network plugin. What does that mean?
    zh: Pod 列表里没有网络插件的代理，这说明什么？
  right:
    en: "Nothing yet: the list covers only one namespace"
    zh: 暂时什么也说明不了：列表只包含一个命名空间
  wrong:
    - choice:
        en: It is not installed
        zh: 它没有安装
      why:
        en: The output shows evidence that it is installed.
        zh: 文本中有它的迹象。
    - choice:
        en: It has crashed on every node
        zh: 它在所有节点上都崩溃了
      why:
        en: A crashed Pod would still be listed.
        zh: 崩溃的 Pod 仍会列出。
    - choice:
        en: It runs in the kernel, not in a Pod
        zh: 它是内核的一部分，不以 Pod 运行
      why:
        en: Its agent runs as a Pod on each node.
        zh: 它的代理在每个节点上以 Pod 运行。
  because:
    en: The agent may be in another namespace. `kubectl get pods -A -o wide` lists them all.
    zh: 代理可能在别的命名空间。`kubectl get pods -A -o wide` 会列出全部。

- id: kube-proxy-count
  chapter: components
  level: read
  read_on: kube-proxy
  topic: per-node
  ask:
    en: Does every node run kube-proxy?
    zh: 每个节点都有 kube-proxy 吗？
  right: "{right}"
  wrong_from_cluster:
    - choice: "{wrong}"
      why:
        en: Count the rows again.
        zh: 再数一遍。
  because:
    en: kube-proxy runs once per node, so compare its Pod count ({pods}) with the node count ({nodes}).
    zh: kube-proxy 每个节点都要有一个：拿它的 Pod 数（{pods}）与节点数（{nodes}）对照。

- id: api-server-ha
  chapter: api-server
  level: conclude
  read_on: kube-apiserver
  ask:
    en: Is the API server highly available?
    zh: API Server 是高可用的吗？
  right: "{right}"
  wrong_from_cluster:
    - choice: "{wrong}"
      why:
        en: Count the API server Pods, then count the ready ones.
        zh: 数一数它的 Pod，以及其中就绪的。
  because:
    en: "Ready API server Pods: {ready} of {n}. High availability requires at least two behind one address."
    zh: 列表中有 {n} 个 API Server Pod，其中 {ready} 个就绪。高可用需要同一个入口背后有不止一个实例。

- id: what-is-broken
  chapter: components
  level: conclude
  read_on: static-pod
  ask:
    en: Which control-plane Pod is failing right now?
    zh: 控制平面中，现在哪个 Pod 不能正常工作？
  right: "{broken}"
  wrong_from_cluster:
    - choice: "{sound}"
      why:
        en: That Pod is ready. RESTARTS ({count}) only counts past restarts.
        zh: 它是就绪的。RESTARTS（{count}）说的是过去。
  because:
    en: "`{broken}` is not ready, with STATUS `{status}`. The others are ready."
    zh: "`{broken}` 未就绪，STATUS 为 `{status}`；其他的都就绪。"

- id: why-kubectl-answers
  chapter: api-server
  level: conclude
  read_on: load-balancer-endpoint
  ask:
    en: Suppose one API server is down. Why does kubectl still work?
    zh: 假设有一个 API Server 故障，为什么 kubectl 还能用？
  right:
    en: Another API server handles the requests
    zh: 还有别的 API Server 在应答
  wrong:
    - choice:
        en: kubectl can read etcd directly
        zh: kubectl 可以直接读取 etcd
      why:
        en: Only API servers talk to etcd.
        zh: 只有 API Server 会读 etcd。
    - choice:
        en: kubectl shows cached data
        zh: kubectl 显示的是缓存的内容
      why:
        en: kubectl fetches objects from the API server every time.
        zh: 它每次都重新请求。
    - choice:
        en: The kubelet takes over from the API server
        zh: kubelet 会代替 API Server 应答
      why:
        en: The kubelet is just another client of the API server.
        zh: kubelet 自己也是客户端。
  because:
    en: "Ready API servers: {ready} of {n}. kubectl talks only to API servers, and only API servers talk to etcd."
    zh: "{n} 个 API Server 中有 {ready} 个就绪。kubectl 只向 API Server 发请求，而只有 API Server 会读 etcd。"

- id: quorum-spare
  chapter: failure
  level: conclude
  read_on: quorum
  topic: quorum
  ask:
    en: How many more etcd members can fail without blocking writes?
    zh: 最多还可以再失去几个 etcd 成员，集群仍能写入？
  right: "{right}"
  wrong_from_cluster:
    - choice: "{wrong}"
      why:
        en: "A majority must stay up: {needed} of {members}."
        zh: "{members} 个成员中必须有过半数存活，即 {needed} 个。"
  because:
    en: "A majority of {members} is {needed}. Members up: {alive}. A member that is down still counts towards the total."
    zh: 共 {members} 个成员，过半数为 {needed} 个，现在存活 {alive} 个。缺席的成员仍然计入总数。

- id: ready-column
  chapter: pods
  level: know
  read_on: pod
  topic: ready
  ask:
    en: "`{pod}` shows READY `{ready}/{total}`. What does that mean?"
    zh: "`{pod}` 的 READY 是 `{ready}/{total}`，这说明什么？"
  right:
    en: "Ready containers: {ready} of {total}"
    zh: 就绪的容器：{ready} 个，共 {total} 个
  wrong:
    - choice:
        en: "Ready replicas: {ready} of {total}"
        zh: 就绪的副本：{ready} 个，共 {total} 个
      why:
        en: Each replica is a separate Pod with its own row.
        zh: 每个副本都是单独的 Pod，各占一行。
    - choice:
        en: "Checks passed so far: {ready} of {total}"
        zh: 已通过的检查：{ready} 次，共 {total} 次
      why:
        en: READY shows the current state, not the history.
        zh: READY 是当前状态，不是历史。
    - choice:
        en: "Nodes running it: {ready} of {total}"
        zh: 运行它的节点：{ready} 个，共 {total} 个
      why:
        en: A Pod runs on exactly one node.
        zh: 一个 Pod 只在一个节点上运行。
  because:
    en: For a Pod, READY counts containers.
    zh: READY 统计的是这一个 Pod 的容器。

- id: deployment-ready
  chapter: pods
  level: know
  read_on: Deployment
  topic: ready
  ask:
    en: The Deployment `{name}` shows READY `{ready}/{wanted}`. What does that mean?
    zh: Deployment `{name}` 的 READY 是 `{ready}/{wanted}`，这说明什么？
  right:
    en: "Ready Pods: {ready} of the {wanted} desired"
    zh: 就绪的 Pod：{ready} 个，期望 {wanted} 个
  wrong:
    - choice:
        en: "Ready containers in its Pod: {ready} of {wanted}"
        zh: 其 Pod 中就绪的容器：{ready} 个，共 {wanted} 个
      why:
        en: That is what READY means for a Pod.
        zh: 那是 Pod 的 READY 的含义。
    - choice:
        en: "Nodes running it: {ready} of {wanted}"
        zh: "{wanted} 个节点中有 {ready} 个在运行它"
      why:
        en: One node can run several of its Pods.
        zh: 一个节点可以运行它的多个 Pod。
  because:
    en: READY counts Pods for a Deployment and containers for a Pod.
    zh: Deployment 数的是 Pod，Pod 数的是容器。

- id: running-not-ready
  chapter: pods
  level: know
  read_on: Ready
  ask:
    en: "`{pod}` is `Running` but shows READY `0/1`. Does a normal Service send it new connections?"
    zh: "`{pod}` 是 `Running`，但 READY 为 `0/1`。普通的 Service 会把新连接发给它吗？"
  right:
    en: No, only ready Pods get traffic
    zh: 不会，只发给就绪的 Pod
  wrong:
    - choice:
        en: Yes, `Running` is enough
        zh: 会，`Running` 就够了
      why:
        en: "`Running` only means that the container has started."
        zh: "`Running` 只说明容器已启动。"
    - choice:
        en: Yes, but only from its own node
        zh: 会，但只限本节点的请求
      why:
        en: Readiness applies to traffic from every node.
        zh: READY 对所有节点一视同仁。
  because:
    en: A Pod gets no Service traffic until it is ready.
    zh: 未就绪的 Pod 会从 Service 中摘除，就绪后才恢复。

- id: most-restarts
  chapter: pods
  level: read
  read_on: pod
  topic: restarts
  ask:
    en: Which of these Pods has restarted the most?
    zh: 这些 Pod 中，哪个的重启次数最多？
  right: "{pod}"
  wrong_from_cluster:
    - choice: "{other}"
      why:
        en: Its restart count is {its}.
        zh: 它是 {its} 次。
  because:
    en: The restart count of `{pod}` is {count}.
    zh: "`{pod}` 是 {count} 次。"

- id: many-restarts
  chapter: pods
  level: conclude
  read_on: pod
  topic: restarts
  ask:
    en: "`{pod}` is ready and shows {count} restarts. What does that tell you?"
    zh: "`{pod}` 就绪，重启次数为 {count}。由此知道什么？"
  right:
    en: Its containers have restarted {count} times and are running now
    zh: 它的容器重启过 {count} 次，现在正在运行
  wrong:
    - choice:
        en: It is failing right now
        zh: 它此刻有故障
      why:
        en: A failing container would not count as ready.
        zh: 有故障的容器不会算作就绪。
    - choice:
        en: It has {count} replicas
        zh: 它运行着 {count} 个副本
      why:
        en: A restart replaces the container; it does not add one.
        zh: 重启是替换容器，不会增加。
    - choice:
        en: It is about to be deleted
        zh: 它很快会被彻底删除
      why:
        en: Only Jobs have a retry limit; other Pods can restart indefinitely.
        zh: 只有 Job 有重试上限，其他 Pod 可以无限次重启。
  because:
    en: RESTARTS is history; READY is the current state.
    zh: RESTARTS 说的是过去，READY 说的是当下。

- id: crash-loop
  chapter: pods
  level: know
  read_on: crashloopbackoff
  topic: status
  ask:
    en: "`{pod}` is in `CrashLoopBackOff`. What is happening right now?"
    zh: "`{pod}` 处于 `CrashLoopBackOff`，此刻在发生什么？"
  right:
    en: The kubelet is waiting before it restarts the container
    zh: kubelet 在等待，稍后再次启动容器
  wrong:
    - choice:
        en: Its image is being pulled
        zh: 正在拉取镜像
      why:
        en: The container has already run, so its image was pulled.
        zh: 容器已经运行过，镜像早就有了。
    - choice:
        en: The scheduler is looking for a better node
        zh: 调度器在找更合适的节点
      why:
        en: A Pod never changes nodes.
        zh: Pod 不会换节点。
    - choice:
        en: The container is running but failing its probe
        zh: 容器在运行，但探针失败
      why:
        en: STATUS would then be `Running`.
        zh: 那样 STATUS 会是 `Running`。
  because:
    en: The container keeps exiting, and the kubelet waits longer before each restart, by default up to five minutes.
    zh: 容器反复退出，kubelet 每次重启前的等待越来越长，默认最长五分钟。

- id: status-meaning
  chapter: pods
  level: know
  read_on: "{status}"
  topic: status
  ask:
    en: "`{pod}` has STATUS `{status}`. What does that mean?"
    zh: "`{pod}` 的 STATUS 是 `{status}`，这说明什么？"
  right: "{means}"
  wrong_from_cluster:
    - choice: "{other}"
      why:
        en: That describes `{word}`.
        zh: 那是 `{word}`。
  because:
    en: "`kubectl describe pod` shows how the Pod got there. For a crash, check the logs too."
    zh: 来龙去脉要看 `kubectl describe pod`；如果是崩溃，日志里写得更清楚。

- id: exit-code
  chapter: pods
  level: know
  read_on: "{code}"
  topic: exit
  ask:
    en: A container in `{pod}` exited with code {code}. What does that mean?
    zh: "`{pod}` 的一个容器以退出码 {code} 结束，这说明什么？"
  right: "{means}"
  wrong_from_cluster:
    - choice: "{other}"
      why:
        en: That describes exit code {its}.
        zh: 那是退出码 {its}。
  because:
    en: The exit code shows how the container stopped. The end of its log often shows why.
    zh: 退出码说明容器如何结束，日志末尾往往能看出原因。

- id: out-of-memory
  chapter: pods
  level: know
  read_on: OOMKilled
  topic: exit
  ask:
    en: A container in `{pod}` was `OOMKilled`. What happened?
    zh: "`{pod}` 的一个容器以 `OOMKilled` 结束，发生了什么？"
  right:
    en: It ran out of memory and the kernel killed it
    zh: 内存不足，内核终止了它
  wrong:
    - choice:
        en: It used too much CPU
        zh: 它占用了太多 CPU
      why:
        en: A container at its CPU limit is throttled, not killed.
        zh: CPU 超限只会变慢，不会被终止。
    - choice:
        en: The kubelet evicted the Pod
        zh: kubelet 驱逐了该 Pod
      why:
        en: STATUS would then be `Evicted`.
        zh: 那样 STATUS 会是 `Evicted`。
    - choice:
        en: Its disk was full
        zh: 磁盘满了
      why:
        en: OOM stands for "out of memory".
        zh: OOM 是 out of memory，即内存耗尽。
  because:
    en: OOM stands for "out of memory". Usually the container hit its memory limit.
    zh: OOM 即内存耗尽：通常是容器达到了内存限制。

- id: previous-log
  chapter: pods
  level: know
  read_on: pod
  topic: command
  ask:
    en: "`{pod}` has restarted. Which command shows its logs from before the restart?"
    zh: "`{pod}` 重启过。哪条命令能看到重启之前的输出？"
  right: "`kubectl logs{at} {pod} --previous`"
  wrong:
    - choice: "`kubectl logs{at} {pod}`"
      why:
        en: That shows only the logs since the restart.
        zh: 那是重启之后的日志。
    - choice: "`kubectl describe pod{at} {pod}`"
      why:
        en: That shows how the container exited, but not its logs.
        zh: 它显示容器如何结束，不显示输出。
    - choice: "`kubectl get events{at}`"
      why:
        en: Events come from Kubernetes, not from the application.
        zh: 事件来自 Kubernetes，而不是程序。
  because:
    en: Each run of a container has its own log; `--previous` shows the run before this one.
    zh: 每次启动各有日志，`--previous` 显示上一次的。

- id: why-not-started
  chapter: pods
  level: know
  read_on: "{status}"
  topic: command
  ask:
    en: "`{pod}` is `{status}`. Which command gives the exact reason?"
    zh: "`{pod}` 处于 `{status}`。哪条命令会给出确切原因？"
  right: "`kubectl describe pod{at} {pod}`"
  wrong:
    - choice: "`kubectl logs{at} {pod}`"
      why:
        en: The container has not started, so it has no logs.
        zh: 容器还没有运行过，没有日志。
    - choice: "`kubectl get pod{at} {pod}`"
      why:
        en: That only shows the same STATUS again.
        zh: 它只会再显示一遍同样的 STATUS。
    - choice: "`kubectl top pod{at} {pod}`"
      why:
        en: That shows the resource usage of running containers.
        zh: 它只统计运行中的容器。
  because:
    en: The events at the end of the output give the reason.
    zh: 描述末尾的事件会写明原因。

- id: completed
  chapter: pods
  level: know
  read_on: Completed
  ask:
    en: "`{pod}` is `Completed` and shows READY `0/1`. Is that a problem?"
    zh: "`{pod}` 是 `Completed`，READY 为 `0/1`。这是故障吗？"
  right:
    en: No, it finished its work
    zh: 不是，它已完成任务
  wrong:
    - choice:
        en: Yes, READY must be `1/1`
        zh: 是，READY 必须是 `1/1`
      why:
        en: A container that has exited is never ready.
        zh: 结束之后自然不会就绪。
    - choice:
        en: Yes, it needs to be restarted
        zh: 是，需要重新启动它
      why:
        en: A Job does not restart a Pod that has succeeded.
        zh: Job 不会重启已成功的 Pod。
  because:
    en: All of its containers exited with code 0, which means success.
    zh: 所有容器都以退出码 0 结束，即成功。

- id: youngest-pod
  chapter: pods
  level: read
  read_on: pod
  ask:
    en: Which of these Pods is the newest?
    zh: 这些 Pod 中，哪个最新？
  right: "{pod}"
  wrong_from_cluster:
    - choice: "{other}"
      why:
        en: Its AGE is {its}.
        zh: 它的 AGE 是 {its}。
  because:
    en: Its AGE is {age}. When troubleshooting, start with what changed most recently.
    zh: 它的 AGE 是 {age}。查问题时，先看最近变过的。

- id: show-nodes
  chapter: pods
  level: know
  read_on: pod
  topic: command
  ask:
    en: This list does not show which node each Pod runs on. Which command does?
    zh: 这份列表没有显示每个 Pod 在哪个节点上。哪条命令会显示？
  right: "`kubectl get pods -A -o wide`"
  wrong:
    - choice: "`kubectl get nodes -o wide`"
      why:
        en: That lists the nodes, but not their Pods.
        zh: 它列出节点，但不列出上面的 Pod。
    - choice: "`kubectl get pods -A --show-labels`"
      why:
        en: That only adds the labels.
        zh: 那会加上标签。
    - choice: "`kubectl top nodes`"
      why:
        en: That shows CPU and memory usage.
        zh: 它统计 CPU 和内存。
  because:
    en: "`-o wide` adds the `IP` and `NODE` columns."
    zh: "`-o wide` 会加上 `IP` 和 `NODE` 等列。"

- id: pod-node
  chapter: pods
  level: read
  read_on: node
  ask:
    en: Which node does `{pod}` run on?
    zh: "`{pod}` 运行在哪个节点上？"
  right: "{node}"
  wrong_from_cluster:
    - choice: "{other}"
      why:
        en: Check the `NODE` column in the Pod's row.
        zh: 查看该 Pod 那一行的 `NODE` 列。
  because:
    en: Both `-o wide` and `kubectl describe pod` show a Pod's node.
    zh: "`-o wide` 和 `kubectl describe pod` 都会显示。"

- id: replaced
  chapter: components
  level: know
  read_on: kube-controller-manager
  ask:
    en: You delete `{pod}`. Which component creates its replacement?
    zh: 如果删除 `{pod}`，由哪个组件创建新的 Pod？
  right: kube-controller-manager
  wrong:
    - choice: kube-scheduler
      why:
        en: The scheduler only picks a node for the new Pod.
        zh: 它只为新 Pod 选节点。
    - choice: kubelet
      why:
        en: The kubelet only runs the Pods assigned to its node.
        zh: 它只启动分配给它的。
    - choice: kube-proxy
      why:
        en: kube-proxy only routes Service traffic to Pods.
        zh: 它只负责把流量引到 Pod。
  because:
    en: The controller manager runs the ReplicaSet controller, which replaces missing Pods.
    zh: 它运行的 ReplicaSet 控制器会补足缺少的 Pod。

- id: first-evicted
  chapter: failure
  level: conclude
  read_on: Evicted
  ask:
    en: "{node} is low on memory. Which of these Pods does the kubelet evict first?"
    zh: "{node} 内存不足。kubelet 会先驱逐其中哪个 Pod？"
  right: "{pod}"
  wrong_from_cluster:
    - choice: "{other}"
      why:
        en: That Pod is `Guaranteed`, so it cannot use more memory than it requested.
        zh: 它的 QoS 类是 `Guaranteed`：内存用量不会超过请求量。
  because:
    en: Pods that exceed their requests are evicted first. A `BestEffort` Pod has no requests, so it always exceeds them.
    zh: 用量超过请求量的 Pod 先被驱逐。`BestEffort` Pod 没有请求任何资源，用多少都算超出。

- id: node-not-ready
  chapter: nodes
  level: read
  read_on: node
  ask:
    en: Which node is not `Ready`?
    zh: 哪个节点不是 `Ready`？
  right: "{node}"
  wrong_from_cluster:
    - choice: "{other}"
      why:
        en: That node is `Ready`.
        zh: 它是 `Ready`。
  because:
    en: The STATUS column shows whether a node is ready.
    zh: STATUS 列显示节点是否就绪。

- id: node-version
  chapter: nodes
  level: read
  read_on: kubelet
  ask:
    en: Which node runs a different kubelet version from the rest?
    zh: 哪个节点的 kubelet 版本与其他所有节点不同？
  right: "{node}"
  wrong_from_cluster:
    - choice: "{other}"
      why:
        en: That node has the same VERSION as the others.
        zh: 它的 VERSION 与其他节点相同。
  because:
    en: Its VERSION is `{version}`. It is easy to miss a node during an upgrade.
    zh: 它的 VERSION 是 `{version}`。升级时很容易漏掉这样的节点。

- id: node-runtime
  chapter: nodes
  level: read
  read_on: container-runtime
  ask:
    en: Which container runtime does the kubelet on {node} use?
    zh: "{node} 上的 kubelet 使用哪种容器运行时？"
  right: "{runtime}"
  wrong_from_cluster:
    - choice: "{other}"
      why:
        en: That is a container runtime too, but this node does not use it.
        zh: 它也是容器运行时，但该节点用的不是它。
  wrong:
    - choice: etcd
      why:
        en: etcd stores the cluster state; it does not run containers.
        zh: 它保存集群状态，不运行容器。
  because:
    en: The CONTAINER-RUNTIME column shows the runtime and its version.
    zh: CONTAINER-RUNTIME 列写着它的名称和版本。

- id: node-cordoned
  chapter: nodes
  level: know
  read_on: SchedulingDisabled
  ask:
    en: "{node} is `Ready,SchedulingDisabled`. What happens to the Pods already running on it?"
    zh: "{node} 是 `Ready,SchedulingDisabled`。这对上面正在运行的 Pod 有什么影响？"
  right:
    en: Nothing, they keep running
    zh: 没有影响，继续运行
  wrong:
    - choice:
        en: They move to other nodes
        zh: 它们会迁移到其他节点
      why:
        en: Evicting them requires `kubectl drain`.
        zh: 驱逐它们需要 `kubectl drain`。
    - choice:
        en: They are restarted
        zh: 它们会重启
      why:
        en: Only new Pods are affected.
        zh: 只影响新的 Pod。
    - choice:
        en: They are deleted after five minutes
        zh: 五分钟后被删除
      why:
        en: That happens when a node is unreachable.
        zh: 节点失联时才会那样。
  because:
    en: Cordoning a node only stops the scheduler from placing new Pods on it.
    zh: 它只是不让调度器再安排新的 Pod。

- id: node-taint
  chapter: nodes
  level: know
  read_on: taint
  ask:
    en: What keeps ordinary Pods off {node}?
    zh: 是什么让普通 Pod 不会调度到 {node}？
  right:
    en: The taint `{taint}`
    zh: 污点 `{taint}`
  wrong:
    - choice:
        en: Its role in the ROLES column
        zh: ROLES 列中的角色
      why:
        en: A role is only a label and does not block scheduling.
        zh: 角色只是标签，不会阻止调度。
    - choice:
        en: The API server running on it
        zh: 运行在那里的 API Server
      why:
        en: The API server can share a node with other Pods.
        zh: 它可以与其他 Pod 共用节点。
    - choice:
        en: It has no kubelet
        zh: 它没有 kubelet
      why:
        en: Every node runs a kubelet.
        zh: 每个节点都有。
  because:
    en: Only Pods that tolerate the taint can be scheduled there.
    zh: 只有容忍该污点的 Pod 才会调度上去。

- id: node-room
  chapter: nodes
  level: conclude
  read_on: node
  ask:
    en: Which node has the most unrequested CPU left for new Pods?
    zh: 哪个节点剩余可供新 Pod 请求的 CPU 最多？
  right: "{node}"
  wrong_from_cluster:
    - choice: "{other}"
      why:
        en: That node has {its} left.
        zh: 它还剩 {its}。
  because:
    en: Allocatable CPU minus requests leaves {free}. The scheduler ignores actual usage.
    zh: 可分配量减去请求量：还剩 {free}。实际用量不算在内。

- id: store
  chapter: components
  level: know
  read_on: etcd
  topic: store
  ask:
    en: Which component stores all of the cluster's objects, such as Pods, Secrets and configuration?
    zh: 集群的所有对象（Pod、Secret、配置）保存在哪个组件中？
  right: etcd
  wrong:
    - choice: kube-apiserver
      why:
        en: The API server validates objects but does not store them itself.
        zh: 它负责校验和转交，自己不保存。
    - choice: kube-controller-manager
      why:
        en: The controller manager reconciles actual state with desired state.
        zh: 它负责比较和修正。
    - choice: kube-scheduler
      why:
        en: The scheduler only assigns Pods to nodes.
        zh: 它只选节点。
  because:
    en: If you lose etcd and have no backup, you lose the cluster state.
    zh: 如果 etcd 丢失又没有备份，集群的状态也就丢失了。

- id: scheduler
  chapter: components
  level: know
  read_on: kube-scheduler
  ask:
    en: A Deployment's new Pod has no node yet. Which component picks one?
    zh: Deployment 的一个新 Pod 还没有节点，由哪个组件来选？
  right: kube-scheduler
  wrong:
    - choice: kubelet
      why:
        en: The kubelet starts the Pod after it has been scheduled.
        zh: 选定节点之后，由它启动 Pod。
    - choice: kube-controller-manager
      why:
        en: The controller manager creates the Pod but does not assign a node.
        zh: 它创建了 Pod，但不指定节点。
    - choice: etcd
      why:
        en: etcd only stores the result.
        zh: 它只记录结果。
  because:
    en: The scheduler checks free resources, taints and affinity rules, then binds the Pod to a node.
    zh: 调度器检查剩余资源、污点和亲和性规则，然后把 Pod 绑定到节点。

- id: proxy
  chapter: components
  level: know
  read_on: kube-proxy
  ask:
    en: Which component maintains the rules on each node that forward Service traffic to Pods?
    zh: 每个节点上，由谁维护从 Service 地址到 Pod 的转发规则？
  right: kube-proxy
  wrong:
    - choice: kube-apiserver
      why:
        en: The API server serves the Service object but does not route its traffic.
        zh: 它知道 Service，但不转发流量。
    - choice: coredns
      why:
        en: CoreDNS only resolves the Service's name to its address.
        zh: 它把名字解析成 Service 的地址。
    - choice: kube-scheduler
      why:
        en: The scheduler only assigns Pods to nodes.
        zh: 它只选节点。
  because:
    en: kube-proxy programs rules into each node's kernel. Traffic does not pass through kube-proxy itself.
    zh: 规则在每个节点的内核中，流量并不经过它。

- id: dns
  chapter: components
  level: know
  read_on: coredns
  ask:
    en: A Pod looks up a Service by name. Which component answers?
    zh: Pod 查询某个 Service 的名字，由哪个组件回答？
  right: coredns
  wrong:
    - choice: kube-proxy
      why:
        en: kube-proxy works with IP addresses, not names.
        zh: kube-proxy 只处理 IP 地址，不处理域名。
    - choice: kube-apiserver
      why:
        en: The API server knows about the Service but does not serve DNS.
        zh: 它知道 Service，但不提供 DNS。
    - choice: etcd
      why:
        en: Only API servers talk to etcd.
        zh: 只有 API Server 会访问它。
  because:
    en: CoreDNS watches Services through the API server and answers DNS queries from Pods.
    zh: 它从 API Server 得知有哪些 Service，并回答 Pod 的 DNS 查询。

- id: delete-static
  chapter: components
  level: conclude
  read_on: static-pod
  ask:
    en: You delete `{pod}` with kubectl. What happens?
    zh: 用 kubectl 删除 `{pod}`，会怎样？
  right:
    en: Its container keeps running, and the Pod reappears
    zh: 容器继续运行，Pod 又会出现在列表中
  wrong:
    - choice:
        en: A controller recreates it on another node
        zh: 控制器在另一个节点上启动一个
      why:
        en: This Pod is tied to its node; no controller created it.
        zh: 它属于自己的节点，不是控制器创建的。
    - choice:
        en: It is gone until someone recreates it
        zh: 它会消失，直到有人重新创建
      why:
        en: Its manifest file is still on the node.
        zh: 节点上的文件还在。
    - choice:
        en: The kubelet on its node stops
        zh: 所在节点的 kubelet 会停止
      why:
        en: The kubelet runs this Pod, not the other way round.
        zh: 恰恰是 kubelet 在运行它。
  because:
    en: This is a static Pod, which the kubelet runs from a manifest file. kubectl sees only its mirror Pod.
    zh: 它是静态 Pod：kubelet 按文件运行它，kubectl 看到的只是镜像 Pod。

- id: kubelet
  chapter: components
  level: know
  read_on: kubelet
  ask:
    en: Every node runs a kubelet. Why does the list show no kubelet Pod?
    zh: 每个节点都有 kubelet，为什么列表里没有它的 Pod？
  right:
    en: It starts the Pods, so it does not run in one
    zh: Pod 由它启动，它自己不以 Pod 运行
  wrong:
    - choice:
        en: It is in another namespace
        zh: 它在另一个命名空间
      why:
        en: There is no kubelet Pod in any namespace.
        zh: 任何命名空间都没有它的 Pod。
    - choice:
        en: It has crashed on every node
        zh: 它在所有节点上都崩溃了
      why:
        en: If it had, no node would be `Ready`.
        zh: 那样不会有节点是 `Ready`。
    - choice:
        en: It runs only on the control plane
        zh: 它只在控制平面上运行
      why:
        en: Every node needs a kubelet.
        zh: 每个节点都需要它。
  because:
    en: The kubelet runs directly on the host, usually as a systemd service.
    zh: kubelet 直接运行在主机上，通常是一个 systemd 服务。

- id: leader
  chapter: components
  level: know
  read_on: kube-scheduler
  topic: leader
  ask:
    en: "{n} kube-scheduler Pods are ready. How many are scheduling Pods at any one time?"
    zh: 有 {n} 个 kube-scheduler Pod 就绪，同一时刻有几个在分配 Pod？
  right:
    en: One
    zh: 一个
  wrong:
    - choice:
        en: All of them
        zh: 全部
      why:
        en: Two active schedulers could allocate the same resources twice.
        zh: 那样可能把同一份资源分配两次。
    - choice:
        en: A majority
        zh: 过半数
      why:
        en: That is how etcd works, not the scheduler.
        zh: 那是 etcd 的规则。
    - choice:
        en: None, unless something fails
        zh: 没有故障时一个也不
      why:
        en: New Pods always need scheduling.
        zh: 随时都有新 Pod 需要节点。
  because:
    en: The schedulers elect a leader. If it fails, a standby takes over.
    zh: 它们选出一个领导者，它出故障时由其他的接替。

- id: picture
  chapter: components
  level: know
  read_on: "{id}"
  ask:
    en: Which component does this describe? {picture}
    zh: 这句话说的是哪个组件？{picture}
  right: "{id}"
  wrong_from_cluster:
    - choice: "{other}"
      why:
        en: "{its}"
        zh: "{its}"
  because:
    en: Knowing what each component does tells you where to start troubleshooting.
    zh: 知道每个组件的职责，就知道该查哪里。

- id: address
  chapter: api-server
  level: read
  read_on: load-balancer-endpoint
  ask:
    en: According to `cluster-info`, which address does kubectl use for the API server?
    zh: 根据 `cluster-info`，kubectl 通过哪个地址访问 API Server？
  right: "{address}"
  wrong_from_cluster:
    - choice: "{other}"
      why:
        en: That is the {whose} port.
        zh: 那是 {whose} 的端口。
  because:
    en: The "is running at" line shows the address from your kubeconfig.
    zh: “is running at” 那一行就是 kubeconfig 中的地址。

- id: flag-meaning
  chapter: api-server
  level: know
  read_on: "{flag}"
  topic: flag
  ask:
    en: The API server runs with `{flag}{shown}`. What does this flag do?
    zh: API Server 带有参数 `{flag}{shown}`。这个参数有什么用？
  right: "{means}"
  wrong_from_cluster:
    - choice: "{its}"
      why:
        en: That describes `{other}`.
        zh: 那是 `{other}`。
  because:
    en: You can look up this flag in the reference.
    zh: 可以在参考资料中查到这个参数。

- id: flag-name
  chapter: api-server
  level: know
  read_on: "{flag}"
  topic: flag
  ask:
    en: Which API server flag does this describe? {means}
    zh: 这是 API Server 的哪个参数？{means}
  right: "`{flag}`"
  wrong_from_cluster:
    - choice: "`{other}`"
      why:
        en: "That flag does something else: {its}"
        zh: 它的作用：{its}
  because:
    en: All of these flags appear in the API server Pod's command line.
    zh: 它们都写在 Pod 的启动命令里。

- id: audit-log
  chapter: api-server
  level: conclude
  read_on: --audit-policy-file
  ask:
    en: "`--audit-log-path` is set, but `--audit-policy-file` is not. What does this API server write to the audit log?"
    zh: 设置了 `--audit-log-path`，但没有 `--audit-policy-file`。这个 API Server 会往审计日志里写什么？
  right:
    en: Nothing
    zh: 什么也不写
  wrong:
    - choice:
        en: Every request
        zh: 所有请求
      why:
        en: The audit policy defines what is logged, and there is none.
        zh: 要写什么由审计策略决定，而这里没有策略。
    - choice:
        en: Only changes
        zh: 只写变更
      why:
        en: The audit policy defines what is logged, and there is none.
        zh: 要写什么由审计策略决定，而这里没有策略。
    - choice:
        en: Only errors
        zh: 只写错误
      why:
        en: Errors go to the API server's regular log.
        zh: 错误写在普通日志里。
  because:
    en: Without an audit policy, no audit events are recorded.
    zh: 没有策略，就不记录任何事件。

- id: secrets
  chapter: api-server
  level: conclude
  read_on: --encryption-provider-config
  ask:
    en: Does this API server encrypt Secrets before storing them in etcd?
    zh: 这个 API Server 把 Secret 存入 etcd 之前会加密吗？
  right:
    en: "No"
    zh: 不会
  wrong:
    - choice:
        en: Yes, with base64
        zh: 会，用 base64
      why:
        en: Base64 is an encoding, not encryption; anyone can decode it.
        zh: Base64 只是编码，谁都能还原。
    - choice:
        en: Yes, with TLS
        zh: 会，用 TLS
      why:
        en: TLS protects data in transit, not at rest.
        zh: TLS 保护传输过程，不保护存放的数据。
    - choice:
        en: Yes, always
        zh: 会，一直如此
      why:
        en: Encryption at rest requires `--encryption-provider-config`.
        zh: 只有设置了 `--encryption-provider-config` 才会。
  because:
    en: Its command line does not include `--encryption-provider-config`.
    zh: 它的命令中没有 `--encryption-provider-config`。

- id: own-etcd
  chapter: api-server
  level: conclude
  read_on: --etcd-servers
  ask:
    en: "`{pod}` runs with `--etcd-servers={url}`. Which etcd member does it use?"
    zh: "`{pod}` 带有 `--etcd-servers={url}`。它使用哪个 etcd 成员？"
  right:
    en: The one on its own node
    zh: 本节点上的那个
  wrong:
    - choice:
        en: The leader, wherever it runs
        zh: 领导者，无论在哪
      why:
        en: The local member forwards writes to the leader.
        zh: 成员会自己把写入转给领导者。
    - choice:
        en: Each member in turn
        zh: 轮流使用每一个
      why:
        en: The flag lists only one address.
        zh: 只给了一个地址。
    - choice:
        en: Whichever responds first
        zh: 最先响应的那个
      why:
        en: The flag lists only one address.
        zh: 只给了一个地址。
  because:
    en: The API server uses the host network, so `127.0.0.1` is its own node. If that member fails, this API server fails too.
    zh: API Server 使用主机网络，所以 `127.0.0.1` 就是所在节点。这个成员一坏，这个 API Server 也就不能用了。

- id: events
  chapter: api-server
  level: know
  read_on: Event
  ask:
    en: How long does this API server keep events?
    zh: 这个 API Server 把事件保留多久？
  right:
    en: One hour
    zh: 一小时
  wrong:
    - choice:
        en: One day
        zh: 一天
      why:
        en: Events expire much sooner than that.
        zh: 事件过期要比这快得多。
    - choice:
        en: Until the Pod is deleted
        zh: 直到 Pod 被删除
      why:
        en: Events are separate objects with their own expiry.
        zh: 事件是独立的对象，有自己的期限。
    - choice:
        en: Forever
        zh: 永久
      why:
        en: They would fill up etcd.
        zh: 那样会把 etcd 占满。
  because:
    en: "`--event-ttl` is not set, so the default of one hour applies. Save events before they expire."
    zh: 没有设置 `--event-ttl`，所以用默认的一小时。事件要趁早保存。

- id: service-pods
  chapter: network
  level: conclude
  read_on: Service
  ask:
    en: Which of these Pods serves requests for the Service `{service}`?
    zh: 访问 Service `{service}` 的请求，由哪个 Pod 应答？
  right: "{pod}"
  wrong_from_cluster:
    - choice: "{other}"
      why:
        en: That Pod is not one of this Service's endpoints.
        zh: 它不在该 Service 的端点中。
  because:
    en: A Service's endpoints are the addresses of the Pods behind it.
    zh: Service 的端点就是它的 Pod 的地址。

- id: no-endpoints
  chapter: network
  level: conclude
  read_on: Endpoints
  ask:
    en: The Service `{service}` has no endpoints. What handles its requests?
    zh: Service `{service}` 没有端点，谁来应答它的请求？
  right:
    en: "Nothing: they fail"
    zh: 没有谁：请求会失败
  wrong:
    - choice: kube-proxy
      why:
        en: kube-proxy can only route traffic to endpoints.
        zh: 它只能转发到端点。
    - choice:
        en: A Pod behind another Service
        zh: 另一个 Service 的 Pod
      why:
        en: A Service uses only its own endpoints.
        zh: 每个 Service 只用自己的端点。
    - choice:
        en: The API server
        zh: API Server
      why:
        en: The API server does not handle application traffic.
        zh: 它不转发应用的流量。
  because:
    en: Without endpoints, a Service has no Pods to send traffic to.
    zh: 没有端点，Service 就没有可以转发的 Pod。

- id: node-port
  chapter: network
  level: know
  read_on: Service
  ask:
    en: The Service `{service}` lists its port as `{pair}`. Which number is the node port?
    zh: Service `{service}` 的端口写作 `{pair}`。哪个数字是节点端口（NodePort）？
  right: "{port}"
  wrong:
    - choice: "{own}"
      why:
        en: That is the Service's own port.
        zh: 那是 Service 自己的端口。
    - choice:
        en: "Both: it is a range"
        zh: 两个都是：这是端口范围
      why:
        en: The colon separates two different ports.
        zh: 冒号隔开的是两个端口。
  because:
    en: The Service port, {own}, comes before the colon, and the node port after it.
    zh: 冒号前是 Service 自己的端口 {own}，冒号后是节点的端口。

- id: headless
  chapter: network
  level: know
  read_on: Service
  ask:
    en: The Service `{service}` has CLUSTER-IP `None`. What does its name resolve to?
    zh: Service `{service}` 的 CLUSTER-IP 是 `None`。它的名字会解析成什么？
  right:
    en: The IP addresses of its Pods
    zh: 它的 Pod 的地址
  wrong:
    - choice:
        en: "Nothing: it is broken"
        zh: 解析不了：它有故障
      why:
        en: "`None` is a setting, not a fault."
        zh: "`None` 是有意的设置，不是故障。"
    - choice:
        en: One virtual IP for all of its Pods
        zh: 代表它们的同一个地址
      why:
        en: "`None` means that the Service has no virtual IP."
        zh: "`None` 表示没有这样的地址。"
    - choice:
        en: The API server's address
        zh: API Server 的地址
      why:
        en: The API server does not handle application traffic.
        zh: 它不转发应用的流量。
  because:
    en: "This is a headless Service: clients connect directly to individual Pods."
    zh: 这叫无头服务（Headless Service）：可以单独访问每个 Pod。

- id: stable-address
  chapter: network
  level: know
  read_on: Service
  ask:
    en: Which of these addresses stays the same when Pods are replaced?
    zh: Pod 被替换之后，哪个地址保持不变？
  right: "{address}"
  wrong_from_cluster:
    - choice: "{other}"
      why:
        en: That is the IP of `{pod}`; a replacement Pod usually gets a new one.
        zh: 那是 `{pod}` 的 IP，新的 Pod 通常会得到新的 IP。
  because:
    en: This is the cluster IP of the Service `{service}`.
    zh: 它是 Service `{service}` 的地址。

- id: host-network
  chapter: network
  level: know
  read_on: pod
  ask:
    en: "`{pod}` has the same IP as its node, {node}. Why?"
    zh: "`{pod}` 的 IP 与所在节点 {node} 相同，为什么？"
  right:
    en: It uses the host network
    zh: 它使用节点的网络
  wrong:
    - choice:
        en: Two machines have conflicting addresses
        zh: 两台机器地址冲突
      why:
        en: The Pod runs on that node, so there is only one machine.
        zh: 这是同一台机器。
    - choice:
        en: The Pod network has run out of addresses
        zh: Pod 网络的地址用完了
      why:
        en: In that case the Pod would not start.
        zh: 那样 Pod 根本无法启动。
    - choice:
        en: It is the only Pod on the node
        zh: 那里只有这一个 Pod
      why:
        en: By default, every Pod gets its own IP.
        zh: 除非另有设置，每个 Pod 都有自己的地址。
  because:
    en: "With `hostNetwork: true`, a Pod shares its node's IP."
    zh: "设置 `hostNetwork: true` 后，Pod 没有自己的地址。"

- id: power-cut
  chapter: failure
  level: conclude
  read_on: node
  topic: power
  ask:
    en: "{node} loses power and stays down. With default settings, when is `{pod}` replaced?"
    zh: "{node} 断电且不再恢复。按默认设置，多久之后会为 `{pod}` 创建新的 Pod？"
  right:
    en: After about six minutes
    zh: 大约六分钟后
  wrong:
    - choice:
        en: Within seconds
        zh: 几秒之内
      why:
        en: A few missed heartbeats do not count as a failure.
        zh: 短时间没有消息，还不算故障。
    - choice:
        en: After about one minute
        zh: 大约一分钟后
      why:
        en: At that point the node has only been marked unreachable.
        zh: 那时节点只是被标记为失联。
    - choice:
        en: Never
        zh: 永远不会
      why:
        en: The Deployment replaces the Pod once it is evicted.
        zh: Pod 被驱逐后，Deployment 会补上新的。
  because:
    en: The node is marked unreachable in under a minute, and Pods tolerate that for another five minutes.
    zh: 不到一分钟后节点被视为失联，之后还有五分钟的宽限。

- id: waits-for-a-person
  chapter: failure
  level: conclude
  read_on: StatefulSet
  ask:
    en: "{node} loses power and stays down. Which of its Pods is not replaced until someone intervenes?"
    zh: "{node} 断电且不再恢复。它的哪个 Pod 要等人工处理之后才会重新创建？"
  right: "{pod}"
  wrong_from_cluster:
    - choice: "{other}"
      why:
        en: Its Deployment replaces it after a few minutes.
        zh: 几分钟后 Deployment 会创建新的。
  because:
    en: A StatefulSet never runs two Pods with the same name, and Kubernetes cannot confirm that the old one has stopped.
    zh: StatefulSet 绝不冒险让两个同名 Pod 并存，而旧的是否还在运行无从得知。

- id: stays
  chapter: failure
  level: conclude
  read_on: DaemonSet
  ask:
    en: "{node} has been unreachable for ten minutes. Which of its Pods is not marked for deletion?"
    zh: "{node} 失联已十分钟。它的哪个 Pod 没有被标记为删除？"
  right: "{pod}"
  wrong_from_cluster:
    - choice: "{other}"
      why:
        en: That Pod is evicted after five minutes and replaced.
        zh: 五分钟后它会被标记，并创建新的 Pod。
  because:
    en: DaemonSet Pods are tied to their node and tolerate it being unreachable indefinitely.
    zh: DaemonSet 的 Pod 与节点绑定，会无限期容忍节点失联。

- id: cut-off
  chapter: failure
  level: conclude
  read_on: kubelet
  ask:
    en: "{node} stays up but loses its network connection. What happens to the containers of `{pod}`?"
    zh: "{node} 只是断网。上面 `{pod}` 的容器会怎样？"
  right:
    en: They keep running
    zh: 继续运行
  wrong:
    - choice:
        en: They stop after five minutes
        zh: 五分钟后停止
      why:
        en: The Pod is marked for deletion, but the kubelet cannot see that.
        zh: 那时 Pod 会被标记删除，但它的 kubelet 得不到消息。
    - choice:
        en: They stop immediately
        zh: 立即停止
      why:
        en: Nothing on the node stops them.
        zh: 节点上没有谁会停掉它们。
    - choice:
        en: They move to another node
        zh: 迁移到其他节点
      why:
        en: Containers never move; they are replaced by new ones.
        zh: 容器不会迁移，只会新建。
  because:
    en: The kubelet keeps Pods running when it cannot reach the API server.
    zh: kubelet 不会因为连不上 API 就停掉 Pod。

- id: old-news
  chapter: failure
  level: conclude
  read_on: Unknown
  ask:
    en: "`{pod}` shows `Running`, but {node} has stopped reporting. What does `Running` mean here?"
    zh: "`{pod}` 显示 `Running`，但 {node} 已经失联。这个 `Running` 说明什么？"
  right:
    en: It is the last status the kubelet reported
    zh: kubelet 最后一次上报的状态
  wrong:
    - choice:
        en: The Pod is running right now
        zh: 它此刻正在运行
      why:
        en: The control plane has no way of knowing that.
        zh: 从这里无从得知。
    - choice:
        en: The Pod has moved to another node
        zh: 它已迁移到其他节点
      why:
        en: The output still shows it on {node}.
        zh: 文本中它仍在 {node} 上。
    - choice:
        en: The node has recovered
        zh: 节点已经恢复
      why:
        en: The node would then be `Ready`.
        zh: 那样节点会是 `Ready`。
  because:
    en: With no updates from the kubelet, the last reported status stays in place.
    zh: 节点没有消息，旧的记录就一直留着。

- id: all-lost
  chapter: failure
  level: conclude
  read_on: node
  ask:
    en: All {n} nodes are `NotReady`. Why are no Pods evicted?
    zh: 全部 {n} 个节点都是 `NotReady`，Kubernetes 为什么不驱逐任何 Pod？
  right:
    en: Kubernetes assumes a network problem rather than every node failing
    zh: 它认为是网络断了，而不是节点全坏了
  wrong:
    - choice:
        en: Running Pods are never evicted
        zh: 运行中的 Pod 从不驱逐
      why:
        en: When a single node fails, its Pods are evicted.
        zh: 只有一个节点失联时，上面的 Pod 就会被驱逐。
    - choice:
        en: Disruption budgets prevent it
        zh: 干扰预算不允许
      why:
        en: Budgets do not apply to evictions from failed nodes.
        zh: 对失联的节点，预算不起作用。
    - choice:
        en: The Pods have already moved
        zh: Pod 已经迁走了
      why:
        en: There is no healthy node to move to.
        zh: 没有节点可去。
  because:
    en: When no node is `Ready`, the node controller suspends evictions.
    zh: 没有节点是 `Ready` 时，节点控制器会暂停驱逐。

- id: budget-power
  chapter: failure
  level: know
  read_on: PodDisruptionBudget
  topic: budget
  ask:
    en: Does the disruption budget `{budget}` protect its Pods from a power failure?
    zh: 干扰预算 `{budget}` 能保护它的 Pod 不受断电影响吗？
  right:
    en: "No"
    zh: 不能
  wrong:
    - choice:
        en: Yes, if it allows 0 disruptions
        zh: 能，只要它允许的干扰数为 0
      why:
        en: A power failure is not an eviction.
        zh: 断电不是驱逐。
    - choice:
        en: Yes, always
        zh: 能，始终有效
      why:
        en: A power failure is not an eviction.
        zh: 断电不是驱逐。
  because:
    en: A budget only limits voluntary evictions, such as those from `kubectl drain`.
    zh: 预算只限制主动发起的驱逐，例如 `kubectl drain`。

- id: budget-drain
  chapter: failure
  level: conclude
  read_on: PodDisruptionBudget
  topic: budget
  ask:
    en: "`{budget}` allows 0 disruptions. You drain a node that runs one of its healthy Pods. What happens to that Pod?"
    zh: "`{budget}` 允许的干扰数为 0。你对一个节点执行 drain，上面有它的一个健康的 Pod。这个 Pod 会怎样？"
  right:
    en: It keeps running, and the drain is blocked
    zh: 它留在原处，drain 一直等待
  wrong:
    - choice:
        en: It is deleted after five minutes
        zh: 五分钟后被删除
      why:
        en: The drain keeps retrying, and each attempt is rejected.
        zh: drain 会反复重试，得到同样的答复。
    - choice:
        en: It moves without downtime
        zh: 它无中断地迁移
      why:
        en: Pods do not move; they are deleted and recreated.
        zh: Pod 不会迁移，只会删除再创建。
    - choice:
        en: It is deleted immediately
        zh: 立即被删除
      why:
        en: That is exactly what the budget prevents.
        zh: 预算禁止的正是这个。
  because:
    en: The API server rejects any eviction that would violate the budget.
    zh: 预算不允许的驱逐会被拒绝。

- id: no-majority
  chapter: failure
  level: conclude
  read_on: quorum
  topic: quorum
  ask:
    en: Suppose etcd loses quorum. Which of these still works?
    zh: 假设 etcd 失去多数成员，下面哪一项仍然有效？
  right:
    en: Containers that are already running
    zh: 已经在运行的容器
  wrong:
    - choice:
        en: Replacing the Pods of a failed node
        zh: 迁移故障节点上的 Pod
      why:
        en: Creating Pods requires writing to etcd.
        zh: 新的 Pod 无法写入。
    - choice: "`kubectl delete`"
      why:
        en: Deleting an object is a write.
        zh: 它是写操作。
    - choice:
        en: Creating a Deployment
        zh: 创建新的 Deployment
      why:
        en: Creating an object is a write.
        zh: 它是写操作。
  because:
    en: Without quorum, etcd accepts no writes. Running containers do not depend on them.
    zh: 没有多数就无法写入，而已经运行的不需要写入。

- id: majority
  chapter: failure
  level: know
  read_on: quorum
  topic: quorum
  ask:
    en: This etcd cluster has {members} members. How many must acknowledge a write before it is committed?
    zh: 这里的 etcd 有 {members} 个成员。一次变更需要几个成员确认才算数？
  right: "{needed}"
  wrong_from_cluster:
    - choice: "{other}"
      why:
        en: "A write needs a majority: more than half of the members."
        zh: 过半数即可，也必须过半数。
  because:
    en: A majority of {members} is {needed}.
    zh: "{members} 的过半数是 {needed}。"

- id: still-sent
  chapter: failure
  level: conclude
  read_on: Service
  topic: power
  ask:
    en: "{node} loses power. How long do Services keep sending traffic to its Pods?"
    zh: "{node} 断电。Service 还会把请求发给它上面的 Pod 多久？"
  right:
    en: Until the node is marked unreachable, after {when}
    zh: 直到节点被视为失联，即 {when}之后
  wrong:
    - choice:
        en: "Not at all: they notice immediately"
        zh: 不会再发：立即就能察觉
      why:
        en: The kubelet sends a heartbeat every 10 seconds, and missing a few does not count as a failure.
        zh: kubelet 每 10 秒上报一次，短时间没有消息还不算故障。
    - choice:
        en: Until the Pods are deleted, after about six minutes
        zh: 直到 Pod 被删除，大约六分钟后
      why:
        en: The Pods stop getting traffic earlier, as soon as they are marked not ready.
        zh: 它们一被标记为未就绪就会摘除，比这早得多。
    - choice:
        en: Until someone deletes the node
        zh: 直到有人删除该节点
      why:
        en: The node controller marks the Pods not ready automatically.
        zh: 节点控制器会自动标记这些 Pod。
  because:
    en: Until then the Pods still count as ready, so some requests fail.
    zh: 在此之前会有一部分请求失败：这些 Pod 还没有被标记为未就绪。

- id: two-lost
  chapter: failure
  level: conclude
  read_on: quorum
  topic: quorum
  ask:
    en: Which two nodes can lose power together without stopping the cluster from accepting changes?
    zh: 其中哪两个节点同时断电，集群仍能接受变更？
  right:
    en: "{a} and {b}"
    zh: "{a} 和 {b}"
  wrong_from_cluster:
    - choice:
        en: "{c} and {d}"
        zh: "{c} 和 {d}"
      why:
        en: That leaves one of {members} etcd members, and quorum requires {needed}.
        zh: 那样 {members} 个 etcd 成员只剩 1 个，而需要 {needed} 个。
  because:
    en: "{a} runs an etcd member and {b} does not, so {needed} of {members} members remain: still a majority."
    zh: "{a} 上有 etcd 成员，{b} 上没有，所以 {members} 个中还剩 {needed} 个，仍过半数。"

- id: takeover
  chapter: failure
  level: know
  read_on: kube-scheduler
  topic: leader
  ask:
    en: The node running the active kube-scheduler loses power.{assumption} How long is scheduling interrupted?
    zh: 当前工作的 kube-scheduler 所在节点断电。{assumption}新 Pod 有多长时间得不到节点？
  right: "{right}"
  wrong:
    - choice:
        en: "Not at all: all {n} schedulers are active"
        zh: 不受影响，因为 {n} 个调度器都在工作
      why:
        en: Only the leader schedules Pods; the others are on standby.
        zh: 只有领导者在工作，其他的在等待。
    - choice:
        en: About six minutes
        zh: 大约六分钟
      why:
        en: That is how long it takes to replace the Pods of a failed node.
        zh: 那是失联节点上的 Pod 被替换所需的时间。
    - choice: "{wrong}"
      why:
        en: "{why}"
        zh: "{why}"
  because: "{because}"

- id: drain-waits
  chapter: failure
  level: conclude
  read_on: PodDisruptionBudget
  topic: budget
  ask:
    en: You drain {node}. Which of its Pods blocks the drain?
    zh: 你对 {node} 执行 drain。它的哪个 Pod 会让 drain 卡住？
  right: "{pod}"
  wrong_from_cluster:
    - choice: "{other}"
      why:
        en: That Pod is evicted and replaced on another node.
        zh: 它会被驱逐，并在别处重新创建。
  because: "{why}"

- id: delete-node
  chapter: failure
  level: conclude
  read_on: StatefulSet
  ask:
    en: "{node} is permanently down, and the StatefulSet Pod `{pod}` is stuck in `Terminating`. Which command lets the StatefulSet recreate it?"
    zh: "{node} 断电，无法恢复。StatefulSet 的 `{pod}` 一直处于 `Terminating`。哪条命令能让 StatefulSet 重新创建它？"
  right: "`kubectl delete node {node}`"
  wrong:
    - choice: "`kubectl drain {node}`"
      why:
        en: A drain waits for the kubelet to confirm that the Pod has stopped, and the kubelet is down.
        zh: 它只是请求 Pod 结束，而只有那里的 kubelet 才能确认。
    - choice: "`kubectl delete pod{at} {pod}`"
      why:
        en: The Pod is already being deleted; without `--force` this changes nothing.
        zh: 删除早已发起；不加 `--force` 不会有变化。
    - choice: "`kubectl cordon {node}`"
      why:
        en: That only stops new Pods from being scheduled there.
        zh: 它只是不再接收新的 Pod。
  because:
    en: "Pods on a deleted node are cleaned up after about a minute. Confirm first that the machine is powered off: two Pods with the same identity can corrupt data."
    zh: 节点对象删除后，它的 Pod 大约一分钟后会被清除。务必先确认机器已关机：两个同名 Pod 可能损坏数据。

- id: most-lost
  chapter: failure
  level: conclude
  read_on: node
  ask:
    en: "{lost} of the {n} nodes lose power at once, but the control plane stays up. When are their Pods recreated elsewhere?"
    zh: "{n} 个节点中有 {lost} 个同时断电，控制平面仍在工作。它们的 Pod 什么时候会在别处启动？"
  right:
    en: Not until some of those nodes come back
    zh: 部分节点恢复之前都不会
  wrong:
    - choice:
        en: After about six minutes
        zh: 大约六分钟后
      why:
        en: That applies when only a few nodes fail.
        zh: 只有少数节点故障时才是这样。
    - choice:
        en: Immediately
        zh: 立即
      why:
        en: Even for a single node, it takes minutes.
        zh: 即使只失去一个节点，也要等几分钟。
    - choice:
        en: As soon as other nodes have capacity
        zh: 其他节点一有空间就启动
      why:
        en: No Pods are evicted, so there is nothing to schedule.
        zh: 没有 Pod 被驱逐，也就无需调度。
  because:
    en: If at least 55% of a zone's nodes are down, and at least three, Kubernetes suspects a network problem. In zones of up to 50 nodes, it stops evicting Pods.
    zh: 一个可用区中至少 55% 且不少于三个节点故障时，Kubernetes 会怀疑是网络问题；不超过 50 个节点的可用区会停止驱逐。

- id: cause
  chapter: reading
  level: conclude
  read_on: Event
  ask:
    en: Which of these is the root cause?
    zh: 其中哪一个是其他问题的原因？
  right: "{cause}"
  wrong_from_cluster:
    - choice: "{effect}"
      why:
        en: "That is a symptom: {because}."
        zh: 它是结果：{because}。
  because:
    en: Fix the root cause, and the symptoms usually clear up.
    zh: 修好原因，其余的通常随之消失。
