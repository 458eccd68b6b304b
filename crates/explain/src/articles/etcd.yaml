name:
  en: etcd
  zh: etcd
picture:
  en: "Like a ledger: the one record of everything in the cluster."
  zh: 好比账本：集群中的一切都记在这里。
# Source: etcd.io/docs/v3.5/faq.
what:
  en: "etcd is the key-value store that holds all cluster state: every node, Pod, Secret and setting. Data is replicated across its members, and a write is committed once a majority has stored it. Only the API servers access it."
  zh: 一个键值数据库，保存集群的全部状态：所有节点、Pod、Secret 和配置。各成员互为副本，多数成员写入之后，一次变更才算数。只有 API Server 会访问它。
# Source: etcd.io/docs/v3.5/faq, "Why does etcd lose its leader from disk latency spikes?".
check:
  en: Each control-plane node (three or five) usually runs one member, and all are ready. Rising restart counts, or API server probes that fail with HTTP 500, often indicate a slow etcd disk.
  zh: 通常每个控制平面节点一个成员（三个或五个），而且全部就绪。重启次数不断增加，或 API Server 的探针返回 500，往往说明它的磁盘太慢。
without:
  en: Without a majority of members, nothing in the cluster can be changed. If every member loses its data, the cluster state is lost, so take regular backups.
  zh: 存活成员不足多数时，集群中什么都改不了。如果所有副本都丢了，集群的状态也就丢了，所以一定要做备份。
