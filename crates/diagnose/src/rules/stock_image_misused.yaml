brief:
  title_service: [Ports do not match, 端口不匹配]
  title_runs: ['{variable} is not set', '未设置 {variable}']
  title_sets: [Image runs as root, 镜像以 root 运行]
  title_named: [Image user is not numeric, 镜像的用户不是数字]
  title_data: [Wrong data path, 数据路径不对]
  title_user: [Conflicting user settings, 用户设置冲突]
en:
  summary: An official image is missing a required variable, conflicts with runAsNonRoot, or does not listen on the target port.
  title_service_targets: Service {service} targets port {target}, but the {image} image of {workload} listens on {right}
  why_no_argument: No argument, variable or configuration file overrides the image's default port, and `containerPort` does not change it. Connections are refused.
  fix_point_targetport: Point `targetPort` at port {right}.
  shows_target_port: whether the target port is the one that the image listens on
  note_port_receives: the port that receives the traffic
  note_image_default: the image, with its default port
  title_runs_image: '{workload} runs the {image} image without {variable}'
  why_image_needs: The image needs this variable to initialise a database. If the data directory is empty, the container exits on every start.
  fix_add_env: Add {variable} to `env`, with its value from a Secret.
  shows_container_environment: the container's environment variables
  note_image_needs: the image that needs the variable
  title_sets_runasnonroot: '{workload} sets runAsNonRoot without runAsUser, but the {image} image runs as root'
  why_unless_cluster: Unless the cluster assigns a user ID, the kubelet refuses to start the container and reports CreateContainerConfigError.
  fix_use_non: Use a non-root image, or set `runAsUser` to a user that the image supports.
  shows_containers_start: whether its containers start
  note_root_forbidden: root is forbidden
  note_image_runs: an image that runs as root
  title_named_user: '{workload} sets runAsNonRoot without runAsUser, but the user of the {image} image is not numeric'
  note_named_user: an image whose user is a name
  title_data_path: '{workload} mounts its volume at a path that postgres {major} no longer uses'
  why_data_path: From version 18, the image stores its data in a versioned directory, and exits if a volume is mounted at /var/lib/postgresql/data.
  fix_data_path: Mount the volume at /var/lib/postgresql. If it holds the data of an earlier version, back it up and migrate it with pg_upgrade first.
  title_user_zero: '{workload} sets runAsNonRoot together with runAsUser 0'
  why_user_zero: The kubelet refuses to create such a container.
  fix_user_zero: 'Set `runAsUser` to a non-zero UID. If this container needs root, set `runAsNonRoot: false` on it alone.'
zh:
  title_named_user: '{workload} 设置了 runAsNonRoot 但没有 runAsUser，而 {image} 镜像的用户不是数字 ID'
  note_named_user: 以名称指定用户的镜像
  summary: 官方镜像缺少必需的变量、被禁止以 root 运行，或没有监听目标端口。
  title_service_targets: Service {service} 把流量发往端口 {target}，但 {workload} 的 {image} 镜像监听的是 {right}
  why_no_argument: 容器没有任何修改端口的参数、变量或配置文件，`containerPort` 也不会改变监听端口。连接会被拒绝。
  fix_point_targetport: 让 `targetPort` 指向端口 {right}。
  shows_target_port: 目标端口是否就是镜像监听的端口
  note_port_receives: 接收流量的端口
  note_image_default: 使用默认端口的镜像
  title_runs_image: '{workload} 运行 {image} 镜像，但没有设置 {variable}'
  why_image_needs: 该镜像需要这个变量来初始化数据库。如果数据目录为空，容器每次启动都会退出。
  fix_add_env: 在 `env` 中添加 {variable}，其值取自 Secret。
  shows_container_environment: 容器的环境变量
  note_image_needs: 需要该变量的镜像
  title_sets_runasnonroot: '{workload} 设置了 runAsNonRoot 但没有 runAsUser，而 {image} 镜像以 root 运行'
  why_unless_cluster: 除非集群自动分配用户 ID，否则 kubelet 会拒绝启动容器，并报告 CreateContainerConfigError。
  fix_use_non: 改用为非 root 用户构建的镜像，或把 `runAsUser` 设为该镜像支持的用户。
  shows_containers_start: 它的容器能否启动
  note_root_forbidden: 禁止以 root 运行
  note_image_runs: 以 root 运行的镜像
  title_data_path: '{workload} 把卷挂载到了 postgres {major} 不再使用的路径'
  why_data_path: 从 18 版起，该镜像把数据存放在带版本号的目录中；如果有卷挂载在 /var/lib/postgresql/data，容器会退出。
  fix_data_path: 把卷挂载到 /var/lib/postgresql。如果其中有旧版本的数据，先备份并用 pg_upgrade 迁移。
  title_user_zero: '{workload} 同时设置了 runAsNonRoot 和 runAsUser 0'
  why_user_zero: kubelet 会拒绝创建这样的容器。
  fix_user_zero: '把 `runAsUser` 设为非零 UID。如果该容器确实需要 root，只对它设置 `runAsNonRoot: false`。'
