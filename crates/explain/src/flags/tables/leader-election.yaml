# Flags of the components that elect a leader: the controller manager and the scheduler. The keys are described in crates/codegen/src/flags.rs.

- name: port
  en: The legacy unencrypted port.
  zh: 旧的非加密端口。
  remarks:
    - values: ["0"]
      verdict: good
      en: 0 disables the port.
      zh: 0 表示关闭。
    - verdict: notable
      en: In old releases, this port requires no authentication.
      zh: 在旧版本中，访问该端口无需认证。
- name: leader-elect
  en: "Enables leader election: one replica is active and the others are on standby."
  zh: 多个副本选出一个领导者来工作，其余待命。
  switch: true
  default: "true"
  remarks:
    - values: ["true"]
      verdict: good
      en: Required when running more than one replica.
      zh: 有多个副本时必须开启。
    - values: ["false"]
      verdict: bad
      en: With more than one replica, all are active at once and conflict with each other.
      zh: 如果有多个副本，它们会同时工作、互相干扰。
- name: leader-elect-lease-duration
  en: How long standby replicas wait after the leader's last renewal before taking over.
  zh: 领导者最后一次续约之后，其他副本等待多久才会接替。
  default: 15s
- name: leader-elect-renew-deadline
  en: The leader exits and restarts if it cannot renew its lease within this time.
  zh: 领导者在这段时间内续约不成功就会退出，重启次数随之加一。
  default: 10s
- name: leader-elect-retry-period
  en: The interval between attempts to acquire or renew the lease.
  zh: 两次尝试获取租约或续约之间的间隔。
  default: 2s
- name: leader-elect-resource-lock
  en: The kind of object used as the lock.
  zh: 用作锁的对象类型。
  default: leases
- name: leader-elect-resource-name
  en: The name of the lock object.
  zh: 锁对象的名称。
- name: leader-elect-resource-namespace
  en: The namespace of the lock object.
  zh: 锁对象所在的命名空间。
  default: kube-system
