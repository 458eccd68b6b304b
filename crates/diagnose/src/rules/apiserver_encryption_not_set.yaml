brief:
  title: [Secrets are not encrypted, Secret 未加密]
en:
  summary: '--encryption-provider-config is not set.'
  title: Secrets are stored unencrypted in etcd
  why: Without `--encryption-provider-config`, anyone with access to etcd's disk or a snapshot can read every Secret.
  fix: Set up encryption at rest, then rewrite every Secret so that it is stored encrypted.
  note: this command has no `--encryption-provider-config`
zh:
  summary: 没有设置 --encryption-provider-config。
  title: Secret 在 etcd 中未加密
  why: 没有 `--encryption-provider-config`，能读到 etcd 磁盘或快照的人，就能读到所有 Secret。
  fix: 启用静态加密，然后重写所有 Secret，使其以加密形式存储。
  note: 这条命令中没有 `--encryption-provider-config`
