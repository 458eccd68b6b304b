# The possible causes of faults of certificates and credentials, the most common first.

- replaces: [tls-ca-unknown]
  causes:
    - only: [language=java]
      cause:
        - the client runs on the JVM
        - 客户端运行在 JVM 上
      fix:
        - add the server's CA certificate to the Java truststore
        - 把服务器的 CA 证书加入 Java 信任库
    - only: [language=node]
      cause:
        - the client runs on Node.js
        - 客户端运行在 Node.js 上
      fix:
        - mount the server's CA certificate and set NODE_EXTRA_CA_CERTS
        - 挂载服务器的 CA 证书并设置 NODE_EXTRA_CA_CERTS
    - only: [language=python]
      cause:
        - the client runs on Python
        - 客户端运行在 Python 上
      fix:
        - mount the server's CA certificate and set REQUESTS_CA_BUNDLE or SSL_CERT_FILE
        - 挂载服务器的 CA 证书并设置 REQUESTS_CA_BUNDLE 或 SSL_CERT_FILE
  always:
    - Check that the certificate has not expired, and do not disable verification.
    - 确认证书没有过期，不要关闭证书校验。

- replaces: [kube-rejected-login]
  causes:
    - only: [product=calico]
      cause:
        - the token of Calico has expired
        - 所用的 Calico 令牌已过期
      fix:
        - restart the calico-node pod on that node to get a new token
        - 重启该节点上的 calico-node Pod 以获取新令牌
    - unless: [product=calico, outside_pods]
      cause:
        - a pod's token has expired
        - 该 Pod 的令牌已过期
      fix:
        - restart the pod to get a new token
        - 重启 Pod 以获取新令牌
    - unless: [product=calico]
      cause:
        - the client is the kubelet or a control-plane component
        - 客户端是 kubelet 或控制平面组件
      fix:
        - check and renew its client certificate
        - 检查并续期它的客户端证书
    - only: [distribution=eks]
      cause:
        - the node's IAM role is not mapped
        - 节点的 IAM 角色没有映射
      fix:
        - give it an access entry, or map it in aws-auth
        - 为它创建访问条目，或在 aws-auth 中映射

- replaces: [login-refused]
  causes:
    - only: [says=noauth|authentication required]
      cause:
        - the client sends no credentials
        - 客户端没有发送凭据
      fix:
        - add them to its configuration
        - 在客户端配置中加上凭据
    - cause:
        - the client's credentials differ from those on the server
        - 客户端的凭据与服务器上的不一致
      fix:
        - correct them in the Secret, and check for a trailing newline
        - 在 Secret 中更正，并检查末尾是否多了换行符
