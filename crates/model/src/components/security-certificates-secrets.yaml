# Certificates, secrets and identity.
- id: cert-manager
  name: cert-manager
  role: Security
  placement: replicas
  prefixes: [cert-manager, cert-manager-cainjector, cert-manager-webhook, cert-manager-startupapicheck, cm-acme-http-solver]
  namespaces: [cert-manager]
  images: [cert-manager-controller, cert-manager-cainjector, cert-manager-webhook]
  source: cert-manager/cert-manager README.md
  check: kubectl get certificates.cert-manager.io -A
  talks: [kube-apiserver, certificate-authority, dns-provider]
  en: [issues certificates, 'Issues and renews TLS certificates, and stores them in Secrets.', No certificates are issued or renewed. Existing ones work until they expire.]
  zh: [签发证书, 签发并续期 TLS 证书，并保存到 Secret。, 不再签发或续期证书。现有证书在过期前仍可用。]
  parts:
    - names: [webhook]
      name: cert-manager webhook
      source: cert-manager/website content/docs/concepts/webhook.md
      talks: [kube-apiserver]
      en: [validates objects, Validates cert-manager objects before the API server stores them., Changes to Certificates and Issuers fail with "failed calling webhook". Renewals also fail.]
      zh: [校验证书对象, 在 API Server 保存 cert-manager 对象之前进行校验。, 创建或修改 Certificate 和 Issuer 时报“failed calling webhook”，续期也会失败。]
    - names: [cainjector]
      name: cert-manager CA injector
      source: cert-manager/website content/docs/concepts/webhook.md
      talks: [kube-apiserver]
      en: [injects CA bundles, 'Copies CA certificates into webhook configurations, so that the API server trusts those webhooks.', 'Calls to new webhooks, or to those whose CA has changed, fail with x509 errors.']
      zh: [注入 CA 证书, 把 CA 证书写入 Webhook 配置，使 API Server 信任这些 Webhook。, 调用新的或已更换 CA 的 Webhook 时会报 x509 错误。]
    - names: [startupapicheck]
      name: cert-manager startup check
      source: cert-manager/cert-manager deploy/charts/cert-manager/templates/startupapicheck-job.yaml
      talks: [kube-apiserver]
      en: [checks the installation, Checks once after installation that the cert-manager API accepts requests. Completed is normal., A failure usually means that the API server cannot reach the webhook.]
      zh: [检查安装结果, 安装后检查一次 cert-manager API 是否可用。Completed 是正常状态。, 失败通常表示 API Server 无法访问 Webhook。]
    - names: [acme-http-solver]
      name: cert-manager HTTP-01 solver
      source: cert-manager/website content/docs/concepts/acme-orders-challenges.md
      check: kubectl get challenges.acme.cert-manager.io -A
      en: [proves domain control, 'Answers one HTTP-01 challenge, and is deleted when the challenge completes.', 'The challenge cannot pass, so the certificate is not issued.']
      zh: [验证域名控制权, 响应一次 HTTP-01 质询，质询结束后即被删除。, 质询无法通过，证书不会签发。]
  kinds:
    - {kind: Certificate, group: cert-manager.io, en: Requests a TLS certificate that is kept renewed in a Secret., zh: 申请 TLS 证书，保存到 Secret 并自动续期。}
    - {kind: CertificateRequest, group: cert-manager.io, en: Records one signing request to an issuer., zh: 记录向签发者提交的一次签名请求。}
    - {kind: Issuer, group: cert-manager.io, en: Declares a certificate authority for one namespace., zh: 声明供一个命名空间使用的证书颁发机构。}
    - {kind: ClusterIssuer, group: cert-manager.io, en: Declares a certificate authority for all namespaces., zh: 声明供所有命名空间使用的证书颁发机构。}
    - {kind: Order, group: acme.cert-manager.io, en: Tracks one certificate order at an ACME server such as Let's Encrypt., zh: 跟踪在 Let's Encrypt 等 ACME 服务器上的一次证书申请。}
    - {kind: Challenge, group: acme.cert-manager.io, en: Tracks the proof of control over one domain name., zh: 跟踪对一个域名控制权的验证。}
- id: trust-manager
  name: trust-manager
  role: Security
  placement: replicas
  prefixes: [trust-manager]
  images: [trust-manager]
  source: cert-manager/trust-manager README.md
  check: kubectl get bundles.trust.cert-manager.io
  talks: [kube-apiserver]
  en: [distributes CA bundles, Distributes trusted CA certificates to namespaces., 'CA changes are not distributed, and new namespaces get no bundle. Existing bundles remain.']
  zh: [分发 CA 证书, 向各命名空间分发受信任的 CA 证书。, CA 变更不再分发，新命名空间也得不到证书包。现有证书包保留。]
  kinds:
    - {kind: Bundle, group: trust.cert-manager.io, en: Combines CA certificates for distribution to namespaces., zh: 汇集要分发到各命名空间的 CA 证书。}
- id: sealed-secrets
  name: Sealed Secrets
  role: Security
  placement: replicas
  prefixes: [sealed-secrets, sealed-secrets-controller]
  namespaces: [sealed-secrets]
  images: [sealed-secrets-controller]
  source: bitnami-labs/sealed-secrets README.md
  talks: [kube-apiserver]
  en: [decrypts SealedSecrets, Decrypts SealedSecrets into Secrets., New or changed SealedSecrets are not decrypted. Existing Secrets remain.]
  zh: [解密敏感信息, 把 SealedSecret 解密为 Secret。, 新建或修改的 SealedSecret 不会被解密。现有 Secret 保留。]
  kinds:
    - {kind: SealedSecret, group: bitnami.com, en: Holds an encrypted Secret that can be kept in Git., zh: 保存加密后的 Secret，可存入 Git。}
- id: external-secrets
  name: External Secrets Operator
  role: Security
  placement: replicas
  prefixes: [external-secrets, external-secrets-webhook, external-secrets-cert-controller]
  namespaces: [external-secrets]
  images: [external-secrets]
  source: external-secrets/external-secrets docs/api/components.md
  check: kubectl get externalsecrets -A
  talks: [kube-apiserver, secret-store]
  en: [syncs secrets, Copies values from an external secret store into Secrets., Existing Secrets are not refreshed. Pods that need a new Secret cannot start.]
  zh: [同步敏感信息, 把外部密钥存储中的值同步到 Secret。, 现有 Secret 不再刷新，需要新 Secret 的 Pod 无法启动。]
  parts:
    - names: [webhook]
      name: External Secrets webhook
      source: external-secrets/external-secrets docs/api/components.md; external-secrets/external-secrets docs/guides/security-best-practices.md
      talks: [kube-apiserver]
      en: [validates objects, Validates ExternalSecrets and SecretStores before the API server stores them., These objects cannot be created or changed.]
      zh: [校验对象, 在 API Server 保存 ExternalSecret 和 SecretStore 之前进行校验。, 这些对象无法创建或修改。]
    - names: [cert-controller]
      name: External Secrets certificate controller
      talks: [kube-apiserver]
      en: [webhook certificate, Creates and renews the TLS certificate of the External Secrets webhook., The webhook's certificate is not created or renewed.]
      zh: [Webhook 证书, 创建并续期 External Secrets Webhook 的 TLS 证书。, Webhook 的证书不会被创建或续期。]
  kinds:
    - {kind: ExternalSecret, group: external-secrets.io, en: Declares which external values are copied into a Secret., zh: 声明把哪些外部值同步到 Secret。}
    - {kind: SecretStore, group: external-secrets.io, en: Configures access to a secret store for one namespace., zh: 为一个命名空间配置对密钥存储的访问。}
    - {kind: ClusterSecretStore, group: external-secrets.io, en: Configures access to a secret store across namespaces., zh: 配置可跨命名空间使用的密钥存储。}
- id: reflector
  name: Reflector
  role: AddOn
  placement: replicas
  prefixes: [kubernetes-reflector]
  images: [kubernetes-reflector]
  source: emberstack/kubernetes-reflector README.md
  talks: [kube-apiserver]
  en: [mirrors Secrets, Copies annotated Secrets and ConfigMaps to other namespaces., Copies are not updated. Existing copies remain.]
  zh: [复制 Secret, 把带注解的 Secret 和 ConfigMap 复制到其他命名空间。, 副本不再更新。现有副本保留。]
- id: vault
  name: HashiCorp Vault
  role: Security
  placement: replicas
  prefixes: [vault-0, vault-1, vault-2, vault-agent-injector, vault-secrets-operator, vault-csi-provider]
  namespaces: [vault]
  images: [vault, vault-k8s]
  source: hashicorp/vault-helm values.yaml
  talks: [kube-apiserver, storage]
  en: [stores secrets, Stores secrets and issues them to authenticated applications., 'Applications cannot fetch or renew secrets. After a restart, Vault serves none until it is unsealed.']
  zh: [保存敏感信息, 保存敏感信息，并发放给通过认证的应用。, 应用无法获取或续期敏感信息。重启后，Vault 须先解封才能提供服务。]
  parts:
    - names: [agent-injector]
      name: Vault Agent injector
      standalone: true
      talks: [kube-apiserver]
      en: [injects Vault Agent, 'Adds a Vault Agent container to annotated pods, which fetches their secrets.', 'By default, new pods start without the agent and its secrets.']
      zh: [注入 Vault Agent, 向带注解的 Pod 注入 Vault Agent 容器，由其获取敏感信息。, 默认情况下，新 Pod 仍会启动，但没有该代理及其提供的敏感信息。]
    - names: [secrets-operator]
      name: Vault Secrets Operator
      standalone: true
      source: hashicorp/vault-secrets-operator README.md
      talks: [kube-apiserver, secret-store]
      check: kubectl get vaultstaticsecrets.secrets.hashicorp.com -A
      en: [syncs secrets, Copies secrets from Vault into Kubernetes Secrets., 'Secrets are not refreshed, and dynamic credentials can expire.']
      zh: [同步敏感信息, 把 Vault 中的敏感信息同步到 Kubernetes Secret。, Secret 不再刷新，动态凭据可能过期。]
    - names: [csi-provider]
      name: Vault CSI provider
      standalone: true
      source: hashicorp/vault-csi-provider README.md
      talks: [kube-apiserver, secret-store]
      en: [fetches mounted secrets, Fetches secrets from Vault for the Secrets Store CSI driver on its node., New pods on this node that mount Vault secrets cannot start.]
      zh: [获取挂载的密钥, 为本节点的 Secrets Store CSI 驱动从 Vault 获取敏感信息。, 本节点上需要挂载 Vault 敏感信息的新 Pod 无法启动。]
  kinds:
    - {kind: VaultStaticSecret, group: secrets.hashicorp.com, en: Syncs one key-value secret from Vault into a Secret., zh: 把 Vault 中的一条键值密钥同步到 Secret。}
- id: openbao
  name: OpenBao
  role: Security
  placement: replicas
  prefixes: [openbao-0, openbao-1, openbao-2]
  source: openbao/openbao website/content/docs/what-is-openbao.mdx
  talks: [storage]
  en: [stores secrets, Stores secrets and issues them to authenticated applications., 'Applications cannot fetch or renew secrets. After a restart, OpenBao serves none until it is unsealed.']
  zh: [保存敏感信息, 保存敏感信息，并发放给通过认证的应用。, 应用无法获取或续期敏感信息。重启后，OpenBao 须先解封才能提供服务。]
- id: dex
  name: Dex
  role: Security
  placement: replicas
  prefixes: [dex-server]
  namespaces: [dex]
  images: [dex]
  source: dexidp/helm-charts charts/dex/Chart.yaml
  en: [single sign-on, Signs users in through another identity provider and issues OpenID Connect tokens., Users cannot sign in or refresh tokens. Issued tokens usually work until they expire.]
  zh: [单点登录, 通过其他身份提供方完成登录，并签发 OpenID Connect 令牌。, 用户无法登录或刷新令牌。已签发的令牌通常在过期前仍可用。]
- id: oauth2-proxy
  name: OAuth2 Proxy
  role: Security
  placement: replicas
  prefixes: [oauth2-proxy]
  images: [oauth2-proxy]
  source: oauth2-proxy/manifests helm/oauth2-proxy/Chart.yaml
  talks: [pods]
  en: [requires sign-in, Requires users to sign in with an identity provider before their requests reach an application., Requests to the protected applications fail.]
  zh: [登录认证代理, 要求用户先通过身份提供方登录，请求才能到达应用。, 对受保护应用的请求失败。]
- id: spire
  name: SPIRE
  role: Security
  placement: per-node
  prefixes: [spire-agent, spire-server]
  namespaces: [spire, spire-server, spire-system]
  images: [spire-agent, spire-server]
  source: spiffe/spiffe.io content/docs/latest/spire-about/spire-concepts.md
  talks: [kube-apiserver]
  en: [workload identities, Issues short-lived SPIFFE identities to workloads., Identities are not issued or renewed. Authentication fails when they expire.]
  zh: [工作负载身份, 为工作负载签发短期有效的 SPIFFE 身份。, 身份不再签发或续期，过期后认证失败。]
  parts:
    - names: [agent]
      name: SPIRE agent
      talks: [kubelet]
      en: [delivers identities, Verifies the workloads on its node and delivers their identities from the SPIRE server., Workloads on this node cannot get or renew identities.]
      zh: [下发身份, 验证本节点的工作负载，并下发 SPIRE 服务器签发的身份。, 本节点的工作负载无法获取或续期身份。]
