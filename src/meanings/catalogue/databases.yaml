# Databases and brokers.
# docs/meanings.md describes the format.

# Logins and names.

- id: db-password-refused
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'unauthorized: unauthorized access'
    - 'PossibleAuthenticationFailureException'
    - 'ORA-01017: invalid username/password'
    - 'Login failed for user ''{user}'''
    - 'password authentication failed for user "{user}"'
    - 'password authentication failed'
    - 'Access denied for user ''{user}''@''{host}'' (using password: YES)'
    - 'Access denied for user ''{user}''@''{host}'''
    - 'SASL authentication failed'
    - 'MongoServerError: Authentication failed'
    - 'Authentication failed against database server'
    - 'SCRAM authentication failed, storedKey mismatch'
    - 'Authentication failed … AuthenticationFailed'
    - 'WRONGPASS invalid username-password pair'
    - 'ERR invalid password'
    - 'ERR AUTH <password> called without any password configured'
    - 'ACCESS_REFUSED - Login was refused using authentication mechanism'
    - 'PLAIN login refused: user ''{user}'' - invalid credentials'
    - '{user}: Authentication failed: password is incorrect, or there is no user with such name'
    - 'unable to authenticate user [{user}] for REST request'
    - 'failed to authenticate user [{user}]'
    - 'Authentication failed: Invalid username or password'
    - 'Authentication failed during authentication due to invalid credentials'
    - 'Provided username {user} and/or password are incorrect'
    - 'nats: Authorization Violation'
    - 'Connection with ''{user}'' user is unsuccessful'
    - 'Could not find user'
  superseded_by: [db-user-missing, db-password-unusable]
  en:
    title: the database does not accept the login of {user|the program}
    why: 'Images set the password only when they create an empty volume: changing the Secret later does not change it there.'
    fix: Compare the Secret that the program uses with that of the database. If it was changed, set the new password inside the database (ALTER USER), or go back to the old one.
  zh:
    title: 数据库拒绝登录：{user|程序所用的用户}
    why: 镜像只在初始化空卷时设置密码：之后修改 Secret 不会改变它。
    fix: 核对程序使用的 Secret 与数据库的 Secret。如果改过密码，在数据库中设置新密码（ALTER USER），或改回旧密码。
  next:
    - kubectl describe {object}
    - kubectl get secrets{all}
  samples:
    - 'FATAL:  password authentication failed for user "shop"'
    - 'ERROR 1045 (28000): Access denied for user ''shop''@''10.244.1.7'' (using password: YES)'
    - 'redis.exceptions.AuthenticationError: WRONGPASS invalid username-password pair or user is disabled.'
    - 'MongoServerError: Authentication failed.'

- id: db-password-absent
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'NOAUTH Authentication required'
    - 'fe_sendauth: no password supplied'
    - 'client password must be a string'
    - 'no password supplied'
    - 'Access denied for user ''{user}''@''{host}'' (using password: NO)'
    - 'empty password returned by client'
    - 'command {command} requires authentication'
    - 'The server requested SCRAM-based authentication, but no password was provided'
    - 'SCRAM-based authentication, but the password is an empty string'
    - 'missing authentication credentials for REST request'
  en:
    title: the program logs in to its database without a password
    why: The variable is empty, misspelled, or its Secret is not used by the pod.
    fix: Pass the password from the database's Secret to the program, under the name that it reads.
  zh:
    title: 程序登录数据库时没有提供密码
    why: 变量为空、写错，或 Pod 没有使用对应的 Secret。
    fix: 把数据库 Secret 中的密码以程序读取的变量名传入。
  next:
    - kubectl describe {object}
  samples:
    - 'NOAUTH Authentication required.'
    - 'fe_sendauth: no password supplied'

- id: db-user-missing
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'role "{user}" does not exist'
    - 'Role "{user}" is not permitted to log in'
    - 'UserNotFound: Could not find user "{user}"'
    - 'Could not find user "{user}" for db'
  en:
    title: the database has no user {user}
    why: Images create the first user only on an empty volume, and clients without a setting use the name of the system's user, such as root.
    fix: 'Set the user name in the program, or create it: CREATE ROLE … LOGIN in PostgreSQL, db.createUser in MongoDB.'
  zh:
    title: 数据库中没有用户 {user}
    why: 镜像只在初始化空卷时创建首个用户；客户端未设置用户名时，会使用系统用户名（如 root）。
    fix: 在程序中设置用户名，或创建该用户：PostgreSQL 用 CREATE ROLE … LOGIN，MongoDB 用 db.createUser。
  next:
    - kubectl describe {object}
  samples:
    - 'FATAL:  role "root" does not exist'

- id: db-password-unusable
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'User "{user}" has no password assigned'
    - 'User "{user}" has an expired password'
    - 'User "{user}" does not have a valid SCRAM secret'
  en:
    title: 'the database user {user} has no valid password'
    why: 'The password was never set, has expired, or is stored as MD5 while SCRAM is required. No password that the client sends can match.'
    fix: 'Set the password of {user} again in the database, with a VALID UNTIL in the future.'
  zh:
    title: '数据库用户 {user} 没有有效的密码'
    why: '密码从未设置、已过期，或以 MD5 保存而服务器要求 SCRAM。客户端发送任何密码都无法通过。'
    fix: '在数据库中重新设置 {user} 的密码，并把 VALID UNTIL 设为将来的时间。'
  samples:
    - 'DETAIL:  User "shop" has no password assigned.'

- id: db-missing
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'listener does not currently know of service requested'
    - 'database "{database}" does not exist'
    - 'Unknown database ''{database}'''
    - 'Database {database} does not exist. (UNKNOWN_DATABASE)'
    - 'database not found: {database}'
    - 'bucket "{database}" not found'
    - 'no such vhost: {database}'
    - 'vhost {database} not found'
    - 'NoSuchBucket: The specified bucket does not exist'
    - 'The specified bucket does not exist'
    - 'Cannot open database "{database}" requested by the login'
    - 'We could not find your database: {database}'
    - 'no such database: {database}'
    - 'Bucket {bucket} does not exist'
  en:
    title: the server runs, but has no database {database|or bucket of that name}
    why: 'It is misspelled, or was never created: images create the database of their settings only on an empty volume.'
    fix: Create it (CREATE DATABASE), or correct the name in the program's connection settings.
  zh:
    title: 服务器正常，但没有该数据库：{database|数据库或存储桶}
    why: 名称写错，或从未创建：镜像只在初始化空卷时创建设置中的数据库。
    fix: 创建它（CREATE DATABASE），或修正程序连接设置中的名称。
  next:
    - kubectl describe {object}
  samples:
    - 'FATAL:  database "orders" does not exist'
    - 'ERROR 1049 (42000): Unknown database ''orders'''

- id: db-table-missing
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'relation "{table}" does not exist'
    - 'Table ''{table}'' doesn''t exist'
    - 'no such table: {table}'
    - 'column "{table}" does not exist'
    - 'column {table} does not exist'
    - 'Unknown column ''{table}'' in'
    - 'no such column: {table}'
    - 'Schema-validation: missing table [{table}]'
    - 'Schema-validation: missing column [{table}]'
    - 'Table {table} does not exist. (UNKNOWN_TABLE)'
    - 'unconfigured table {table}'
    - 'The table `{table}` does not exist in the current database'
    - 'The table or view {table} cannot be found'
    - 'no such index [{table}]'
    - 'The table or view `{schema}`.`{table}` cannot be found'
  en:
    title: the database lacks the table, column or index {table}
    why: 'The program connects, but the schema is older than it: migrations did not run, or ran in another database or schema.'
    fix: Run the program's migrations as a Job or init container, and check the database's name.
  zh:
    title: 数据库缺少表、列或索引 {table}
    why: 程序已连接，但数据库结构比程序旧：没有执行迁移，或在其他数据库或 schema 中执行。
    fix: 以 Job 或 Init 容器执行程序的迁移，并核对数据库名称。
  samples:
    - 'ERROR:  relation "orders" does not exist at character 15'
    - 'Table ''shop.orders'' doesn''t exist'

- id: db-first-migration
  severity: harmless
  role: noise
  speakers: any
  patterns:
    - 'relation "migration_model" does not exist'
    - 'relation "public.migration_model" does not exist'
    - 'relation "databasechangelog" does not exist'
    - 'relation "public.databasechangelog" does not exist'
    - 'relation "databasechangeloglock" does not exist'
    - 'relation "public.databasechangeloglock" does not exist'
  en:
    title: 'normal on a first start: the program looks whether its tables exist yet'
    why: Keycloak and others that use Liquibase create them right afterwards.
    fix: Nothing to do. If the program ends, the reason is in its own log.
  zh:
    title: 首次启动时属于正常：程序在检查其数据表是否已存在
    why: Keycloak 等使用 Liquibase 的程序随后会创建这些表。
    fix: 无需处理。如果程序退出，原因见它自己的日志。
  samples: 'ERROR:  relation "migration_model" does not exist at character 25'

- id: db-host-not-allowed
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'no pg_hba.conf entry for host "{client}", user "{user}"'
    - 'no pg_hba.conf entry for replication connection from host "{client}", user "{user}"'
    - 'Host ''{client}'' is not allowed to connect to this'
    - 'Host ''{client}'' is blocked because of many connection errors'
    - 'Redis is running in protected mode'
    - 'User can only log in via localhost'
    - 'can only connect via localhost'
    - 'pg_hba.conf rejects connection for host "{client}", user "{user}"'
  en:
    title: the database forbids logins from {client|other hosts}
    why: Often its rules lack the pod network, or ask for TLS and the client uses none.
    fix: Add the pod network there (pg_hba.conf, the host of the MySQL user), or connect with TLS. For RabbitMQ create a user of your own instead of guest; for Redis set a password.
  zh:
    title: 数据库不允许从该地址登录：{client|其他主机}
    why: 常见原因是其规则中没有 Pod 网段，或要求 TLS 而客户端没有使用。
    fix: 加入 Pod 网段（pg_hba.conf 或 MySQL 用户的 host），或使用 TLS 连接。RabbitMQ 请新建用户，不要用 guest；Redis 请设置密码。
  samples:
    - 'FATAL:  no pg_hba.conf entry for host "10.244.1.7", user "shop", database "shop", no encryption'

- id: db-right-missing
  severity: warning
  role: cause
  speakers: any
  patterns:
    - 'permission denied for table {table}'
    - 'permission denied for schema {table}'
    - 'permission denied for relation {table}'
    - 'must be owner of table {table}'
    - 'command denied to user ''{user}''@''{host}'' for table ''{table}'''
    - 'NOPERM this user has no permissions'
    - 'not authorized on {table} to execute command'
    - 'Not authorized to access topics: [{table}]'
    - 'TopicAuthorizationException'
    - 'ACCESS_REFUSED - access to {what...} refused'
    - 'Not enough privileges. To execute this query'
    - 'Not authorized to access group: {table}'
    - 'permission denied to create {table}'
    - 'permission denied for database {table}'
  en:
    title: the login works, but its user may not use {table|this object}
    why: Earlier grants do not cover tables that another user created later.
    fix: Grant just what is needed, for example GRANT SELECT, INSERT ON the table. For a schema in PostgreSQL 15 and later, grant CREATE on it.
  zh:
    title: 登录成功，但该用户无权使用：{table|所需对象}
    why: 先前的授权不包含其他用户之后创建的表。
    fix: 只授予所需权限，例如对该表 GRANT SELECT, INSERT。PostgreSQL 15 及以上版本需要对 schema 授予 CREATE。
  samples:
    - 'ERROR:  permission denied for schema public'

- id: db-login-method
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'Authentication method ''caching_sha2_password'' … cannot be loaded'
    - 'Authentication plugin ''{plugin}'' cannot be loaded'
    - 'Client does not support authentication protocol requested by server'
    - 'Public Key Retrieval is not allowed'
    - 'The authentication type {plugin} is not supported'
    - 'SCRAM authentication requires libpq version 10 or above'
    - 'Plugin ''{plugin}'' is not loaded'
    - 'Connections using insecure transport are prohibited while'
  en:
    title: the client cannot log in the way the database asks
    why: An old driver does not know the newer password forms caching_sha2_password and SCRAM, or the server accepts only TLS.
    fix: Update the driver or client. For "insecure transport" connect with TLS; for "Public Key Retrieval" too, or set allowPublicKeyRetrieval=true inside a trusted network.
  zh:
    title: 客户端不支持数据库要求的登录方式
    why: 旧驱动不支持较新的密码格式 caching_sha2_password 和 SCRAM，或服务器只接受 TLS 连接。
    fix: 升级驱动或客户端。如果提示“insecure transport”，请使用 TLS 连接；提示“Public Key Retrieval”时也可以，或在可信网络中设置 allowPublicKeyRetrieval=true。
  samples:
    - 'java.sql.SQLNonTransientConnectionException: Public Key Retrieval is not allowed'

- id: pg-dump-too-old
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'pg_dump: server version: {server} …; pg_dump version: {client}'
    - 'pg_dump: aborting because of server version mismatch'
    - 'pg_dump: error: aborting because of server version mismatch'
    - 'pg_dumpall: aborting because of server version mismatch'
  en:
    title: 'pg_dump is older than the PostgreSQL server that it should back up'
    why: 'The server is {server|of a newer major release}, pg_dump {client|of an older one}. It refuses, so there is no backup.'
    fix: Use an image with the client of the server's major release or a newer one, and raise both together.
  zh:
    title: pg_dump 的版本低于要备份的 PostgreSQL 服务器
    why: 服务器版本为 {server|较新的大版本}，pg_dump 为 {client|较旧的版本}。它会拒绝导出，因此没有产生备份。
    fix: 使用客户端大版本不低于服务器的镜像，并让两者一起升级。
  next:
    - kubectl describe {object}
  samples:
    - 'pg_dump: server version: 17.2 (Debian 17.2-1.pgdg120+1); pg_dump version: 16.6'
    - 'pg_dump: error: aborting because of server version mismatch'

- id: db-address-invalid
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'Invalid scheme, expected connection string to start with'
    - 'Could not parse SQLAlchemy URL from'
    - 'Can''t load plugin: sqlalchemy.dialects:{driver}'
    - 'the URL must start with the protocol'
    - 'invalid connection string'
    - 'invalid DSN: {reason...}'
    - 'No suitable driver found for {driver}'
    - 'missing "=" after "{value}" in connection info string'
    - 'dial tcp: address {value}: missing port in address'
    - 'dial tcp: missing address'
  en:
    title: the address of the database is not valid
    why: The setting is empty, lacks its beginning (such as postgresql://), is in another driver's form, or has signs of a password that must be encoded (@ as %40).
    fix: Correct the connection string in the Secret or env of the pod. A value in Base64 must not end with a line break.
  zh:
    title: 数据库地址无效
    why: 设置为空，缺少开头（如 postgresql://），使用了其他驱动的格式，或密码中的特殊字符没有编码（@ 应写作 %40）。
    fix: 修正 Pod 的 Secret 或 env 中的连接字符串。Base64 编码的值末尾不能带换行符。
  next:
    - kubectl describe {object}
  samples:
    - 'MongoParseError: Invalid scheme, expected connection string to start with "mongodb://" or "mongodb+srv://"'

- id: db-connections-full
  severity: warning
  role: cause
  speakers: any
  patterns:
    - 'sorry, too many clients already'
    - 'remaining connection slots are reserved for'
    - 'too many connections for role "{user}"'
    - 'Too many connections'
    - 'has exceeded the ''max_user_connections'' resource'
    - 'max number of clients reached'
    - 'no more connections allowed (max_client_conn)'
    - 'Too many simultaneous queries'
    - 'remaining connection slots are reserved'
  en:
    title: the database accepts no further connections
    why: 'Each replica keeps a pool of its own: replicas × pool size exceeds the limit of the server.'
    fix: Make the pools smaller, or put a pooler such as PgBouncer in front. Raise max_connections only if the server has the memory.
  zh:
    title: 数据库不再接受新连接
    why: 每个副本都有自己的连接池：“副本数 × 池大小”超过了服务器上限。
    fix: 减小连接池，或在前面加 PgBouncer 之类的连接池代理。只有内存足够时才调高 max_connections。
  samples:
    - 'FATAL:  sorry, too many clients already'

- id: db-starting
  severity: harmless
  role: noise
  speakers: any
  patterns:
    - 'the database system is starting up'
    - 'the database system is not yet accepting connections'
    - 'LOADING Redis is loading the dataset in memory'
    - 'LOADING Valkey is loading the dataset in memory'
    - 'the database system is shutting down'
    - 'the database system is in recovery mode'
  en:
    title: 'harmless for a while: the database is starting or stopping'
    why: After a crash or with much data this takes minutes.
    fix: Nothing to do. If it lasts, read the log of the database, and give it a startup probe with enough time.
  zh:
    title: 短时出现无害：数据库正在启动或停止
    why: 崩溃之后或数据较多时需要几分钟。
    fix: 无需处理。如果持续出现，查看数据库日志，并配置时间足够的启动探针。
  samples:
    - 'FATAL:  the database system is starting up'

- id: db-client-gone
  severity: info
  role: state
  speakers: any
  patterns:
    - 'terminating connection due to administrator command'
    - 'unexpected EOF on client connection with an open transaction'
    - 'could not receive data from client: Connection reset by peer'
    - 'Aborted connection {number} to db'
    - 'Got an error reading communication packets'
    - 'Got timeout reading communication packets'
    - 'missed heartbeats from client'
    - 'handshake_timeout,frame_header'
  en:
    title: a client of the database went away without saying goodbye
    why: Pods that are restarted, health checks and cut idle connections do this.
    fix: Nothing to do for single lines. For many, look at the clients' restarts and idle timeouts.
  zh:
    title: 数据库的某个客户端没有正常断开
    why: Pod 重启、健康检查和被切断的空闲连接都会造成。
    fix: 零星出现无需处理。大量出现时，检查客户端的重启情况和空闲超时。
  samples:
    - 'LOG:  unexpected EOF on client connection with an open transaction'

- id: db-connection-lost
  severity: warning
  role: generic
  speakers: any
  patterns:
    - 'server closed the connection unexpectedly'
    - 'MySQL server has gone away'
    - 'Lost connection to MySQL server'
    - 'Lost connection to server during query'
    - 'Communications link failure'
    - 'Connection terminated unexpectedly'
    - 'This connection has been closed'
    - 'MongoNetworkError: connection'
    - 'server conn crashed?'
  en:
    title: the connection to the database broke
    why: The database was restarted, moved or killed, an idle connection was cut on the way, or one statement was larger than max_allowed_packet.
    fix: Look at restarts of the database's pods. If there are none, let the pool test connections and renew them before the idle timeout.
  zh:
    title: 与数据库的连接中断
    why: 数据库重启、迁移或被终止，空闲连接在途中被切断，或单条语句超过 max_allowed_packet。
    fix: 检查数据库 Pod 是否重启。如果没有，让连接池检测连接，并在空闲超时之前更新。
  next:
    - kubectl get pods{all}
  samples:
    - 'com.mysql.cj.jdbc.exceptions.CommunicationsException: Communications link failure'

- id: db-request-too-large
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'Got a packet bigger than ''max_allowed_packet'''
    - 'is invalid. Size must be between 0 and'
  en:
    title: the program sends the database more at once than it accepts
    why: MySQL has max_allowed_packet for it, MongoDB 16 MB for each document.
    fix: Split the data. In MySQL the limit can be raised for server and client.
  zh:
    title: 程序一次发送给数据库的数据超过其允许的大小
    why: MySQL 的限制是 max_allowed_packet，MongoDB 每个文档为 16 MB。
    fix: 拆分数据。MySQL 可在服务器和客户端调高该限制。
  samples:
    - 'ERROR 1153 (08S01): Got a packet bigger than ''max_allowed_packet'' bytes'

- id: db-jdbc-no-connection
  severity: critical
  role: outcome
  speakers: any
  patterns: 'Could not create connection to database server'
  en:
    title: the program gets no connection to its MySQL server
    why: The line that begins with `Caused by` tells why.
    fix: Check host, port and user of the connection. With MySQL 8 use Connector/J 8.
  zh:
    title: 程序无法连接到 MySQL 服务器
    why: 原因见以 `Caused by` 开头的行。
    fix: 核对连接的主机、端口和用户；MySQL 8 请使用 Connector/J 8。
  next:
    - kubectl get svc -A
  samples:
    - 'java.sql.SQLNonTransientConnectionException: Could not create connection to database server. Attempted reconnect 3 times. Giving up.'

- id: rabbitmq-start-hidden
  severity: critical
  role: outcome
  speakers: any
  patterns: 'Couldn''t start RabbitMQ in background'
  en:
    title: RabbitMQ did not start in time, and its image hides why
    why: Bitnami's start script gives it one to three minutes and does not print its log. Usual reasons are a slow node or disk, a volume that it may not write to, and memory.
    fix: Set image.debug to true in the chart (BITNAMI_DEBUG=true), and read the log of the next start.
  zh:
    title: RabbitMQ 未能及时启动，而镜像隐藏了原因
    why: Bitnami 的启动脚本只等待一到三分钟，并且不输出它的日志。常见原因是节点或磁盘过慢、无权写入卷，以及内存不足。
    fix: 在 Chart 中将 image.debug 设为 true（即 BITNAMI_DEBUG=true），再查看下一次启动的日志。
  next:
    - kubectl describe {object}
  samples:
    - 'rabbitmq 20:11:42.76 ERROR ==> Couldn''t start RabbitMQ in background.'

- id: nacos-no-database
  severity: critical
  role: wrapper
  speakers: any
  patterns:
    - 'Nacos Server did not start because dumpservice bean construction failure'
    - '[db-error] master db'
    - '[master-db] master db not found'
  en:
    title: Nacos cannot use its database
    why: Nacos does not start without it. Either MySQL is unreachable, refuses the login, or lacks the Nacos tables.
    fix: Check the MYSQL_SERVICE_… variables of the pod from inside the cluster, and load the schema of this Nacos release into the database.
  zh:
    title: Nacos 无法使用其数据库
    why: 没有数据库，Nacos 无法启动。可能是无法访问 MySQL、登录被拒绝，或数据库中缺少 Nacos 的表。
    fix: 在集群内核对 Pod 的 MYSQL_SERVICE_… 变量，并把该版本 Nacos 的建表脚本导入数据库。
  next:
    - kubectl describe {object}
  samples:
    - 'ERROR Nacos Server did not start because dumpservice bean construction failure :'
    - 'ERROR [db-error] master db  down.'

- id: nacos-start-failed
  severity: critical
  role: outcome
  speakers: any
  superseded_by: [nacos-no-database, nacos-no-members]
  patterns:
    - 'Nacos failed to start, please see {file} for more details'
    - 'Startup errors : '
  en:
    title: Nacos does not start; the reason stands in its log file
    why: The container prints only a part of it. Mostly MySQL is not reachable, or the list of members is wrong.
    fix: Read the last error in {file|/home/nacos/logs/nacos.log}, inside the container or on its volume.
  zh:
    title: Nacos 启动失败，原因在它的日志文件中
    why: 容器只输出了其中一部分。多半是无法访问 MySQL，或集群成员列表有误。
    fix: 在容器内或其卷上查看 {file|/home/nacos/logs/nacos.log} 中的最后一个错误。
  next:
    - run: kubectl exec {pod} -- tail -n 50 /home/nacos/logs/nacos.log
      en: the last errors
      zh: 最后的错误
  samples:
    - '2026-11-23 20:11:02,645 ERROR Nacos failed to start, please see /home/nacos/logs/nacos.log for more details.'

# Data directories.

- id: nacos-no-members
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'UnknownHostException: jmenv.tbsite.net'
    - 'jmenv.tbsite.net'
    - 'unable to find local peer: {peer}'
  en:
    title: Nacos or RocketMQ has no usable list of its servers
    why: Without a list both ask jmenv.tbsite.net, which cannot be reached. "unable to find local peer" means that NACOS_SERVERS names the pods otherwise than they name themselves.
    fix: For Nacos list all pods in NACOS_SERVERS as nacos-0.HEADLESS-SERVICE.NAMESPACE.svc.cluster.local:8848, or set MODE=standalone for a single one. For RocketMQ set NAMESRV_ADDR.
  zh:
    title: Nacos 或 RocketMQ 没有可用的服务器列表
    why: 没有列表时，两者都会访问无法到达的 jmenv.tbsite.net。“unable to find local peer”表示 NACOS_SERVERS 中的名称与 Pod 自报的不一致。
    fix: Nacos：在 NACOS_SERVERS 中列出所有 Pod，格式为 nacos-0.HEADLESS-SERVICE.NAMESPACE.svc.cluster.local:8848；单节点时设置 MODE=standalone。RocketMQ：设置 NAMESRV_ADDR。
  next:
    - kubectl describe {object}
  samples:
    - 'com.alibaba.nacos.api.exception.NacosException: java.net.UnknownHostException: jmenv.tbsite.net'

- id: db-data-locked
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'lock file "{file}" already exists'
    - 'Unable to lock ./ibdata1'
    - 'Can''t lock aria control file ''{file}'''
    - 'Unable to lock the lock file: {file}'
    - 'DBPathInUse'
    - 'failed to obtain node locks, tried [{file}'
    - 'Cannot lock file {file}. Another server instance in same directory is already running'
    - 'lock DB directory: resource temporarily unavailable'
    - 'Failed to acquire lock on file .lock in {file}'
    - 'Another process with pid {pid} is using unix socket file'
    - 'Unable to obtain lock on file: {file}'
    - 'Unable to obtain lock on store lock file: {file}'
    - 'Store and its lock file has been locked by another process: {file}'
    - 'is already used by a different Redis Cluster node'
  en:
    title: the data directory is in use by another process
    why: Two pods share the volume, most often the old and the new one during a rollout. Or a killed process left its lock file, or the user may not write there.
    fix: 'Let only one pod use the volume: a StatefulSet, or a Deployment with strategy Recreate. Delete a lock file only when surely no other process runs.'
  zh:
    title: 数据目录正被另一个进程使用
    why: 两个 Pod 共用同一个卷，多半是滚动更新时的新旧 Pod；也可能是被强制终止的进程留下了锁文件，或用户无权写入。
    fix: 确保只有一个 Pod 使用该卷：用 StatefulSet，或策略为 Recreate 的 Deployment。只有确认没有其他进程运行时，才能删除锁文件。
  next:
    - run: kubectl get pods{all} -o wide
      en: whether two pods run
      zh: 是否有两个 Pod 在运行
  samples:
    - 'FATAL:  lock file "postmaster.pid" already exists'
    - '[ERROR] [MY-012574] [InnoDB] Unable to lock ./ibdata1 error: 11'
    - 'opening storage failed: lock DB directory: resource temporarily unavailable'
    - 'java.lang.IllegalStateException: failed to obtain node locks, tried [/usr/share/elasticsearch/data]; maybe these locations are not writable or multiple nodes were started on the same data path?'

- id: db-data-other-release
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'database files are incompatible with server'
    - 'The data directory was initialized by PostgreSQL version {old}, which is not compatible with this version {new}'
    - 'in 18+, these Docker images are configured to store database data'
    - 'Invalid MySQL server downgrade: Cannot downgrade from {old} to {new}'
    - 'Invalid MySQL server upgrade: Cannot upgrade from {old} to {new}'
    - 'Upgrade is not supported after a crash or shutdown'
    - 'Upgrade after a crash is not supported'
    - 'Invalid featureCompatibilityVersion document'
    - 'Wrong mongod version'
    - 'Can''t handle RDB format version {old}'
    - 'cannot downgrade a node from version [{old}] to version [{new}]'
    - 'cannot upgrade a node from version [{old}] directly to version [{new}]'
    - 'required feature flag not enabled! It must be enabled before upgrading RabbitMQ'
  en:
    title: the data on the volume belongs to another release of the database
    why: The image was changed to a release that cannot read the files of the former one; a tag such as "latest" does that by itself.
    fix: 'Set the image back to the old release: the data is intact. Then upgrade as documented, a major version at a time or by dump and restore, after a backup.'
  zh:
    title: 卷中的数据属于数据库的其他版本
    why: 镜像换成了无法读取原有文件的版本；使用 latest 之类的标签会自动发生。
    fix: 把镜像改回旧版本，数据完好。然后在备份后按文档升级：逐个主版本升级，或导出再导入。
  next:
    - kubectl describe {object}
  samples:
    - 'DETAIL:  The data directory was initialized by PostgreSQL version 14, which is not compatible with this version 16.3.'
    - '[ERROR] [MY-014061] [InnoDB] Invalid MySQL server downgrade: Cannot downgrade from 80407 to 80035. Downgrade is only permitted between patch releases.'
    - 'Can''t handle RDB format version 12'

- id: mongodb-files-refused
  severity: critical
  role: wrapper
  speakers: any
  covers: [not-supported]
  patterns:
    - 'Failed to start up WiredTiger under any compatibility version'
    - 'Terminating.: {reason...}'
  en:
    title: 'MongoDB cannot open its data files: {reason|see the next lines of its log}'
    why: The storage forbids it (owner of the files, NFS), or the files are damaged or of another MongoDB release.
    fix: Set fsGroup to the user of the image and avoid NFS. If only the image has changed, go back to the former release.
  zh:
    title: MongoDB 无法打开其数据文件：{reason|见日志的后续几行}
    why: 存储不允许（文件所有者、NFS），或文件已损坏，或属于其他 MongoDB 版本。
    fix: 将 fsGroup 设为镜像的用户，并避免使用 NFS。如果只是更换了镜像，请改回原来的版本。
  next:
    - kubectl describe {object}
  samples:
    - 'Failed to start up WiredTiger under any compatibility version. This may be due to an unsupported upgrade or downgrade.'

- id: db-data-other-owner
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'Read security file failed'
    - 'data directory "{directory}" has group or world access'
    - 'data directory "{directory}" has wrong ownership'
    - 'data directory "{directory}" has invalid permissions'
    - 'could not change permissions of directory "{directory}": Operation not permitted'
    - 'could not access directory "{directory}": Permission denied'
    - 'could not create directory "{directory}": Permission denied'
    - 'permissions on {directory} are too open'
    - 'Cookie file {directory} must be accessible by owner only'
    - 'Can''t open the log file: Permission denied'
    - 'Operating system error number 13 in a file operation'
    - 'Unable to create mmap-ed active query log'
    - 'could not open file "{directory}": Permission denied'
    - 'open /prometheus/queries.active: permission denied'
    - 'Can''t create/write to file ''{directory}'' (OS errno 13'
    - '{directory}: handle-open: open: Operation not permitted'
    - '{directory}: handle-open: open: Permission denied'
    - '"{directory}",eacces'
    - 'private key file "{directory}" has group or world access'
    - 'Unable to acquire security key'
    - 'in the data directory {directory}: boost::filesystem::status: Permission denied'
    - 'does not match the owner of the data'
    - 'Cannot open file {directory}, errno: 13'
    - 'Could not open file ''{directory}'' for error logging: Permission denied'
    - 'Can''t read dir of ''{directory}'' (OS errno 13'
  en:
    title: wrong owner or rights of {directory|files on the volume}
    why: The user of the container must own the data, and some databases refuse files that others may read.
    fix: 'Run the container as the user of the image, with a matching fsGroup and fsGroupChangePolicy: OnRootMismatch, and keep the data in a subdirectory of the volume (for PostgreSQL set PGDATA).'
  zh:
    title: 所有者或权限不符：{directory|卷中的文件}
    why: 数据必须属于容器的用户，有些数据库还不接受其他用户可读的文件。
    fix: '以镜像预设的用户运行容器，设置匹配的 fsGroup 和 fsGroupChangePolicy: OnRootMismatch，并把数据放在卷的子目录中（PostgreSQL 设置 PGDATA）。'
  next:
    - kubectl describe {object}
  samples:
    - 'FATAL:  data directory "/var/lib/postgresql/data" has wrong ownership'
    - 'Cookie file /var/lib/rabbitmq/.erlang.cookie must be accessible by owner only'

- id: rabbitmq-cookie-directory
  severity: critical
  role: cause
  speakers: any
  patterns: 'Cookie file {file} is of type directory'
  en:
    title: 'a directory stands where RabbitMQ expects its cookie file'
    why: A Secret or ConfigMap is mounted at {file} as a directory.
    fix: Mount the key with `subPath`, or remove the mount and set RABBITMQ_ERLANG_COOKIE.
  zh:
    title: RabbitMQ 的 cookie 文件位置上是一个目录
    why: Secret 或 ConfigMap 以目录形式挂载到了 {file}。
    fix: 用 `subPath` 挂载该键，或删除该挂载并设置 RABBITMQ_ERLANG_COOKIE。
  samples:
    - 'Cookie file /var/lib/rabbitmq/.erlang.cookie is of type directory'
- id: db-data-not-empty
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'directory "{directory}" exists but is not empty'
    - 'specified but the data directory has files in it'
    - 'Found directory {directory}, ''lost+found'' is not in the form of topic-partition'
    - 'is not in the form of topic-partition'
    - 'It contains a lost+found directory'
  en:
    title: the volume is not empty, so the database does not set itself up on it
    why: Usually there is only lost+found, which a fresh ext4 volume has at its top. Otherwise an earlier setup stopped halfway, or other data is there.
    fix: 'Use a subdirectory: subPath in the volumeMount, PGDATA in PostgreSQL, log.dirs in Kafka. Look at the files before you remove any.'
  zh:
    title: 卷不为空，数据库无法在其中初始化
    why: 通常只是 ext4 新卷顶层自带的 lost+found；否则是之前的初始化中途停止，或存有其他数据。
    fix: 使用子目录：volumeMount 的 subPath、PostgreSQL 的 PGDATA、Kafka 的 log.dirs。删除任何文件之前先查看内容。
  next:
    - kubectl describe {object}
  samples:
    - 'initdb: error: directory "/var/lib/postgresql/data" exists but is not empty'
    - '[ERROR] [MY-010457] [Server] --initialize specified but the data directory has files in it. Aborting.'

- id: db-first-password-missing
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'Database is uninitialized and superuser password is not specified'
    - 'Database is uninitialized and password option is not specified'
    - 'MYSQL_USER="root", MYSQL_USER and MYSQL_PASSWORD are for configuring a regular user'
    - 'The {variable} environment variable is empty or not set. Set the environment variable ALLOW_EMPTY_PASSWORD'
    - 'environment variable is empty or not set. Set the environment variable ALLOW_EMPTY_PASSWORD'
    - 'Please define an environment variable ''OPENSEARCH_INITIAL_ADMIN_PASSWORD'''
    - 'No custom admin password found'
  en:
    title: 'the database does not set itself up: it has no password for its administrator'
    why: The image needs one for an empty volume, from POSTGRES_PASSWORD, MYSQL_ROOT_PASSWORD or the like.
    fix: Put it into a Secret and pass it under the variable that the message names. MYSQL_USER must not be root.
  zh:
    title: 数据库无法初始化：缺少管理员密码
    why: 卷为空时，镜像需要从 POSTGRES_PASSWORD、MYSQL_ROOT_PASSWORD 等变量取得密码。
    fix: 把密码放入 Secret，并以消息指出的变量传入。MYSQL_USER 不能是 root。
  next:
    - kubectl describe {object}
  samples:
    - 'Error: Database is uninitialized and superuser password is not specified.'
    - '[ERROR] [Entrypoint]: Database is uninitialized and password option is not specified'

- id: pg-checkpoint-missing
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'could not locate required checkpoint record'
    - 'could not find redo location referenced by checkpoint record'
    - 'WAL ends before end of online backup'
    - 'WAL ends before consistent recovery point'
    - 'recovery ended before configured recovery target was reached'
  en:
    title: PostgreSQL cannot start from the backup, because WAL that belongs to it is missing
    why: restore_command or the archive did not deliver it. After a crash, a left-over file backup_label has the same effect.
    fix: Check that the archive can be read and holds the WAL since the start of the backup. Remove backup_label only if nothing is being restored.
  zh:
    title: PostgreSQL 无法从备份启动：缺少该备份所需的 WAL
    why: restore_command 或归档没有提供这些文件。崩溃后残留的 backup_label 文件也会造成同样的结果。
    fix: 确认归档可以读取，且包含备份开始以来的 WAL。只有在没有进行恢复时，才能删除 backup_label。
  samples:
    - 'FATAL:  could not locate required checkpoint record'

- id: db-data-damaged
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'Ignoring the redo log due to missing'
    - '[InnoDB] Assertion failure'
    - 'could not locate a valid checkpoint record'
    - 'invalid page in block {block} of relation {file}'
    - 'could not read block {block} in file "{file}"'
    - 'Database page corruption on disk or a failed file read'
    - 'The log sequence number … in the system tablespace does not match'
    - 'Table ''{file}'' is marked as crashed and should be repaired'
    - 'WiredTiger library panic'
    - 'Wrong signature trying to load DB from file'
    - 'CorruptIndexException: {file}'
    - 'translog corruption'
    - 'database disk image is malformed'
    - 'potential hardware corruption, read checksum error'
    - '__wt_bm_corrupt'
    - 'WiredTiger.turtle: … encountered an illegal file format'
    - 'Failed to preprocess stored log'
    - 'Cannot create redo log files because data files are corrupt'
    - 'Cannot open datafile for read-only: ''{file}'''
    - 'could not access status of transaction'
    - 'corrupted cluster config file'
    - 'Suspiciously many ({number}'
    - 'Could not read commit log descriptor in file {file}'
    - 'Unable to load database on disk'
    - 'Last transaction was partial'
    - 'init_last_index_of_term for recovery failed'
  en:
    title: the database's files are damaged
    why: A crash of the node or its disk, a full volume, or two servers on one volume.
    fix: First copy the volume as it is (a snapshot). Then restore from a backup or copy a healthy replica; repair tools such as pg_resetwal lose data and come last.
  zh:
    title: 数据库文件已损坏
    why: 原因可能是节点或磁盘故障、卷写满，或两个服务器共用一个卷。
    fix: 先原样复制该卷（快照）。然后从备份恢复，或从健康副本重建；pg_resetwal 等修复工具会丢失数据，只能最后使用。
  next:
    - run: kubectl get pvc,volumesnapshots{all}
      en: volumes and their snapshots
      zh: 卷及其快照
  samples:
    - 'PANIC:  could not locate a valid checkpoint record'

- id: redis-log-damaged
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'Bad file format reading the append only file {file}: make a backup'
    - 'Bad file format reading the append only file'
    - 'Unexpected end of file reading the append only file {file}'
    - 'Unexpected end of file reading the append only file'
    - 'Short read or OOM loading DB. Unrecoverable error'
    - 'Fatal error loading the DB'
  en:
    title: 'Redis does not start: its log of writes is damaged'
    why: It was cut off when the node or the pod was killed, or when the disk was full. Only the last writes are affected.
    fix: Copy the files of /data first. Then run `redis-check-aof --fix` on the named file in a pod that mounts the volume; it cuts off what is behind the damage.
  zh:
    title: Redis 无法启动：写入日志（AOF）已损坏
    why: 节点或 Pod 被强制终止，或磁盘写满时，日志被截断；通常只影响最后的写入。
    fix: 先备份 /data 中的文件。然后在挂载该卷的 Pod 中对所指文件执行 `redis-check-aof --fix`，它会截掉损坏处之后的内容。
  samples:
    - 'Bad file format reading the append only file appendonly.aof.27.incr.aof: make a backup of your AOF file, then use ./redis-check-aof --fix <filename.manifest>'

- id: db-volume-full
  severity: critical
  role: cause
  speakers: any
  matches_info: true
  patterns:
    - 'Detected low-disk space condition, avoid starting the instance'
    - 'could not extend file "{file}": No space left on device'
    - 'could not write to file "{file}": No space left on device'
    - 'could not write lock file "{file}": No space left on device'
    - 'The table ''{file}'' is full'
    - 'Free disk space is insufficient'
    - 'disk resource limit alarm set on node {file}'
    - 'index [{file}] blocked by: [TOO_MANY_REQUESTS/12/disk usage exceeded flood-stage watermark'
    - 'disk usage exceeded flood-stage watermark'
    - 'flood stage disk watermark … exceeded on'
    - 'insufficient storage resources available'
    - 'Storage backend has reached its minimum free drive threshold'
    - 'not enough space. (NOT_ENOUGH_SPACE)'
    - 'FORBIDDEN/12/index read-only'
    - 'Insufficient disk space detected in one or more pods'
    - 'Got error 28 from storage engine'
  unless: 'limit alarm cleared'
  en:
    title: the database has run out of space and refuses writes
    why: 'Usually its volume is full of old data, or of write logs retained for a dead replica or a failing archive. In MySQL, "The table is full" for a name with #sql means that a temporary table reached its size limit or filled tmpdir.'
    fix: If the volume is full, enlarge the PVC (online if the StorageClass has allowVolumeExpansion), then delete old data through the database, never its files. For a temporary table, reduce the query, or raise temptable_max_ram and temptable_max_mmap.
  zh:
    title: 数据库空间不足，拒绝写入
    why: '通常是卷已满：旧数据过多，或因副本失联、归档失败而保留了写入日志。在 MySQL 中，如果“The table is full”的表名含有 #sql，则是临时表达到了大小上限或写满了 tmpdir。'
    fix: 如果卷已满，请扩大 PVC（StorageClass 启用 allowVolumeExpansion 时可在线扩容），然后通过数据库删除旧数据，切勿直接删文件。如果是临时表，请缩小查询，或提高 temptable_max_ram 和 temptable_max_mmap。
  next:
    - kubectl get pvc{all}
  samples:
    - 'ERROR:  could not extend file "base/16384/16397": No space left on device'
    - 'index [orders] blocked by: [TOO_MANY_REQUESTS/12/disk usage exceeded flood-stage watermark, index has read-only-allow-delete block]'

- id: es-disk-watermark
  severity: warning
  role: cause
  speakers: any
  matches_info: true
  patterns:
    - 'high disk watermark [{limit}] exceeded on'
    - 'low disk watermark [{limit}] exceeded on'
  en:
    title: the disk of an Elasticsearch node is filling up
    why: Above {limit} it places no new shards there or moves them away. At the next stage (95%) indices become read-only.
    fix: Delete old indices (ILM), enlarge the PVC or add a node.
  zh:
    title: Elasticsearch 节点的磁盘即将写满
    why: 超过 {limit} 后，不再向该节点分配分片或将其迁走。到下一阶段（95%）时，索引变为只读。
    fix: 删除旧索引（ILM），扩大 PVC 或增加节点。
  next:
    - kubectl get pvc{all}
  samples:
    - 'high disk watermark [90%] exceeded on [x7Fq][es-0][/usr/share/elasticsearch/data] free: 1.9gb[9.8%], shards will be relocated away from this node'

# Kernel limits and memory.

- id: es-memory-maps
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'max virtual memory areas vm.max_map_count [{current}] is too low, increase to at least [{needed}]'
    - 'vm.max_map_count [{current}] is too low'
  en:
    title: the node allows too few memory maps for Elasticsearch
    why: vm.max_map_count is {current}, and it does not start below 262144.
    fix: 'Set it on every node that may run it: `sysctl -w vm.max_map_count=262144`, and in /etc/sysctl.d to keep it, or by a privileged init container. With little data, node.store.allow_mmap: false avoids it.'
  zh:
    title: 节点允许的内存映射数量对 Elasticsearch 来说过低
    why: vm.max_map_count 为 {current}，低于 262144 时它不会启动。
    fix: '在可能运行它的每个节点上设置 `sysctl -w vm.max_map_count=262144`，并写入 /etc/sysctl.d 以持久化，或使用特权 Init 容器。数据较少时可用 node.store.allow_mmap: false 绕过。'
  next:
    - node: sysctl vm.max_map_count
      en: the present limit
      zh: 当前上限
  samples:
    - 'max virtual memory areas vm.max_map_count [65530] is too low, increase to at least [262144]'

- id: es-bootstrap-checks
  severity: critical
  role: wrapper
  speakers: any
  patterns:
    - 'bootstrap check failure [{number}] of [{count}]: {reason...}'
    - 'the default discovery settings are unsuitable for production use; {reason...}'
  en:
    title: 'Elasticsearch refuses to start: {reason}'
    why: The lines below name each check.
    fix: 'Correct what the checks name. For a single node set discovery.type: single-node.'
  zh:
    title: Elasticsearch 拒绝启动：{reason}
    why: 下方几行列出每项检查。
    fix: '按检查结果逐项修正。单节点请设置 discovery.type: single-node。'
  samples:
    - 'bootstrap check failure [1] of [1]: the default discovery settings are unsuitable for production use; at least one of [discovery.seed_hosts, discovery.seed_providers, cluster.initial_master_nodes] must be configured'

- id: es-checks-summary
  severity: warning
  role: outcome
  speakers: any
  patterns: 'bootstrap checks failed'
  en:
    title: Elasticsearch refuses to start, because a check of its host or settings failed
    why: The lines below name each check.
    fix: 'Correct what the checks name. For a single node set discovery.type: single-node.'
  zh:
    title: Elasticsearch 拒绝启动：主机或设置检查未通过
    why: 下方几行列出每项检查。
    fix: '按检查结果逐项修正。单节点请设置 discovery.type: single-node。'
  samples:
    - 'ERROR: [1] bootstrap checks failed'

- id: es-shard-limit
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'shards, but this cluster currently has [{now}]/[{most}]'
  en:
    title: 'Elasticsearch takes no new index: {now} of {most} shards are in use'
    why: Each node may have 1000 shards, and many small indices use them up.
    fix: Delete old indices, and use fewer shards or an index lifecycle policy. Raising cluster.max_shards_per_node only buys time.
  zh:
    title: Elasticsearch 不再接受新索引：分片已使用 {now}，上限为 {most}
    why: 每个节点最多 1000 个分片，大量小索引会将其用尽。
    fix: 删除旧索引，减少分片数或使用索引生命周期策略。调高 cluster.max_shards_per_node 只能暂时缓解。
  samples:
    - 'this action would add [2] total shards, but this cluster currently has [1000]/[1000] maximum shards open;'

- id: es-document-refused
  severity: warning
  role: cause
  speakers: any
  patterns:
    - 'failed to parse field [{field}] of type [{type}]'
    - 'Limit of total fields [{limit}] has been exceeded'
  en:
    title: Elasticsearch refuses documents that do not fit the index
    why: The field {field|in question} had another type at first, or the index has too many different fields.
    fix: Always send a field with the same type, and fewer different ones. The correction takes effect in the next new index.
  zh:
    title: Elasticsearch 拒绝与索引不符的文档
    why: 字段 {field|（见消息）} 最初是另一种类型，或者索引的不同字段过多。
    fix: 同一字段始终使用相同类型，并减少不同字段。修正在下一个新索引中生效。
  samples:
    - 'failed to parse field [status] of type [long] in document with id ''7'''

- id: es-noise
  severity: harmless
  role: noise
  speakers: any
  patterns:
    - 'exception during geoip databases update'
    - 'this node is locked into cluster UUID … and will not attempt further cluster bootstrapping'
  samples: 'exception during geoip databases update'

- id: es-data-unavailable
  severity: critical
  role: state
  speakers: any
  matches_info: true
  patterns:
    - 'all shards failed'
    - 'status changed from [YELLOW] to [RED]'
    - 'status changed from [GREEN] to [RED]'
  en:
    title: a part of the data in Elasticsearch is not available
    why: 'At least one shard is on no running node: a node is missing, its disk is full, or the shard is damaged.'
    fix: Bring the missing nodes back. `GET _cluster/allocation/explain` tells the reason.
  zh:
    title: Elasticsearch 中的部分数据不可用
    why: 至少有一个分片不在任何运行中的节点上：节点缺失、磁盘已满，或分片损坏。
    fix: 恢复缺失的节点。`GET _cluster/allocation/explain` 会说明原因。
  next:
    - kubectl get pods{all} -o wide
  samples:
    - 'Cluster health status changed from [YELLOW] to [RED] (reason: [shards failed])'

- id: opensearch-security-not-set-up
  severity: warning
  role: state
  speakers: any
  patterns:
    - 'OpenSearch Security not initialized'
    - 'Open Distro Security not initialized'
    - 'Not yet initialized (you may need to run securityadmin)'
    - 'Failure no such index [.opendistro_security] retrieving configuration'
  en:
    title: OpenSearch refuses all requests until its security settings are loaded
    why: They stand in an index that is made on the first start. Normal for a minute after each start; it lasts if the cluster has no leader.
    fix: If it lasts, check that the cluster has a leader. securityadmin.sh makes the index anew, but overwrites users and roles that were changed since.
  zh:
    title: OpenSearch 在加载安全配置之前拒绝所有请求
    why: 这些配置保存在首次启动时创建的索引中。每次启动后出现一分钟左右属于正常；集群没有主节点时会一直持续。
    fix: 如果一直如此，确认集群已有主节点。securityadmin.sh 可以重建该索引，但会覆盖此后修改过的用户和角色。
  next:
    - kubectl get pods{all}
  samples:
    - 'OpenSearch Security not initialized.'

- id: kibana-not-ready
  severity: warning
  role: state
  speakers: any
  patterns:
    - 'Kibana server is not ready yet'
    - 'Action failed with … Retrying attempt {number} in {time} seconds'
    - 'License information could not be obtained from Elasticsearch'
  en:
    title: Kibana waits for Elasticsearch
    why: It is still migrating its data, or Elasticsearch does not answer, refuses the login, or is red.
    fix: 'Wait some minutes, then read the log of Kibana: it names the reason.'
  zh:
    title: Kibana 正在等待 Elasticsearch
    why: 它仍在迁移数据，或者 Elasticsearch 没有应答、拒绝登录或处于 red 状态。
    fix: 等待几分钟，然后查看 Kibana 的日志，其中有原因。
  next:
    - kubectl get pods{all}
  samples:
    - 'Kibana server is not ready yet'

- id: db-shared-memory-full
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'could not resize shared memory segment "{segment}" to {size} bytes: No space left on device'
    - 'workers are out of shared memory'
  en:
    title: the program has too little shared memory (/dev/shm)
    why: Containers get 64 MB there, which parallel queries of PostgreSQL and data loaders of PyTorch exceed. The volume is not full.
    fix: 'Mount an emptyDir with medium: Memory at /dev/shm, and add its size to the memory limit.'
  zh:
    title: 程序的共享内存（/dev/shm）不足
    why: 容器默认只有 64 MB，PostgreSQL 的并行查询和 PyTorch 的数据加载进程会超出。卷并没有写满。
    fix: '在 /dev/shm 挂载 medium: Memory 的 emptyDir，并把其大小计入内存上限。'
  samples:
    - 'ERROR:  could not resize shared memory segment "/PostgreSQL.1804289383" to 8388608 bytes: No space left on device'
    - 'RuntimeError: DataLoader worker (pid 210) is killed by signal: Bus error. It is possible that dataloader''s workers are out of shared memory.'

- id: db-memory-full
  severity: warning
  role: cause
  speakers: any
  patterns:
    - 'OOM command not allowed when used memory > ''maxmemory'''
    - 'Memory limit (total) exceeded'
    - '(total) memory limit exceeded'
    - 'Memory limit (for query) exceeded'
    - '[parent] Data too large, data for [{request}]'
    - 'circuit_breaking_exception'
    - 'memory resource limit alarm set on node {node}'
    - 'max_coordinating_and_primary_bytes='
  unless: 'alarm cleared'
  en:
    title: the database has reached its own memory limit and refuses requests
    why: Clients get errors or have to wait.
    fix: 'Find what grew: keys without expiry, large queries, queues without consumers. Then raise its limit together with the container''s.'
  zh:
    title: 数据库达到自身的内存上限，拒绝请求
    why: 客户端会收到错误或被迫等待。
    fix: 找出增长的部分：没有过期时间的键、大查询、没有消费者的队列。然后同时调高数据库和容器的上限。
  next:
    - run: kubectl top pods{all}
      en: what uses memory and CPU
      zh: 内存和 CPU 的占用情况
  samples:
    - 'OOM command not allowed when used memory > ''maxmemory''.'

- id: redis-kernel-hints
  severity: harmless
  role: noise
  speakers: any
  patterns:
    - 'Memory overcommit must be enabled'
    - 'overcommit_memory is set to 0'
    - 'you have Transparent Huge Pages (THP) support enabled'
    - 'The TCP backlog setting of {number} cannot be enforced'
    - 'no config file specified, using the default config'
    - 'You requested maxclients of {number} requiring at least'
  en:
    title: 'harmless for small caches: Redis advises a kernel setting of the node'
    why: Only with much data can a background save fail for lack of memory.
    fix: Nothing to do for a cache. For large data sets set vm.overcommit_memory=1 on the nodes.
  zh:
    title: 小型缓存可忽略：Redis 建议调整节点的内核设置
    why: 只有数据量大时，后台保存才可能因内存不足而失败。
    fix: 用作缓存时无需处理。数据量大时，在节点上设置 vm.overcommit_memory=1。
  samples:
    - 'WARNING Memory overcommit must be enabled! Without it, a background save or replication may fail under low memory condition.'

- id: db-cpu-too-old
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'requires a CPU with AVX support'
    - 'requires ARMv8.2-A or higher'
    - 'Illegal instruction'
    - 'Fatal glibc error: CPU does not support {level}'
    - 'CPU ISA level is lower than required'
    - 'signal SIGILL'
    - 'exit code 132'
    - 'exited with code 132'
    - 'Instruction check fail. The CPU does not support {feature} instruction set'
  unless: ['segfault at', kernel]
  en:
    title: the node's CPU lacks instructions that the program was built for
    why: MongoDB from 5.0 needs AVX, images based on RHEL 9 x86-64-v2. Virtual machines often show an old CPU model although the host has more.
    fix: Set the VM's CPU type to "host", run the pod on another node, or use an older release or image (MongoDB 4.4).
  zh:
    title: 节点的 CPU 缺少程序所需的指令集
    why: MongoDB 自 5.0 起需要 AVX，基于 RHEL 9 的镜像需要 x86-64-v2。虚拟机常常呈现较旧的 CPU 型号，尽管宿主机支持。
    fix: 把虚拟机的 CPU 类型设为 host，让 Pod 在其他节点上运行，或使用更早的版本或镜像（MongoDB 4.4）。
  samples:
    - 'Illegal instruction (core dumped)'
    - 'Fatal glibc error: CPU does not support x86-64-v2'
    - 'WARNING: MongoDB 5.0+ requires a CPU with AVX support, and your current system does not appear to have that!'

- id: sonarqube-search-ended
  severity: critical
  role: outcome
  speakers: any
  superseded_by: es-memory-maps
  patterns: 'Process exited with exit value [{process}]: {code}'
  en:
    title: 'SonarQube ends, because its process {process} did (exit value {code})'
    why: The process es is its Elasticsearch. Usual reasons are vm.max_map_count on the node, too little memory, and a volume that it may not write to.
    fix: 'Read the lines before this one, or logs/{process}.log in the container. On each node, `sysctl -w vm.max_map_count=524288` is enough for SonarQube.'
  zh:
    title: 'SonarQube 退出：它的进程 {process} 已退出（退出值 {code}）'
    why: 进程 es 是它内置的 Elasticsearch。常见原因是节点的 vm.max_map_count、内存不足，或无权写入卷。
    fix: '查看这一行之前的日志，或容器中的 logs/{process}.log。在每个节点上执行 `sysctl -w vm.max_map_count=524288` 即可满足 SonarQube。'
  next:
    - kubectl describe {object}
  samples:
    - '2026.11.23 20:11:02 WARN  app[][o.s.a.p.AbstractManagedProcess] Process exited with exit value [es]: 78'

# Replicas, leaders, quorum.

- id: db-write-to-replica
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'You can''t write against a read only replica'
    - 'MongoServerError: not primary'
    - 'cannot execute {command...} in a read-only transaction'
    - 'The MySQL server is running with the --read-only option'
    - 'The MySQL server is running with the --super-read-only option'
    - 'READONLY You can''t write against a read only replica'
    - 'READONLY You can''t write against a read only slave'
    - 'not primary and secondaryOk=false'
    - 'not master and slaveOk=false'
    - 'NotWritablePrimary'
    - 'NotYetInitialized … no replset config has been received'
  en:
    title: the program writes to a replica that only reads
    why: After a failover another pod is the primary, or the program uses the Service for reading.
    fix: Connect to the Service of the primary (often …-rw or …-primary), or through Sentinel or a replica-set address. For "no replset config", initiate the replica set first.
  zh:
    title: 程序向只读副本写入
    why: 故障转移后主库换成了另一个 Pod，或程序使用了只读 Service。
    fix: 连接主库的 Service（常以 -rw 或 -primary 结尾），或通过 Sentinel、副本集地址连接。如果提示 no replset config，先初始化副本集。
  next:
    - run: kubectl get svc,endpoints{all}
      en: which Service leads to the primary
      zh: 哪个 Service 指向主库
  samples:
    - 'ERROR:  cannot execute INSERT in a read-only transaction'
    - 'READONLY You can''t write against a read only replica.'

- id: db-no-leader
  severity: critical
  role: state
  speakers: any
  patterns:
    - 'master not discovered yet'
    - 'master not discovered or elected yet'
    - 'MasterNotDiscoveredException'
    - 'No cluster leader'
    - 'CLUSTERDOWN The cluster is down'
    - 'CLUSTERDOWN Hash slot not served'
    - 'ReplicaSetNoPrimary'
    - 'No suitable servers found'
    - 'JetStream system temporarily unavailable'
    - 'This ZooKeeper instance is not currently serving requests'
    - 'local node not active but active cluster node not found'
    - 'has NO quorum, stalled'
    - 'Exception when following the leader'
    - 'master_not_discovered_exception'
    - 'not enough master nodes discovered during pinging'
    - 'no primary is available'
    - 'cluster_state:fail'
    - 'Timeout on wait for view after joining group'
    - 'manager not discovered'
    - 'ManagerNotDiscoveredException'
    - 'manager_not_discovered_exception'
    - 'not discovered or elected yet'
    - 'no leader elected'
    - 'no elected leader'
    - 'no known leader'
    - 'no active leader'
    - 'cluster has no leader'
    - 'no raft leader'
    - 'lost quorum'
    - 'quorum lost'
    - 'quorum is lost'
    - 'quorum not reached'
  unless: 'etcd'
  en:
    title: 'the database cluster has no leader: too few members can talk to each other'
    why: It takes no writes until more than half of them reach each other.
    fix: Start the missing members; if all were down, start them together. Then check that their names resolve and that NetworkPolicies allow their ports.
  zh:
    title: 数据库集群没有领导者：能够互相通信的成员过少
    why: 过半成员相互可达之前，不接受写入。
    fix: 恢复缺失的成员；全部停止过时，应同时启动。再确认它们的名称可以解析，且 NetworkPolicy 放行其端口。
  next:
    - run: kubectl get pods{all} -o wide
      en: which members are missing
      zh: 缺少哪些成员
  samples:
    - 'master not discovered or elected yet, an election requires at least 2 nodes with ids from [a1, b2, c3]'
    - 'CLUSTERDOWN The cluster is down'

- id: db-members-too-few
  severity: warning
  role: cause
  speakers: any
  patterns:
    - 'Insufficient number of drives online'
    - 'NOT_ENOUGH_REPLICAS'
    - 'NotEnoughReplicasException'
    - 'NOREPLICAS Not enough good replicas to write'
    - 'Cannot achieve consistency level {level}'
    - 'Not enough replicas available for query at consistency {level}'
    - 'Replication factor: {wanted} larger than available brokers: {there}'
    - 'Unable to replicate the partition {wanted} time(s): The target replication factor of {wanted} cannot be reached because only {there} broker(s) are registered'
    - 'INVALID_REPLICATION_FACTOR'
    - 'Write quorum could not be established'
    - 'Read quorum could not be established'
    - 'Storage resources are insufficient for the read operation'
    - 'Storage resources are insufficient for the write operation'
    - 'Waiting for a minimum of {wanted} drives to come online'
    - 'Waiting for at least 1 remote servers with valid configuration to be online'
    - 'The coordinator is not available'
    - 'A node required to move the data consistently is down'
    - 'is executing longer than distributed_ddl_task_timeout'
  en:
    title: too few members of the database are up for this request
    why: On a test cluster of one member the required number is simply too high.
    fix: Bring back the members that are missing. With a single broker, set the replication factors to 1, Kafka's own topics included (offsets.topic.replication.factor).
  zh:
    title: 数据库当前可用的成员过少，无法处理该请求
    why: 单成员的测试集群中，只是要求的数量过高。
    fix: 恢复缺失的成员。只有一个 broker 时，把副本数设为 1，包括 Kafka 的内部主题（offsets.topic.replication.factor）。
  next:
    - run: kubectl get pods{all} -o wide
      en: which members are missing
      zh: 缺少哪些成员
  samples:
    - 'org.apache.kafka.common.errors.NotEnoughReplicasException: Messages are rejected since there are fewer in-sync replicas than required.'
    - 'InvalidReplicationFactorException: Replication factor: 3 larger than available brokers: 1.'

- id: db-member-of-other-cluster
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'The Cluster ID {here} doesn''t match stored clusterId'
    - 'Configured brokerId {here} doesn''t match stored brokerId'
    - 'Configured broker.id {here} doesn''t match stored broker.id'
    - 'Stored node id {here} doesn''t match previous node id'
    - 'Invalid cluster.id in: {here}'
    - 'system ID mismatch, node {here} belongs to a different cluster'
    - 'database system identifier differs between the primary and standby'
    - 'with a different cluster uuid'
    - 'thinks it''s clustered with node {here}'
    - 'inconsistent_cluster'
    - 'A node with address {here} already exists, cancelling join'
    - 'differs from previous data center'
    - 'Configured node.id `{here}` doesn''t match stored node.id'
    - 'Saved cluster name … != configured cluster name'
    - 'is not empty. Either the node already knows other nodes'
  en:
    title: the volume belongs to another cluster or member than the one it should join
    why: 'One side was set up anew while the other kept its data: for instance ZooKeeper without a volume, or a claim bound to another member.'
    fix: Find out which side has the data that counts and keep it. Only a member whose data exists elsewhere may be emptied, so that it copies everything again.
  zh:
    title: 该卷属于另一个集群或成员，与要加入的不符
    why: 一方重新初始化，另一方保留了旧数据：例如 ZooKeeper 没有使用卷，或 PVC 绑定到了其他成员。
    fix: 确认哪一方保存着有效数据并保留它。只有数据在别处有副本的成员才可清空，让它重新同步。
  next:
    - kubectl get pvc{all}
  samples:
    - 'kafka.common.InconsistentClusterIdException: The Cluster ID MGgNXvf7SjC4WRhDclLxUQ doesn''t match stored clusterId Some(RmjKbi6NQNyiFcWY4rsUbA) in meta.properties.'
    - 'CRITICAL: system ID mismatch, node db-1 belongs to a different cluster: 7527332087491039359 != 7527757238893566933'

- id: galera-not-last
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'It may not be safe to bootstrap the cluster from this node'
    - 'failed to open gcomm backend connection'
    - 'failed to reach primary view'
    - 'WSREP has not yet prepared node for application use'
    - 'It is not safe to bootstrap'
    - 'FULL_PXC_CLUSTER_CRASH'
    - 'You have the situation of a full PXC cluster crash'
  en:
    title: 'the Galera cluster does not form: no member dares to be the first'
    why: After a full stop only the member that stopped last has all data, and only it may start a new cluster.
    fix: 'Look in grastate.dat of all members for the highest seqno. Start that one as the first (safe_to_bootstrap: 1), then the others. With Percona''s operator, the log names the command.'
  zh:
    title: Galera 集群无法组建：没有成员能够率先启动
    why: 全部停止后，只有最后停止的成员拥有完整数据，也只有它可以启动新集群。
    fix: '在所有成员的 grastate.dat 中找出最大的 seqno。先启动该成员（safe_to_bootstrap: 1），再启动其他成员。使用 Percona Operator 时，日志中会给出命令。'
  next:
    - run: kubectl get pods{all} -o wide
      en: which members run
      zh: 哪些成员在运行
  samples:
    - '[ERROR] WSREP: It may not be safe to bootstrap the cluster from this node. It was not the last one to leave the cluster and may not contain all the updates.'

- id: galera-copy-failed
  severity: critical
  role: outcome
  speakers: any
  patterns:
    - 'SST script aborted with error {code}'
    - 'Failed to read uuid:seqno from joiner script'
    - 'Application state transfer failed'
    - 'Will never receive state. Need to abort'
    - 'Process completed with error: wsrep_sst_{method}'
    - 'it is impossible to select State Transfer donor'
  en:
    title: the new Galera member cannot copy the data of another one (SST)
    why: 'Mostly the donor refuses the login, the TLS certificates of the two differ, or a volume is full.'
    fix: The reason is in the lines before and in the log of the donor. Remove it and restart this member.
  zh:
    title: 新的 Galera 成员无法从其他成员复制数据（SST）
    why: 多半是 donor 拒绝登录、双方的 TLS 证书不一致，或卷已写满。
    fix: 原因见前面几行和 donor 的日志。排除后重启该成员。
  next:
    - kubectl get pods{all}
  samples:
    - '[ERROR] [MY-000000] [WSREP] SST script aborted with error 1 (Operation not permitted)'

- id: db-replica-too-far-behind
  severity: warning
  role: cause
  speakers: any
  patterns:
    - 'requested WAL segment {segment} has already been removed'
    - 'Cannot replicate because the master purged required binary logs'
    - 'Got fatal error 1236 from'
    - 'too stale to catch up'
    - 'We are too stale to use {source} as a sync source'
    - 'is not a child of this server''s history'
    - 'is not in this server''s history'
    - 'forked off current database system timeline'
    - 'The member contains transactions not present in the group'
    - 'Node consistency compromised, leaving cluster'
    - 'could not find common ancestor of the source and target cluster''s timelines'
  en:
    title: 'a replica cannot catch up: it is too far behind, or its data has diverged'
    why: 'The primary has already deleted the write log that the replica needs next: it was down for too long or copies too slowly. Or it wrote data of its own before another member became primary.'
    fix: If only this replica has some writes, save them first. Then let it copy everything anew (most operators do when its pod and claim are deleted), and keep more log on the primary, or use replication slots.
  zh:
    title: 某个副本无法追上：落后过多，或数据已分叉
    why: 主库已删除该副本接下来需要的写入日志：副本停止过久，或复制过慢。也可能是它在切换主库之前写入了自己的数据。
    fix: 如果有仅存于该副本的写入，先将其保存。然后让它重新完整同步（多数 Operator 会在删除其 Pod 和 PVC 后自动进行），并在主库保留更多日志，或使用复制槽。
  next:
    - kubectl get pods{all}
  samples:
    - 'FATAL:  could not receive data from WAL stream: ERROR:  requested WAL segment 000000010000000200000069 has already been removed'

- id: pg-slot-missing
  severity: info
  role: cause
  speakers: any
  patterns: 'replication slot "{slot}" does not exist'
  en:
    title: the PostgreSQL primary has no replication slot {slot}
    why: After a change of the primary, Patroni and operators make the slots of replicas anew. A slot for logical replication (Debezium, subscriptions) may be lost.
    fix: Wait a minute. If it stays so, create the slot; behind a new logical slot, copy the data again.
  zh:
    title: PostgreSQL 主节点上没有复制槽 {slot}
    why: 主节点切换后，Patroni 和 Operator 会重新创建各副本的复制槽。用于逻辑复制（Debezium、订阅）的复制槽可能会丢失。
    fix: 等待一分钟。如果一直如此，请创建该复制槽；新建逻辑复制槽后，需要重新同步数据。
  next:
    - kubectl get pods{all}
  samples:
    - 'FATAL:  could not start WAL streaming: ERROR:  replication slot "pg_1" does not exist'

- id: pg-standby-settings
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'recovery aborted because of insufficient parameter settings'
    - 'hot standby is not possible because {setting} = '
  en:
    title: the PostgreSQL replica does not start, because {setting|one of its limits} is lower than on the primary
    why: That holds for max_connections, max_worker_processes, max_wal_senders and the like.
    fix: Raise the value on the replicas first, then on the primary; lower it in the opposite order.
  zh:
    title: PostgreSQL 副本无法启动，因为 {setting|某个上限} 低于主节点
    why: 适用于 max_connections、max_worker_processes、max_wal_senders 等参数。
    fix: 调高时先改副本再改主节点，调低时顺序相反。
  next:
    - kubectl logs {pod} --previous
  samples:
    - 'FATAL:  recovery aborted because of insufficient parameter settings'

- id: patroni-copy-failed
  severity: critical
  role: outcome
  speakers: any
  patterns:
    - 'failed to bootstrap from {part} ''{member}'''
    - 'Error when fetching backup: pg_basebackup exited with code'
    - 'Error creating replica using method {method}'
  en:
    title: the PostgreSQL replica cannot copy the data of {member|the leader}
    why: Mostly the leader refuses the login (pg_hba.conf), is not reachable, or the volume is too small.
    fix: The lines before tell which.
  zh:
    title: PostgreSQL 副本无法复制 {member|领导者} 的数据
    why: 多半是领导者拒绝登录（pg_hba.conf）、无法访问，或卷太小。
    fix: 前面几行说明了具体原因。
  next:
    - kubectl get pods{all}
  samples:
    - 'ERROR: failed to bootstrap from leader ''pg-0'''

- id: patroni-init-failed
  severity: critical
  role: outcome
  speakers: any
  patterns:
    - 'PatroniFatalException: … Failed to bootstrap cluster'
    - 'removing initialize key after failed attempt to bootstrap the cluster'
  en:
    title: Patroni could not create the database
    why: initdb, the restore of a backup or a script after it failed.
    fix: The reason is in the lines of PostgreSQL before this one.
  zh:
    title: Patroni 未能创建数据库
    why: initdb、备份恢复或其后的脚本失败。
    fix: 原因见此前 PostgreSQL 输出的几行。
  next:
    - kubectl logs {pod} --previous
  samples:
    - 'patroni.exceptions.PatroniFatalException: ''Failed to bootstrap cluster'''

- id: patroni-waits-for-leader
  severity: info
  role: state
  speakers: any
  matches_info: true
  patterns: 'waiting for leader to bootstrap'
  en:
    title: PostgreSQL waits for a leader, and no member has become one yet
    why: Normal while the first member sets itself up. If all members keep waiting, none has data any more, but Patroni still holds the old state of the cluster.
    fix: Look at the log of the other members. If they all wait, restore a backup as a new cluster, or start an empty one after `patronictl remove`.
  zh:
    title: PostgreSQL 在等待主节点，但尚无成员成为主节点
    why: 第一个成员初始化期间属于正常。如果所有成员一直在等待，说明都已没有数据，而 Patroni 仍保存着集群的旧状态。
    fix: 查看其他成员的日志。如果都在等待，请从备份恢复为新集群，或执行 `patronictl remove` 后以空集群启动。
  next:
    - kubectl get pods{all}
  samples:
    - '2026-01-05 10:00:01,123 INFO: waiting for leader to bootstrap'

- id: patroni-no-dcs
  severity: critical
  role: cause
  speakers: any
  matches_info: true
  patterns:
    - 'self because DCS is not accessible'
  en:
    title: 'PostgreSQL takes no more writes: Patroni does not reach the API server or etcd'
    why: Without that store it cannot know whether another member has become leader.
    fix: Check that the pod reaches the API server. The member returns by itself.
  zh:
    title: PostgreSQL 不再接受写入：Patroni 无法访问 API 服务器或 etcd
    why: 没有该存储，它无法判断是否已有其他成员成为领导者。
    fix: 检查该 Pod 能否访问 API 服务器。恢复后该成员会自行恢复。
  samples:
    - 'demoting self because DCS is not accessible and I was a leader'

- id: zalando-no-role
  severity: critical
  role: outcome
  speakers: any
  patterns:
    - 'pod labels error: still failing'
    - 'pod label wait timeout'
  en:
    title: 'the operator gave up: the database pods have no role yet'
    why: PostgreSQL does not start, or Patroni may not label its own pods.
    fix: Read the log of a database pod.
  zh:
    title: Operator 已放弃：数据库 Pod 尚无角色
    why: PostgreSQL 没有启动，或 Patroni 无权为自己的 Pod 添加标签。
    fix: 查看数据库 Pod 的日志。
  next:
    - kubectl get pods{all} -L spilo-role
  samples:
    - 'could not create cluster: pod labels error: still failing after 200 retries'

- id: redis-cannot-save
  severity: critical
  role: wrapper
  speakers: any
  patterns:
    - 'MISCONF Redis is configured to save RDB snapshots'
    - 'MISCONF Valkey is configured to save RDB snapshots'
    - 'Failed opening the temp RDB file {file} (in server root dir {directory}) for saving: {reason...}'
    - 'Failed opening the RDB file {file} (in server root dir {directory}) for saving: {reason...}'
    - 'Can''t save in background: fork: Cannot allocate memory'
    - 'Background saving error'
    - 'Can''t open or create append-only dir {directory}: {reason...}'
    - 'Can''t open the append-only file: {reason...}'
    - 'Can''t open the append-only file {file}: {reason...}'
    - 'MISCONF Errors writing to the AOF file: {reason...}'
  en:
    title: 'Redis cannot save its data: {reason|see its log}'
    why: The volume is full, read-only, no longer mounted or belongs to another user, or there is no memory for the process that saves.
    fix: 'Correct that: enlarge the PVC, delete the pod so that the volume is mounted anew, set fsGroup, or raise the memory limit. A pure cache can do without saving (save "").'
  zh:
    title: Redis 无法保存数据：{reason|见其日志}
    why: 卷已满、只读、挂载丢失或属于其他用户，或者没有足够内存供保存进程使用。
    fix: 解决该原因：扩大 PVC，删除 Pod 以重新挂载卷，设置 fsGroup，或调高内存上限。纯缓存可以关闭保存（save ""）。
  next:
    - kubectl get pvc{all}
  samples:
    - 'MISCONF Redis is configured to save RDB snapshots, but it''s currently unable to persist to disk.'

- id: redis-master-unknown
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'Unable to connect to MASTER: Invalid argument'
    - 'Connecting to MASTER :0'
  en:
    title: the Redis replica was not told where its master is
    why: Its setting `replicaof` is empty, because Sentinel knew no master when the pod started.
    fix: Check that most Sentinels run and agree on a master, then restart this pod.
  zh:
    title: Redis 副本不知道主节点的地址
    why: '`replicaof` 设置为空，因为 Pod 启动时 Sentinel 还不知道主节点。'
    fix: 确认多数 Sentinel 正在运行且认定同一主节点，然后重启该 Pod。
  next:
    - kubectl get pods{all}
  samples:
    - '# Unable to connect to MASTER: Invalid argument'

- id: redis-sentinel-no-master
  severity: warning
  role: state
  speakers: any
  patterns:
    - '+sdown master {name} {address}'
    - '+odown master {name} {address}'
  en:
    title: Redis Sentinel does not reach the master {name} at {address}
    why: Its pod is down or has a new address. If most Sentinels agree, a replica takes over, and the log says "+switch-master".
    fix: Check that the Redis pods run. If all were restarted at once, restart the Sentinels too, so that they forget the old address.
  zh:
    title: Redis Sentinel 无法访问主节点 {name}（{address}）
    why: 其 Pod 已停止或地址已变化。多数 Sentinel 一致同意时，副本会接管，日志中会出现“+switch-master”。
    fix: 确认 Redis Pod 正在运行。如果所有 Pod 同时重启过，请一并重启 Sentinel，使其忘掉旧地址。
  next:
    - kubectl get pods{all} -o wide
  samples:
    - '1:X 09 Jan 2020 07:29:14.972 # +sdown master mymaster 10.0.3.4 6379'

- id: redis-replica-cut-off
  severity: warning
  role: wrapper
  speakers: any
  covers: [no-route-to-host]
  patterns:
    - 'Error condition on socket for SYNC: {reason...}'
    - 'MASTERDOWN Link with MASTER is down'
    - 'I/O error reading bulk count from MASTER: {reason...}'
    - 'I/O error trying to sync with MASTER: {reason...}'
    - 'Timeout connecting to the MASTER'
    - 'MASTER timeout: no data nor PING received'
  en:
    title: 'the Redis replica does not reach its master: {reason|the link is down}'
    why: Mostly the master's pod has moved, and the replica still has the old address.
    fix: Sentinel or the operator corrects that within a minute or two. If not, restart the replica.
  zh:
    title: Redis 副本无法连接主节点：{reason|连接已断开}
    why: 多半是主节点的 Pod 已迁移，而副本仍使用旧地址。
    fix: Sentinel 或 Operator 会在一两分钟内更正；否则请重启该副本。
  next:
    - kubectl get pods{all} -o wide
  samples:
    - 'Error condition on socket for SYNC: No route to host'

- id: redis-cluster-client
  severity: critical
  role: cause
  speakers: any
  patterns:
    - '(error) MOVED {slot} {address}'
    - 'Error: MOVED {slot} {address}'
    - 'JedisMovedDataException'
    - 'CROSSSLOT Keys in request don''t hash to the same slot'
  en:
    title: Redis runs as a cluster, but the program treats it as a single server
    why: 'The key is on another member, and the client does not follow. CROSSSLOT: one command names keys of several members.'
    fix: Turn on cluster mode in the client, or use `redis-cli -c`. For CROSSSLOT give the keys of one command the same hash tag.
  zh:
    title: Redis 以集群方式运行，而程序把它当作单个服务器
    why: 该键在另一个成员上，客户端没有跟随重定向。CROSSSLOT 表示一条命令使用了多个成员上的键。
    fix: 在客户端启用集群模式，或使用 `redis-cli -c`。对于 CROSSSLOT，为同一条命令中的键使用相同的 hash tag。
  samples:
    - '(error) MOVED 3999 10.2.1.8:6379'

- id: mongodb-not-in-state
  severity: info
  role: state
  speakers: any
  matches_info: true
  patterns:
    - 'The Agent in the Pod ''{member}'' hasn''t reached the goal state yet'
    - 'ReplicaSet is not yet ready, retrying in'
  en:
    title: MongoDB in {member|a pod} has not reached its intended state yet
    why: Normal while it starts. If it lasts, mongod does not start, or the members do not reach each other.
    fix: Read the log of the containers mongod and mongodb-agent of this pod.
  zh:
    title: '{member|某个 Pod} 中的 MongoDB 尚未达到目标状态'
    why: 启动期间属正常。如果持续，说明 mongod 无法启动，或成员之间无法通信。
    fix: 查看该 Pod 中 mongod 和 mongodb-agent 容器的日志。
  next:
    - kubectl logs {member} --all-containers --tail=50
  samples:
    - 'The Agent in the Pod ''shop-db-0'' hasn''t reached the goal state yet (goal: 1, agent: -1)'

- id: mongodb-not-initiated
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'no replset config has been received'
    - 'NotYetInitialized'
    - 'No host described in new configuration'
    - 'Problem initiating replica set'
  en:
    title: the MongoDB replica set was never set up
    why: The members run, but nobody has told them that they belong together, or the address given for a member does not lead to its own pod.
    fix: Run rs.initiate() once, on one member, or look at the log of the operator that should do it.
  zh:
    title: MongoDB 副本集从未初始化
    why: 成员在运行，但没有配置它们属于同一个副本集，或者为成员填写的地址不指向其自身的 Pod。
    fix: 在其中一个成员上执行一次 rs.initiate()，或查看负责此事的 Operator 的日志。
  samples:
    - 'MongoServerError: no replset config has been received'

- id: db-no-server-found
  severity: critical
  role: wrapper
  speakers: any
  superseded_by: [connection-refused, connection-refused-localhost, connection-timed-out, no-route-to-host, host-unknown, pod-name-unknown, dns-no-answer, db-password-refused, db-missing, connection-not-made]
  patterns:
    - 'Unable to contact any seeds'
    - 'Could not reach any contact point'
    - 'Timed out waiting for a node assignment'
    - 'DB connection failed'
    - 'No reachable node in sentinel'
    - 'All sentinels are unreachable'
    - 'No master found for ''{name}'''
    - 'NoHostAvailable'
    - 'All host(s) tried for query failed'
    - 'Unable to gossip with any peers'
    - 'Unable to gossip with any seeds'
    - 'ServerSelectionTimeoutError'
    - 'MongoServerSelectionError: {reason...}'
    - 'no servers available for connection'
    - 'NoBrokersAvailable'
    - 'Can''t reach database server at'
    - 'Failed to obtain JDBC connection'
    - 'No resolvable bootstrap urls given in bootstrap.servers'
    - 'Couldn''t resolve server {name} from bootstrap.servers'
    - 'Connection to node {number} ({address}) could not be established'
    - 'client has run out of available brokers to talk to'
    - 'MongoTimeoutException: Timed out after'
    - 'JedisConnectionException: Could not get a resource from the pool'
    - 'Unable to connect to Redis'
    - 'PSQLException: The connection attempt failed'
    - 'An error occurred using the connection to database'
    - 'buffering timed out after'
    - 'Unable to acquire JDBC Connection'
    - 'Bootstrap broker {address} … disconnected'
    - 'all backend nodes are down, pgpool requires at least one valid node'
    - 'failed to create a backend {number} connection'
    - 'Attempted to resurrect connection to dead ES instance'
    - 'server login has been failing, try again later'
    - 'None of the specified endpoints were reachable'
    - 'Failed to refresh slots cache'
    - 'Reached the max retries per request limit'
    - 'It was not possible to connect to the redis server'
    - 'failed to connect to server [{address}] on first connect'
  en:
    title: the client cannot connect to its database or message broker
    why: 'The usual cause is that no server can be reached: none of the addresses answers, or the cluster advertises addresses that the client cannot reach or resolve (advertised listeners, replica-set hosts).'
    fix: Check that the pods run and that the address names their Service. Then look which addresses the cluster announces.
  zh:
    title: 客户端无法连接数据库或消息代理
    why: 常见原因是无法访问任何服务器：所有地址都没有响应，或集群公布的地址在客户端无法到达或解析（advertised listeners、副本集主机名）。
    fix: 确认 Pod 在运行，且地址指向其 Service。然后检查集群对外公布的地址。
  next:
    - kubectl get pods,svc{all}
  samples:
    - '[Producer clientId=shop] Connection to node -1 (kafka/10.96.0.30:9092) could not be established. Node may not be available.'
    - 'pymongo.errors.ServerSelectionTimeoutError: mongo-0.mongo: timed out'
    - 'RabbitMQ.Client.Exceptions.BrokerUnreachableException: None of the specified endpoints were reachable'

- id: cassandra-no-seeds
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'The seed provider lists no seeds'
    - 'Seed provider couldn''t lookup host {host}'
  en:
    title: 'Cassandra does not start: DNS does not know {host|its seeds}'
    why: The name is wrong (Service, namespace, cluster domain), or its pod is not ready and therefore not listed.
    fix: Correct CASSANDRA_SEEDS, and set publishNotReadyAddresses on the headless Service.
  zh:
    title: Cassandra 无法启动：DNS 中没有 {host|其种子节点}
    why: 名称有误（Service、命名空间、集群域），或对应的 Pod 未就绪，因此不在记录中。
    fix: 修正 CASSANDRA_SEEDS，并在无头 Service 上设置 publishNotReadyAddresses。
  next:
    - kubectl get pods,svc{all}
  samples:
    - 'Exception encountered during startup: The seed provider lists no seeds.'

- id: zookeeper-silent
  severity: warning
  role: wrapper
  speakers: any
  patterns:
    - 'Client session timed out, have not heard from server in {time} for'
    - 'Coordination::Exception: Connection loss'
    - 'KeeperErrorCode = ConnectionLoss'
    - 'All connection tries failed while connecting to ZooKeeper'
    - 'Timed out waiting for connection while in state: CONNECTING'
    - 'unexpected error, closing socket connection and attempting reconnect'
    - 'Closing socket connection. Attempting reconnect'
    - 'Cannot use any of provided ZooKeeper nodes'
  en:
    title: ZooKeeper cannot be reached
    why: Normal while one of its pods restarts. If it lasts, they are down or have no majority, or the address is an old one.
    fix: Bring its pods up, then restart this program if it keeps an old address.
  zh:
    title: 无法连接 ZooKeeper
    why: 其 Pod 重启期间属于正常。如果持续存在，则其 Pod 未运行或未达到多数，或者地址已过时。
    fix: 恢复其 Pod；如果该程序仍使用旧地址，再将其重启。
  next:
    - kubectl get pods,svc{all}
  samples:
    - 'WARN Client session timed out, have not heard from server in 8003ms for sessionid 0x100a7 (org.apache.zookeeper.ClientCnxn)'

- id: wordpress-no-database
  severity: critical
  role: outcome
  speakers: any
  patterns:
    - 'Error establishing a database connection'
  en:
    title: WordPress cannot open its database
    why: It says the same for a server that is down, a wrong user or password, and a missing database.
    fix: Compare WORDPRESS_DB_HOST, _USER, _PASSWORD and _NAME with the database.
  zh:
    title: WordPress 无法打开其数据库
    why: 服务器未运行、用户名或密码错误、数据库不存在，都会显示这条消息。
    fix: 核对 WORDPRESS_DB_HOST、_USER、_PASSWORD、_NAME 与数据库是否一致。
  next:
    - kubectl get pods,svc{all}
  samples:
    - 'Error establishing a database connection'

# One product each.

- id: db-config-wrong
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'configuration file "{file}" contains errors'
    - 'unrecognized configuration parameter "{option}" in file "{file}"'
    - 'unknown variable ''{option}'''
    - 'FATAL CONFIG FILE ERROR'
    - 'unknown setting [{option}]'
    - 'Unrecognized option: {option} … --help'
    - 'Missing required configuration "{option}"'
    - 'unrecognized configuration parameter "{option}"'
    - 'could not load server certificate file "{option}"'
    - 'invalid SSL configuration for {option} - '
    - 'Found option without preceding group in config file'
    - 'failed_to_prepare_configuration'
    - 'exited with reason: {{error,not_json}}'
  unless: 'VM'
  en:
    title: 'the database does not start: {option|a line of its configuration} is wrong'
    why: The setting is misspelled, names a file that cannot be used, or this release does not have it any more, as after an update of the image.
    fix: Correct or remove it in the ConfigMap or args; the lines around name file and line. Then restart the pod.
  zh:
    title: 数据库无法启动，配置有误：{option|见前后几行}
    why: 设置写错、所指的文件不可用，或该版本已不支持，常见于升级镜像之后。
    fix: 在 ConfigMap 或 args 中修正或删除它，前后几行会指明文件和行号。然后重启 Pod。
  next:
    - kubectl describe {object}
  samples:
    - 'mysqld: [ERROR] unknown variable ''query_cache_size=0''.'

- id: nats-nobody-answers
  severity: warning
  role: cause
  speakers: any
  patterns:
    - 'no responders available for request'
    - 'nats: no response from stream'
    - 'JetStream not enabled'
  en:
    title: nobody answers this request on NATS
    why: No program subscribes to the subject, or it calls JetStream, which the server or account has not enabled.
    fix: Check that the answering program runs and uses the same subject and account; for JetStream set jetstream.enabled on the server.
  zh:
    title: NATS 上没有程序应答该请求
    why: 没有程序订阅该主题，或请求的是 JetStream，而服务器或账号没有启用它。
    fix: 确认应答程序正在运行，且使用相同的主题和账号；对于 JetStream，在服务器上启用 jetstream.enabled。
  next:
    - kubectl get pods{all}
  samples:
    - 'nats: no responders available for request'

- id: kafka-not-formatted
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'No `meta.properties` found in {directory}'
    - 'No readable meta.properties files found'
    - 'Error: KAFKA_PROCESS_ROLES is not set'
    - 'KAFKA_ZOOKEEPER_CONNECT is required'
    - 'CLUSTER_ID is required'
    - 'There must be at least one broker advertised listener'
    - 'advertised.listeners cannot use the nonroutable meta-address 0.0.0.0'
    - 'If process.roles contains just the'
  en:
    title: 'Kafka does not start: its storage or listeners are not set up'
    why: Without ZooKeeper (KRaft) a broker needs a role, a cluster ID and a formatted directory.
    fix: Set process.roles, a fixed cluster ID and advertised.listeners as the image documents. On an empty volume run `kafka-storage.sh format` first.
  zh:
    title: Kafka 无法启动：存储或监听器尚未设置
    why: 不使用 ZooKeeper（KRaft）时，broker 需要角色、集群 ID 和已格式化的目录。
    fix: 按镜像文档设置 process.roles、固定的集群 ID 和 advertised.listeners。卷为空时先执行 `kafka-storage.sh format`。
  next:
    - kubectl describe {object}
  samples:
    - 'org.apache.kafka.common.KafkaException: No `meta.properties` found in /var/lib/kafka/data (have you run `kafka-storage.sh` to format the directory?)'

- id: kafka-directory-failed
  severity: critical
  role: outcome
  speakers: any
  patterns:
    - 'because all log dirs in {directory} have failed'
    - 'Error while writing to checkpoint file {directory}'
    - 'Stopping serving logs in dir {directory}'
    - 'Disk error while locking directory {directory}'
  en:
    title: Kafka has given up its data directory {directory|after an error}
    why: 'It could not read or write there: the volume is full, belongs to another user, or has errors. The first error in the log names which.'
    fix: Look for that first error. Enlarge the PVC or set fsGroup; with a broken disk let the broker copy its data from the other brokers.
  zh:
    title: Kafka 停止使用数据目录：{directory|见日志}
    why: 它无法在该处读写：卷已满、属于其他用户或出现错误。日志中最早的错误会指明原因。
    fix: 找到最早的错误。扩大 PVC 或设置 fsGroup；磁盘损坏时，让该 broker 从其他 broker 重新同步数据。
  next:
    - kubectl get pvc{all}
  samples:
    - 'ERROR Shutdown broker because all log dirs in /var/lib/kafka/data have failed (kafka.log.LogManager)'

- id: kafka-stops
  severity: critical
  role: wrapper
  speakers: any
  patterns: 'Encountered fatal fault: {reason...}'
  en:
    title: 'Kafka stops: {reason}'
    why: A broker or controller ends at such a fault.
    fix: The exception in the next lines names the reason.
  zh:
    title: Kafka 停止运行：{reason}
    why: 出现此类故障时，broker 或 controller 会退出。
    fix: 随后几行中的异常给出原因。
  next:
    - kubectl logs {pod} --previous
  samples:
    - '[2026-01-05 10:00:00,000] ERROR Encountered fatal fault: Error starting LogManager (org.apache.kafka.server.fault.ProcessTerminatingFaultHandler)'

- id: kafka-old-session
  severity: warning
  role: cause
  speakers: any
  patterns:
    - 'Error while creating ephemeral at {path}, node already exists'
  en:
    title: ZooKeeper still holds the former session of this Kafka broker
    why: After a sudden end the old session expires only after zookeeper.session.timeout.ms. Otherwise two brokers have the same id.
    fix: Wait for the next restart. If it stays so, give each broker an id of its own.
  zh:
    title: ZooKeeper 仍保留该 Kafka broker 的旧会话
    why: 异常退出后，旧会话要等 zookeeper.session.timeout.ms 后才过期；否则就是两个 broker 使用了相同的 id。
    fix: 等待下一次重启。如果一直如此，请为每个 broker 设置不同的 id。
  next:
    - kubectl get pods{all}
  samples:
    - 'ERROR Error while creating ephemeral at /brokers/ids/0, node already exists and owner ''72'' does not match current session ''73'' (kafka.zk.KafkaZkClient)'

- id: kafka-topic-missing
  severity: warning
  role: cause
  speakers: any
  patterns:
    - 'UNKNOWN_TOPIC_OR_PARTITION'
    - 'UnknownTopicOrPartitionException'
    - 'Topic {topic} not present in metadata after {time} ms'
    - 'Subscribed topic not available: {topic}'
    - 'LEADER_NOT_AVAILABLE'
  en:
    title: Kafka has no topic {topic|with this name yet}
    why: It was never created, is misspelled, or was created this moment; then the warning ends by itself.
    fix: 'Create the topic, as a KafkaTopic with Strimzi. If it exists, check that its partitions have a leader: all brokers must run.'
  zh:
    title: Kafka 中还没有该主题：{topic|所请求的主题}
    why: 从未创建、名称写错，或刚刚创建；后一种情况下警告会自行消失。
    fix: 创建该主题（使用 Strimzi 时为 KafkaTopic）。如果已存在，检查其分区是否有领导者：所有 broker 都应运行。
  samples:
    - 'org.apache.kafka.common.errors.TimeoutException: Topic orders not present in metadata after 60000 ms.'

- id: kafka-connect-plugin-missing
  severity: critical
  role: cause
  speakers: any
  patterns: 'Failed to find any class that implements Connector and which name matches {class}'
  en:
    title: Kafka Connect has no plugin {class}
    why: The image lacks it, or it is not under plugin.path.
    fix: Build an image with the plugin (in Strimzi with `build` of KafkaConnect), or correct the class name.
  zh:
    title: Kafka Connect 中没有插件 {class}
    why: 镜像中没有该插件，或它不在 plugin.path 下。
    fix: 构建包含该插件的镜像（Strimzi 中使用 KafkaConnect 的 `build`），或修正类名。
  next:
    - kubectl get kafkaconnects{all}
  samples:
    - 'org.apache.kafka.connect.errors.ConnectException: Failed to find any class that implements Connector and which name matches io.debezium.connector.postgresql.PostgresConnector, available connectors are:'

- id: rocketmq-topic-unknown
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'No route info of this topic, {topic}'
    - 'No route info of this topic: {topic}'
  en:
    title: 'RocketMQ knows no broker for the topic {topic}'
    why: The topic was not created, or no broker has registered with the name server that the client asks.
    fix: Check the broker's log for its registration, then create the topic (`mqadmin updateTopic`), or set autoCreateTopicEnable.
  zh:
    title: 'RocketMQ 中没有主题 {topic} 的路由信息'
    why: 主题未创建，或没有 Broker 注册到客户端所用的 NameServer。
    fix: 在 Broker 日志中确认已注册，再创建主题（`mqadmin updateTopic`），或开启 autoCreateTopicEnable。
  samples:
    - 'org.apache.rocketmq.client.exception.MQClientException: No route info of this topic, orders'

- id: kafka-consumer-slow
  severity: warning
  role: cause
  speakers: any
  patterns:
    - 'CommitFailedException'
    - 'consumer poll timeout has expired'
    - 'Offset commit cannot be completed since the consumer is not part of an active group'
    - 'RecordTooLargeException'
    - 'MessageSizeTooLarge'
    - 'Member {member} sending LeaveGroup request … due to consumer poll timeout'
    - 'The coordinator is not aware of this member'
  en:
    title: 'Kafka turned a client away: it was too slow, or its message too large'
    why: A consumer must ask for more within max.poll.interval.ms (5 minutes). Messages may have 1 MB.
    fix: Fetch fewer records at once (max.poll.records) or handle them faster. For large messages raise max.message.bytes on the topic and max.request.size in the producer.
  zh:
    title: Kafka 拒绝了客户端：处理过慢，或消息过大
    why: 消费者必须在 max.poll.interval.ms（5 分钟）内再次拉取。消息默认上限为 1 MB。
    fix: 减少单次拉取的记录数（max.poll.records）或加快处理。消息较大时，调高主题的 max.message.bytes 和生产者的 max.request.size。
  samples:
    - 'org.apache.kafka.clients.consumer.CommitFailedException: Offset commit cannot be completed since the consumer is not part of an active group for auto partition assignment'

- id: zookeeper-id-wrong
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'My id {id} not in the peer list'
    - 'serverid {id} is not a number'
    - 'No snapshot found, but there are log entries'
    - 'myid file is missing'
    - 'Invalid config, exiting abnormally'
  en:
    title: 'ZooKeeper does not start: its configuration does not fit its volume'
    why: The number in the file myid must be one of the server.N lines. After an update from 3.4, a missing snapshot is refused as well.
    fix: Correct myid or the server list; in a StatefulSet it is the pod's ordinal plus one. For the snapshot, set snapshot.trust.empty=true for one start.
  zh:
    title: ZooKeeper 无法启动：配置与其卷不符
    why: 文件 myid 中的数字必须是某个 server.N 的编号。从 3.4 升级后，缺少快照也会被拒绝。
    fix: 修正 myid 或服务器列表；在 StatefulSet 中它是 Pod 序号加一。缺少快照时，仅在一次启动中设置 snapshot.trust.empty=true。
  samples:
    - 'java.lang.RuntimeException: My id 4 not in the peer list'

- id: rabbitmq-waits-for-peers
  severity: critical
  role: state
  speakers: any
  patterns:
    - 'timeout_waiting_for_tables'
    - 'Waiting for Mnesia tables for {time} ms, {number} retries left'
    - 'Error while waiting for Mnesia tables'
    - 'Timeout contacting cluster nodes'
    - 'timeout_waiting_for_leader'
  en:
    title: RabbitMQ waits for members that are not there
    why: After a full stop, a member waits for the one that stopped last. With podManagementPolicy OrderedReady the others are never started.
    fix: 'Set podManagementPolicy: Parallel, so that all start together. `rabbitmqctl force_boot` starts one alone, but may lose messages of the others.'
  zh:
    title: RabbitMQ 在等待不存在的成员
    why: 全部停止后，成员会等待最后停止的那个；若 podManagementPolicy 为 OrderedReady，其他成员永远不会启动。
    fix: '设置 podManagementPolicy: Parallel，让所有成员同时启动。`rabbitmqctl force_boot` 可让一个成员单独启动，但可能丢失其他成员的消息。'
  next:
    - kubectl get pods{all}
  samples:
    - '[warning] Error while waiting for Mnesia tables: {timeout_waiting_for_tables,[''rabbit@mq-1''],[rabbit_user]}'

- id: neo4j-waits-for-members
  severity: warning
  role: state
  speakers: any
  matches_info: true
  patterns:
    - 'Attempting to connect to the other cluster members before continuing'
    - 'waiting for a total of {number} core members'
    - 'Waiting for bootstrap by other instance'
  en:
    title: Neo4j waits for the other members of its cluster
    why: Normal for a minute. After that, members are missing or cannot be found by name.
    fix: 'Let all members start together, and set `publishNotReadyAddresses: true` in their headless Service.'
  zh:
    title: Neo4j 正在等待集群的其他成员
    why: 一分钟内属于正常；更久则说明缺少成员，或无法通过名称找到它们。
    fix: '让所有成员同时启动，并在其无头 Service 中设置 `publishNotReadyAddresses: true`。'
  next:
    - kubectl get pods,endpointslices{all}
  samples:
    - 'INFO  Attempting to connect to the other cluster members before continuing...'

- id: neo4j-setting-unknown
  severity: critical
  role: cause
  speakers: any
  patterns: 'Unrecognized setting. No declared setting with name: {setting}'
  en:
    title: Neo4j does not know the setting {setting}
    why: Its image reads every variable NEO4J_… as a setting, also those that Kubernetes adds for a Service named neo4j.
    fix: 'Set `enableServiceLinks: false` in the pod, or rename or correct the variable.'
  zh:
    title: Neo4j 不认识设置项 {setting}
    why: 其镜像把所有 NEO4J_… 变量都当作设置，包括 Kubernetes 为名为 neo4j 的 Service 添加的变量。
    fix: '在 Pod 中设置 `enableServiceLinks: false`、重命名该变量，或修正设置名称。'
  next:
    - kubectl get svc{all}
  samples:
    - 'Failed to read config: Unrecognized setting. No declared setting with name: PORT.7687.TCP.PORT'

- id: neo4j-memory-too-big
  severity: critical
  role: cause
  speakers: any
  patterns: 'Invalid memory configuration - exceeds physical memory'
  en:
    title: Neo4j is set to use more memory than it has
    why: Heap and page cache together must fit into the container's limit.
    fix: Lower server.memory.heap.max_size and server.memory.pagecache.size, or raise the limit.
  zh:
    title: Neo4j 配置的内存超过可用内存
    why: 堆和页缓存之和不能超过容器的内存上限。
    fix: 调低 server.memory.heap.max_size 和 server.memory.pagecache.size，或调高上限。
  next:
    - kubectl describe {object}
  samples:
    - 'ERROR Invalid memory configuration - exceeds physical memory. Check the configured values for server.memory.pagecache.size and server.memory.heap.max_size'

- id: rabbitmq-peers-not-read
  severity: critical
  role: wrapper
  speakers: any
  patterns:
    - 'Failed to fetch a list of nodes from Kubernetes API: {reason...}'
    - 'Failed to get nodes from k8s - {reason...}'
    - 'rabbit_peer_discovery_k8s:make_request'
  en:
    title: 'RabbitMQ gets no list of its members from the API server: {reason|see the lines above}'
    why: 403 means that its service account may not, 404 that the Service does not exist.
    fix: Give the service account `get` on endpoints, or correct the name of the Service in its configuration.
  zh:
    title: RabbitMQ 无法从 API 服务器获取成员列表：{reason|见上文}
    why: 403 表示其服务账号没有权限，404 表示该 Service 不存在。
    fix: 为该服务账号授予 endpoints 的 `get` 权限，或修正其配置中的 Service 名称。
  next:
    - kubectl get services,rolebindings{all}
  samples:
    - 'Failed to fetch a list of nodes from Kubernetes API: 403'

- id: rabbitmq-own-name
  severity: critical
  role: cause
  speakers: any
  patterns: 'epmd error for host {host}: {reason...}'
  en:
    title: 'RabbitMQ does not start: it cannot reach its own pod as {host}'
    why: 'The port mapper epmd gives this error: {reason}. The name comes from the headless Service, and port 4369 must be open.'
    fix: 'Give the headless Service `publishNotReadyAddresses: true`, check DNS from a pod, and allow port 4369 in NetworkPolicies.'
  zh:
    title: RabbitMQ 无法启动：无法以 {host} 访问自身的 Pod
    why: 端口映射服务 epmd 返回错误：{reason}。该名称来自无头 Service，并且 4369 端口必须可达。
    fix: '为无头 Service 设置 `publishNotReadyAddresses: true`，在 Pod 中检查 DNS，并在 NetworkPolicy 中放行 4369 端口。'
  next:
    - kubectl get svc,endpointslices{all}
  samples:
    - 'ERROR: epmd error for host rabbit-0.rabbit.shop: timeout (timed out)'

- id: rabbitmq-node-down
  severity: warning
  role: state
  speakers: any
  patterns:
    - 'unable to perform an operation on node'
    - 'unable to connect to node … nodedown'
    - 'Could not auto-cluster with node … nodedown'
    - 'epmd reports: node … not running at all'
  en:
    title: a RabbitMQ node does not answer
    why: It is down or still starting, or its Erlang cookie differs. The lines under DIAGNOSTICS say which.
    fix: Read the log of that pod. If it waits for other members, all must be started together.
  zh:
    title: RabbitMQ 节点没有应答
    why: 节点未运行或仍在启动，或者 Erlang cookie 不一致。DIAGNOSTICS 部分会说明原因。
    fix: 查看该 Pod 的日志。如果它在等待其他成员，则需要同时启动所有成员。
  next:
    - kubectl logs {pod}
    - kubectl get pods{all} -o wide
  samples:
    - 'Error: unable to perform an operation on node ''rabbit@mq-0.mq.shop''. Please see diagnostics information and suggestions below.'

- id: rabbitmq-cookie-differs
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'Connection attempt from disallowed node {member}'
    - 'Connection attempt from node {member} rejected. Invalid challenge reply'
    - 'please check the Erlang cookie'
    - 'contents do not match RABBITMQ_ERLANG_COOKIE'
  en:
    title: 'RabbitMQ refuses {member|another node}: its Erlang cookie differs'
    why: A new Secret does not change the one that is already on a volume.
    fix: 'Give all members the same cookie again: put the old value back into the Secret, then restart the pods.'
  zh:
    title: Erlang cookie 不一致，RabbitMQ 拒绝了 {member|另一个成员}
    why: 修改 Secret 不会改变卷中已有的 cookie。
    fix: 让所有成员重新使用相同的 cookie：在 Secret 中恢复旧值，然后重启 Pod。
  next:
    - kubectl get secrets{all}
  samples:
    - '** Connection attempt from disallowed node ''rabbitmqcli-1384-rabbit@mq-1'' **'
    - '* Authentication failed (rejected by the remote node), please check the Erlang cookie'

- id: rabbitmq-declared-otherwise
  severity: warning
  role: cause
  speakers: any
  patterns:
    - 'PRECONDITION_FAILED - inequivalent arg ''{argument}'' for {what...} in vhost'
    - 'PRECONDITION_FAILED - delivery acknowledgement on channel {channel} timed out'
    - 'PRECONDITION_FAILED - unknown delivery tag'
    - 'NOT_FOUND - no {what...} in vhost'
    - 'not_found: no {what...} in vhost'
    - 'PRECONDITION_FAILED - {reason...}'
  en:
    title: 'RabbitMQ closed the channel: the program and {what|its queue} disagree'
    why: The program declares a queue with other options than it has ({argument|such as its type}), uses one that does not exist, or confirms a message too late.
    fix: 'Use the same options everywhere. A queue''s options cannot be changed: make a new one and move the messages.'
  zh:
    title: RabbitMQ 关闭了通道，程序的声明与现有的不一致：{what|队列}
    why: 程序声明队列时的选项（{argument|如类型}）与现有队列不同，使用了不存在的队列，或确认消息过迟。
    fix: 在所有程序中使用相同选项。队列选项不能修改：新建队列并迁移消息。
  samples:
    - 'PRECONDITION_FAILED - inequivalent arg ''durable'' for queue ''orders'' in vhost ''/'': received ''false'' but current is ''true'''

- id: db-pod-not-in-headless
  severity: warning
  role: state
  speakers: any
  patterns: '{headless} does not contain the IP of this pod: {ip}'
  en:
    title: 'DNS does not list this pod under {headless}, and its start script waits for that'
    why: Normal for some seconds. If it lasts, the headless Service selects other labels, or lists only ready pods.
    fix: 'Compare its selector with the labels of the pod, and set `publishNotReadyAddresses: true`.'
  zh:
    title: DNS 的 {headless} 中没有该 Pod，启动脚本正在等待
    why: 持续几秒属正常现象。如果持续存在，则无头 Service 选择了其他标签，或只包含已就绪的 Pod。
    fix: '将其选择算符与 Pod 的标签对照，并设置 `publishNotReadyAddresses: true`。'
  next:
    - kubectl get svc,endpointslices{all}
  samples:
    - 'WARN  ==> cache-headless.shop.svc.cluster.local does not contain the IP of this pod: 10.244.1.9'

- id: minio-drives-not-usable
  severity: critical
  role: wrapper
  speakers: any
  covers: [access-refused]
  patterns:
    - 'Unable to initialize backend: {reason...}'
    - 'Expected number of all hosts … to be remote'
    - 'Unable to validate credentials inherited from the shell environment'
    - 'Unknown xl meta version'
    - 'corrupted backend format'
    - 'ERROR Unable to validate credentials'
    - 'Access key length should be at least 3'
  en:
    title: 'MinIO does not start: {reason|it cannot use its drives or settings}'
    why: The container's user may not write there, the data has another layout, or MINIO_ROOT_PASSWORD has fewer than 8 characters.
    fix: Set fsGroup for the volume; do not start a newer image on data that it cannot read; correct the credentials in the Secret.
  zh:
    title: MinIO 无法启动：{reason|不能使用其磁盘或设置}
    why: 容器用户无权写入，数据是其他布局，或 MINIO_ROOT_PASSWORD 少于 8 个字符。
    fix: 为卷设置 fsGroup；不要用新镜像启动它无法读取的数据；修正 Secret 中的凭据。
  next:
    - kubectl describe {object}
  samples:
    - 'ERROR Unable to initialize backend: Unable to write to the backend: file access denied'

- id: s3-key-refused
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'SignatureDoesNotMatch'
    - 'InvalidAccessKeyId'
    - 'Unable to locate credentials'
    - 'NoCredentialProviders: no valid providers in chain'
    - 'failed to refresh cached credentials'
    - 'Could not load credentials from any providers'
    - 'Unable to load credentials from any of the providers in the chain'
    - 'Unable to load AWS credentials from any provider in the chain'
    - 'The request signature we calculated does not match the signature you provided'
    - 'could not find default credentials'
    - 'could not determine how to establish security credentials'
    - 'security token included in the request is'
    - 'Access Key Id you provided does not exist'
    - 'default credentials were not found'
    - 'Could not automatically determine credentials'
    - 'ManagedIdentityCredential authentication unavailable'
    - 'DefaultAzureCredential failed to retrieve a token'
  en:
    title: the program has no valid keys for its object storage or cloud
    why: Access key and secret key are missing, wrong or swapped, or the pod's service account has no cloud role.
    fix: Check the Secret and the variables AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, or the role's annotation on the service account.
  zh:
    title: 程序没有有效的对象存储或云服务密钥
    why: 访问密钥和私有密钥缺失、错误或互换，或 Pod 的服务账号没有关联云角色。
    fix: 检查 Secret 以及变量 AWS_ACCESS_KEY_ID 和 AWS_SECRET_ACCESS_KEY，或服务账号上的角色注解。
  next:
    - kubectl describe {object}
  samples:
    - 'botocore.exceptions.NoCredentialsError: Unable to locate credentials'

- id: s3-access-denied
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'from ListObjects on {bucket}: Access Denied'
    - 'AccessDenied: Access Denied'
    - '(AccessDenied) when calling'
  en:
    title: the object storage refuses access to the bucket
    why: The key is valid, but its user or role lacks a right. S3 answers the same for a missing file if the right to list is missing too.
    fix: Allow s3:ListBucket on the bucket, and s3:GetObject and s3:PutObject on its content.
  zh:
    title: 对象存储拒绝访问该存储桶
    why: 密钥有效，但其用户或角色缺少权限。如果还缺少列出权限，S3 对不存在的文件也会这样应答。
    fix: 允许对存储桶执行 s3:ListBucket，对其内容执行 s3:GetObject 和 s3:PutObject。
  samples:
    - 'An error occurred (AccessDenied) when calling the GetObject operation: Access Denied'

- id: s3-object-missing
  severity: warning
  role: cause
  speakers: any
  patterns:
    - 'The specified key does not exist'
    - 'NoSuchKey'
    - 'Failed to fetch model. No model found in {file}'
  en:
    title: the object storage does not have the file {file|that is asked for}
    why: It was never uploaded or was deleted, or the path or bucket is misspelled.
    fix: List the bucket and compare the path; capital letters and a leading slash count.
  zh:
    title: 对象存储中没有{file|所请求的}文件
    why: 文件从未上传或已被删除，或者路径或存储桶写错。
    fix: 列出存储桶的内容并核对路径，注意大小写和开头的斜杠。
  samples:
    - 'failed to get file: The specified key does not exist.'

- id: s3-endpoint-invalid
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'does not follow ip address or domain name standards'
    - 'url cannot have fully qualified paths'
  en:
    title: the address of the object storage is not a plain host name
    why: The name is missing or has an underscore, or a scheme or path was added.
    fix: Write it as `host:port`, without https:// and path.
  zh:
    title: 对象存储的地址不是单纯的主机名
    why: 缺少主机名、主机名中有下划线，或多了协议或路径。
    fix: 写成 `host:port`，不带 https:// 和路径。
  samples:
    - 'error syncing ''shop/store'': Endpoint: :9000 does not follow ip address or domain name standards.'

- id: s3-region-wrong
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'BucketRegionError: incorrect region'
    - 'the region ''{region}'' is wrong; expecting'
    - 'the region is wrong; expecting'
    - 'must be addressed using the specified endpoint'
  en:
    title: the object storage keeps the bucket in another region than {region|the one that is set}
    why: Requests are signed for one region, and the storage accepts only its own.
    fix: Set the region of the bucket in the program's settings. For MinIO it is us-east-1 unless changed.
  zh:
    title: 存储桶所在区域与设置的 {region|区域} 不同
    why: 请求按区域签名，而存储只接受自己的区域。
    fix: 在程序设置中填写存储桶的实际区域。MinIO 未更改时为 us-east-1。
  samples:
    - 'BucketRegionError: incorrect region, the bucket is not in ''eu-west-1'' region at endpoint '''''
    - 'AuthorizationHeaderMalformed: The authorization header is malformed; the region ''eu'' is wrong; expecting ''us-east-1'''

- id: minio-console-port
  severity: critical
  role: cause
  speakers: any
  patterns: 'S3 API Requests must be made to API port'
  en:
    title: the program calls the port of MinIO's web console, not that of its API
    why: MinIO listens on two ports, and S3 clients need the API's.
    fix: Correct the port in the program's settings; unless changed, the API is on 9000.
  zh:
    title: 程序访问的是 MinIO 网页控制台的端口，而不是 API 端口
    why: MinIO 监听两个端口，S3 客户端需要使用 API 端口。
    fix: 在程序设置中修正端口；未更改时 API 端口为 9000。
  next:
    - kubectl get services{all}
  samples:
    - 'S3 API Requests must be made to API port.'

- id: clickhouse-too-many-parts
  severity: warning
  role: cause
  speakers: any
  patterns:
    - 'Too many parts ({number}'
    - 'Table is in readonly mode (replica path: {path}'
    - 'Table is in readonly mode'
  en:
    title: ClickHouse takes no more inserts for this table
    why: Either many small inserts made more parts than it can merge, or the table has lost ZooKeeper or Keeper and is read-only.
    fix: Insert in larger batches (at least 1,000 rows, or async_insert). For readonly mode check the Keeper pods.
  zh:
    title: ClickHouse 不再接受该表的写入
    why: 要么大量小批量写入产生的数据片段来不及合并，要么该表与 ZooKeeper 或 Keeper 失去连接而变为只读。
    fix: 增大写入批次（至少 1000 行，或使用 async_insert）。只读模式时检查 Keeper 的 Pod。
  samples:
    - 'DB::Exception: Too many parts (300 with average size of 1.2 MiB) in table ''shop.events''. Merges are processing significantly slower than inserts.'

- id: prometheus-config-wrong
  severity: critical
  role: wrapper
  speakers: any
  patterns:
    - 'Error loading config (--config.file={file})'
    - 'error loading config from "{file}"'
  en:
    title: Prometheus cannot load its configuration
    why: The usual cause is an error in a rule or a scrape configuration. The message names the invalid part.
    fix: Correct the named line; `promtool check config FILE` finds it beforehand.
  zh:
    title: Prometheus 无法加载配置
    why: 常见原因是规则或抓取配置有误。消息中指明了无效的部分。
    fix: 修正所指的行，可先用 `promtool check config FILE` 检查。
  next:
    - kubectl logs {pod} --previous
  samples:
    - 'msg="Error loading config (--config.file=/etc/prometheus/prometheus.yml)" err="parsing YAML file: yaml: line 12: did not find expected key"'

- id: prometheus-reload-failed
  severity: critical
  role: wrapper
  speakers: any
  patterns:
    - 'Error reloading config'
    - 'errors occurred while applying the new configuration'
    - 'Failed to apply configuration'
  en:
    title: Prometheus cannot apply its new configuration
    why: The lines before name the part.
    fix: Correct that part; `promtool check config FILE` finds it beforehand.
  zh:
    title: Prometheus 无法应用新配置
    why: 前面的日志行指明了出错的部分。
    fix: 修正该部分，可先用 `promtool check config FILE` 检查。
  samples:
    - 'msg="Error reloading config" err="one or more errors occurred while applying the new configuration"'

- id: prometheus-data-damaged
  severity: critical
  role: wrapper
  speakers: any
  patterns:
    - 'opening storage failed: {reason...}'
    - 'opening storage failed: block dir: "{block}": {reason...}'
    - 'opening storage failed: block dir: "{block}": … no such file or directory'
    - 'opening storage failed: … no such file or directory'
    - 'opening storage failed: … invalid magic number'
  unless: ['permission denied', 'no space left', 'lock DB']
  en:
    title: Prometheus cannot open its storage
    why: 'The usual cause is incomplete or damaged data: a node crash or a full disk leaves blocks and chunks half written.'
    fix: Check that the volume has free space. If the message names a damaged block or file, move it out of the data directory and start again; only the samples in it are lost.
  zh:
    title: Prometheus 无法打开其存储
    why: 常见原因是数据不完整或已损坏：节点崩溃或磁盘写满会留下没有写完的数据块。
    fix: 先确认卷有剩余空间。如果消息指出了损坏的数据块或文件，把它移出数据目录后重新启动，只会丢失其中的样本。
  next:
    - kubectl logs {pod} --previous
  samples:
    - 'msg="Error opening storage" err="opening storage failed: block dir: \"/prometheus/01F6J0P4KB\": open /prometheus/01F6J0P4KB/meta.json: no such file or directory"'

- id: prometheus-log-damaged
  severity: warning
  role: cause
  speakers: any
  patterns:
    - 'encountered WAL error, attempting repair'
    - 'Encountered WAL read error, attempting repair'
    - 'opening storage failed: repair corrupted WAL'
  en:
    title: the write-ahead log of Prometheus is damaged
    why: After a crash or a full disk. It drops what follows the damage, at most the last hours, and goes on.
    fix: Check that the volume has room. If Prometheus still exits, move `wal` out of its data directory; the last hours are then lost.
  zh:
    title: Prometheus 的预写日志（WAL）已损坏
    why: 由崩溃或磁盘写满引起。它会丢弃损坏处之后的数据（最多几小时），然后继续运行。
    fix: 确认卷有剩余空间。如果 Prometheus 仍然退出，请将 `wal` 移出其数据目录，最近几小时的数据会因此丢失。
  next:
    - kubectl logs {pod} --previous
  samples:
    - 'component=tsdb msg="Encountered WAL read error, attempting repair" err="read records: corruption in segment 12 at 4096: unexpected checksum 1, expected 2"'

- id: prometheus-samples-refused
  severity: warning
  role: cause
  speakers: any
  patterns:
    - 'Error on ingesting out-of-order samples'
    - 'Error on ingesting samples with different value but same timestamp'
    - 'out of order sample'
    - 'duplicate sample for timestamp'
    - 'sample_limit exceeded'
    - 'sample limit exceeded'
  en:
    title: Prometheus drops samples of a target
    why: Two targets deliver the same series (a double scrape, or two replicas with equal labels), or it delivers more than the limit.
    fix: Find targets that are listed twice, and give replicas a label of their own.
  zh:
    title: Prometheus 丢弃了某个目标的样本
    why: 两个目标提供相同的时间序列（重复抓取，或副本标签相同），或样本数超过限制。
    fix: 找出重复列出的目标，并为各副本加上不同的标签。
  samples:
    - 'msg="Error on ingesting samples with different value but same timestamp" scrape_pool=shop num_dropped=12'

- id: vault-sealed
  severity: critical
  role: cause
  speakers: any
  matches_info: true
  patterns:
    - 'Vault is sealed'
    - 'security barrier not initialized'
    - 'core: vault is sealed'
    - 'seal configuration missing, not initialized'
    - 'Vault is not initialized'
    - 'stored unseal keys are supported, but none were found'
    - 'Initialized false Sealed true'
    - 'Initialized true Sealed true'
  en:
    title: Vault is locked (sealed) or not set up, and hands out no secrets
    why: It is sealed after every restart and opens only with enough unseal keys, or by itself with auto-unseal.
    fix: 'New: `vault operator init` once, and keep the keys safe. Else `vault operator unseal` in each pod.'
  zh:
    title: Vault 处于密封状态或尚未初始化，不提供任何机密数据
    why: 每次重启后都会密封，需要足够数量的解封密钥；启用自动解封时会自行打开。
    fix: 新部署：执行一次 `vault operator init` 并妥善保管密钥。否则在每个 Pod 中执行 `vault operator unseal`。
  next:
    - run: kubectl exec {pod} -- vault status
      en: whether it is sealed
      zh: 是否处于密封状态
  samples:
    - 'Error making API request. Code: 503. Errors: * Vault is sealed'

- id: vault-login-refused
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'error authenticating: … permission denied'
    - 'service account name not authorized'
    - 'namespace not authorized'
    - 'invalid role name "{role}"'
    - 'Permission denied: token with AccessorID ''{role}'' lacks permission'
    - 'ACL not found'
    - 'rpc error making call: Permission denied'
    - 'auth/{method}/login Code: 403. Errors: … permission denied'
    - 'missing client token'
    - 'invalid role or secret ID'
  en:
    title: Vault or Consul does not accept this pod's login
    why: The role does not list this service account and namespace, does not exist, or Vault may not check tokens at the API server.
    fix: Compare bound_service_account_names and _namespaces of the role with the pod. Vault's own account needs system:auth-delegator.
  zh:
    title: Vault 或 Consul 不接受该 Pod 的登录
    why: 角色中没有该服务账号和命名空间，角色不存在，或 Vault 无权向 API 服务器验证令牌。
    fix: 核对角色的 bound_service_account_names 和 _namespaces 与该 Pod。Vault 自身的账号需要 system:auth-delegator。
  next:
    - kubectl describe {object}
  samples:
    - '* service account name not authorized'

- id: vault-path-forbidden
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'Code: 403. Errors: … permission denied'
  en:
    title: Vault does not allow this path to the token
    why: The login works, but no policy of its role covers the path.
    fix: Add the path to the policy. With a KV engine of version 2 it has data/ after the name of the engine.
  zh:
    title: Vault 不允许该令牌访问此路径
    why: 登录成功，但其角色的策略没有覆盖该路径。
    fix: 在策略中加入该路径。KV 引擎为版本 2 时，引擎名之后有 data/。
  samples:
    - 'Code: 403. Errors: * permission denied'

- id: vault-secret-missing
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'no secret exists at {path}'
  en:
    title: Vault has no secret at {path}
    why: 'It was never written or was deleted, or the path is wrong: with a KV engine of version 2 it has data/ after the name of the engine.'
    fix: Compare the path with `vault kv get`, and correct it in the annotation or template.
  zh:
    title: Vault 在 {path} 处没有密钥数据
    why: 从未写入、已被删除，或路径有误：KV 引擎为版本 2 时，引擎名之后有 data/。
    fix: 用 `vault kv get` 核对路径，并在注解或模板中修正。
  samples:
    - '[WARN] (view) vault.read(secret/data/db): no secret exists at secret/data/db (retry attempt 1 after "250ms")'

- id: keycloak-settings-wrong
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'hostname is not configured; either configure hostname'
    - 'Strict hostname resolution configured but no hostname setting provided'
    - 'Key material not provided to setup HTTPS'
    - 'The following build time options have values that differ from what is persisted'
  en:
    title: 'Keycloak does not start: a production setting is missing'
    why: An image built with --optimized also refuses changed build options, such as kc.db.
    fix: Set KC_HOSTNAME. Behind an Ingress that ends TLS, also KC_HTTP_ENABLED=true and KC_PROXY_HEADERS=xforwarded. For build options, run `kc.sh build` in the image or start without --optimized.
  zh:
    title: Keycloak 无法启动：缺少生产模式所需的设置
    why: 以 --optimized 启动的镜像还会拒绝改动过的构建选项，如 kc.db。
    fix: 设置 KC_HOSTNAME。位于终止 TLS 的 Ingress 之后时，再设 KC_HTTP_ENABLED=true 和 KC_PROXY_HEADERS=xforwarded。构建选项：在镜像中执行 `kc.sh build`，或去掉 --optimized。
  next:
    - kubectl describe {object}
  samples:
    - 'ERROR: hostname is not configured; either configure hostname, or set hostname-strict to false'

- id: keycloak-no-command
  severity: critical
  role: cause
  speakers: any
  matches_info: true
  patterns:
    - 'kc.sh [OPTIONS] [COMMAND]'
    - 'Use this command-line tool to manage your Keycloak cluster'
  en:
    title: Keycloak only prints its help, because it is started without a command
    why: It ends without one.
    fix: 'Add `args: ["start"]` to the container.'
  zh:
    title: Keycloak 启动时没有指定命令，因此只输出帮助
    why: 没有命令时会直接退出。
    fix: '为容器添加 `args: ["start"]`。'
  next:
    - kubectl describe {object}
  samples:
    - 'Use this command-line tool to manage your Keycloak cluster.'

- id: keycloak-https-required
  severity: warning
  role: cause
  speakers: any
  patterns:
    - 'error=…ssl_required'
    - 'We are sorry... HTTPS required'
  en:
    title: Keycloak refuses logins that do not come over HTTPS
    why: Behind a proxy that ends TLS, it takes HTTPS for HTTP.
    fix: Set KC_PROXY_HEADERS=xforwarded, and let the proxy overwrite the X-Forwarded headers.
  zh:
    title: Keycloak 拒绝非 HTTPS 的登录
    why: 位于终止 TLS 的代理之后时，它会把 HTTPS 当作 HTTP。
    fix: 设置 KC_PROXY_HEADERS=xforwarded，并让代理覆盖 X-Forwarded 标头。
  samples:
    - 'WARN [org.keycloak.events] type="LOGIN_ERROR", realmId="master", clientId="null", error="ssl_required"'

- id: keycloak-wrong-password
  severity: harmless
  role: noise
  speakers: any
  patterns:
    - 'error=…invalid_user_credentials'
    - 'error=…user_not_found'
  en:
    title: 'harmless: somebody gave Keycloak a wrong user name or password'
    why: It records each failed login.
    fix: Nothing to do, unless a program logs in this way; then correct its Secret.
  zh:
    title: 无害：有人向 Keycloak 提供了错误的用户名或密码
    why: Keycloak 会记录每次失败的登录。
    fix: 无需处理。如果是程序以此方式登录，请修正其 Secret。
  samples:
    - 'WARN [org.keycloak.events] type="LOGIN_ERROR", realmId="shop", error="invalid_user_credentials"'

- id: login-return-address
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'error=…invalid_redirect_uri'
    - 'Invalid parameter: redirect_uri'
    - 'Unregistered redirect_uri ("{address}")'
    - 'Unregistered redirect_uri'
  en:
    title: the login server does not accept the return address {address|of the application}
    why: It must be registered to the letter. Behind a proxy it often begins with http:// by mistake.
    fix: Register it for this client in Keycloak or Dex (redirectURIs). If the scheme is wrong, correct the application's own address.
  zh:
    title: 登录服务器不接受回调地址：{address|见应用设置}
    why: 该地址必须与登记的完全一致。位于代理之后时，常误以 http:// 开头。
    fix: 在 Keycloak 或 Dex 中为该客户端登记此地址（redirectURIs）。如果协议有误，请修正应用自身的地址设置。
  samples:
    - 'Bad Request Unregistered redirect_uri ("http://shop.example.com/callback").'

- id: dex-callback-differs
  severity: critical
  role: cause
  speakers: any
  patterns: 'expected callback URL "{expected}" did not match the URL in the config "{got}"'
  en:
    title: redirectURI of the Dex connector is not the callback address of Dex
    why: It must be that of Dex itself (issuer plus /callback), not that of the application; {expected} and {got} differ.
    fix: Correct it in the connector, and at the provider behind it.
  zh:
    title: Dex 连接器的 redirectURI 不是 Dex 的回调地址
    why: 应为 Dex 自身的地址（issuer 加 /callback），不是应用的地址；{expected} 与 {got} 不一致。
    fix: 在连接器中修正，并在其后端的身份提供商处同样修正。
  samples:
    - 'connector returned error when creating callback: expected callback URL "https://dex.example.com/callback" did not match the URL in the config "https://shop.example.com/oauth2/callback"'

- id: login-group-missing
  severity: warning
  role: cause
  speakers: any
  patterns:
    - 'user "{user}" not in required orgs or teams'
    - 'user "{user}" is not in any of the required groups'
    - 'You are not a member of any of the required groups to authenticate'
  en:
    title: Dex does not admit {user|the user}, who is in none of the required groups
    why: The connector lists the organizations or groups that may log in.
    fix: Add the user to one, or the group to the connector.
  zh:
    title: Dex 不允许 {user|该用户}登录：不属于任何要求的组
    why: 连接器中列出了允许登录的组织或组。
    fix: 将用户加入其中一个组，或将其组加入连接器。
  samples:
    - 'failed to authenticate: github: user "jane" not in required orgs or teams'

- id: db-query-ended
  severity: warning
  role: cause
  speakers: any
  patterns:
    - 'canceling statement due to statement timeout'
    - 'canceling statement due to conflict with recovery'
    - 'canceling statement due to lock timeout'
    - 'Lock wait timeout exceeded; try restarting transaction'
    - 'Deadlock found when trying to get lock'
    - 'deadlock detected'
    - 'could not serialize access due to'
    - 'Query execution was interrupted, maximum statement execution time exceeded'
    - 'database is locked'
    - 'WriteConflict'
    - '(TIMEOUT_EXCEEDED)'
    - 'LockAcquisitionException'
  en:
    title: the database gave up a query that had to wait for others
    why: Another transaction held the rows or the file for too long, or two waited for each other.
    fix: 'Single cases are normal: the program should repeat the transaction. If it goes on, look for long transactions and missing indexes. SQLite allows only one writer, and needs a local disk.'
  zh:
    title: 数据库放弃了一个等待过久的查询
    why: 另一个事务长时间占用相关行或文件，或两个事务互相等待。
    fix: 偶尔出现属正常现象：程序应重试该事务。如果持续出现，排查长事务和缺失的索引。SQLite 只允许一个写入者，并且需要本地磁盘。
  samples:
    - 'ERROR:  canceling statement due to statement timeout'
    - 'sqlite3.OperationalError: database is locked'

- id: db-row-refused
  severity: info
  role: cause
  speakers: any
  patterns:
    - 'duplicate key value violates unique constraint "{constraint}"'
    - 'Duplicate entry ''{value}'' for key ''{constraint}'''
    - 'violates foreign key constraint "{constraint}"'
    - 'violates not-null constraint'
    - 'violates check constraint "{constraint}"'
    - 'E11000 duplicate key error collection: {constraint}'
    - 'UNIQUE constraint failed: {constraint}'
  en:
    title: the database refused a row that breaks the rule {constraint|of its table}
    why: The program sends a value that already exists, or lacks one that must be there.
    fix: Look at the program that writes it. At the start, two replicas that insert the same first rows cause it once.
  zh:
    title: 数据库拒绝了违反约束的行：{constraint|表约束}
    why: 程序写入的值已存在，或缺少必填值。
    fix: 检查写入它的程序。启动时，两个副本插入相同的初始数据也会造成一次。
  samples:
    - 'ERROR:  duplicate key value violates unique constraint "orders_pkey"'

- id: pg-collation-changed
  severity: warning
  role: cause
  speakers: any
  patterns:
    - 'collation version mismatch'
    - 'has a collation version mismatch'
    - 'was created using collation version {old}, but the operating system provides version {new}'
  en:
    title: the image sorts text otherwise than the one that built the indexes
    why: A new base image has another C library. Indexes on text may then miss rows.
    fix: Rebuild them (REINDEX DATABASE), then ALTER DATABASE … REFRESH COLLATION VERSION. Stay with one variant of the image, Debian or Alpine.
  zh:
    title: 该镜像的文本排序规则与创建索引时不同
    why: 新的基础镜像使用了不同的 C 库，文本索引可能漏掉数据。
    fix: 重建索引（REINDEX DATABASE），再执行 ALTER DATABASE … REFRESH COLLATION VERSION。固定使用同一种镜像（Debian 或 Alpine）。
  samples:
    - 'WARNING:  database "shop" has a collation version mismatch'

- id: pg-extension-missing
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'extension "{extension}" is not available'
    - 'could not open extension control file "{extension}"'
    - 'could not access file "{extension}": No such file'
    - 'type "vector" does not exist'
    - 'type "geometry" does not exist'
    - 'must be loaded via shared_preload_libraries'
  en:
    title: PostgreSQL lacks {extension|an extension}
    why: The image does not contain it, or it is installed but not created in this database.
    fix: Use an image that has it (such as postgis or pgvector), then run CREATE EXTENSION in the database.
  zh:
    title: PostgreSQL 缺少扩展：{extension|见原文}
    why: 镜像中不包含它，或已安装但没有在该数据库中创建。
    fix: 改用包含它的镜像（如 postgis、pgvector），再在数据库中执行 CREATE EXTENSION。
  samples:
    - 'ERROR:  extension "vector" is not available'

- id: cnpg-volumes-gone
  severity: critical
  role: cause
  speakers: any
  matches_info: true
  patterns: 'refusing to create the primary instance while the latest generated serial is not zero'
  en:
    title: 'CloudNativePG starts no new primary: this cluster had data, and its volumes are gone'
    why: Often the claims were deleted, or the first setup was interrupted.
    fix: If the volumes still exist, bring their claims back. Else create a new Cluster that recovers from a backup; without data in it, delete and create the Cluster again.
  zh:
    title: CloudNativePG 不会创建新的主库：该集群曾有数据，而卷已不存在
    why: 多半是 PVC 被删除，或首次初始化中断。
    fix: 如果卷仍存在，恢复其 PVC；否则新建从备份恢复的 Cluster。如果其中没有数据，删除并重新创建该 Cluster。
  next:
    - kubectl get pvc{all}
  samples:
    - 'refusing to create the primary instance while the latest generated serial is not zero'

- id: cnpg-instance-silent
  severity: info
  role: wrapper
  speakers: any
  matches_info: true
  patterns: 'Cannot extract Pod status'
  en:
    title: the CloudNativePG operator cannot read the status of an instance
    why: The usual cause is that PostgreSQL is still starting or recovering, which takes a long time after a crash or with a lot of data.
    fix: Wait. If it stays so, read the log of that instance.
  zh:
    title: CloudNativePG Operator 无法读取某个实例的状态
    why: 常见原因是 PostgreSQL 仍在启动或恢复；崩溃之后或数据较多时需要较长时间。
    fix: 请等待。如果持续存在，查看该实例的日志。
  next:
    - kubectl get clusters.postgresql.cnpg.io -A
  samples:
    - 'Cannot extract Pod status'

- id: pg-transaction-ids-used-up
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'to avoid wraparound data loss in database "{database}"'
    - 'to avoid wraparound data loss in database with OID'
  unless: MultiXactId
  en:
    title: 'PostgreSQL refuses writes: {database|one of its databases} has used up its transaction IDs'
    why: Old rows were not frozen in time. Usually a transaction left open, a forgotten prepared one or an unused replication slot held VACUUM up.
    fix: End those first (`pg_stat_activity`, `pg_prepared_xacts`, `pg_replication_slots`). Then run `VACUUM`, not `VACUUM FULL`, in that database as a superuser. The server seldom has to be stopped for this, even if the hint of an older release says so.
  zh:
    title: PostgreSQL 拒绝写入：事务 ID 已用尽（{database|某个数据库}）
    why: 旧的行没有及时冻结。通常是未结束的事务、遗忘的预备事务或闲置的复制槽阻碍了 VACUUM。
    fix: 先清理它们（见 `pg_stat_activity`、`pg_prepared_xacts`、`pg_replication_slots`），再以超级用户在该数据库中执行 `VACUUM`，不要用 `VACUUM FULL`。通常无需停库，即使旧版本的提示这样要求。
  samples:
    - 'ERROR:  database is not accepting commands that assign new transaction IDs to avoid wraparound data loss in database "shop"'
    - 'ERROR:  database is not accepting commands to avoid wraparound data loss in database "shop"'
    - 'ERROR:  database is not accepting commands to avoid wraparound data loss in database with OID 16384'

- id: pg-transaction-ids-low
  severity: warning
  role: cause
  speakers: any
  superseded_by: pg-transaction-ids-used-up
  patterns:
    - 'database "{database}" must be vacuumed within {left} transactions'
    - 'database with OID {oid} must be vacuumed within {left} transactions'
  en:
    title: 'PostgreSQL will soon refuse writes: {database|one of its databases} is running out of transaction IDs'
    why: VACUUM does not keep up. Usually a transaction left open, a forgotten prepared one or an unused replication slot holds it up.
    fix: End those (`pg_stat_activity`, `pg_prepared_xacts`, `pg_replication_slots`), then run `VACUUM` in that database as a superuser.
  zh:
    title: PostgreSQL 即将拒绝写入：事务 ID 快要用尽（{database|某个数据库}）
    why: VACUUM 跟不上。通常是未结束的事务、遗忘的预备事务或闲置的复制槽阻碍了它。
    fix: 清理它们（见 `pg_stat_activity`、`pg_prepared_xacts`、`pg_replication_slots`），再以超级用户在该数据库中执行 `VACUUM`。
  samples:
    - 'WARNING:  database "shop" must be vacuumed within 10985967 transactions'
    - 'WARNING:  database with OID 16384 must be vacuumed within 10985967 transactions'

- id: pg-archive-failing
  severity: warning
  role: wrapper
  speakers: any
  matches_info: true
  patterns:
    - 'WAL archive check failed for server {server}'
    - 'Expected empty archive'
    - 'archive command failed with exit code {code}'
    - 'archiving write-ahead log file "{file}" failed too many times'
    - 'unable to find a valid repository'
    - 'WAL segment {file} was not archived before the'
    - 'could not find WAL segment {file} after'
  en:
    title: PostgreSQL cannot archive its write log {file|(WAL)}
    why: 'The usual cause is that the backup storage refuses the upload: the address or keys are wrong, or the path already holds the archive of another cluster. WAL that is not archived stays on the volume until it is full.'
    fix: 'Check the address and keys of the backup storage. A new cluster needs an empty path there: give it another name, do not delete the old backups.'
  zh:
    title: PostgreSQL 无法归档写入日志（WAL）
    why: 常见原因是备份存储拒绝写入：地址或密钥错误，或该路径中已有另一个集群的归档。未归档的日志会留在卷中，直到写满。
    fix: 检查备份存储的地址和密钥。新集群需要空的路径：请换用其他名称，不要删除旧备份。
  next:
    - kubectl get pods,pvc{all}
  samples:
    - 'WAL archive check failed for server shop-db: Expected empty archive'

- id: pgbackrest-failed
  severity: critical
  role: wrapper
  speakers: any
  patterns:
    - 'ERROR: [0{code}]: {reason...}'
    - 'ERROR [0{code}]: : {reason...}'
    - 'command terminated with exit code {exit}: ERROR: [0{code}]: {reason...}'
  unless: ['unable to acquire lock', '[0x']
  en:
    title: 'pgBackRest failed: {reason}'
    why: Until it works again, PostgreSQL has no new backup, and write logs that are not archived pile up on the volume.
    fix: Fix what the message names, then run `pgbackrest --stanza=NAME check` in the database container.
  zh:
    title: pgBackRest 失败：{reason}
    why: 在恢复正常之前，PostgreSQL 没有新的备份，未归档的写入日志会堆积在卷上。
    fix: 排除该原因，然后在数据库容器中运行 `pgbackrest --stanza=NAME check`。
  next:
    - kubectl get pods{all}
  samples:
    - 'command terminated with exit code 47: ERROR: [047]: unable to create path ''/pgbackrest/db'': [30] Read-only file system'

- id: pgbackrest-busy
  severity: info
  role: cause
  speakers: any
  patterns: 'unable to acquire lock on file ''{file}'': Resource temporarily unavailable'
  en:
    title: another run of pgBackRest is still at work
    why: Only one may change the backups at a time.
    fix: Nothing to do; the operator tries again. If it stays so for hours, look for a pgbackrest process that hangs in this pod.
  zh:
    title: 另一个 pgBackRest 进程仍在运行
    why: 同一时间只有一个进程可以更改备份。
    fix: 无需处理，Operator 会重试。如果持续数小时，请在该 Pod 中查找卡住的 pgbackrest 进程。
  next:
    - kubectl get pods{all}
  samples:
    - 'ERROR: [050]: unable to acquire lock on file ''/tmp/pgbackrest/db-backup.lock'': Resource temporarily unavailable'

- id: cnpg-unrecoverable
  severity: critical
  role: state
  speakers: any
  patterns:
    - 'Cluster is unrecoverable and needs manual intervention'
  en:
    title: CloudNativePG gave up on this cluster
    why: None of its instances is active, or their volumes are gone.
    fix: If the claims still exist, look why the pods do not start. Else create a new Cluster that recovers from a backup.
  zh:
    title: CloudNativePG 已放弃该集群
    why: 没有活动的实例，或者其卷已丢失。
    fix: 如果 PVC 仍存在，检查 Pod 无法启动的原因。否则创建从备份恢复的新 Cluster。
  next:
    - kubectl get pods,pvc{all}
  samples:
    - 'Cluster is unrecoverable and needs manual intervention'

- id: sqlite-not-writable
  severity: critical
  role: cause
  speakers: [pod]
  patterns:
    - 'unable to open database file'
    - 'attempt to write a readonly database'
    - 'disk I/O error'
    - 'Unable to open the database file'
  unless: 'kubelet'
  en:
    title: the program cannot write its SQLite file
    why: The directory is missing, belongs to another user or is read-only; SQLite also needs to create files beside it.
    fix: Mount a volume at that directory with a matching fsGroup, from block storage rather than NFS.
  zh:
    title: 程序无法写入其 SQLite 文件
    why: 目录不存在、属于其他用户或为只读；SQLite 还需要在旁边创建文件。
    fix: 在该目录挂载卷并设置匹配的 fsGroup，使用块存储而不是 NFS。
  next:
    - kubectl describe {object}
  samples:
    - 'sqlite3.OperationalError: unable to open database file'
