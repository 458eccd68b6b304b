# The texts of the steps of the guided lesson. The keys are described in crates/codegen/src/lesson.rs; steps.rs finds the `{values}`.

- id: pod-and-node
  chapter: nodes
  minutes: 2
  read_on: [pod, node]
  title:
    en: Pods and nodes
    zh: Pod 与节点
  screen:
    - en: A node is a machine in the cluster, usually a server or a virtual machine.
      zh: 节点是集群中的一台机器，通常是物理机或虚拟机。
    - en: A Pod is one or more containers that run together on one node and share an IP address.
      zh: Pod 是一个或多个容器，它们在同一个节点上一起运行，共用一个 IP 地址。
  ask:
    en: Can a Pod move to another node?
    zh: Pod 能搬到另一个节点上吗？
  mistake:
    en: '"A Pod is a small virtual machine." Its containers are processes on the node.'
    zh: “Pod 就是一台小虚拟机。”其实它的容器是节点上的进程。
  answer:
    en: No. It stays on its node until it is deleted. A controller can then create a new Pod to replace it.
    zh: 不能。Pod 在被删除之前一直留在原节点上。之后控制器可以新建一个 Pod 来替代它。

- id: four-commands
  chapter: nodes
  minutes: 3
  read_on: [kubectl]
  title:
    en: Four commands
    zh: 四条命令
  screen:
    - en: Four kubectl commands show how a cluster is built. They change nothing.
      zh: 四条 kubectl 命令就能看清集群的结构，它们不做任何修改。
  ask:
    en: What would you look at first in an unfamiliar cluster?
    zh: 面对一个陌生的集群，你会先看什么？
  mistake:
    en: '"`kubectl get pods` lists every Pod." Without `-n` or `-A`, it lists only the current namespace.'
    zh: “`kubectl get pods` 会列出所有 Pod。”不加 `-n` 或 `-A` 时，它只列出当前命名空间。

- id: control-plane-taint
  chapter: nodes
  minutes: 2
  read_on: [taint, control-plane-node]
  title:
    en: The control plane's taint
    zh: 控制平面的污点
  screen:
    - en: A taint keeps Pods off a node unless they tolerate it.
      zh: 节点有污点时，不容忍该污点的 Pod 不会被调度上去。
    - en: On a control-plane node, it keeps applications from competing with the control plane.
      zh: 控制平面节点上的污点，可以避免业务应用与控制平面争抢资源。
  ask:
    en: Do this cluster's control-plane nodes have that taint?
    zh: 这个集群的控制平面节点有这种污点吗？
  mistake:
    en: '"The role `control-plane` keeps applications away." The role is only a label; the taint does that.'
    zh: “有 `control-plane` 角色，业务就上不去。”角色只是标签，起作用的是污点。

- id: kube-system
  chapter: components
  minutes: 2
  read_on: [namespace, static-pod]
  title:
    en: Where the components run
    zh: 组件运行在哪里
  screen:
    - en: "`kube-system` is the namespace for the cluster's own Pods."
      zh: "`kube-system` 是存放集群自身 Pod 的命名空间。"
  ask:
    en: Which component is on every node, but in no Pod list?
    zh: 哪个组件每个节点上都有，却不在任何 Pod 列表里？
  mistake:
    en: '"kube-proxy." It usually has one Pod on each node.'
    zh: “kube-proxy。”它通常在每个节点上都有一个 Pod。
  answer:
    en: The kubelet. It starts the node's Pods, so it runs outside them.
    zh: kubelet。节点上的 Pod 由它启动，所以它自己运行在 Pod 之外。

- id: two-halves
  chapter: nodes
  minutes: 2
  read_on: [control-plane-node, node]
  title:
    en: The two halves of a cluster
    zh: 集群的两大部分
  screen:
    - en: The control plane makes the decisions.
      zh: 控制平面负责决策。
    - en: The worker nodes run the applications.
      zh: 工作节点运行业务应用。
  ask:
    en: Which half could go down for a minute without customers noticing?
    zh: 哪一半停上一分钟，客户也察觉不到？
  mistake:
    en: '"The workers, because the control plane matters more." But customers talk to the applications.'
    zh: “工作节点：控制平面更重要。”可是客户访问的是应用。
  answer:
    en: The control plane. Running containers need neither the API server nor etcd.
    zh: 控制平面。已运行的容器不需要 API Server，也不需要 etcd。

- id: node-roles
  chapter: nodes
  minutes: 2
  read_on: [node]
  title:
    en: "`get nodes`: ROLES"
    zh: "`get nodes`：ROLES"
  screen:
    - en: "`control-plane` (formerly `master`): manages the cluster."
      zh: "`control-plane`（旧称 `master`）：管理集群。"
    - en: "`<none>` or `worker`: runs the applications."
      zh: "`<none>` 或 `worker`：运行业务应用。"
  ask:
    en: How many of each are there?
    zh: 两种各有几个？
  mistake:
    en: '"`<none>` means something is wrong." It only means that the node has no role label.'
    zh: “`<none>` 说明有问题。”它只表示没有给节点设置角色。
  answer:
    en: "Control-plane nodes: {deciding}. Workers: {working}. {here}"
    zh: "{deciding} 个控制平面节点，{working} 个工作节点。{here}"

- id: node-status
  chapter: nodes
  minutes: 2
  read_on: [node, Ready]
  title:
    en: "`get nodes`: STATUS"
    zh: "`get nodes`：STATUS"
  screen:
    - en: Only `Ready` is healthy.
      zh: 只有 `Ready` 才算健康。
    - en: It only means that the kubelet reports a healthy node.
      zh: 它只说明 kubelet 上报节点正常。
  ask:
    en: Is every node healthy? What about the Pods on them?
    zh: 每个节点都健康吗？节点上的 Pod 呢？
  mistake:
    en: '"All nodes are `Ready`, so the cluster is fine." Pods can still fail on a ready node.'
    zh: “节点都是 `Ready`，集群就没问题。”就绪节点上的 Pod 仍可能出故障。
  answer:
    en: "`Ready` nodes: {ready} of {n}. That says nothing about their Pods; check the Pod list for those."
    zh: "{n} 个节点中有 {ready} 个是 `Ready`。这并不说明上面的 Pod 正常，Pod 要看另一份列表。"

- id: node-version
  chapter: nodes
  minutes: 1
  read_on: [kubelet]
  title:
    en: "`get nodes`: VERSION"
    zh: "`get nodes`：VERSION"
  screen:
    - en: The kubelet version on that node.
      zh: 该节点上 kubelet 的版本。
    - en: A suffix such as `+k3s1` or `-eks-…` comes from the vendor.
      zh: "`+k3s1`、`-eks-…` 这类后缀是厂商加的。"
  ask:
    en: Do all nodes run the same version? When might they differ?
    zh: 各节点版本一致吗？什么时候会不一致？
  answer:
    en: This cluster runs {versions}. Versions differ temporarily during an upgrade.
    zh: 这里是：{versions}。升级期间，各节点会暂时不同。

- id: pod-list
  chapter: components
  minutes: 2
  read_on: [pod]
  title:
    en: "`get pods`: READY and RESTARTS"
    zh: "`get pods`：READY 和 RESTARTS"
  screen:
    - en: "READY: how many of the Pod's containers are ready now."
      zh: READY：现在有几个容器就绪。
    - en: "RESTARTS: how many times they have restarted."
      zh: RESTARTS：一共重启过多少次。
  ask:
    en: In which order would you check these Pods?
    zh: 你会按什么顺序检查这些 Pod？
  mistake:
    en: '"The one with the most restarts first." It may have recovered since, so check READY first.'
    zh: “先查重启最多的那个。”它可能早已恢复：先看 READY。
  answer:
    en: "Ready Pods: {ready} of {n}. Start with any that are not ready, then those with many restarts."
    zh: "{n} 个 Pod 中有 {ready} 个就绪。先查未就绪的，再查重启多的。"

- id: flags
  chapter: api-server
  minutes: 3
  read_on: [kube-apiserver]
  title:
    en: API server flags
    zh: API Server 的参数
  screen:
    - en: The command line shows how the API server is configured.
      zh: 启动命令就是它的配置。
    - en: Each flag is a choice made by an admin or an installer.
      zh: 每个参数都是管理员或安装工具做出的选择。
  ask:
    en: Which of these settings would you change?
    zh: 这些设置中，你会改哪些？
  point_at:
    en: "`Containers` → `Command` in `kubectl describe pod`."
    zh: "`kubectl describe pod` 中的 `Containers` → `Command`。"

- id: incident
  chapter: reading
  minutes: 3
  read_on: [pod]
  title:
    en: "One incident: cause and effect"
    zh: 故障的原因与影响
  screen:
    - en: When several things fail at once, there is often one root cause.
      zh: 好几处都不对劲，背后往往是同一个故障。
  ask:
    en: What broke first, and what failed as a result?
    zh: 最先坏的是什么？又引发了什么？
  mistake:
    en: '"The Pod with the most restarts." That is often just a symptom.'
    zh: “重启最多的那一行。”它往往是结果。

- id: failure
  chapter: failure
  minutes: 4
  read_on: [node, quorum]
  screen:
    - en: The node stays down, and nobody intervenes.
      zh: 它一直没有恢复，也没有人处理。
  ask:
    en: What still works after one minute? And after ten?
    zh: 一分钟后，什么还能用？十分钟后呢？
  mistake:
    en: '"Everything is down." Containers on the other nodes keep running.'
    zh: “全都停了。”其他节点上运行的照常运行。

- id: overlooked
  chapter: reading
  minutes: 2
  read_on: [kube-apiserver]
  title:
    en: Easy to miss
    zh: 容易忽略的地方
  screen:
    - en: None of this is urgent, but it is worth noting.
      zh: 这些都不紧急，但值得记下来。
  ask:
    en: What else did you notice in the output?
    zh: 在这些输出里，你还注意到了什么？

- id: kube-apiserver
  chapter: components
  minutes: 2
  screen:
    - en: Every kubectl command and every component talks to it.
      zh: 所有命令、所有组件都要经过它。
  ask:
    en: "`kubectl get pods` stops responding. Can the online shop in this cluster still take orders?"
    zh: "`kubectl get pods` 没有响应了。运行在这个集群里的网店还能下单吗？"
  mistake:
    en: '"It runs the containers." That is the kubelet''s job.'
    zh: “容器由它运行。”那是 kubelet 的事。
  answer:
    en: "Yes: running containers do not need the API server. But you cannot inspect or change anything until it is back."
    zh: 能：已经运行的容器不需要 API Server。但在它恢复之前，什么也查不了，什么也改不了。

- id: etcd
  chapter: components
  minutes: 2
  screen:
    - en: It stores the entire cluster state.
      zh: 它保存集群的全部状态。
  ask:
    en: Suppose etcd loses quorum. What can you still change in the cluster?
    zh: 假设 etcd 失去了多数成员，集群里还能改什么？
  mistake:
    en: '"The API server stores the objects." It only reads and writes them in etcd.'
    zh: “对象存在 API Server 里。”它只是在 etcd 中读写对象。
  answer:
    en: "Nothing: every write needs a majority of the members. Lose every copy and you lose the cluster state, so take backups."
    zh: 什么也改不了：每次变更都要过半数成员同意。如果所有副本都丢失，集群的状态也就没了。所以要做备份。

- id: kube-controller-manager
  chapter: components
  minutes: 2
  screen:
    - en: It maintains the desired state, replacing whatever is missing.
      zh: 它让集群保持期望的状态：缺什么就补什么。
  ask:
    en: It has been down since Friday evening. What do you notice on Monday?
    zh: 它从周五晚上起就停了。周一你会发现什么？
  mistake:
    en: '"It picks the node for a new Pod." That is the scheduler''s job.'
    zh: “它为新 Pod 选节点。”那是调度器的事。
  answer:
    en: Nothing has self-healed. Lost Pods were not replaced, rollouts are stuck, and a dead node still shows `Ready`.
    zh: 整个周末没有任何自动修复：失去的 Pod 没有补上，发布停在半路，坏掉的节点还显示 `Ready`。

- id: kube-scheduler
  chapter: components
  minutes: 2
  screen:
    - en: It checks free resources, taints and affinity rules.
      zh: 它检查剩余资源、污点和亲和性规则。
  ask:
    en: While it is down, you scale a Deployment from 3 to 5. What does `kubectl get pods` show?
    zh: 它停着的时候，你把一个 Deployment 从 3 个副本扩到 5 个。`kubectl get pods` 会显示什么？
  mistake:
    en: '"It starts the Pod." It only picks the node.'
    zh: “它启动 Pod。”它只选节点。
  answer:
    en: Three Pods `Running` and two `Pending`. The new Pods exist, but nothing assigns them to a node.
    zh: 三个 `Running`，两个 `Pending`。这两个 Pod 已经创建，但没有谁给它们分配节点。

- id: kubelet
  chapter: components
  minutes: 2
  screen:
    - en: It runs on every node, but not in a Pod.
      zh: 它在每个节点上运行，但不以 Pod 运行。
  ask:
    en: Someone stops it on one node. What do you see after one minute? And after ten?
    zh: 有人在一个节点上停掉了它。一分钟后会看到什么？十分钟后呢？
  mistake:
    en: '"It is not in the list, so it is missing." The kubelet runs directly on the host.'
    zh: “列表里没有它，所以它缺失了。”它不以 Pod 运行。

- id: kube-proxy
  chapter: components
  minutes: 2
  screen:
    - en: It maintains the rules that forward Service traffic to Pods.
      zh: 它维护从 Service 到 Pod 的转发规则。
  ask:
    en: It stops on one node, and at first nobody notices. Why do things get worse over time?
    zh: 它在一个节点上停了，起初谁也没有察觉。为什么情况会一天比一天糟？
  mistake:
    en: '"All traffic passes through it." It only maintains the rules; the kernel forwards the traffic.'
    zh: “流量都经过它。”它只维护规则，流量由内核转发。

- id: cni
  chapter: components
  minutes: 2
  screen:
    - en: Kubernetes has no built-in Pod network. A plugin provides it.
      zh: Kubernetes 不自带 Pod 网络，由插件来建。
  ask:
    en: A new node has everything except this plugin. Can Pods start on it?
    zh: 新节点什么都有，唯独缺这个插件。Pod 能在上面启动吗？
  mistake:
    en: '"The plugin has no Pods listed, so there is no network." It may run in another namespace or directly on the host.'
    zh: “列表里没有它的 Pod，所以没有网络。”它可能在别的命名空间，或不以 Pod 运行。
  answer:
    en: Only Pods that use the host network. The others cannot get an IP, and the node stays `NotReady` until the plugin is set up.
    zh: 只有使用主机网络的 Pod 可以。其他 Pod 得不到 IP；插件就绪之前，节点一直是 `NotReady`。

- id: coredns
  chapter: components
  minutes: 2
  screen:
    - en: Pods use it to look up Service addresses.
      zh: Pod 向它查询 Service 的地址。
  ask:
    en: Every application reports `no such host`. Is the network down?
    zh: 所有程序都报 `no such host`。是网络断了吗？
  mistake:
    en: '"Restart the applications." They are fine; they just cannot resolve names.'
    zh: “重启这些程序。”程序没有问题，只是查不到地址。
  answer:
    en: "Usually not: only DNS is failing. Requests to an IP address still get through."
    zh: 多半不是，只是域名解析不了。直接访问 IP 地址仍然能通。

- id: service
  chapter: network
  minutes: 2
  read_on: [service]
  title:
    en: "A Service: one address for many Pods"
    zh: Service：一个地址，多个 Pod
  screen:
    - en: Pods come and go, but the Service's address stays the same.
      zh: Pod 会更替，Service 的地址不变。
    - en: Each connection is routed to one ready Pod.
      zh: 发往它的每个连接，都由一个就绪的 Pod 应答。
  ask:
    en: One of its Pods dies. What do clients notice?
    zh: 它背后的一个 Pod 坏了，调用方会察觉到什么？
  mistake:
    en: '"The Service is down." A Service is an address plus routing rules, not a process. The other Pods keep serving.'
    zh: “Service 坏了。”它只是地址和规则，不是程序；其他 Pod 照常应答。
  point_at:
    en: SELECTOR in `kubectl get services -o wide`, and ENDPOINTS in `kubectl get endpoints`.
    zh: "`kubectl get services -o wide` 的 SELECTOR 列，以及 `kubectl get endpoints` 的 ENDPOINTS 列。"
  answer:
    en: Connections to that Pod drop, and new ones may fail briefly. Then traffic goes only to the remaining Pods, if there are any.
    zh: 与该 Pod 的连接会中断，新连接也可能失败片刻。随后它被摘除，由其他 Pod 应答；如果没有其他 Pod，就无人应答。

- id: cluster-info
  chapter: api-server
  minutes: 2
  screen:
    - en: kubectl sends every request to this address.
      zh: kubectl 的每个请求都发往这个地址。
  ask:
    en: All API servers are healthy, but this address is unreachable. Who is cut off?
    zh: API Server 都正常，但这个地址失效了。谁会失联？
  mistake:
    en: '"One address means one server." Several API servers can share one address.'
    zh: “一个地址就是一台服务器。”它背后可以有多个 API Server。

- id: what-is-broken
  chapter: reading
  minutes: 2
  title:
    en: Which part is broken?
    zh: 哪个部分坏了？
  ask:
    en: "Which column matters here: READY or RESTARTS?"
    zh: 该看哪一列：READY 还是 RESTARTS？

- id: api-server-ha
  chapter: reading
  minutes: 2
  title:
    en: High availability
    zh: 高可用
  ask:
    en: How many can fail before you notice?
    zh: 坏掉几个，你才会察觉？

- id: why-kubectl-answers
  chapter: reading
  minutes: 2
  title:
    en: Why kubectl still works
    zh: 为什么 kubectl 还能用
  ask:
    en: What does kubectl talk to?
    zh: kubectl 在和谁通信？

- id: what-ready-proves
  chapter: reading
  minutes: 2
  title:
    en: What `Ready` proves
    zh: "`Ready` 能证明什么"
  ask:
    en: Which component reports this, and where to?
    zh: 这是谁上报的？报给谁？

- id: not-in-the-list
  chapter: reading
  minutes: 2
  title:
    en: Missing, or just not listed?
    zh: 缺失，还是没有列出？
  ask:
    en: What exactly did this command list?
    zh: 这份列表查询的到底是什么？

- id: quorum-spare
  chapter: reading
  minutes: 2
  title:
    en: How much more can fail?
    zh: 还能再坏多少？
  ask:
    en: "Do the maths first: how many members make a majority?"
    zh: 先算一算：过半数是几个？

- id: homework
  chapter: reading
  minutes: 3
  title:
    en: Your turn
    zh: 轮到你们了
  screen:
    - en: Write down each answer and the line of output that supports it.
      zh: 写下每题的答案，并说明依据是文本中的哪一处。
  ask:
    en: Do your answers match your neighbour's?
    zh: 谁的答案和邻座一样？
  point_at:
    en: The page has more questions. "Link for the class" gives everyone the same set, and "Print worksheet" makes a handout.
    zh: 页面上还有更多题目：“给全班的链接”让大家做同一组题，“打印练习题”可以印成纸。

- id: add-on
  chapter: components
  minutes: 2
  ask:
    en: What happens if {name} stops?
    zh: 如果 {name} 停止工作，会怎样？

- id: follow-command
  chapter: components
  minutes: 5
  read_on: [deployment, pod]
  screen:
    - en: "`kubectl create deployment` starts no container itself."
      zh: "`kubectl create deployment` 本身并不启动容器。"
  ask:
    en: Which part acts next, and whom does it call?
    zh: 下一步由哪个组件处理？它调用谁？
  mistake:
    en: '"The scheduler starts the Pod on the node." It only writes the name of the node to the API server.'
    zh: “调度器在节点上启动 Pod。”其实它只把节点名写入 API Server。

- id: follow-request
  chapter: network
  minutes: 3
  read_on: [service, ingress]
  screen:
    - en: A request to an application never passes the API server.
      zh: 访问应用的请求不经过 API Server。
  ask:
    en: Where does the request go next?
    zh: 请求的下一站是哪里？
  mistake:
    en: '"Through the kubelet." The kubelet starts containers, but forwards no traffic.'
    zh: “要经过 kubelet。”kubelet 负责启动容器，并不转发流量。
