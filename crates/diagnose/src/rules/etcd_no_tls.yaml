brief:
  title_accepts: [No client authentication, 不验证客户端]
  title_serves: [Serves plain HTTP, 使用明文 HTTP]
en:
  summary: etcd can be read without a certificate.
  title_accepts_clients: '{name} accepts clients without a certificate'
  title_serves_clients: '{name} serves clients over plain HTTP'
  why: Anyone who can reach port 2379 can read and write all cluster data, including Secrets, bypassing the API server.
  fix: Serve only HTTPS, set `--client-cert-auth=true` and `--trusted-ca-file`, and open port 2379 only to the control-plane nodes.
  note: the client listen address
zh:
  summary: 无需证书即可读取 etcd。
  title_accepts_clients: '{name} 接受没有证书的客户端'
  title_serves_clients: '{name} 以明文 HTTP 提供服务'
  why: 任何能访问 2379 端口的人，都可以绕过 API Server，读写包括 Secret 在内的一切数据。
  fix: 只提供 HTTPS，设置 `--client-cert-auth=true` 与 `--trusted-ca-file`，并只对控制平面节点开放 2379 端口。
  note: 它为客户端监听的地址
