# Images: what registries, containerd, CRI-O and the kubelet say when an image cannot be had.
# docs/catalogue.md describes the format.

# The name or tag is not there.

- id: image-tag-missing
  source: containerd/containerd core/remotes/docker/resolver.go; containerd/containerd client/pull.go
  severity: critical
  site: [runtime, registry]
  role: cause
  speakers: any
  pull_failure: not-found
  patterns:
    - 'pull image "{image}": … failed to resolve reference … not found'
    - 'pulling image "{image}": … failed to resolve reference … not found'
    - 'pull image "{image}": … not found'
    - 'pulling image "{image}": … not found'
    - 'unpack image "{image}": … not found'
    - 'pull image "{image}": … manifest unknown'
    - 'pulling image "{image}": … manifest unknown'
    - 'manifest for {image} not found'
    - 'in {image}: manifest unknown'
    - 'failed to resolve reference "{image}": … not found'
    - 'manifest unknown'
    - 'failed to solve: {image}: {reference}: not found'
    - 'failed to solve: {image}: failed to resolve source metadata for … not found'
  unless: [no match for platform, no such host, executable file, k8s.gcr.io]
  brief: [Image not found, 找不到镜像]
  en:
    title: '{image|the image} was not found in the registry'
    why: 'Usually the tag does not exist: it is misspelled or was never pushed. The repository name can also be wrong, the image may have been deleted or be incomplete, or a mirror may lack it. Some registries also report private images as not found.'
    fix: Correct the image name and tag in the workload (for a build, in the Dockerfile), or push the image.
  zh:
    title: '在镜像仓库中找不到 {image|该镜像}'
    why: 通常是该标签不存在：写错了，或者从未推送过。也可能是仓库名称有误、镜像已被删除或不完整，或镜像加速器中没有它。有些镜像仓库对私有镜像也报告找不到。
    fix: 在工作负载中（构建时则在 Dockerfile 中）修正镜像名称和标签，或推送该镜像。
  next:
    - kubectl describe {object}
  samples:
    - 'Failed to pull image "shop/web:1.4.3": rpc error: code = NotFound desc = failed to pull and unpack image "docker.io/shop/web:1.4.3": failed to resolve reference "docker.io/shop/web:1.4.3": docker.io/shop/web:1.4.3: not found'
    - 'Failed to pull image "registry.example.com/shop/web:1.4.3": rpc error: code = Unknown desc = reading manifest 1.4.3 in registry.example.com/shop/web: manifest unknown'
    - 'Error response from daemon: manifest for shop/web:1.4.3 not found: manifest unknown: manifest unknown'
    - 'Back-off pulling image "shop/web:1.4.3": ErrImagePull: rpc error: code = NotFound desc = failed to pull and unpack image "docker.io/shop/web:1.4.3": failed to resolve reference "docker.io/shop/web:1.4.3": docker.io/shop/web:1.4.3: not found'
    - 'ERROR: failed to solve: node:18-alpin: docker.io/library/node:18-alpin: not found'

- id: image-tag-missing-by-name
  source: unconfirmed
  severity: critical
  site: [runtime, registry]
  role: cause
  speakers: any
  pull_failure: not-found
  patterns:
    - 'manifest tagged by "{tag}" is not found'
  brief: [Tag not found, 找不到标签]
  en:
    title: the registry has the repository, but no tag {tag}
    why: The tag is misspelled, was never pushed, or was deleted.
    fix: 'Use an existing tag, or push the image with the tag {tag}.'
  zh:
    title: '仓库存在，但其中没有标签 {tag}'
    why: 标签拼写有误、从未推送或已被删除。
    fix: 改用存在的标签，或以标签 {tag} 推送镜像。
  next:
    - kubectl describe {object}
  samples:
    - 'manifest unknown: manifest tagged by "1.4.3" is not found'

- id: image-repository-missing
  source: unconfirmed
  severity: critical
  site: [runtime, registry]
  role: cause
  speakers: any
  pull_failure: not-found
  patterns:
    - "The repository with name '{repository}' does not exist in the registry with id '{account}'"
    - 'repository {repository} not found: name unknown'
    - 'name unknown: Repository "{repository}" not found'
    - 'name unknown: repository name not known to registry'
    - 'NAME_UNKNOWN: repository name not known to registry'
    - 'pull image "{image}": … name unknown'
  brief: [Repository not found, 仓库中没有该镜像]
  en:
    title: the registry has no repository {repository|of that name}
    why: The name, the region or the account in the image reference is wrong, or nothing has been pushed yet.
    fix: Compare the image reference with the repositories in the registry. By default, Amazon ECR requires a repository to be created before the first push.
  zh:
    title: 镜像仓库服务中不存在 {repository|该仓库}
    why: 镜像引用中的名称、区域或账号写错了，或者还没有推送过镜像。
    fix: 将镜像引用与仓库列表核对。Amazon ECR 默认需要先创建仓库，才能首次推送。
  next:
    - kubectl describe {object}
  samples:
    - "Failed to pull image \"123456789012.dkr.ecr.eu-west-1.amazonaws.com/shop/web:1.4\": rpc error: code = NotFound desc = name unknown: The repository with name 'shop/web' does not exist in the registry with id '123456789012'"
    - 'name unknown: Repository "shop" not found'

- id: image-bitnami-moved
  source: https://github.com/bitnami/containers/issues/83267
  severity: critical
  site: [runtime, registry]
  role: cause
  certain: true
  speakers: any
  pull_failure: not-found
  patterns:
    - 'pull image "docker.io/bitnami/{image}": … failed to resolve reference … not found'
    - 'pull image "docker.io/bitnami/{image}": … not found'
    - 'pull image "bitnami/{image}": … failed to resolve reference … not found'
    - 'pull image "bitnami/{image}": … not found'
    - 'pulling image "docker.io/bitnami/{image}": … failed to resolve reference … not found'
    - 'pulling image "docker.io/bitnami/{image}": … not found'
    - 'pulling image "bitnami/{image}": … failed to resolve reference … not found'
    - 'pulling image "bitnami/{image}": … not found'
    - 'unpack image "docker.io/bitnami/{image}": … not found'
    - 'manifest for bitnami/{image} not found: manifest unknown'
    - 'manifest for bitnami/{image} not found'
    - 'docker.io/bitnami/{image}: not found'
  brief: [Image not found, 找不到镜像]
  en:
    title: 'bitnami/{image} was not found on Docker Hub'
    why: In 2025, Bitnami moved most of its versioned images to docker.io/bitnamilegacy.
    fix: Check the name and tag. If they are right, change the repository to bitnamilegacy as a stopgap. It receives no security updates, so plan to move to a maintained image.
  zh:
    title: '在 Docker Hub 上找不到 bitnami/{image}'
    why: 2025 年，Bitnami 将大部分带版本号的镜像移到了 docker.io/bitnamilegacy。
    fix: 先核对名称和标签。如果无误，可暂时把仓库改为 bitnamilegacy。它不再获得安全更新，请计划换用仍在维护的镜像。
  next:
    - kubectl describe {object}
  samples:
    - 'Failed to pull image "docker.io/bitnami/postgresql:16.1.0-debian-11-r26": rpc error: code = NotFound desc = failed to pull and unpack image "docker.io/bitnami/postgresql:16.1.0-debian-11-r26": failed to resolve reference "docker.io/bitnami/postgresql:16.1.0-debian-11-r26": docker.io/bitnami/postgresql:16.1.0-debian-11-r26: not found'
    - 'Error response from daemon: manifest for bitnami/redis:7.2 not found: manifest unknown: manifest unknown'

- id: image-old-kubernetes-registry
  source: unconfirmed
  severity: critical
  site: [runtime, registry]
  role: cause
  certain: true
  speakers: any
  pull_failure: not-found
  patterns:
    - 'pull image "k8s.gcr.io/{image}": … failed to resolve reference … not found'
    - 'pull image "k8s.gcr.io/{image}": … not found'
    - 'pulling image "k8s.gcr.io/{image}": … failed to resolve reference … not found'
    - 'pulling image "k8s.gcr.io/{image}": … not found'
    - 'pull image "k8s.gcr.io/{image}": … manifest unknown'
  brief: [Registry has moved, 镜像仓库已迁移]
  en:
    title: 'k8s.gcr.io has no {image}: Kubernetes moved to registry.k8s.io'
    why: Images published after April 2023 are available only from registry.k8s.io.
    fix: Replace k8s.gcr.io with registry.k8s.io in the image reference, and check the name and tag.
  zh:
    title: 'k8s.gcr.io 中没有 {image}：Kubernetes 已改用 registry.k8s.io'
    why: 2023 年 4 月之后发布的镜像只能从 registry.k8s.io 获取。
    fix: 把镜像引用中的 k8s.gcr.io 换成 registry.k8s.io，并核对名称和标签。
  next:
    - kubectl describe {object}
  samples:
    - 'Failed to pull image "k8s.gcr.io/ingress-nginx/controller:v1.9.0": rpc error: code = NotFound desc = failed to pull and unpack image "k8s.gcr.io/ingress-nginx/controller:v1.9.0": failed to resolve reference "k8s.gcr.io/ingress-nginx/controller:v1.9.0": k8s.gcr.io/ingress-nginx/controller:v1.9.0: not found'

- id: image-harbor-artifact-missing
  source: unconfirmed
  severity: critical
  site: [runtime, registry]
  role: cause
  certain: true
  speakers: any
  pull_failure: not-found
  patterns:
    - 'unknown: artifact {image} not found'
    - 'unknown: project {project} not found'
    - 'unknown: repository {image} not found'
  programs: [containerd, crio, cri-o, docker, dockerd, kubelet]
  en:
    title: Harbor has no {image|such project}
    why: Harbor is reachable, but the project, repository or tag in the image reference does not exist.
    fix: Check the project, repository and tag in Harbor. A retention rule may have deleted the tag.
  zh:
    title: Harbor 中没有 {image|该项目}
    why: Harbor 有应答，但镜像引用中的项目、仓库或标签不存在。
    fix: 将项目、仓库和标签与 Harbor 中的内容核对；标签也可能已被保留策略清理。
  next:
    - kubectl describe {object}
  samples:
    - 'Error response from daemon: unknown: artifact shop/web:1.4.3 not found'

# The registry does not let the node in.

- id: image-access-denied
  source: containerd/containerd core/remotes/docker/resolver.go; containerd/containerd core/remotes/docker/errdesc.go
  severity: critical
  site: [runtime, registry]
  role: cause
  speakers: any
  pull_failure: denied
  patterns:
    - 'image "{image}": … pull access denied'
    - 'image "{image}": … requested access to the resource is denied'
    - 'image "{image}": … error from registry: denied'
    - 'image "{image}": … insufficient_scope: authorization failed'
    - "pull access denied for {image}, repository does not exist or may require"
    - 'requested access to the resource is denied'
    - 'pull image "{image}": Error: image {name} not found'
  brief: [Image missing or private, 镜像不存在或需登录]
  en:
    title: 'the registry denies access to {image|the image}: it does not exist or requires permission'
    why: Usually the name is wrong, the image was never pushed, or the pod has no credentials with access to this repository. A push fails with the same error if the account has no write access.
    fix: Check the spelling first. If the repository is private, create a docker-registry Secret in the pod's namespace and add it to `imagePullSecrets`. To push, log in with an account that has write access.
  zh:
    title: '镜像仓库拒绝访问 {image|该镜像}：镜像不存在，或需要相应权限'
    why: 通常是名称有误、镜像从未推送，或者 Pod 没有可访问该仓库的凭据。账号没有写权限时，推送也会报同样的错误。
    fix: 先核对拼写。如果是私有仓库，请在 Pod 所在的命名空间创建 docker-registry 类型的 Secret，并写入 imagePullSecrets。如需推送，请用有写权限的账号登录。
  next:
    - run: kubectl get pod {pod} -o jsonpath='{.spec.imagePullSecrets}'
      en: which pull secrets the pod uses
      zh: Pod 使用的拉取凭据
    - kubectl get secrets{in}
  variants:
    - when: {facts: [pull_secret]}
      brief: [Image missing or private, 镜像不存在或需登录]
      en:
        title: 'the registry denies access to {image|the image}: it does not exist, or {pull_secret} has no access to it'
        why: 'The name is misspelled, the pull secret {pull_secret} is for another registry host, or its account cannot read this repository.'
        fix: 'Check the spelling first. Then check the registry host in {pull_secret} and the permissions of its account.'
      zh:
        title: '镜像仓库拒绝提供 {image|镜像}：它不存在，或 {pull_secret} 无权访问'
        why: '名称写错、拉取凭据 {pull_secret} 对应的是其他仓库地址，或其账号无权读取该镜像。'
        fix: '先检查拼写，再核对 {pull_secret} 中的仓库地址及其账号的权限。'
      next:
        - run: 'kubectl get pod {pod} -o jsonpath=''{.spec.imagePullSecrets}'''
          en: whether the pod references this secret
          zh: 'Pod 是否引用了该 Secret'
        - run: 'kubectl get secret {pull_secret}{in}'
          en: 'its type, and whether it has data'
          zh: '它的类型，以及是否有数据'
  samples:
    - 'Failed to pull image "shop/web:1.4.2": rpc error: code = Unknown desc = failed to pull and unpack image "docker.io/shop/web:1.4.2": failed to resolve reference "docker.io/shop/web:1.4.2": pull access denied, repository does not exist or may require authorization: server message: insufficient_scope: authorization failed'
    - "Error response from daemon: pull access denied for shop/web, repository does not exist or may require 'docker login': denied: requested access to the resource is denied"
    - 'Failed to pull image "shop/web:1.4.2": rpc error: code = Unknown desc = reading manifest 1.4.2 in docker.io/shop/web: requested access to the resource is denied'
    - 'Failed to pull image "shop/web": Error: image shop/web not found'
    - 'Failed to pull image "ghcr.io/shop/web:1.4": Error response from daemon: error from registry: denied'

- id: harbor-no-right
  source: goharbor/harbor src/server/middleware/v2auth/auth.go
  severity: critical
  role: cause
  speakers: any
  pull_failure: unauthorized
  patterns:
    - 'unauthorized to access repository: {repository}, action: {action}'
    - 'image "{image}": … unauthorized to access repository: {repository}, action: {action}'
  brief: [Registry denies access, 镜像仓库拒绝访问]
  en:
    title: 'Harbor denies {action} access to {repository}'
    why: The credentials are missing or expired, or the account lacks this permission in the project.
    fix: Add the user or a robot account to the project, then log in to this exact registry host. Pods get their credentials from `imagePullSecrets`.
  zh:
    title: 'Harbor 拒绝对 {repository} 执行 {action}'
    why: 凭据缺失或已过期，或该账号在此项目中没有这项权限。
    fix: 将用户或机器人账号加入该项目，再用完全相同的仓库主机名登录。Pod 从 `imagePullSecrets` 获取凭据。
  samples:
    - 'unauthorized: unauthorized to access repository: shop/web, action: push: unauthorized to access repository: shop/web, action: push'

- id: image-login-missing
  source: containerd/containerd core/remotes/docker/authorizer.go
  severity: critical
  site: [runtime, registry]
  role: cause
  speakers: any
  pull_failure: unauthorized
  patterns:
    - 'image "{image}": … failed to fetch anonymous token'
    - 'image "{image}": … 401 Unauthorized'
    - 'image "{image}": … authentication required'
    - 'image "{image}": … no basic auth credentials'
    - 'image "{image}": … unauthorized: access to the requested resource is not authorized'
    - 'failed to authorize: failed to fetch anonymous token'
    - 'unauthorized: authentication required'
    - 'no basic auth credentials'
  unless: [ghcr.io/token, 'x509:', dial tcp, deadline exceeded, Client.Timeout, 'oci://', 'INSTALLATION FAILED', 'UPGRADE FAILED', TLS handshake timeout, connection reset by peer, ': EOF', 429 Too Many Requests, 500 Internal Server Error, 502 Bad Gateway, 503 Service Unavailable, 504 Gateway Time]
  brief: [Registry login fails, 镜像仓库认证失败]
  en:
    title: 'registry authentication failed for {image|the image}'
    why: Usually the registry requires credentials and the pod has no pull secret, or the secret is for another registry or is no longer valid. If the message ends in a network or server error, the registry's token service is unreachable or failing instead.
    fix: If authentication is required, create a docker-registry Secret for this exact registry host in the pod's namespace, and add it to `imagePullSecrets` on the pod or its service account. For a network error, check access to the token URL in the message.
  zh:
    title: '拉取 {image|该镜像} 时镜像仓库认证失败'
    why: 通常是镜像仓库要求认证，而 Pod 没有拉取凭据，或者该凭据属于其他镜像仓库或已失效。如果消息以网络或服务器错误结尾，则是镜像仓库的令牌服务不可达或出现故障。
    fix: 如果需要认证，在 Pod 所在的命名空间，为这个仓库主机名创建 docker-registry 类型的 Secret，并写入 Pod 或其 ServiceAccount 的 imagePullSecrets。如果是网络错误，检查能否访问消息中的令牌 URL。
  next:
    - run: kubectl get pod {pod} -o jsonpath='{.spec.imagePullSecrets}'
      en: which pull secrets the pod uses
      zh: Pod 使用的拉取凭据
    - kubectl get secrets{in}
  variants:
    - when: {facts: [pull_secret]}
      brief: [Registry login fails, 镜像仓库认证失败]
      en:
        title: 'registry authentication failed for {image|the image} despite the pull secret {pull_secret}'
        why: 'Usually the secret {pull_secret} is for another registry host, or its password or token is wrong or has expired. If the message ends in a network or server error, the registry''s token service is unreachable or failing instead.'
        fix: 'Recreate {pull_secret} with the image''s exact registry host and a valid token. Check that the pod references it, then delete the pod.'
      zh:
        title: '虽有拉取凭据 {pull_secret}，拉取 {image|该镜像} 时镜像仓库认证仍然失败'
        why: '通常是 {pull_secret} 对应的是其他仓库地址，或其中的密码或令牌有误、已过期。如果消息以网络或服务器错误结尾，则是镜像仓库的令牌服务不可达或出现故障。'
        fix: '用镜像所在仓库的准确地址和有效令牌重新创建 {pull_secret}，确认 Pod 引用了它，然后删除 Pod。'
      next:
        - run: 'kubectl get pod {pod} -o jsonpath=''{.spec.imagePullSecrets}'''
          en: whether the pod references this secret
          zh: 'Pod 是否引用了该 Secret'
        - run: 'kubectl get secret {pull_secret}{in}'
          en: 'its type, and whether it has data'
          zh: '它的类型，以及是否有数据'
  samples:
    - 'Failed to pull image "registry.example.com/shop/web:1.4.2": rpc error: code = Unknown desc = failed to pull and unpack image "registry.example.com/shop/web:1.4.2": failed to resolve reference "registry.example.com/shop/web:1.4.2": failed to authorize: failed to fetch anonymous token: unexpected status from GET request to https://registry.example.com/token?scope=repository%3Ashop%2Fweb%3Apull: 401 Unauthorized'
    - 'Error response from daemon: Get "https://registry.example.com/v2/shop/web/manifests/1.4": unauthorized: authentication required'

- id: image-login-refused
  source: containers/image docker/errors.go
  severity: critical
  site: [runtime, registry]
  role: cause
  speakers: any
  pull_failure: unauthorized
  patterns:
    - 'image "{image}": … invalid username/password'
    - 'image "{image}": … incorrect username or password'
    - 'image "{image}": … failed to fetch oauth token'
    - 'unable to retrieve auth token: invalid username/password'
    - 'unauthorized: incorrect username or password'
    - 'unauthorized: HTTP Basic: Access denied'
  unless: [pkg.dev/v2/token, 'x509:', dial tcp, deadline exceeded, Client.Timeout, TLS handshake timeout, connection reset by peer, ': EOF', 429 Too Many Requests, 500 Internal Server Error, 502 Bad Gateway, 503 Service Unavailable, 504 Gateway Time]
  brief: [Registry login fails, 镜像仓库认证失败]
  en:
    title: 'authentication to the registry failed for {image|the image}'
    why: Usually the username, password or token in the pull secret is wrong or has expired. CRI-O also reports this when no credentials were sent. If the message ends in a network or server error, the registry's token service is unreachable or failing instead.
    fix: Create or replace the pull secret with valid credentials. If the pod references it, the kubelet uses it on the next retry. For a network error, check access to the token URL in the message.
  zh:
    title: '访问 {image|该镜像} 时，向镜像仓库认证失败'
    why: 通常是拉取凭据中的用户名、密码或令牌有误或已过期。未发送凭据时 CRI-O 也会报此错误。如果消息以网络或服务器错误结尾，则是镜像仓库的令牌服务不可达或出现故障。
    fix: 用有效的凭据创建或替换拉取 Secret。只要 Pod 引用了它，kubelet 就会在下次重试时使用。如果是网络错误，检查能否访问消息中的令牌 URL。
  next:
    - run: kubectl get pod {pod} -o jsonpath='{.spec.imagePullSecrets}'
      en: which pull secrets the pod uses
      zh: Pod 使用的拉取凭据
  samples:
    - 'Failed to pull image "registry.example.com/shop/web:1.4.2": rpc error: code = Unknown desc = initializing source docker://registry.example.com/shop/web:1.4.2: unable to retrieve auth token: invalid username/password: unauthorized: authentication required'
    - 'Failed to pull image "registry.example.com/shop/web:1.4.2": rpc error: code = Unknown desc = failed to pull and unpack image "registry.example.com/shop/web:1.4.2": failed to resolve reference "registry.example.com/shop/web:1.4.2": failed to authorize: failed to fetch oauth token: unexpected status from GET request to https://registry.example.com/token: 401 Unauthorized'

- id: image-registry-forbids
  source: containerd/containerd core/remotes/errors/errors.go
  severity: critical
  site: [runtime, registry]
  role: cause
  speakers: any
  pull_failure: unauthorized
  patterns:
    - 'image "{image}": … 403 Forbidden'
    - 'image "{image}": … invalid status code from registry 403 (Forbidden)'
    - 'image "{image}": … denied: access forbidden'
    - 'image "{image}": … does not have permission for manifest'
    - 'unexpected status from HEAD request to {url}: 403 Forbidden'
    - 'The client does not have permission for manifest'
  unless: [ghcr.io/token]
  brief: [Registry denies access, 镜像仓库拒绝访问]
  en:
    title: 'access to {image|the image} is forbidden'
    why: Usually the account has no read access to this repository, or the registry or a proxy blocks the node's address. Some registries also return 403 for a repository that does not exist.
    fix: Check the image name, grant the account or token read access to the repository, and check for IP address or country restrictions.
  zh:
    title: '对 {image|该镜像} 的访问被禁止'
    why: 通常是账号无权读取该仓库，或者镜像仓库或代理拦截了节点的地址。有些镜像仓库对不存在的仓库也返回 403。
    fix: 核对镜像名称，为该账号或令牌授予读取仓库的权限，并检查是否有 IP 地址或国家/地区限制。
  next:
    - run: kubectl get pod {pod} -o jsonpath='{.spec.imagePullSecrets}'
      en: which pull secrets the pod uses
      zh: Pod 使用的拉取凭据
  samples:
    - 'Failed to pull image "registry.example.com:5006/shop/web:4": rpc error: code = Unknown desc = Error response from daemon: unauthorized: The client does not have permission for manifest'
    - 'Failed to pull image "registry.example.com/shop/web:1.4.2": rpc error: code = Unknown desc = failed to pull and unpack image "registry.example.com/shop/web:1.4.2": failed to resolve reference "registry.example.com/shop/web:1.4.2": unexpected status from HEAD request to https://registry.example.com/v2/shop/web/manifests/1.4.2: 403 Forbidden'

- id: image-ecr-login-expired
  source: unconfirmed
  severity: critical
  site: [runtime, registry]
  role: cause
  certain: true
  speakers: any
  pull_failure: unauthorized
  patterns: 'Your authorization token has expired. Reauthenticate and try again'
  brief: [Registry token has expired, 镜像仓库的令牌已过期]
  en:
    title: the Amazon ECR authorization token has expired
    why: ECR tokens, including those stored in a pull secret, are valid for only 12 hours.
    fix: On EKS, remove the pull secret and grant the node role read access to ECR. Elsewhere, refresh the secret regularly, for example with a CronJob. For Docker or Helm, log in again with `aws ecr get-login-password`.
  zh:
    title: Amazon ECR 的授权令牌已过期
    why: ECR 令牌（包括保存在拉取凭据中的令牌）只有 12 小时有效。
    fix: 在 EKS 上，去掉拉取凭据，并为节点角色授予读取 ECR 的权限。在其他环境中定期更新该 Secret，例如使用 CronJob。使用 Docker 或 Helm 时，用 `aws ecr get-login-password` 重新登录。
  next:
    - run: kubectl get pod {pod} -o jsonpath='{.spec.imagePullSecrets}'
      en: which pull secrets the pod uses
      zh: Pod 使用的拉取凭据
    - kubectl get secrets{in}
  samples:
    - 'Failed to pull image "123456789012.dkr.ecr.eu-west-1.amazonaws.com/shop/web:1.4": rpc error: code = Unknown desc = Error response from daemon: pull access denied for 123456789012.dkr.ecr.eu-west-1.amazonaws.com/shop/web, repository does not exist or may require authorization: denied: Your authorization token has expired. Reauthenticate and try again.'

- id: image-ecr-no-right
  source: unconfirmed
  severity: critical
  site: [runtime, registry]
  role: cause
  speakers: any
  pull_failure: unauthorized
  patterns:
    - 'User: {role} is not authorized to perform: ecr:{action} on resource'
    - 'image "{image}": … .dkr.ecr.… 403 Forbidden'
    - '.dkr.ecr.… failed with status code … 403 Forbidden'
    - 'failed to resolve ref {image}: … .dkr.ecr.… 403 Forbidden'
    - 'unexpected status from HEAD request to … .dkr.ecr.… 403 Forbidden'
    - '.dkr.ecr.… 403 Forbidden'
  brief: [Registry denies access, 镜像仓库拒绝访问]
  en:
    title: Amazon ECR denies access to the repository
    why: Usually the IAM role (for a pull, the node's) lacks the permission, or the repository belongs to another account whose policy does not allow this one. An expired token can also cause a 403.
    fix: For pulls, attach the AmazonEC2ContainerRegistryPullOnly policy to the node role; otherwise allow the denied action. For a cross-account repository, also allow this account in the repository policy.
  zh:
    title: Amazon ECR 拒绝访问该仓库
    why: 通常是 IAM 角色（拉取时为节点角色）缺少权限，或者仓库属于另一个账号，而其策略不允许本账号访问。令牌过期也可能导致 403。
    fix: 拉取时，为节点角色附加策略 AmazonEC2ContainerRegistryPullOnly；其他情况请允许被拒绝的操作。若仓库属于其他账号，还需在仓库策略中允许当前账号。
  next:
    - kubectl describe {object}
  samples:
    - 'denied: User: arn:aws:sts::123456789012:assumed-role/node-role/i-0a1b2c3d is not authorized to perform: ecr:BatchGetImage on resource: arn:aws:ecr:eu-west-1:123456789012:repository/shop/web because no resource-based policy allows the ecr:BatchGetImage action'
    - 'Failed to pull image "123456789012.dkr.ecr.eu-west-1.amazonaws.com/shop/web:1.4": rpc error: code = Unknown desc = failed to pull and unpack image "123456789012.dkr.ecr.eu-west-1.amazonaws.com/shop/web:1.4": failed to resolve reference "123456789012.dkr.ecr.eu-west-1.amazonaws.com/shop/web:1.4": unexpected status from HEAD request to https://123456789012.dkr.ecr.eu-west-1.amazonaws.com/v2/shop/web/manifests/1.4: 403 Forbidden'

- id: image-ecr-no-login
  source: containerd/containerd core/remotes/docker/authorizer.go
  severity: critical
  site: [runtime, registry]
  role: cause
  speakers: any
  pull_failure: unauthorized
  patterns:
    - 'image "{image}": … .dkr.ecr.… no basic auth credentials'
    - '.dkr.ecr.… no basic auth credentials'
    - 'image "{image}": … .dkr.ecr.… 401 Unauthorized'
  brief: [No registry credentials, 没有镜像仓库凭据]
  en:
    title: the request to Amazon ECR has no valid credentials
    why: Usually the ECR credential provider is missing or not configured, or the node role is not allowed to request a token. A pull secret may also be invalid or for another registry.
    fix: On EKS, use a node AMI that includes the credential provider, and attach AmazonEC2ContainerRegistryPullOnly to the node role. Outside AWS, use a pull secret and refresh it within 12 hours. For Docker or Helm, log in with `aws ecr get-login-password`.
  zh:
    title: 发往 Amazon ECR 的请求没有有效凭据
    why: 通常是 ECR 凭据提供程序缺失或未配置，或者节点角色无权申请令牌。也可能是拉取凭据无效，或属于其他镜像仓库。
    fix: 在 EKS 上使用带有凭据提供程序的节点 AMI，并为节点角色附加 AmazonEC2ContainerRegistryPullOnly。在 AWS 之外，请使用拉取凭据，并在 12 小时内更新。使用 Docker 或 Helm 时，用 `aws ecr get-login-password` 登录。
  next:
    - kubectl describe {object}
  samples:
    - 'Failed to pull image "123456789012.dkr.ecr.eu-west-1.amazonaws.com/shop/web:1.4": rpc error: code = Unknown desc = failed to pull and unpack image "123456789012.dkr.ecr.eu-west-1.amazonaws.com/shop/web:1.4": failed to resolve reference "123456789012.dkr.ecr.eu-west-1.amazonaws.com/shop/web:1.4": pulling from host 123456789012.dkr.ecr.eu-west-1.amazonaws.com failed: authorization failed: no basic auth credentials'

- id: image-acr-firewall
  source: unconfirmed
  severity: critical
  site: [runtime, registry]
  role: cause
  speakers: any
  pull_failure: unauthorized
  patterns:
    - 'client with IP {address} is not allowed access'
    - 'azurecr.io/v2/… 403 Forbidden'
    - 'image "{image}": … azurecr.io/v2/… 403 Forbidden'
  brief: [Registry denies access, 镜像仓库拒绝访问]
  en:
    title: 'Azure Container Registry denies access from {address|the node''s address}'
    why: Usually the registry allows only selected networks, and the request came from outside them.
    fix: Add the cluster's outbound IP address to the registry's network rules, or use a private endpoint.
  zh:
    title: 'Azure 镜像仓库不允许 {address|该节点的地址} 访问'
    why: 通常是该镜像仓库只允许选定的网络访问，而请求来自这些网络之外。
    fix: 把集群的出口地址加入镜像仓库的网络规则，或通过专用终结点访问镜像仓库。
  next:
    - kubectl describe {object}
  samples:
    - "Failed to pull image \"shop.azurecr.io/web:1.4\": rpc error: code = Unknown desc = Error response from daemon: Head \"https://shop.azurecr.io/v2/web/manifests/1.4\": denied: client with IP '20.0.0.12' is not allowed access. Refer https://aka.ms/acr/firewall to grant access."

- id: image-acr-no-right
  source: unconfirmed
  severity: critical
  site: [runtime, registry]
  role: cause
  speakers: any
  pull_failure: unauthorized
  patterns:
    - 'image "{image}": … .azurecr.io/oauth2/token… 401 Unauthorized'
    - 'failed to fetch anonymous token: … .azurecr.io/oauth2/token… 401 Unauthorized'
    - '.azurecr.io/oauth2/token… 401 Unauthorized'
  brief: [Registry denies access, 镜像仓库拒绝访问]
  en:
    title: Azure Container Registry rejects the request as unauthorized
    why: Usually the kubelet identity lacks the AcrPull role on this registry. A wrong image name or platform can also lead to this error.
    fix: Attach the registry with `az aks update --attach-acr`, or grant the kubelet identity the AcrPull role. Outside AKS, use a pull secret. For Docker or Helm, log in to the registry; a push needs the AcrPush role.
  zh:
    title: Azure 镜像仓库以未授权为由拒绝了请求
    why: 通常是 kubelet 身份在该镜像仓库上没有 AcrPull 角色。镜像名称或平台不对也可能导致此错误。
    fix: 用 `az aks update --attach-acr` 将镜像仓库关联到集群，或为 kubelet 标识授予 AcrPull 角色。在 AKS 之外，请使用拉取凭据。使用 Docker 或 Helm 时，请登录该镜像仓库；推送需要 AcrPush 角色。
  next:
    - kubectl describe {object}
  samples:
    - 'Failed to pull image "shop.azurecr.io/web:1.4": rpc error: code = Unknown desc = failed to pull and unpack image "shop.azurecr.io/web:1.4": failed to resolve reference "shop.azurecr.io/web:1.4": failed to authorize: failed to fetch anonymous token: unexpected status from GET request to https://shop.azurecr.io/oauth2/token?scope=repository%3Aweb%3Apull&service=shop.azurecr.io: 401 Unauthorized'

- id: image-google-no-right
  source: unconfirmed
  severity: critical
  site: [runtime, registry]
  role: cause
  speakers: any
  pull_failure: unauthorized
  patterns:
    - 'Permission "artifactregistry.repositories.downloadArtifacts" denied on resource "{repository}"'
    - 'do not have permission "artifactregistry.repositories.downloadArtifacts" on resource "{repository}"'
    - 'permission "artifactregistry.repositories.downloadArtifacts"'
    - 'image "{image}": … pkg.dev/v2/… 403 Forbidden'
    - 'image "{image}": … https://gcr.io/v2/… 403 Forbidden'
    - 'Unable to access the repository: {repository}; please verify that it exists and you have permission'
  brief: [Registry denies access, 镜像仓库拒绝访问]
  en:
    title: Google Artifact Registry denies access to the image
    why: Usually the node's service account lacks read access, or the repository name is wrong. Both can return the same error. On GKE, the node pool's access scopes can also block pulls.
    fix: Grant the node's service account the Artifact Registry Reader role on the repository, and check the project, location and repository in the image reference.
  zh:
    title: Google Artifact Registry 拒绝访问该镜像
    why: 通常是节点的服务账号没有读取权限，或仓库名称有误。两者可能返回相同的错误。在 GKE 上，节点池的访问权限范围（access scopes）也可能阻止拉取。
    fix: 为节点的服务账号授予该仓库的 Artifact Registry Reader 角色，并核对镜像引用中的项目、位置和仓库。
  next:
    - kubectl describe {object}
  samples:
    - 'denied: Permission "artifactregistry.repositories.downloadArtifacts" denied on resource "projects/shop/locations/europe-west1/repositories/web" (or it may not exist)'
    - 'denied: Unauthenticated request. Unauthenticated requests do not have permission "artifactregistry.repositories.downloadArtifacts" on resource "projects/shop/locations/europe/repositories/web" (or it may not exist)'

- id: image-github-private
  source: unconfirmed
  severity: critical
  site: [runtime, registry]
  role: cause
  speakers: any
  pull_failure: unauthorized
  patterns:
    - 'image "{image}": … https://ghcr.io/token… 403 Forbidden'
    - 'image "{image}": … https://ghcr.io/token… 401 Unauthorized'
    - 'https://ghcr.io/token… 403 Forbidden'
    - 'https://ghcr.io/token… 401 Unauthorized'
    - 'denied: permission_denied: read_package'
    - 'Head "https://ghcr.io/v2/{image}": denied'
    - 'Head "https://ghcr.io/v2/{image}": unauthorized'
  unless: ['oci://', 'INSTALLATION FAILED', 'UPGRADE FAILED']
  brief: [Registry denies access, 镜像仓库拒绝访问]
  en:
    title: 'ghcr.io denies access: the package is private or missing, or the token is invalid'
    why: An expired token can be rejected even for public packages.
    fix: Check the image name. For a private package, use a pull secret with a classic personal access token that has the `read:packages` scope.
  zh:
    title: ghcr.io 拒绝访问：软件包是私有的或不存在，或者令牌无效
    why: 令牌过期时，即使是公开的软件包也可能被拒绝。
    fix: 检查镜像名称。对于私有软件包，请在拉取凭据中使用具有 `read:packages` 权限的经典个人访问令牌。
  next:
    - run: kubectl get pod {pod} -o jsonpath='{.spec.imagePullSecrets}'
      en: which pull secrets the pod uses
      zh: Pod 使用的拉取凭据
  samples:
    - 'Failed to pull image "ghcr.io/shop/web:1.4": rpc error: code = Unknown desc = failed to pull and unpack image "ghcr.io/shop/web:1.4": failed to resolve reference "ghcr.io/shop/web:1.4": failed to authorize: failed to fetch anonymous token: unexpected status from GET request to https://ghcr.io/token?scope=repository%3Ashop%2Fweb%3Apull&service=ghcr.io: 401 Unauthorized'
    - 'Error response from daemon: Head "https://ghcr.io/v2/shop/web/manifests/1.4": denied: denied'

- id: image-harbor-vulnerable
  source: unconfirmed
  severity: critical
  site: [runtime, registry]
  role: cause
  certain: true
  speakers: any
  patterns:
    - 'current image with {finding...} cannot be pulled due to configured policy in'
    - 'current image without vulnerability scanning cannot be pulled due to configured policy'
    - 'cannot be pulled due to configured policy in ''Prevent images with vulnerability severity'
  brief: [Harbor blocks the image, Harbor 阻止了该镜像]
  en:
    title: 'Harbor blocks the image: it has known vulnerabilities or has not been scanned'
    why: Running pods are not affected, but nodes can no longer pull the image.
    fix: Scan the image, or rebuild it on an updated base image. To accept a vulnerability, add it to the Harbor project's CVE allowlist.
  zh:
    title: 'Harbor 阻止拉取该镜像：存在已知漏洞，或未经扫描'
    why: 已在运行的 Pod 不受影响，但任何节点都无法再次拉取该镜像。
    fix: 扫描该镜像，或基于更新后的基础镜像重新构建。如要接受某个漏洞，请将其加入 Harbor 项目的 CVE 白名单。
  next:
    - kubectl describe {object}
  samples:
    - 'Error response from daemon: unknown: current image with 4 vulnerabilities cannot be pulled due to configured policy in ''Prevent images with vulnerability severity of "Critical" or higher from running.'' To continue with pull, please contact your project administrator'

- id: image-pull-secret-missing
  source: kubernetes/kubernetes pkg/kubelet/kubelet_pods.go
  severity: warning
  site: [kubelet, config]
  role: cause
  speakers: any
  patterns: 'Unable to retrieve some image pull secrets ({secret...}); attempting to pull the image may not succeed'
  brief: [Pull secret unavailable, 拉取凭据不可用]
  en:
    title: 'the kubelet cannot retrieve the pull secret {secret}'
    why: Usually it does not exist in the pod's namespace. Public images can still be pulled, but private ones may fail.
    fix: 'Create {secret} in that namespace, or remove it from `imagePullSecrets` on the pod or its service account.'
  zh:
    title: 'kubelet 无法获取拉取凭据 {secret}'
    why: 通常是它不存在于 Pod 的命名空间中。公开镜像仍可拉取，但私有镜像可能失败。
    fix: 在该命名空间中创建 {secret}，或从 Pod 或其 ServiceAccount 的 imagePullSecrets 中去掉这个名称。
  next:
    - kubectl get secret {secret}{in}
    - run: kubectl get serviceaccounts{in} -o yaml
      en: whether a service account references the secret
      zh: 是否由 ServiceAccount 添加了该名称
  samples:
    - 'Unable to retrieve some image pull secrets (regcred); attempting to pull the image may not succeed.'

# Limits.

- id: image-rate-limit
  source: containers/image docker/errors.go
  severity: critical
  site: [runtime, registry]
  role: cause
  speakers: any
  pull_failure: rate-limit
  patterns:
    - 'image "{image}": … 429 Too Many Requests'
    - 'image "{image}": … toomanyrequests'
    - 'image "{image}" … Status 429 trying to pull repository'
    - 'Status 429 trying to pull repository'
    - 'toomanyrequests: '
    - 'You have reached your pull rate limit'
    - 'You have reached your unauthenticated pull rate limit'
    - 'too many requests to registry'
  brief: [Registry rate limit, 镜像仓库限流]
  en:
    title: the registry's pull rate limit has been exceeded
    why: For anonymous pulls, all nodes behind the same outbound IP address usually share one limit.
    fix: Authenticate with a pull secret, or pull through your own mirror. Otherwise, wait for the limit to reset.
  zh:
    title: 已超出镜像仓库的拉取速率限制
    why: 匿名拉取时，使用同一出口 IP 地址的所有节点通常共用一个限额。
    fix: 使用拉取 Secret 进行认证，或通过自己的镜像加速器拉取。否则请等待限额重置。
  next:
    - kubectl describe {object}
  samples:
    - 'Failed to pull image "redis:7.2": rpc error: code = Unknown desc = failed to pull and unpack image "docker.io/library/redis:7.2": failed to copy: httpReadSeeker: failed open: unexpected status code https://registry-1.docker.io/v2/library/redis/manifests/sha256:1b503bb7: 429 Too Many Requests - Server message: toomanyrequests: You have reached your pull rate limit.'
    - 'Error response from daemon: toomanyrequests: You have reached your unauthenticated pull rate limit. https://www.docker.com/increase-rate-limit'

- id: image-pull-qps
  source: kubernetes/kubernetes pkg/kubelet/images/helpers.go
  severity: warning
  site: [runtime, registry]
  role: cause
  certain: true
  speakers: any
  pull_failure: rate-limit
  patterns: 'pull QPS exceeded'
  brief: [Pulls are throttled, 镜像拉取被限速]
  en:
    title: the kubelet is throttling image pulls on this node
    why: It limits how many pulls start per second (`registryPullQPS`, 5 by default) and retries automatically.
    fix: Ignore occasional occurrences. If they are frequent, raise `registryPullQPS` and `registryBurst` in the kubelet configuration.
  zh:
    title: kubelet 正在对该节点的镜像拉取限流
    why: 它限制每秒开始的拉取次数（registryPullQPS，默认 5），并会自动重试。
    fix: 偶尔出现可以忽略。如果经常出现，请在 kubelet 配置中调高 `registryPullQPS` 和 `registryBurst`。
  next:
    - kubectl get events{all} --field-selector reason=Pulling
  samples:
    - 'Failed to pull image "shop/web:1.4": pull QPS exceeded'

# TLS.

- id: image-registry-ca-unknown
  source: containers/image docker/docker_client.go
  severity: critical
  site: [runtime, registry]
  role: cause
  speakers: any
  pull_failure: tls
  patterns:
    - 'https://{registry}/v2/…/manifests/… certificate signed by unknown authority'
    - 'https://{registry}/v2/…/blobs/… certificate signed by unknown authority'
    - 'pinging container registry {registry}: … certificate signed by unknown authority'
    - 'Error response from daemon: Get "https://{registry}/v2/": … certificate signed by unknown authority'
    - 'image "{image}": … certificate signed by unknown authority'
  brief: [Registry certificate not trusted, 镜像仓库的证书不受信任]
  en:
    title: 'the node does not trust the certificate of {registry|the registry}'
    why: Usually the certificate was issued by a private CA that the container runtime does not trust, or by a TLS-intercepting proxy. The registry may also be omitting an intermediate certificate.
    fix: 'Install the CA certificate on every node: under /etc/containerd/certs.d with a hosts.toml for containerd, /etc/containers/certs.d for CRI-O, or /etc/docker/certs.d for Docker.'
  zh:
    title: '节点不信任 {registry|镜像仓库} 的证书'
    why: 通常是证书由容器运行时不信任的私有 CA 签发，或来自拦截 TLS 的代理。也可能是镜像仓库没有发送中间证书。
    fix: 在每个节点上安装 CA 证书：containerd 放入 /etc/containerd/certs.d 并编写 hosts.toml；CRI-O 放入 /etc/containers/certs.d；Docker 放入 /etc/docker/certs.d。
  next:
    - kubectl describe {object}
  samples:
    - 'Failed to pull image "registry.example.com/shop/web:1.4.2": rpc error: code = Unknown desc = failed to pull and unpack image "registry.example.com/shop/web:1.4.2": failed to resolve reference "registry.example.com/shop/web:1.4.2": failed to do request: Head "https://registry.example.com/v2/shop/web/manifests/1.4.2": tls: failed to verify certificate: x509: certificate signed by unknown authority'
    - 'Failed to pull image "registry.example.com/shop/web:1.4": rpc error: code = Unknown desc = pinging container registry registry.example.com: Get "https://registry.example.com/v2/": tls: failed to verify certificate: x509: certificate signed by unknown authority'

- id: image-registry-certificate-expired
  source: containers/image docker/docker_client.go
  severity: critical
  site: [runtime, registry]
  role: cause
  certain: true
  speakers: any
  pull_failure: tls
  patterns:
    - 'https://{registry}/v2/…/manifests/… certificate has expired or is not yet valid: current time {now} is after {end}'
    - 'pinging container registry {registry}: … certificate has expired or is not yet valid: current time {now} is after {end}'
    - 'Error response from daemon: Get "https://{registry}/v2/": … certificate has expired or is not yet valid: current time {now} is after {end}'
    - 'image "{image}": … certificate has expired or is not yet valid: current time {now} is after {end}'
  brief: [Registry certificate expired, 镜像仓库的证书已过期]
  en:
    title: 'the certificate of {registry|the registry} has expired'
    why: If the certificate should still be valid, the node's clock is wrong.
    fix: Renew the registry's certificate.
  zh:
    title: '{registry|镜像仓库} 的证书已过期'
    why: 如果证书仍然有效，则是节点的时钟不准。
    fix: 更新镜像仓库的证书。
  next:
    - node: timedatectl
      en: whether the node's clock is correct
      zh: 节点的时钟是否准确
  samples:
    - 'Failed to pull image "registry.example.com/shop/web:1.4.2": rpc error: code = Unknown desc = failed to pull and unpack image "registry.example.com/shop/web:1.4.2": failed to resolve reference "registry.example.com/shop/web:1.4.2": failed to do request: Head "https://registry.example.com/v2/shop/web/manifests/1.4.2": tls: failed to verify certificate: x509: certificate has expired or is not yet valid: current time 2025-12-18T10:11:12Z is after 2025-12-10T08:30:00Z'

- id: image-registry-certificate-name
  source: unconfirmed
  severity: critical
  site: [runtime, registry]
  role: cause
  certain: true
  speakers: any
  pull_failure: tls
  patterns:
    - 'image "{image}": … certificate is valid for {names...}, not {registry}'
    - 'image "{image}": … cannot validate certificate for {registry} because it doesn''t contain any IP SANs'
  brief: [Registry certificate mismatch, 镜像仓库的证书名称不匹配]
  en:
    title: 'the TLS certificate is not valid for {registry|the registry}'
    why: That address is not among the certificate's subject alternative names (SANs).
    fix: Use an address that the certificate covers, or reissue the certificate with this address in its SANs.
  zh:
    title: 'TLS 证书对 {registry|该镜像仓库} 无效'
    why: 该地址不在证书的主体备用名称（SAN）中。
    fix: 改用证书中列出的地址，或重新签发证书，把该地址加入 SAN。
  next:
    - kubectl describe {object}
  samples:
    - 'Failed to pull image "10.0.0.50:5000/shop/web:1.4": rpc error: code = Unknown desc = failed to pull and unpack image "10.0.0.50:5000/shop/web:1.4": failed to resolve reference "10.0.0.50:5000/shop/web:1.4": failed to do request: Head "https://10.0.0.50:5000/v2/shop/web/manifests/1.4": tls: failed to verify certificate: x509: cannot validate certificate for 10.0.0.50 because it doesn''t contain any IP SANs'
    - 'Failed to pull image "hub.example.com/web:1.4": rpc error: code = Unknown desc = Error response from daemon: Get "https://hub.example.com/v2/": x509: certificate is valid for registry.example.com, not hub.example.com'

- id: image-registry-plain-http
  source: unconfirmed
  severity: critical
  site: [runtime, registry]
  role: cause
  certain: true
  speakers: any
  pull_failure: tls
  patterns:
    - 'https://{registry}/v2/…/manifests/… server gave HTTP response to HTTPS client'
    - 'https://{registry}/v2/": http: server gave HTTP response to HTTPS client'
    - 'image "{image}": … server gave HTTP response to HTTPS client'
  brief: [Registry serves plain HTTP, 镜像仓库使用明文 HTTP]
  en:
    title: '{registry|the registry} serves plain HTTP, but the node expects HTTPS'
    why: Container runtimes use HTTPS for remote registries unless configured otherwise.
    fix: 'Enable TLS on the registry. For testing only, allow unencrypted HTTP on every node: `server = "http://…"` under /etc/containerd/certs.d for containerd, or `insecure = true` in registries.conf for CRI-O.'
  zh:
    title: '{registry|镜像仓库} 只提供 HTTP，而节点使用 HTTPS 访问'
    why: 除非另行配置，容器运行时对远程镜像仓库使用 HTTPS。
    fix: 为镜像仓库启用 TLS。仅在测试时，才可在每个节点上允许未加密的 HTTP：containerd 在 /etc/containerd/certs.d 中设置 `server = "http://…"`，CRI-O 在 registries.conf 中设置 `insecure = true`。
  next:
    - kubectl describe {object}
  samples:
    - 'Failed to pull image "10.0.0.50:5000/shop/web:1.4": rpc error: code = Unknown desc = failed to pull and unpack image "10.0.0.50:5000/shop/web:1.4": failed to resolve reference "10.0.0.50:5000/shop/web:1.4": failed to do request: Head "https://10.0.0.50:5000/v2/shop/web/manifests/1.4": http: server gave HTTP response to HTTPS client'
    - 'Error response from daemon: Get "https://10.0.0.50:5000/v2/": http: server gave HTTP response to HTTPS client'

# The way to the registry.

- id: image-registry-name-unknown
  source: unconfirmed
  severity: critical
  site: [runtime, registry]
  role: cause
  certain: true
  speakers: any
  pull_failure: name
  patterns:
    - 'image "{image}": … lookup {registry} on {server}: no such host'
    - 'image "{image}": … lookup {registry}: no such host'
    - 'image "{image}": … lookup {registry}: Temporary failure in name resolution'
    - 'image "{image}": … lookup {registry} on {server}: server misbehaving'
    - 'https://{registry}/v2/": dial tcp: lookup … no such host'
    - 'https://{registry}/v2/": dial tcp: lookup … Temporary failure in name resolution'
  brief: [Cannot resolve the registry, 无法解析镜像仓库]
  en:
    title: 'the node cannot resolve {registry}'
    why: Images are pulled using the node's resolver, not the cluster DNS.
    fix: Check the hostname in the image reference, then the name servers in the node's /etc/resolv.conf. Service names such as registry.shop.svc do not normally resolve on nodes.
  zh:
    title: '节点无法解析域名 {registry}'
    why: 节点拉取镜像时使用自己的 DNS 解析，而不是集群 DNS。
    fix: 先核对镜像引用中的主机名，再检查节点 /etc/resolv.conf 中的域名服务器。registry.shop.svc 之类的 Service 名称在节点上通常无法解析。
  next:
    - node: getent hosts {registry}
      en: whether the name resolves on the node
      zh: 节点能否解析该域名
  samples:
    - 'Failed to pull image "registry.example.com/shop/web:1.4": rpc error: code = Unknown desc = failed to pull and unpack image "registry.example.com/shop/web:1.4": failed to resolve reference "registry.example.com/shop/web:1.4": failed to do request: Head "https://registry.example.com/v2/shop/web/manifests/1.4": dial tcp: lookup registry.example.com on 10.0.0.2:53: no such host'
    - 'Failed to pull image "registry.example.com/shop/web:1.4": rpc error: code = Unknown desc = Error response from daemon: Get "https://registry.example.com/v2/": dial tcp: lookup registry.example.com: no such host'

- id: image-registry-dns-timeout
  source: unconfirmed
  severity: critical
  site: [runtime, registry]
  role: cause
  speakers: any
  pull_failure: name
  patterns:
    - 'image "{image}": … lookup {registry} on {server}: read udp … i/o timeout'
    - 'image "{image}": … lookup {registry}: i/o timeout'
  brief: [Cannot resolve the registry, 无法解析镜像仓库]
  en:
    title: 'the node''s DNS lookup of {registry} timed out'
    why: Usually the name server is down or unreachable, or a firewall blocks port 53.
    fix: 'Correct the node''s name servers, or open port 53 (UDP and TCP) to {server|them}.'
  zh:
    title: '节点对 {registry} 的 DNS 查询超时'
    why: 通常是域名服务器已停止或不可达，或防火墙阻止了 53 端口。
    fix: '修正节点的域名服务器，或放行到 {server|域名服务器} 的 53 端口（UDP 和 TCP）。'
  next:
    - node: getent hosts {registry}
      en: whether the name resolves now
      zh: 节点现在能否解析该域名
  samples:
    - 'Failed to pull image "nginx:1.27": rpc error: code = Unknown desc = failed to pull and unpack image "docker.io/library/nginx:1.27": failed to resolve reference "docker.io/library/nginx:1.27": failed to do request: Head "https://registry-1.docker.io/v2/library/nginx/manifests/1.27": dial tcp: lookup registry-1.docker.io on 10.0.0.2:53: read udp 10.0.0.12:41852->10.0.0.2:53: i/o timeout'

- id: image-no-name-server
  source: unconfirmed
  severity: critical
  site: [runtime, registry]
  role: cause
  speakers: any
  pull_failure: name
  patterns:
    - 'lookup {registry} on [::1]:53: read udp … connection refused'
    - 'lookup {registry} on 127.0.0.1:53: read udp … connection refused'
    - 'lookup {registry} on 127.0.0.53:53: read udp … connection refused'
  brief: [Cannot resolve the registry, 无法解析镜像仓库]
  en:
    title: 'no name server is listening on localhost, so {registry} cannot be resolved'
    why: 'DNS queries go to localhost, where nothing is listening: /etc/resolv.conf is empty or unreadable, or the local resolver has stopped. Inside a container, localhost is usually the container itself, not the node.'
    fix: Add a reachable name server to /etc/resolv.conf, or start systemd-resolved.
  zh:
    title: 'localhost 上没有域名服务器在监听，无法解析 {registry}'
    why: DNS 查询发往 localhost，但那里没有服务在监听：/etc/resolv.conf 为空或不可读，或本地解析服务已停止。在容器内，localhost 通常指容器自身，而不是节点。
    fix: 在 /etc/resolv.conf 中写入可访问的域名服务器，或启动 systemd-resolved。
  next:
    - node: cat /etc/resolv.conf
      en: which name servers are configured
      zh: 所使用的域名服务器
  samples:
    - 'Failed to pull image "registry.example.com/shop/web:1.4": failed to pull and unpack image "registry.example.com/shop/web:1.4": failed to resolve reference "registry.example.com/shop/web:1.4": failed to do request: Head "https://registry.example.com/v2/shop/web/manifests/1.4": dial tcp: lookup registry.example.com on [::1]:53: read udp [::1]:57102->[::1]:53: read: connection refused'

- id: image-registry-timeout
  source: containerd/containerd core/remotes/docker/resolver.go
  severity: critical
  site: [runtime, registry]
  role: cause
  speakers: any
  pull_failure: unreachable
  patterns:
    - 'https://{registry}/v2/…/manifests/… i/o timeout'
    - 'https://{registry}/v2/…/manifests/… connection timed out'
    - 'https://{registry}/v2/…/manifests/… TLS handshake timeout'
    - 'https://{registry}/v2/": … i/o timeout'
    - 'https://{registry}/v2/": context deadline exceeded'
    - 'https://{registry}/v2/": net/http: request canceled while waiting for connection'
    - 'https://{registry}/v2/": net/http: TLS handshake timeout'
    - 'image "{image}": … i/o timeout'
    - 'image "{image}": … request canceled while waiting for connection'
    - 'image "{image}": … TLS handshake timeout'
    - 'image "{image}": … connection timed out'
    - 'Get "https://{registry}/v2/": net/http: request canceled while waiting for connection'
  unless: [proxyconnect, dial unix]
  brief: [Registry unreachable, 无法连接镜像仓库]
  en:
    title: 'the connection to {registry|the registry} timed out'
    why: Usually a firewall blocks the connection, or the node needs a proxy that is not configured for the container runtime. If the message says "lookup", the DNS query timed out. A TLS handshake timeout can also come from a slow link or an MTU mismatch.
    fix: Allow traffic from the nodes to the registry (usually port 443), or use a reachable mirror. For a proxy, set `HTTPS_PROXY` in the containerd or CRI-O service, not in a shell, and restart the service.
  zh:
    title: '连接 {registry|镜像仓库} 超时'
    why: 通常是防火墙阻止了连接，或节点需要代理，而容器运行时没有配置代理。如果消息中有“lookup”，则是 DNS 查询超时。TLS 握手超时也可能由链路缓慢或 MTU 不匹配引起。
    fix: 放行节点到镜像仓库的流量（通常是 443 端口），或改用可访问的镜像加速器。如需代理，请在 containerd 或 CRI-O 的服务（而不是 shell）中设置 `HTTPS_PROXY`，并重启该服务。
  next:
    - node: 'curl -sSI https://{registry}/v2/'
      en: whether the node can reach the registry (a 401 means it can)
      zh: 节点能否访问镜像仓库（返回 401 表示可以访问）
  variants:
    - when: {speakers: [pod, controller]}
      en:
        title: 'the connection to {registry|the registry} timed out'
        why: 'Usually a NetworkPolicy or firewall blocks egress, or a required proxy is not configured. If the message says "lookup", the DNS query timed out.'
        fix: 'Allow egress from the pod to DNS and the registry (usually port 443), or set `HTTPS_PROXY` in its environment. If the message quotes a node''s failed image pull, check that node and its container runtime instead.'
      zh:
        title: '连接 {registry|镜像仓库} 超时'
        why: '通常是 NetworkPolicy 或防火墙阻止了出站流量，或没有配置所需的代理。如果消息中有“lookup”，则是 DNS 查询超时。'
        fix: '放行 Pod 到 DNS 和镜像仓库（通常是 443 端口）的出站流量，或在其环境变量中设置 `HTTPS_PROXY`。如果消息引用的是节点拉取镜像的错误，则应检查该节点及其容器运行时。'
      next:
        - kubectl get networkpolicies{all}
  samples:
    - 'Failed to pull image "registry.example.com/shop/web:1.4.2": rpc error: code = Unknown desc = failed to pull and unpack image "registry.example.com/shop/web:1.4.2": failed to resolve reference "registry.example.com/shop/web:1.4.2": failed to do request: Head "https://registry.example.com/v2/shop/web/manifests/1.4.2": dial tcp 10.0.0.50:443: i/o timeout'
    - 'Error response from daemon: Get "https://registry-1.docker.io/v2/": net/http: request canceled while waiting for connection (Client.Timeout exceeded while awaiting headers)'

- id: image-registry-refuses
  source: unconfirmed
  severity: critical
  site: [runtime, registry]
  role: cause
  speakers: any
  pull_failure: unreachable
  patterns:
    - 'https://{registry}/v2/…/manifests/… connection refused'
    - 'https://{registry}/v2/": … connection refused'
    - 'image "{image}": … connection refused'
  unless: [proxyconnect, dial unix]
  brief: [Registry refuses connections, 镜像仓库拒绝连接]
  en:
    title: 'the connection to {registry|the registry} was refused'
    why: The registry is down, the port in the image reference is wrong, or a firewall rejects the connection.
    fix: Start the registry, or correct the port in the image reference. If a public registry is blocked, use a mirror or a proxy.
  zh:
    title: '到 {registry|镜像仓库} 的连接被拒绝'
    why: 镜像仓库已停止、镜像引用中的端口有误，或防火墙拒绝了连接。
    fix: 启动镜像仓库，或改正镜像引用中的端口。如果公共镜像仓库被拦截，请使用镜像加速器或代理。
  next:
    - node: 'curl -sSI https://{registry}/v2/'
      en: whether the node can reach the registry (a 401 means it can)
      zh: 节点能否访问镜像仓库（返回 401 表示可以访问）
  variants:
    - when: {contains: ['localhost:', 'tcp 127.0.0.1:', 'tcp [::1]:']}
      brief: [Registry refuses connections, 镜像仓库拒绝连接]
      certain: true
      en:
        title: 'the connection to {registry|localhost} was refused on the node'
        why: The node's container runtime pulls the image, so localhost means that node, not your machine or the pod. Nothing is listening at that address, which is usually the registry's but can be a local mirror's or proxy's.
        fix: 'Push the image to a registry that every node can reach, and use that address in the image name. Or configure a mirror for this address in the runtime.'
      zh:
        title: '在节点上连接 {registry|localhost} 被拒绝'
        why: 镜像由节点的容器运行时拉取，所以 localhost 指该节点，而不是你的机器或 Pod。该地址上没有服务在监听；它通常是镜像仓库的地址，也可能是本地镜像加速器或代理的地址。
        fix: '把镜像推送到所有节点都能访问的仓库，并在镜像名中使用该地址；或在运行时中为该地址配置镜像源。'
  samples:
    - 'Failed to pull image "localhost:5000/shop/web:1.4": rpc error: code = Unknown desc = failed to pull and unpack image "localhost:5000/shop/web:1.4": failed to resolve reference "localhost:5000/shop/web:1.4": failed to do request: Head "http://localhost:5000/v2/shop/web/manifests/1.4": dial tcp 127.0.0.1:5000: connect: connection refused'

- id: image-mirror-silent
  source: containerd/containerd core/remotes/docker/resolver.go
  severity: critical
  site: [runtime, registry]
  role: cause
  speakers: any
  pull_failure: unreachable
  patterns:
    - 'do request: Head "{scheme}://{mirror}/v2/…/manifests/…?ns={registry}": … connection refused'
    - 'do request: Head "{scheme}://{mirror}/v2/…/manifests/…?ns={registry}": … i/o timeout'
    - 'do request: Head "{scheme}://{mirror}/v2/…/manifests/…?ns={registry}": … no such host'
  brief: [Mirror unreachable, 镜像加速器不可达]
  en:
    title: 'containerd cannot reach {mirror}, its mirror for {registry}'
    why: The mirror is down or blocked by a firewall, or its address is wrong or does not resolve.
    fix: Make the mirror reachable from the node, or correct its address under /etc/containerd/certs.d (registries.yaml on k3s and RKE2).
  zh:
    title: 'containerd 无法访问 {registry} 的镜像加速器 {mirror}'
    why: 镜像加速器已停止或被防火墙拦截，或其地址有误、无法解析。
    fix: 确保节点能够访问该镜像加速器，或在 /etc/containerd/certs.d 中修正其地址（k3s 和 RKE2 为 registries.yaml）。
  next:
    - node: 'curl -sSI {scheme}://{mirror}/v2/'
      en: whether the mirror is reachable (a 401 means it is)
      zh: 能否访问镜像加速器（返回 401 表示可以访问）
    - node: 'grep -rn "" /etc/containerd/certs.d'
      en: which mirrors are configured
      zh: 已配置的镜像加速地址
  samples:
    - 'failed to resolve reference "docker.io/library/nginx:1.27": failed to do request: Head "http://10.0.0.50:5000/v2/library/nginx/manifests/1.27?ns=docker.io": dial tcp 10.0.0.50:5000: connect: connection refused'

- id: image-registry-no-route
  source: unconfirmed
  severity: critical
  site: [runtime, registry]
  role: cause
  speakers: any
  pull_failure: unreachable
  patterns:
    - 'image "{image}": … no route to host'
    - 'image "{image}": … network is unreachable'
    - 'https://{registry}/v2/": … no route to host'
    - 'https://{registry}/v2/": … network is unreachable'
    - 'https://{registry}/v2/…/manifests/… no route to host'
    - 'https://{registry}/v2/…/manifests/… network is unreachable'
  unless: [proxyconnect, dial unix]
  brief: [Registry unreachable, 无法连接镜像仓库]
  en:
    title: 'the node has no route to {registry|the registry}'
    why: The registry's host is down, a firewall rejects the packets, the default route is missing, or the name resolves to an IPv6 address on an IPv4-only node.
    fix: Check that the host is up, then correct the node's routes or firewall rules. For an IPv6 address, enable IPv6 on the node or make its resolver prefer IPv4.
  zh:
    title: '节点没有到 {registry|镜像仓库} 的路由'
    why: 镜像仓库所在的主机已停机、防火墙拒绝了数据包、缺少默认路由，或者域名解析为 IPv6 地址而节点只有 IPv4。
    fix: 确认该主机在运行，再修正节点的路由或防火墙规则。若是 IPv6 地址，请为节点启用 IPv6，或让其解析器优先使用 IPv4。
  next:
    - node: ip route
      en: whether the node has a default route
      zh: 节点是否有默认路由
  samples:
    - 'Failed to pull image "nginx:1.27": rpc error: code = Unknown desc = failed to pull and unpack image "docker.io/library/nginx:1.27": failed to resolve reference "docker.io/library/nginx:1.27": failed to do request: Head "https://registry-1.docker.io/v2/library/nginx/manifests/1.27": dial tcp [2600:1f18::1]:443: connect: network is unreachable'

- id: image-proxy
  source: unconfirmed
  severity: critical
  site: [runtime, registry]
  role: cause
  speakers: any
  pull_failure: unreachable
  patterns:
    - 'image "{image}": … proxyconnect tcp'
    - 'https://{registry}/v2/": proxyconnect tcp'
    - 'image "{image}": … Proxy Authentication Required'
  brief: [Cannot pull through the proxy, 无法通过代理拉取]
  en:
    title: the node cannot pull images through its proxy
    why: The proxy address is wrong, or the proxy is down or requires authentication.
    fix: Correct `HTTPS_PROXY` and `NO_PROXY` in the containerd or CRI-O service, then restart it. Add internal registries to `NO_PROXY`.
  zh:
    title: 节点无法通过代理拉取镜像
    why: 代理地址有误，或者代理已停止或要求认证。
    fix: 修正 containerd 或 CRI-O 服务中的 HTTPS_PROXY 和 NO_PROXY，并重启该服务。内网的镜像仓库应写入 NO_PROXY。
  next:
    - node: systemctl show containerd crio --property=Environment
      en: which proxy the runtime uses
      zh: 容器运行时使用的代理
  samples:
    - 'Failed to pull image "nginx:1.27": rpc error: code = Unknown desc = failed to pull and unpack image "docker.io/library/nginx:1.27": failed to resolve reference "docker.io/library/nginx:1.27": failed to do request: Head "https://registry-1.docker.io/v2/library/nginx/manifests/1.27": proxyconnect tcp: dial tcp 10.0.0.8:3128: connect: connection refused'

- id: image-layers-unreachable
  source: moby/moby daemon/internal/distribution/pull_v2.go
  severity: critical
  site: [runtime, registry]
  role: cause
  speakers: any
  pull_failure: unreachable
  patterns:
    - 'image "{image}": … failed open: failed to do request: Get "https://{host}/{path}": dial tcp {address}: i/o timeout'
    - 'image "{image}": … failed open: failed to do request: Get "https://{host}/{path}": dial tcp {address}: connect: connection refused'
    - 'image "{image}": … failed open: failed to do request: Get "https://{host}/{path}": EOF'
    - 'error pulling image configuration: … Get "https://{host}/{path}": … timeout'
    - 'error pulling image configuration: download failed after attempts={count}: dial tcp {address}'
    - 'error pulling image configuration: Get "https://{host}/{path}": … timeout'
  brief: [Image download fails, 镜像下载失败]
  en:
    title: 'the registry responds, but the download from {host|its storage host} fails'
    why: Registries often serve image layers from a separate host, such as object storage or a CDN.
    fix: Allow port 443 from the nodes to that host as well. Check the registry provider's list of required hostnames.
  zh:
    title: '镜像仓库有响应，但从 {host|其存储主机} 下载失败'
    why: 镜像仓库常由另一台主机提供镜像层，例如对象存储或 CDN。
    fix: 同时放行节点到该主机的 443 端口，并查阅镜像仓库服务商列出的所需域名。
  next:
    - kubectl describe {object}
  samples:
    - 'Failed to pull image "nginx:1.27": rpc error: code = Unknown desc = failed to pull and unpack image "docker.io/library/nginx:1.27": failed to copy: httpReadSeeker: failed open: failed to do request: Get "https://production.cloudflare.docker.com/registry-v2/docker/registry/v2/blobs/sha256/a1/data": dial tcp 104.16.0.1:443: i/o timeout'

- id: image-layers-gone
  source: moby/moby daemon/internal/distribution/pull_v2.go
  severity: critical
  site: [runtime, registry]
  role: cause
  speakers: any
  patterns:
    - 'image "{image}": … unknown blob'
    - 'image "{image}": … blob unknown to registry'
    - 'error pulling image configuration: … unknown blob'
    - 'error pulling image configuration: … blob unknown to registry'
  en:
    title: 'the registry is missing a layer of {image|the image}'
    why: Garbage collection or a failed upload left the image incomplete, or a proxy registry (Artifactory, Nexus, Harbor) cannot fetch the layer from upstream.
    fix: Push the image again. For a proxy registry, allow access to the upstream storage hosts and clear its cache.
  zh:
    title: '镜像仓库缺少 {image|该镜像} 的某个镜像层'
    why: 垃圾回收或上传失败导致镜像不完整，或者代理仓库（Artifactory、Nexus、Harbor）无法从上游获取该层。
    fix: 重新推送镜像。对于代理仓库，放行它到原仓库存储地址的访问，并清空其缓存。
  next:
    - kubectl describe {object}
  samples:
    - 'error pulling image configuration: download failed after attempts=1: unknown blob'

- id: image-download-broken
  source: unconfirmed
  severity: warning
  site: [runtime, registry]
  role: cause
  speakers: any
  pull_failure: unreachable
  patterns:
    - 'image "{image}": … unexpected EOF'
    - 'image "{image}": … connection reset by peer'
    - 'image "{image}": … http2: server sent GOAWAY'
    - 'image "{image}": … failed to do request: Head "{url}": EOF'
    - 'image "{image}": … failed to do request: Get "{url}": EOF'
  brief: [Download interrupted, 下载中断]
  en:
    title: 'the download of {image} was interrupted'
    why: Usually the connection was closed before the pull finished. The kubelet retries automatically, which fixes a one-off failure. A truncated layer in the registry or a mirror also causes "unexpected EOF".
    fix: If this keeps happening, check for a proxy, a firewall or an MTU mismatch between the node and the registry. If only this image fails, rebuild and push it again.
  zh:
    title: '镜像 {image} 的下载中断'
    why: 通常是连接在拉取完成前被关闭。kubelet 会自动重试，偶发的故障可由此恢复。镜像仓库或镜像加速器中的镜像层不完整，也会导致 "unexpected EOF"。
    fix: 如果反复出现，请检查节点与镜像仓库之间是否有代理、防火墙或 MTU 不匹配的问题。如果只有这个镜像失败，请重新构建并推送。
  next:
    - kubectl describe {object}
  samples:
    - 'Failed to pull image "shop/web:1.4": rpc error: code = Unknown desc = failed to pull and unpack image "docker.io/shop/web:1.4": failed to copy: httpReadSeeker: failed open: unexpected EOF'

- id: image-registry-error
  source: unconfirmed
  severity: critical
  site: [runtime, registry]
  role: cause
  speakers: any
  patterns:
    - 'image "{image}": … 500 Internal Server Error'
    - 'image "{image}": … 502 Bad Gateway'
    - 'image "{image}": … 503 Service Unavailable'
    - 'image "{image}": … 504 Gateway Time-out'
    - 'image "{image}": … 504 Gateway Timeout'
  brief: [Registry server error, 镜像仓库服务器错误]
  en:
    title: 'the registry returned a server error for {image}'
    why: The fault is in the registry, or in a proxy or mirror in front of it.
    fix: Check the registry's status page or log. The kubelet retries automatically.
  zh:
    title: '拉取 {image} 时，镜像仓库返回了服务器错误'
    why: 故障出在镜像仓库，或其前面的代理、镜像加速器。
    fix: 查看镜像仓库的状态页或日志。kubelet 会自动重试。
  next:
    - kubectl describe {object}
  samples:
    - 'Failed to pull image "registry.example.com/shop/web:1.4": rpc error: code = Unknown desc = failed to pull and unpack image "registry.example.com/shop/web:1.4": failed to resolve reference "registry.example.com/shop/web:1.4": unexpected status from HEAD request to https://registry.example.com/v2/shop/web/manifests/1.4: 503 Service Unavailable'

- id: image-registry-unavailable
  source: kubernetes/kubernetes pkg/kubelet/images/image_manager.go
  severity: critical
  site: [runtime, registry]
  role: cause
  certain: true
  speakers: any
  patterns:
    - 'image pull failed for {image} because the registry is unavailable: {reason...}'
    - 'image pull failed for {image} because the registry is unavailable'
  en:
    title: 'the registry for {image} is unavailable'
    why: The registry is down or unreachable from the node.
    fix: Check that the registry is running and that the node can reach it. The kubelet retries automatically.
  zh:
    title: '{image} 所在的镜像仓库不可用'
    why: 镜像仓库已停止，或从节点无法访问。
    fix: 确认镜像仓库正在运行，并且节点能够访问它。kubelet 会自动重试。
  next:
    - kubectl describe {object}
  samples:
    - 'image pull failed for registry.example.com/shop/web:1.4.2 because the registry is unavailable: dial tcp 10.0.0.50:443: connect: connection refused'

- id: image-pull-cancelled
  source: containerd/containerd internal/cri/server/images/image_pull.go
  severity: warning
  site: [runtime, registry]
  role: cause
  speakers: any
  patterns:
    - 'image "{image}": … context canceled'
    - 'cancel pulling image {image} because of no progress in {time}'
    - 'code = Canceled desc = … pull … context canceled'
  en:
    title: 'the pull of {image|the image} was cancelled'
    why: Usually the pull stalled on a slow network or a busy disk. Deleting the pod or restarting the kubelet can also cancel it.
    fix: Check the node's network and disk. If pulls stall on a slow connection, raise containerd's `image_pull_progress_timeout`.
  zh:
    title: '{image|镜像} 的拉取被取消'
    why: 通常是网络缓慢或磁盘繁忙导致拉取停滞。删除 Pod 或重启 kubelet 也可能取消拉取。
    fix: 检查节点的网络和磁盘。如果拉取因连接缓慢而停滞，请调高 containerd 的 `image_pull_progress_timeout`。
  next:
    - kubectl describe {object}
  samples:
    - 'Failed to pull image "registry.example.com/shop/web:1.4.2": rpc error: code = Canceled desc = failed to pull and unpack image "registry.example.com/shop/web:1.4.2": context canceled'

- id: image-pull-deadline
  source: unconfirmed
  severity: warning
  site: [runtime, registry]
  role: cause
  speakers: any
  pull_failure: unreachable
  patterns:
    - 'image "{image}": … context deadline exceeded'
    - 'image "{image}": … DeadlineExceeded'
  unless: [Failed to inspect]
  brief: [Pull timed out, 拉取超时]
  en:
    title: 'the pull of {image} timed out'
    why: The network to the registry is slow or blocked, or the runtime itself is overloaded.
    fix: Check the node's network and disk. The kubelet retries automatically.
  zh:
    title: '拉取 {image} 超时'
    why: 到镜像仓库的网络缓慢或被阻断，或容器运行时本身负载过高。
    fix: 检查节点的网络和磁盘。kubelet 会自动重试。
  next:
    - kubectl describe {object}
  samples:
    - 'Failed to pull image "shop/web:1.4": rpc error: code = DeadlineExceeded desc = context deadline exceeded'

# The node cannot use it.

- id: image-disk-full
  source: containerd/containerd core/unpack/unpacker.go; moby/moby daemon/internal/distribution/xfer/download.go
  severity: critical
  site: [runtime]
  role: cause
  certain: true
  speakers: any
  pull_failure: disk
  patterns:
    - 'image "{image}": … no space left on device'
    - 'failed to extract layer … no space left on device'
    - 'failed to register layer: … no space left on device'
  brief: [Node disk is full, 节点磁盘已满]
  en:
    title: 'the node has no disk space left for {image|the image}'
    why: The runtime ran out of space or inodes while downloading or unpacking the layers.
    fix: Free space on the container runtime's disk, or expand it. Remove unused images with `crictl rmi --prune` (preloaded images must then be loaded again), and check for large old logs.
  zh:
    title: '节点磁盘已满：放不下 {image|该镜像}'
    why: 运行时在下载或解压镜像层时耗尽了磁盘空间或 inode。
    fix: 清理或扩容容器运行时所在的磁盘。用 `crictl rmi --prune` 删除未使用的镜像（预加载的镜像之后需重新加载），并检查是否有体积较大的旧日志。
  next:
    - node: df -h /var/lib/containerd /var/lib/containers /var/lib/docker
      en: how full the runtime's disk is
      zh: 容器运行时所在磁盘的使用情况
  samples:
    - 'Failed to pull image "shop/web:1.4": rpc error: code = Unknown desc = failed to pull and unpack image "docker.io/shop/web:1.4": failed to extract layer sha256:7d1f: write /var/lib/containerd/io.containerd.snapshotter.v1.overlayfs/snapshots/42/fs/app: no space left on device: unknown'
    - 'failed to register layer: ApplyLayer exit status 1 stdout:  stderr: mkdir /usr/lib/python3: no space left on device'

- id: image-platform
  source: containerd/containerd core/images/handlers.go; containers/image internal/manifest/docker_schema2_list.go
  severity: critical
  site: [runtime, registry]
  role: cause
  certain: true
  speakers: any
  pull_failure: platform
  patterns:
    - 'image "{image}": … no match for platform in manifest'
    - 'no matching manifest for {platform...} in the manifest list entries'
    - 'no image found in image index for architecture "{architecture}", variant "{variant}", OS "{os}"'
    - 'no image found in image index for architecture'
    - 'no image found in manifest list for architecture'
    - 'no match for platform in manifest'
    - 'does not match the specified platform'
  short_why: [2]
  brief: [Wrong image platform, 镜像平台不匹配]
  en:
    title: the image is not available for the required CPU architecture or operating system
    why: The required platform is the node's, unless the command or build specifies one. Typical cases are an image built on an ARM laptop for amd64 nodes, and a Windows image on a Linux node.
    fix: Build a multi-platform image with `docker buildx build --platform linux/amd64,linux/arm64`, or schedule the pod on matching nodes with a `nodeSelector` on kubernetes.io/arch or kubernetes.io/os.
  zh:
    title: 该镜像没有适用于所需 CPU 架构或操作系统的版本
    why: 除非命令或构建另行指定，所需平台就是节点的平台。常见情形是在 ARM 笔记本上构建镜像而节点为 amd64，以及在 Linux 节点上使用 Windows 镜像。
    fix: 用 `docker buildx build --platform linux/amd64,linux/arm64` 构建多平台镜像，或用 kubernetes.io/arch 或 kubernetes.io/os 的 nodeSelector 把 Pod 限制在合适的节点上。
  next:
    - run: kubectl get nodes -L kubernetes.io/arch,kubernetes.io/os
      en: which platform each node has
      zh: 各节点的平台
  samples:
    - 'Failed to pull image "shop/web:1.4": rpc error: code = NotFound desc = failed to pull and unpack image "docker.io/shop/web:1.4": no match for platform in manifest: not found'
    - 'Error response from daemon: no matching manifest for linux/arm64/v8 in the manifest list entries'
    - 'choosing image instance: no image found in image index for architecture "arm64", variant "v8", OS "linux"'

- id: image-of-other-system
  source: moby/moby daemon/internal/distribution/config.go
  severity: critical
  site: [runtime, registry]
  role: cause
  certain: true
  speakers: any
  pull_failure: platform
  patterns:
    - 'image operating system "{system}" cannot be used on this platform'
  programs: [containerd, docker, dockerd, kubelet]
  brief: [Wrong image platform, 镜像平台不匹配]
  en:
    title: 'the image is built for {system|another operating system} and cannot run on this node'
    why: An image's operating system must match the node's.
    fix: Add a `nodeSelector` with kubernetes.io/os set to linux or windows, to match the image.
  zh:
    title: '该镜像适用于 {system|其他操作系统}，无法在此节点上运行'
    why: 镜像的操作系统必须与节点一致。
    fix: 用 nodeSelector kubernetes.io/os（linux 或 windows）把 Pod 限制在相应系统的节点上。
  next:
    - run: kubectl get nodes -L kubernetes.io/os
      en: which operating system each node runs
      zh: 各节点的操作系统
  samples:
    - 'Failed to pull image "shop/web:ltsc2022": rpc error: code = Unknown desc = image operating system "windows" cannot be used on this platform'

- id: image-windows-build
  source: moby/moby daemon/internal/distribution/pull_v2_windows.go
  severity: critical
  site: [runtime, registry]
  role: cause
  certain: true
  speakers: any
  pull_failure: platform
  patterns:
    - 'a Windows version {wanted}-based image is incompatible with a {have} host'
    - 'The container operating system does not match the host operating system'
    - "container's operating system version does not match"
  brief: [Wrong Windows version, Windows 版本不匹配]
  en:
    title: the image's Windows version is incompatible with the node's
    why: With process isolation, the base image must have a build that the node's Windows version supports.
    fix: Use the image tag for the node's version, such as ltsc2022, and select matching nodes with a `nodeSelector` on node.kubernetes.io/windows-build.
  zh:
    title: '镜像的 Windows 版本与节点不匹配'
    why: 使用进程隔离时，基础镜像的内部版本必须受节点的 Windows 版本支持。
    fix: 使用适用于该版本的镜像标签（例如 ltsc2022），并用 nodeSelector node.kubernetes.io/windows-build 把 Pod 限制在相应的节点上。
  next:
    - run: kubectl get nodes -L node.kubernetes.io/windows-build
      en: which build each node has
      zh: 各节点的 Windows 内部版本
  samples:
    - 'Failed to pull image "shop/web:ltsc2022": rpc error: code = Unknown desc = a Windows version 10.0.20348-based image is incompatible with a 10.0.17763 host'
    - 'hcs::CreateComputeSystem web: The container operating system does not match the host operating system.'

- id: image-old-manifest
  source: containerd/containerd core/remotes/docker/resolver.go
  severity: critical
  site: [runtime, registry]
  role: cause
  certain: true
  speakers: any
  patterns:
    - 'media type "{type}" is no longer supported since containerd v2'
    - 'Docker Image Format v1 and Docker Image manifest version 2, schema 1 support is'
    - 'schema 1 image manifests are no longer supported'
  brief: [Image format not supported, 镜像格式不受支持]
  en:
    title: the image uses a manifest format that the node's runtime no longer supports
    why: containerd 2 and current Docker versions reject Docker schema 1 manifests.
    fix: Rebuild and push the image, or convert it to schema 2 or OCI format with a tool such as skopeo.
  zh:
    title: 节点的容器运行时已不支持该镜像的 manifest 格式
    why: containerd 2 和当前的 Docker 版本会拒绝 Docker schema 1 格式的 manifest。
    fix: 重新构建并推送镜像，或用 skopeo 等工具将其转换为 schema 2 或 OCI 格式。
  next:
    - run: kubectl get nodes -o wide
      en: which runtime each node has
      zh: 各节点的容器运行时
  samples:
    - 'Failed to pull image "shop/old:1": rpc error: code = Unknown desc = failed to pull and unpack image "docker.io/shop/old:1": not implemented: media type "application/vnd.docker.distribution.manifest.v1+prettyjws" is no longer supported since containerd v2.0, please rebuild the image as "application/vnd.docker.distribution.manifest.v2+json" or "application/vnd.oci.image.manifest.v1+json"'

- id: image-layers-unknown
  source: containerd/containerd core/unpack/unpacker.go
  severity: critical
  site: [runtime, registry]
  role: cause
  speakers: any
  patterns: 'number of layers and diffIDs don''t match'
  brief: [Cannot unpack the image, 无法解压镜像]
  en:
    title: 'containerd cannot unpack the image: its layers do not match its configuration'
    why: Usually containerd does not recognise the layer type (such as zstd on old releases), or the reference is an artifact, such as a Helm chart, rather than an image.
    fix: Check that the reference is a container image. If it is, upgrade containerd or push gzip layers with `docker buildx build --output type=image,push=true,compression=gzip,force-compression=true`.
  zh:
    title: containerd 无法解包镜像：镜像层与镜像配置不一致
    why: 通常是 containerd 无法识别镜像层的类型（例如旧版本遇到 zstd），或者该引用是 Helm Chart 之类的制品，而不是镜像。
    fix: 确认该引用是容器镜像。如果是，请升级 containerd，或用 `docker buildx build --output type=image,push=true,compression=gzip,force-compression=true` 推送 gzip 镜像层。
  next:
    - kubectl get nodes -o wide
  samples:
    - 'failed to pull and unpack image "docker.io/shop/web:1": number of layers and diffIDs don''t match: 17 != 22'

- id: image-content-damaged
  source: containerd/containerd client/image.go; containerd/containerd plugins/content/local/writer.go; containerd/containerd core/metadata/content.go
  severity: critical
  site: [runtime, registry]
  role: cause
  speakers: any
  patterns:
    - 'image "{image}": … unexpected commit digest'
    - 'image "{image}": … failed size validation'
    - 'image "{image}": … wrong diff id'
    - 'image "{image}": … mismatched image rootfs and manifest layers'
    - 'image "{image}": … content digest {digest}: not found'
  brief: [Image download is corrupt, 下载的镜像已损坏]
  en:
    title: 'the downloaded content of {image} is corrupt or incomplete'
    why: A proxy or mirror may have altered the data, or an earlier pull left a corrupt layer in the runtime's store. "Mismatched image rootfs and manifest layers" can also mean that the reference is not a container image.
    fix: Remove the image from the node so that it is pulled again. If the error recurs, check any caching proxy or mirror in front of the registry.
  zh:
    title: '下载的 {image} 内容已损坏或不完整'
    why: 可能是代理或镜像加速器改动了数据，也可能是之前的拉取在运行时的存储中留下了损坏的镜像层。“mismatched image rootfs and manifest layers”还可能表示该引用不是容器镜像。
    fix: 在该节点上删除镜像，使其重新拉取。如果错误再次出现，请检查镜像仓库前的缓存代理或镜像加速器。
  next:
    - node: crictl rmi {image}
      en: removes the copy on this node; it is pulled again
      zh: 删除该节点上的副本，之后会重新拉取
  samples:
    - 'Failed to pull image "shop/web:1.4": rpc error: code = FailedPrecondition desc = failed to pull and unpack image "docker.io/shop/web:1.4": failed commit on ref "layer-sha256:7d1f": unexpected commit digest sha256:aa11, expected sha256:7d1f: failed precondition'

- id: image-owner-ids
  source: containerd/containerd pkg/archive/tar.go
  severity: critical
  site: [runtime, registry]
  role: cause
  speakers: any
  patterns:
    - 'image "{image}": … failed to Lchown'
    - 'image "{image}": … potentially insufficient UIDs or GIDs available in user namespace'
  en:
    title: 'the runtime cannot set the ownership of files in {image}'
    why: Usually the image uses a UID or GID outside the range available to a rootless or user-namespaced runtime.
    fix: Build the image with lower UIDs and GIDs, or extend the runtime's ranges in /etc/subuid and /etc/subgid.
  zh:
    title: '运行时无法设置 {image} 中文件的属主'
    why: 通常是镜像使用的 UID 或 GID 超出了 rootless 或启用用户命名空间的运行时的可用范围。
    fix: 构建镜像时使用较小的 UID 和 GID，或在 /etc/subuid 和 /etc/subgid 中扩大运行时的范围。
  next:
    - node: cat /etc/subuid /etc/subgid
      en: which ranges the runtime has
      zh: 运行时可用的范围
  samples:
    - 'Failed to pull image "shop/web:1.4": rpc error: code = Unknown desc = failed to pull and unpack image "docker.io/shop/web:1.4": failed to extract layer sha256:7d1f: failed to Lchown "/app" for UID 1234567, GID 100: lchown /app: invalid argument: unknown'

- id: image-inspect-failed
  source: kubernetes/kubernetes pkg/kubelet/images/image_manager.go
  severity: critical
  site: [runtime]
  role: wrapper
  speakers: any
  covers: [time-limit-passed]
  patterns:
    - 'Failed to inspect image "{image}": {reason...}'
  unless: [invalid reference format]
  event_reasons: [InspectFailed, ImageInspectError]
  short_why: [2]
  en:
    title: 'the kubelet cannot inspect the image {image}'
    why: 'The runtime returned: {reason}. Common causes are an overloaded runtime and damaged image storage.'
    fix: Check the container runtime log and the disk on that node.
  zh:
    title: 'kubelet 无法检查镜像 {image}'
    why: '运行时返回：{reason}。常见原因是运行时负载过高或镜像存储损坏。'
    fix: 查看该节点上容器运行时的日志，并检查磁盘。
  next:
    - kubectl describe {object}
  samples:
    - 'Failed to inspect image "shop/web:1.4": rpc error: code = DeadlineExceeded desc = context deadline exceeded'

# Names and policies.

- id: image-short-name
  source: containers/image pkg/shortnames/shortnames.go; cri-o/cri-o internal/storage/image.go
  severity: critical
  site: [runtime, registry]
  role: cause
  certain: true
  speakers: any
  patterns:
    - 'short-name "{image}" did not resolve to an alias and no unqualified-search registries are defined'
    - 'short-name resolution enforced but cannot prompt without a TTY'
    - 'short name mode is enforcing, but image name {image} returns ambiguous list'
  brief: [Image name lacks a registry, 镜像名称缺少仓库]
  en:
    title: 'the image name {image|in the pod} does not include a registry'
    why: CRI-O and Podman resolve a short name only if their configuration maps it unambiguously to a registry.
    fix: Use the fully qualified name, such as docker.io/library/nginx instead of nginx.
  zh:
    title: '{image|镜像名称} 缺少镜像仓库地址'
    why: 只有当配置能把短名称明确对应到某个镜像仓库时，CRI-O 和 Podman 才会解析它。
    fix: 写出完整名称，例如用 docker.io/library/nginx 代替 nginx。
  next:
    - kubectl describe {object}
  samples:
    - 'Failed to inspect image "": rpc error: code = Unknown desc = short-name "shop/web:1.4.2" did not resolve to an alias and no unqualified-search registries are defined in "/etc/containers/registries.conf"'

- id: image-name-upper-case
  source: containers/image docker/reference/reference.go
  severity: critical
  site: [runtime]
  role: cause
  certain: true
  speakers: any
  patterns:
    - 'couldn''t parse image name "{image}": … repository name must be lowercase'
    - 'couldn''t parse image reference "{image}": … repository name must be lowercase'
    - 'invalid reference format: repository name ({image}) must be lowercase'
    - 'invalid reference format: repository name must be lowercase'
  en:
    title: '{image|the image name} contains upper-case letters'
    why: Repository names must be lower case. Tags may contain upper-case letters.
    fix: Use a lower-case repository name, both in the workload and when you push the image. If the name still contains a placeholder such as $IMAGE, fix the step that should replace it.
  zh:
    title: '{image|镜像名称} 含有大写字母'
    why: 仓库名称必须是小写。标签可以包含大写字母。
    fix: 在工作负载中以及推送镜像时，都使用小写的仓库名称。如果名称中仍有 $IMAGE 之类的占位符，请修复本应替换它的步骤。
  next:
    - kubectl describe {object}
  samples:
    - 'Failed to apply default image tag "registry.example.com/Shop/web:1.4.2": couldn''t parse image name "registry.example.com/Shop/web:1.4.2": invalid reference format: repository name must be lowercase'

- id: image-name-invalid
  source: kubernetes/kubernetes pkg/kubelet/images/image_manager.go
  severity: critical
  site: [runtime]
  role: cause
  speakers: any
  patterns:
    - 'Failed to apply default image tag "{image...}": couldn''t parse image'
    - 'couldn''t parse image name "{image...}": invalid reference format'
    - 'couldn''t parse image reference "{image...}": invalid reference format'
    - 'invalid reference format'
    - 'Failed to inspect image "{image}": … invalid reference format'
    - 'Error: InvalidImageName'
    - 'InvalidImageName'
  programs: [kubelet, containerd, crio, docker, dockerd]
  en:
    title: 'the image name {image|in use} is invalid'
    why: Common causes are an empty template variable, a space, an extra colon and an "https://" prefix.
    fix: Correct the image in the workload or command. Check the values that the template or the pipeline fills in.
  zh:
    title: '{image|所用镜像} 的名称无效'
    why: 常见原因是模板变量为空、含有空格、多了冒号，或带有“https://”前缀。
    fix: 在工作负载或命令中修正镜像名称，并检查模板或流水线填入的值。
  next:
    - kubectl describe {object}
  samples:
    - 'Failed to apply default image tag "shop/web:": couldn''t parse image name "shop/web:": invalid reference format'

- id: image-never-pulled
  source: kubernetes/kubernetes pkg/kubelet/images/image_manager.go
  severity: critical
  site: [runtime]
  role: cause
  speakers: any
  patterns:
    - 'Container image "{image}" is not present with pull policy of Never'
    - 'Error: ErrImageNeverPull'
    - 'ErrImageNeverPull'
  brief: [Image is not on the node, 节点上没有该镜像]
  en:
    title: '{image|the image} is not on the node, and imagePullPolicy is Never'
    why: Usually the image was loaded on another node, under another name, or not at all. Recent kubelets also report this if the image was pulled with credentials that this pod does not have.
    fix: 'Load the image on every node (`kind load docker-image`, `minikube image load`), or set imagePullPolicy to IfNotPresent.'
  zh:
    title: '节点上没有 {image|该镜像}，而 imagePullPolicy 为 Never'
    why: 通常是镜像加载到了其他节点、使用了其他名称，或根本没有加载。如果镜像是用该 Pod 没有的凭据拉取的，较新的 kubelet 也会这样报告。
    fix: '在每个节点上加载该镜像（`kind load docker-image`、`minikube image load`），或把 imagePullPolicy 设为 IfNotPresent。'
  next:
    - node: crictl images
      en: which images the node has
      zh: 节点上已有的镜像
  samples:
    - 'Container image "shop/web:dev" is not present with pull policy of Never'

- id: image-signature-missing
  source: containers/image signature/policy_eval_signedby.go
  severity: critical
  site: [runtime, registry]
  role: cause
  speakers: any
  patterns:
    - 'image pull failed for {image} because the signature validation failed: … A signature was required, but no signature exists'
    - 'Source image rejected: A signature was required, but no signature exists'
    - 'A signature was required, but no signature exists'
  short_why: [2]
  brief: [Image is not signed, 镜像没有签名]
  en:
    title: 'no signature was found for {image|the image}, and the node''s policy requires one'
    why: /etc/containers/policy.json on the node requires a signature for this registry. The image is unsigned, or /etc/containers/registries.d does not say where its signatures are stored.
    fix: Sign the image in your pipeline. If you trust the registry's unsigned images, exempt it in the nodes' policy; this disables verification for them.
  zh:
    title: '未找到 {image|该镜像} 的签名，而节点的策略要求它带有签名'
    why: 节点的 /etc/containers/policy.json 要求该镜像仓库的镜像带有签名。镜像没有签名，或 /etc/containers/registries.d 没有指明签名的存放位置。
    fix: 在流水线中为镜像签名。如果信任该镜像仓库的未签名镜像，可在节点策略中将其豁免；这会关闭对这些镜像的验证。
  next:
    - node: cat /etc/containers/policy.json
      en: which signatures the node requires
      zh: 节点要求的签名
  samples:
    - 'image pull failed for registry.example.com/shop/web:1.4.2 because the signature validation failed: Source image rejected: A signature was required, but no signature exists'

- id: image-signature-refused
  source: kubernetes/kubernetes pkg/kubelet/images/image_manager.go; containers/image copy/single.go
  severity: critical
  site: [runtime, registry]
  role: wrapper
  speakers: any
  patterns:
    - 'image pull failed for {image} because the signature validation failed'
    - 'Source image rejected: {reason...}'
    - 'None of the signatures were accepted'
  en:
    title: 'signature verification failed for {image|the image}'
    why: Usually the image was signed with a key or identity that the node's policy does not trust. Verification also fails if the node cannot read the key or fetch the signature.
    fix: Fix any read or network error in the message. Otherwise sign the image with a key that the policy trusts, or add the new public key to the nodes' policy.
  zh:
    title: '{image|该镜像} 的签名验证失败'
    why: 通常是镜像的签名密钥或身份不受节点策略信任。节点无法读取密钥或获取签名时，验证也会失败。
    fix: 如果消息中有读取或网络错误，请先修复。否则用策略信任的密钥为镜像签名，或把新的公钥加入节点的策略。
  next:
    - node: cat /etc/containers/policy.json
      en: which signatures the node requires
      zh: 节点要求的签名
  samples:
    - 'Failed to pull image "registry.example.com/shop/web:1.4": SignatureValidationFailed: Source image rejected: None of the signatures were accepted, reasons: Signature for identity shop/web is not accepted'

- id: image-policy-rejects
  source: kubernetes/kubernetes plugin/pkg/admission/imagepolicy/admission.go; containers/image signature/policy_eval_simple.go
  severity: critical
  site: [runtime, registry]
  role: cause
  speakers: any
  patterns:
    - 'Source image rejected: Running image {image} is rejected by policy'
    - 'Running image {image} is rejected by policy'
    - 'image policy webhook backend denied one or more images: {reason...}'
    - 'one or more images rejected by webhook backend'
  en:
    title: 'a policy forbids {image|the image}'
    why: The node's image policy or the cluster's image policy webhook rejected it, often because its registry is not allowed.
    fix: Use an image that the policy allows, or ask the policy's owner to allow this one.
  zh:
    title: '策略禁止使用 {image|该镜像}'
    why: 节点的镜像策略或集群的镜像策略 Webhook 拒绝了它，常见原因是其镜像仓库不在允许范围内。
    fix: 改用策略允许的镜像，或请策略的维护者放行该镜像。
  next:
    - kubectl describe {object}
  samples:
    - 'Source image rejected: Running image docker://registry.example.com/shop/web:1.4 is rejected by policy.'

# The kubelet sums up.

- id: image-pause-missing
  source: containerd/containerd internal/cri/server/podsandbox/sandbox_run.go
  severity: critical
  site: [runtime, registry]
  role: wrapper
  speakers: any
  covers: [connection-timed-out, time-limit-passed]
  tags: [blocks-sandboxes]
  patterns:
    - 'failed to get sandbox image "{image}": {reason...}'
    - 'Failed to create pod sandbox: … failed pulling image "{image}": Error response from daemon: Get'
    - 'Failed to create pod sandbox: … failed pulling image "{image}": {reason...}'
    - 'failed to get sandbox image "{image}": failed to pull image … failed to pull and unpack image … failed to resolve reference'
    - 'failed to get sandbox image "{image}": failed to pull image … failed to pull and unpack image'
    - 'failed to get sandbox image "{image}"'
  brief: [Cannot get the sandbox image, 无法获取沙箱镜像]
  en:
    title: 'the node cannot get the sandbox image {image}, so new pods cannot start'
    why: Usually the image is not cached on the node, and its registry is unreachable or denies access.
    fix: Give the node access to the registry, or set the sandbox image in the runtime's configuration to a reachable copy and restart the runtime.
  zh:
    title: '节点无法获取沙箱镜像 {image}，新的 Pod 因此无法启动'
    why: 通常是节点上没有缓存该镜像，而其镜像仓库不可达或拒绝访问。
    fix: 让节点能够访问该镜像仓库，或在运行时的配置中把沙箱镜像改为可访问的副本，并重启运行时。
  next:
    - node: crictl images
      en: whether the node has the image
      zh: 节点上是否有该镜像
  samples:
    - 'Failed to create pod sandbox: rpc error: code = Unknown desc = failed to start sandbox "8d5e3f9c1b7a": failed to get sandbox image "registry.k8s.io/pause:3.10": failed to pull image "registry.k8s.io/pause:3.10": dial tcp 10.0.0.50:443: i/o timeout'

- id: image-pause-registry
  source: containerd/containerd core/remotes/docker/resolver.go
  severity: warning
  site: [runtime, registry]
  role: cause
  certain: true
  speakers: any
  tags: [blocks-sandboxes]
  matches_info: true
  patterns:
    - 'trying next host … Head "{registry}/pause/manifests/{tag}": dial tcp {address}: … no route to host'
    - 'trying next host … Head "{registry}/pause/manifests/{tag}": dial tcp {address}: … connection refused'
    - 'trying next host … Head "{registry}/pause/manifests/{tag}": dial tcp {address}: … i/o timeout'
    - 'trying next host … Head "{registry}/pause/manifests/{tag}": dial tcp: lookup {address}'
  brief: [Cannot get the sandbox image, 无法获取沙箱镜像]
  en:
    title: 'the node cannot reach a registry for the pause image ({address})'
    why: Pods cannot start without this image. The error is harmless if the next host, such as another mirror or the upstream registry, serves it.
    fix: Give the node access to the registry, or set the sandbox image in containerd's configuration to a reachable copy and restart containerd.
  zh:
    title: '节点无法连接 pause 镜像的某个镜像仓库（{address}）'
    why: 没有该镜像，Pod 无法启动。如果下一个地址（例如其他镜像加速器或上游镜像仓库）能提供它，此错误无害。
    fix: 让节点能够访问该镜像仓库，或在 containerd 的配置中把沙箱镜像改为可访问的副本，并重启 containerd。
  next:
    - node: crictl images
      en: whether the node has the image
      zh: 节点上是否有该镜像
  samples:
    - 'time="2026-03-02T10:11:12Z" level=info msg="trying next host" error="failed to do request: Head \"https://registry.example.com/v2/pause/manifests/3.10\": dial tcp 10.0.0.50:443: connect: connection refused" host=registry.example.com'

- id: image-pull-back-off
  source: kubernetes/kubernetes pkg/kubelet/images/image_manager.go
  severity: warning
  site: [runtime, registry]
  role: state
  speakers: any
  superseded_by: image-pull
  patterns:
    - 'Back-off pulling image "{image}"'
    - 'Error: ImagePullBackOff'
    - 'Error: ErrImagePull'
    - 'Reason: ImagePullBackOff'
    - 'Reason: ErrImagePull'
    - 'to pull image'
  en:
    title: '{image|a container image} cannot be pulled'
    why: An earlier "Failed to pull image" event shows the reason.
    fix: Check that event. Common causes are a misspelled name or tag, missing credentials and a blocked network.
  zh:
    title: '无法拉取 {image|镜像}'
    why: 更早的事件“Failed to pull image”会说明原因。
    fix: 查看该事件。常见原因是名称或标签写错、缺少凭据，以及网络被阻断。
  next:
    - kubectl describe {object}
    - kubectl get events{all} --field-selector reason=Failed
  samples:
    - 'Back-off pulling image "shop/web:1.4.2"'
    - 'Error: ErrImagePull'
