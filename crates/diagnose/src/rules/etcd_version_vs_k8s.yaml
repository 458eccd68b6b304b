brief:
  title: [Version can corrupt data, 该版本可能损坏数据]
en:
  summary: This etcd version has a known data corruption bug.
  title: etcd {version} can corrupt its data if it is killed
  why: In 3.5.0 to 3.5.2, a member that crashes under load can restart with data that silently differs from the other members'. The etcd project advises against these versions.
  fix: Take a snapshot, then upgrade to the latest 3.5 release, one member at a time. Until then, set `--experimental-initial-corrupt-check=true`.
  note_etcd_version: the etcd version
zh:
  summary: etcd 的版本存在会损坏数据的已知缺陷。
  title: etcd {version} 被强制终止时可能损坏数据
  why: 3.5.0 至 3.5.2 的成员若在负载下异常终止，重启后数据可能与其他成员不同，而且没有任何提示。etcd 项目不建议使用这些版本。
  fix: 先做快照，再逐个成员升级到最新的 3.5；在此之前设置 `--experimental-initial-corrupt-check=true`。
  note_etcd_version: 它的版本
