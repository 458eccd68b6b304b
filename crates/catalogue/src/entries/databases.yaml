# Databases and brokers.
# docs/catalogue.md describes the format.

# Logins and names.

- id: db-password-refused
  source: apache/kafka clients/src/main/java/org/apache/kafka/common/security/plain/internals/PlainSaslServer.java; redis/redis src/acl.c
  severity: critical
  call_label: [password refused, 密码被拒绝]
  site: [pod, external]
  role: cause
  speakers: [pod, controller, tool]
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
  superseded_by: [db-user-missing, db-password-unusable, db-right-missing]
  brief: [Authentication fails, 认证失败]
  en:
    title: '{store|database or message broker} authentication failed for {user|the client}'
    why: Usually the user name, password or token is wrong. Most database images set the password only when they initialize an empty volume, so a later change to the Secret has no effect. MySQL and SQL Server report a disallowed host or database in the same words.
    fix: Compare the client's Secret with the database's, and check the server log for the reason. If the Secret was changed, set the new password in the database (ALTER USER) or restore the old value.
  zh:
    title: '{user|客户端} 未通过 {store|数据库或消息中间件} 的认证'
    why: 通常是用户名、密码或令牌错误。多数数据库镜像只在初始化空卷时设置密码，之后修改 Secret 不会生效。主机或数据库不被允许时，MySQL 和 SQL Server 也会报告同样的消息。
    fix: 核对客户端与数据库的 Secret，并在服务器日志中查看原因。如果改过 Secret，在数据库中设置新密码（ALTER USER），或恢复旧值。
  next:
    - kubectl describe {object}
    - kubectl get secrets{all}
  variants:
    - when: {contains: ['without any password configured']}
      brief: [Redis expects no password, Redis 未设置密码]
      certain: true
      en:
        title: 'the client sends a password, but Redis has none configured'
        why: 'Redis rejects AUTH when its default user has no password.'
        fix: 'Set requirepass on the server, and check that the client connects to the right instance.'
      zh:
        title: '客户端发送了密码，但 Redis 没有配置密码'
        why: '默认用户没有密码时，Redis 会拒绝 AUTH。'
        fix: '在服务器上设置 requirepass，并确认客户端连接的是正确的实例。'
  samples:
    - 'FATAL:  password authentication failed for user "shop"'
    - 'ERROR 1045 (28000): Access denied for user ''shop''@''10.244.1.7'' (using password: YES)'
    - 'redis.exceptions.AuthenticationError: WRONGPASS invalid username-password pair or user is disabled.'
    - 'MongoServerError: Authentication failed.'

- id: db-password-absent
  source: redis/redis src/server.c
  severity: critical
  call_label: [no password, 没有密码]
  site: [pod, external]
  role: cause
  speakers: [pod, controller, tool]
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
  brief: [No database password, 未提供数据库密码]
  en:
    title: the client connects to the database without a password
    why: Usually the password variable is empty or misspelled, or the pod does not reference the Secret.
    fix: Pass the password from the database's Secret in the variable that the application reads.
  zh:
    title: 客户端连接数据库时没有提供密码
    why: 通常是密码变量为空或拼写错误，或 Pod 没有引用对应的 Secret。
    fix: 通过应用读取的变量，传入数据库 Secret 中的密码。
  next:
    - kubectl describe {object}
  samples:
    - 'NOAUTH Authentication required.'
    - 'fe_sendauth: no password supplied'

- id: db-user-missing
  source: https://packages.debian.org/bookworm/postgresql-15
  severity: critical
  call_label: [user refused, 用户被拒绝]
  site: [pod, external]
  role: cause
  speakers: [pod, controller, tool]
  patterns:
    - 'role "{user}" does not exist'
    - 'Role "{user}" is not permitted to log in'
    - 'UserNotFound: Could not find user "{user}"'
    - 'Could not find user "{user}" for db'
  unless:
    - '* role "'
  brief: [Database user rejected, 数据库用户被拒绝]
  en:
    title: 'the database user {user} does not exist or is not allowed to log in'
    why: Usually the user name is wrong, or the user was never created. Images create the initial user only on an empty volume. PostgreSQL clients default to the operating system user, such as root. MongoDB looks up the user in the authSource database.
    fix: 'Correct the user name in the client, or create the user. In PostgreSQL, run CREATE ROLE … LOGIN, or ALTER ROLE … LOGIN for "not permitted to log in". In MongoDB, run db.createUser.'
  zh:
    title: '数据库用户 {user} 不存在或不允许登录'
    why: 通常是用户名有误，或该用户从未创建。镜像只在初始化空卷时创建首个用户。PostgreSQL 客户端默认使用操作系统用户名（如 root）。MongoDB 在 authSource 指定的数据库中查找用户。
    fix: 更正客户端的用户名，或创建该用户。PostgreSQL 用 CREATE ROLE … LOGIN，报“not permitted to log in”时用 ALTER ROLE … LOGIN。MongoDB 用 db.createUser。
  next:
    - kubectl describe {object}
  samples:
    - 'FATAL:  role "root" does not exist'

- id: db-password-unusable
  source: https://packages.debian.org/bookworm/postgresql-15
  severity: critical
  call_label: [password refused, 密码被拒绝]
  site: [pod]
  role: cause
  speakers: [pod, controller, tool]
  patterns:
    - 'User "{user}" has no password assigned'
    - 'User "{user}" has an expired password'
    - 'User "{user}" does not have a valid SCRAM secret'
  brief: [User has no valid password, 用户没有有效密码]
  en:
    title: 'the database user {user} has no valid password'
    why: The password was never set, has expired, or is stored as MD5 while SCRAM is required. Password authentication cannot succeed.
    fix: 'Reset the password of {user} in the database. If it has expired, also set VALID UNTIL to a future date. For SCRAM, set password_encryption to scram-sha-256 first.'
  zh:
    title: '数据库用户 {user} 没有有效的密码'
    why: 密码从未设置、已过期，或以 MD5 保存而服务器要求 SCRAM。密码认证无法成功。
    fix: '在数据库中重新设置 {user} 的密码。如果已过期，还要把 VALID UNTIL 设为将来的时间。使用 SCRAM 时，先把 password_encryption 设为 scram-sha-256。'
  samples:
    - 'DETAIL:  User "shop" has no password assigned.'

- id: db-missing
  source: minio/minio cmd/api-errors.go; https://packages.debian.org/bookworm/postgresql-15
  severity: critical
  call_label: ['{database|database} does not exist', '{database|数据库} 不存在']
  site: [pod, external]
  role: cause
  speakers: [pod, controller, tool]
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
  brief: [Database or bucket not found, 找不到数据库或存储桶]
  en:
    title: 'the database, bucket or virtual host {database|that the client requests} was not found'
    why: 'Usually the name is misspelled, or it was never created: images create the configured database only on an empty volume. The database may also still be starting (Oracle), inaccessible to this user (SQL Server) or not listed in PgBouncer.'
    fix: Correct the name in the client's connection settings, or create the database (CREATE DATABASE), bucket or virtual host.
  zh:
    title: '找不到 {database|客户端请求的} 数据库、存储桶或虚拟主机'
    why: 通常是名称写错或从未创建：镜像只在初始化空卷时创建所配置的数据库。也可能是数据库仍在启动（Oracle）、该用户无权访问（SQL Server），或未在 PgBouncer 中配置。
    fix: 更正客户端连接设置中的名称，或创建该数据库（CREATE DATABASE）、存储桶或虚拟主机。
  next:
    - kubectl describe {object}
  samples:
    - 'FATAL:  database "orders" does not exist'
    - 'ERROR 1049 (42000): Unknown database ''orders'''

- id: db-table-missing
  source: https://packages.debian.org/bookworm/postgresql-15; https://packages.debian.org/bookworm/libsqlite3-0
  severity: critical
  call_label: [schema differs, 表结构不符]
  site: [pod, external]
  role: cause
  speakers: [pod, controller, tool]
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
  brief: ['Table, column or index not found', 找不到表、列或索引]
  en:
    title: 'the database cannot find the table, column or index {table}'
    why: 'Usually the schema is older than the application: migrations did not run, or ran against a different database or schema. The query may also misspell the name, use the wrong case, or refer to a table outside the search_path.'
    fix: Check the name in the query and the database name, then run the application's migrations in a Job or init container.
  zh:
    title: '数据库找不到表、列或索引 {table}'
    why: 通常是数据库结构比应用旧：迁移没有执行，或在其他数据库或 schema 中执行。也可能是查询写错了名称或大小写，或表不在 search_path 中。
    fix: 核对查询中的名称和数据库名称，然后在 Job 或 Init 容器中执行应用的迁移。
  variants:
    - when: {contains: ['''mysql.user''', '''mysql.plugin''']}
      en:
        title: 'MySQL''s system tables are missing'
        why: 'Usually the data directory was not fully initialized, because the first start was interrupted or `command` replaced the image''s entrypoint.'
        fix: 'Pass server options in `args` instead of `command`. For a new database, use a new, empty volume. For an existing one, check the volume''s mount path, or restore a backup.'
      zh:
        title: '缺少 MySQL 的系统表'
        why: '通常是数据目录没有完成初始化：首次启动被中断，或 `command` 覆盖了镜像的入口程序。'
        fix: '通过 `args` 而不是 `command` 传入服务器选项。如果是新数据库，改用新的空卷。如果是已有数据库，检查卷的挂载路径，或从备份恢复。'
  samples:
    - 'ERROR:  relation "orders" does not exist at character 15'
    - 'Table ''shop.orders'' doesn''t exist'

- id: db-first-migration
  source: unconfirmed
  severity: harmless
  site: [pod]
  role: noise
  speakers: [pod, controller, tool]
  patterns:
    - 'relation "migration_model" does not exist'
    - 'relation "public.migration_model" does not exist'
    - 'relation "databasechangelog" does not exist'
    - 'relation "public.databasechangelog" does not exist'
    - 'relation "databasechangeloglock" does not exist'
    - 'relation "public.databasechangeloglock" does not exist'
  en:
    title: 'normal on first start: the application checks whether its migration tables exist'
    why: Keycloak and other applications that use Liquibase create the tables immediately afterwards.
    fix: No action is needed. If the application exits, check its own log for the cause.
  zh:
    title: 首次启动时属于正常：应用在检查其迁移表是否存在
    why: Keycloak 等使用 Liquibase 的程序随后会创建这些表。
    fix: 无需处理。如果应用退出，在其自身的日志中查找原因。
  samples: 'ERROR:  relation "migration_model" does not exist at character 25'

- id: db-host-not-allowed
  source: https://packages.debian.org/bookworm/postgresql-15; https://packages.debian.org/bookworm/mariadb-server-core; rabbitmq/rabbitmq-server deps/rabbitmq_web_dispatch/src/rabbit_web_dispatch_access_control.erl
  severity: critical
  call_label: [access denied, 访问被拒绝]
  site: [pod, external]
  role: cause
  speakers: [pod, controller, tool]
  patterns:
    - 'no pg_hba.conf entry for host "{client}", user "{user}"'
    - 'no pg_hba.conf entry for replication connection from host "{client}", user "{user}"'
    - 'Host ''{client}'' is not allowed to connect to this'
    - 'Host ''{client}'' is blocked because of many connection errors'
    - 'Redis is running in protected mode'
    - 'User can only log in via localhost'
    - 'can only connect via localhost'
    - 'pg_hba.conf rejects connection for host "{client}", user "{user}"'
  brief: [Database rejects this host, 数据库拒绝该主机]
  en:
    title: 'the database rejects connections from {client|remote hosts}'
    why: Usually the access rules do not cover the pod network, or require TLS that the client does not use. MySQL also blocks a host after too many connection errors.
    fix: Allow the pod network (pg_hba.conf, or the host of the MySQL user), or connect with TLS. Unblock a MySQL host with `mysqladmin flush-hosts`. In RabbitMQ, use a user other than guest; in Redis, set a password.
  zh:
    title: '数据库拒绝来自 {client|远程主机} 的连接'
    why: 通常是访问规则不包含 Pod 网段，或要求 TLS 而客户端未使用。连接错误过多时，MySQL 也会封禁主机。
    fix: 放行 Pod 网段（pg_hba.conf 或 MySQL 用户的 host），或使用 TLS 连接。用 `mysqladmin flush-hosts` 解除 MySQL 的封禁。RabbitMQ 请使用 guest 以外的用户；Redis 请设置密码。
  samples:
    - 'FATAL:  no pg_hba.conf entry for host "10.244.1.7", user "shop", database "shop", no encryption'

- id: db-right-missing
  source: apache/kafka clients/src/main/java/org/apache/kafka/common/errors/GroupAuthorizationException.java; https://packages.debian.org/bookworm/postgresql-15
  severity: warning
  call_label: [access denied, 访问被拒绝]
  site: [pod, external]
  role: cause
  speakers: [pod, controller, tool]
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
    - 'Access denied for user ''{user}''@''{host}'' to database ''{table}'''
    - 'permission denied to create {table}'
    - 'permission denied for database {table}'
  brief: [Database permission missing, 缺少数据库权限]
  en:
    title: 'the database user lacks permissions on {table|the requested object}'
    why: The user lacks a privilege, or the client did not log in (MongoDB, Kafka). In PostgreSQL, grants do not cover tables that are created later, unless ALTER DEFAULT PRIVILEGES is used.
    fix: Grant only the required privileges or ACLs, such as SELECT and INSERT on the table. For "must be owner", connect as the table's owner. In PostgreSQL 15 and later, creating tables in the public schema requires an explicit CREATE grant.
  zh:
    title: '数据库用户缺少对 {table|所请求对象} 的权限'
    why: 用户缺少权限，或客户端没有登录（MongoDB、Kafka）。在 PostgreSQL 中，除非使用 ALTER DEFAULT PRIVILEGES，否则已有的授权不包含之后创建的表。
    fix: 只授予所需的权限或 ACL，例如该表的 SELECT 和 INSERT。遇到“must be owner”时，以表的所有者身份连接。在 PostgreSQL 15 及以上版本中，在 public schema 中建表需要显式授予 CREATE。
  samples:
    - 'ERROR:  permission denied for schema public'
    - 'ERROR 1044 (42000): Access denied for user ''clerk''@''%'' to database ''tides'''

- id: db-login-method
  source: https://packages.debian.org/bookworm/mariadb-server-core
  severity: critical
  call_label: [login refused, 登录被拒绝]
  site: [pod, external]
  role: cause
  speakers: [pod, controller, tool]
  patterns:
    - 'Authentication method ''caching_sha2_password'' … cannot be loaded'
    - 'Authentication plugin ''{plugin}'' cannot be loaded'
    - 'Client does not support authentication protocol requested by server'
    - 'Public Key Retrieval is not allowed'
    - 'The authentication type {plugin} is not supported'
    - 'SCRAM authentication requires libpq version 10 or above'
    - 'Plugin ''{plugin}'' is not loaded'
    - 'Connections using insecure transport are prohibited while'
  brief: [Authentication methods differ, 认证方式不一致]
  en:
    title: the client and the database cannot agree on an authentication method
    why: The driver is too old for caching_sha2_password or SCRAM, the server requires TLS, or the user's authentication plugin is disabled (mysql_native_password since MySQL 8.4).
    fix: Update the driver. For "insecure transport" or "Public Key Retrieval", connect with TLS; use allowPublicKeyRetrieval=true only on a trusted network. For "is not loaded", switch the user to caching_sha2_password.
  zh:
    title: 客户端与数据库无法协商认证方式
    why: 驱动太旧，不支持 caching_sha2_password 或 SCRAM；或服务器要求 TLS；或用户的认证插件已停用（MySQL 8.4 起的 mysql_native_password）。
    fix: 更新驱动。遇到“insecure transport”或“Public Key Retrieval”时使用 TLS 连接；allowPublicKeyRetrieval=true 仅用于可信网络。遇到“is not loaded”时，把用户改为 caching_sha2_password。
  samples:
    - 'java.sql.SQLNonTransientConnectionException: Public Key Retrieval is not allowed'

- id: pg-dump-too-old
  source: postgres/postgres src/bin/pg_dump/pg_backup_db.c
  severity: critical
  role: cause
  speakers: [pod, controller, tool]
  patterns:
    - 'pg_dump: server version: {server} …; pg_dump version: {client}'
    - 'pg_dump: aborting because of server version mismatch'
    - 'pg_dump: error: aborting because of server version mismatch'
    - 'pg_dumpall: aborting because of server version mismatch'
  en:
    title: pg_dump does not support the PostgreSQL server's version
    why: 'Usually pg_dump ({client|in the client image}) is older than the server ({server|a later major version}). pg_dump aborts, so no backup is made.'
    fix: Use an image whose pg_dump has the server's major version, and upgrade both together.
  zh:
    title: pg_dump 不支持该 PostgreSQL 服务器的版本
    why: '通常是 pg_dump（{client|位于客户端镜像中}）比服务器（{server|更高的大版本}）旧。pg_dump 会中止，因此没有产生备份。'
    fix: 使用 pg_dump 大版本与服务器相同的镜像，并让两者一起升级。
  next:
    - kubectl describe {object}
  samples:
    - 'pg_dump: server version: 17.2 (Debian 17.2-1.pgdg120+1); pg_dump version: 16.6'
    - 'pg_dump: error: aborting because of server version mismatch'

- id: db-address-invalid
  source: https://packages.debian.org/bookworm/postgresql-15
  severity: critical
  site: [pod]
  role: cause
  speakers: [pod, controller, tool]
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
    title: the connection string or address is invalid
    why: Usually the value is empty, lacks its scheme (such as postgresql://) or port, or contains password characters that must be URL-encoded (@ as %40). The driver for that scheme may also be missing.
    fix: Correct the value in the pod's Secret or env, or add the missing driver to the image. Make sure that no trailing newline was Base64-encoded with the value.
  zh:
    title: 连接字符串或地址无效
    why: 通常是该值为空、缺少协议头（如 postgresql://）或端口，或密码中含有必须进行 URL 编码的字符（@ 写作 %40）。也可能缺少该协议对应的驱动。
    fix: 修正 Pod 的 Secret 或 env 中的值，或在镜像中加入缺少的驱动。确认 Base64 编码时没有带上末尾的换行符。
  next:
    - kubectl describe {object}
  samples:
    - 'MongoParseError: Invalid scheme, expected connection string to start with "mongodb://" or "mongodb+srv://"'

- id: db-connections-full
  source: redis/redis src/networking.c; https://packages.debian.org/bookworm/postgresql-15
  severity: warning
  call_label: [connections full, 连接数已满]
  tags: [callee-state]
  site: [pod, external]
  role: cause
  speakers: [pod, controller, tool]
  patterns:
    - 'sorry, too many clients already'
    - 'remaining connection slots are reserved for'
    - 'too many connections for role "{user}"'
    - '1040 … Too many connections'
    - 'sql … Too many connections'
    - 'mariadb … Too many connections'
    - 'database … Too many connections'
    - 'has exceeded the ''max_user_connections'' resource'
    - 'max number of clients reached'
    - 'no more connections allowed (max_client_conn)'
    - 'Too many simultaneous queries'
    - 'remaining connection slots are reserved'
  brief: [Connection or query limit reached, 连接或查询数已达上限]
  en:
    title: the database has reached a limit on connections or concurrent queries
    why: Usually each application replica has its own pool, and replicas × pool size exceeds the limit of the server, user or pooler.
    fix: Reduce the pool sizes, or add a connection pooler such as PgBouncer. Raise the limit (such as max_connections or maxclients) only if the server has enough memory.
  zh:
    title: 数据库已达到连接数或并发查询数上限
    why: 通常每个应用副本都有自己的连接池，“副本数 × 池大小”超过了服务器、用户或连接池代理的上限。
    fix: 减小连接池，或增加 PgBouncer 之类的连接池代理。只有服务器内存足够时才调高上限（如 max_connections 或 maxclients）。
  samples:
    - 'FATAL:  sorry, too many clients already'

- id: db-starting
  source: redis/redis src/server.c; https://packages.debian.org/bookworm/postgresql-15
  severity: harmless
  site: [pod]
  role: noise
  speakers: [pod, controller, tool]
  patterns:
    - 'the database system is starting up'
    - 'the database system is not yet accepting connections'
    - 'LOADING Redis is loading the dataset in memory'
    - 'LOADING Valkey is loading the dataset in memory'
    - 'the database system is shutting down'
  en:
    title: 'usually temporary: the database is starting or shutting down'
    why: 'This is normal during a restart and can take minutes with a large data set.'
    fix: 'Wait for startup to finish, and allow enough time in the startup probe. If the message persists, check the database log for a crash.'
  zh:
    title: '通常是暂时的：数据库正在启动或关闭'
    why: '重启期间属于正常现象，数据量大时可能需要几分钟。'
    fix: '等待启动完成，并为启动探针留出足够时间。如果持续出现，检查数据库日志中是否有崩溃。'
  samples:
    - 'FATAL:  the database system is starting up'

- id: db-crash-recovery
  source: https://packages.debian.org/bookworm/postgresql-15
  severity: warning
  call_label: [recovering, 正在恢复]
  tags: [callee-state]
  site: [pod]
  role: state
  speakers: [pod, controller, tool]
  patterns:
    - 'the database system is in recovery mode'
    - 'The log sequence number … in the system tablespace does not match'
  brief: [Database is recovering, 数据库正在恢复]
  en:
    title: 'PostgreSQL is recovering from a crash and is rejecting connections'
    why: 'Usually a server process crashed or was OOM-killed, so PostgreSQL closed all sessions and is replaying its write-ahead log.'
    fix: 'Wait for recovery to finish, then find the crash in the database log. "terminated by signal 9" usually means that memory ran out.'
  zh:
    title: 'PostgreSQL 正在从崩溃中恢复，暂时拒绝连接'
    why: '通常是某个服务进程崩溃或因 OOM 被终止，PostgreSQL 因此关闭了所有会话，正在重放预写日志。'
    fix: '等待恢复完成，然后在数据库日志中查找崩溃原因。“terminated by signal 9”通常表示内存不足。'
  variants:
    - when: {contains: ['system tablespace']}
      en:
        title: 'MySQL is recovering from an unclean shutdown'
        why: 'InnoDB replays its redo log after a crash or a forced stop. This message alone does not mean that data is corrupted.'
        fix: 'Wait for recovery to finish, then check why the previous container stopped.'
      zh:
        title: 'MySQL 正在从非正常关闭中恢复'
        why: '崩溃或被强制停止后，InnoDB 会重放 redo 日志。仅凭这条消息不能说明数据已损坏。'
        fix: '等待恢复完成，然后检查上一个容器停止的原因。'
  samples:
    - 'FATAL:  the database system is in recovery mode'

- id: db-client-gone
  source: rabbitmq/rabbitmq-server deps/rabbit/src/rabbit_reader.erl; https://packages.debian.org/bookworm/mariadb-server-core
  severity: info
  site: [pod]
  role: state
  speakers: [pod, controller, tool]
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
    title: a client connection to the database was closed abruptly
    why: Common causes are client restarts, health checks and idle timeouts. "administrator command" means that the server shut down or the session was terminated.
    fix: Ignore occasional messages. If they are frequent, check client restarts and idle timeouts.
  zh:
    title: 客户端与数据库的连接被突然关闭
    why: 常见原因是客户端重启、健康检查和空闲超时。“administrator command”表示服务器关闭或会话被终止。
    fix: 零星出现无需处理。大量出现时，检查客户端的重启情况和空闲超时。
  samples:
    - 'LOG:  unexpected EOF on client connection with an open transaction'

- id: db-connection-lost
  source: https://packages.debian.org/bookworm/mariadb-server-core
  severity: warning
  call_label: [connection lost, 连接中断]
  site: [pod, external]
  role: generic
  tags: [callee-failed]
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
  brief: [No database connection, 没有数据库连接]
  en:
    title: the connection to the database was lost or could not be established
    why: Usually the database restarted or is unreachable, an idle connection timed out, or a statement exceeded MySQL's max_allowed_packet. A failed TLS handshake can look the same.
    fix: Check the database pods for restarts. If there are none, check the address and TLS settings, and configure the pool to validate connections and recycle them before the idle timeout.
  zh:
    title: 与数据库的连接中断或无法建立
    why: 通常是数据库重启或不可达、空闲连接超时，或某条语句超过了 MySQL 的 max_allowed_packet。TLS 握手失败也可能有同样的表现。
    fix: 检查数据库 Pod 是否重启过。如果没有，检查地址和 TLS 设置，并让连接池校验连接、在空闲超时之前回收连接。
  next:
    - kubectl get pods{all}
  samples:
    - 'com.mysql.cj.jdbc.exceptions.CommunicationsException: Communications link failure'

- id: db-request-too-large
  source: https://packages.debian.org/bookworm/mariadb-server-core
  severity: critical
  site: [pod]
  role: cause
  certain: true
  speakers: [pod, controller, tool]
  patterns:
    - 'Got a packet bigger than ''max_allowed_packet'''
    - 'is invalid. Size must be between 0 and'
  en:
    title: a request exceeds the database's size limit
    why: MySQL limits packets to max_allowed_packet. MongoDB limits each document to 16 MB; a negative or implausible size in its message suggests corrupted data instead.
    fix: Split the data into smaller requests. In MySQL, you can also raise max_allowed_packet on both server and client.
  zh:
    title: 请求超过了数据库的大小限制
    why: MySQL 的数据包不能超过 max_allowed_packet。MongoDB 的每个文档不能超过 16 MB；如果其消息中的大小为负数或明显不合理，则可能是数据损坏。
    fix: 把数据拆分为较小的请求。在 MySQL 中，也可以同时调高服务器和客户端的 max_allowed_packet。
  samples:
    - 'ERROR 1153 (08S01): Got a packet bigger than ''max_allowed_packet'' bytes'

- id: db-jdbc-no-connection
  source: unconfirmed
  severity: critical
  call_label: [cannot connect, 无法连接]
  site: [pod, external]
  role: outcome
  tags: [callee-failed]
  speakers: [pod, controller, tool]
  patterns: 'Could not create connection to database server'
  en:
    title: the JDBC driver cannot connect to MySQL
    why: The cause is on the line that starts with `Caused by`.
    fix: Check the host, port and user in the connection settings. For MySQL 8, use Connector/J 8 or later.
  zh:
    title: JDBC 驱动无法连接 MySQL
    why: 原因见以 `Caused by` 开头的行。
    fix: 核对连接设置中的主机、端口和用户。MySQL 8 请使用 Connector/J 8 或更高版本。
  next:
    - kubectl get svc -A
  samples:
    - 'java.sql.SQLNonTransientConnectionException: Could not create connection to database server. Attempted reconnect 3 times. Giving up.'

- id: rabbitmq-start-hidden
  source: unconfirmed
  severity: critical
  role: outcome
  speakers: [pod, controller, tool]
  patterns: 'Couldn''t start RabbitMQ in background'
  short_why: [2]
  en:
    title: RabbitMQ did not start before the startup script timed out
    why: Bitnami's startup script hides the RabbitMQ log. Common causes are a slow node or disk, an unwritable volume and insufficient memory.
    fix: Set image.debug to true in the chart (BITNAMI_DEBUG=true), and read the log of the next start.
  zh:
    title: RabbitMQ 未能在启动脚本超时前启动
    why: Bitnami 的启动脚本会隐藏 RabbitMQ 的日志。常见原因是节点或磁盘缓慢、卷不可写和内存不足。
    fix: 在 Chart 中将 image.debug 设为 true（即 BITNAMI_DEBUG=true），再查看下一次启动的日志。
  next:
    - kubectl describe {object}
  samples:
    - 'rabbitmq 20:11:42.76 ERROR ==> Couldn''t start RabbitMQ in background.'

- id: nacos-no-database
  source: unconfirmed
  severity: critical
  role: wrapper
  speakers: [pod, controller, tool]
  patterns:
    - 'Nacos Server did not start because dumpservice bean construction failure'
    - '[db-error] master db'
    - '[master-db] master db not found'
  en:
    title: Nacos cannot use its database
    why: Usually MySQL is unreachable, rejects the credentials, or lacks the Nacos tables. Nacos cannot start without its database.
    fix: Check the pod's MYSQL_SERVICE_… variables, and test the connection from inside the cluster. If the tables are missing, load the schema for this Nacos version.
  zh:
    title: Nacos 无法使用其数据库
    why: 通常是 MySQL 不可达、拒绝了凭据，或缺少 Nacos 的表。没有数据库，Nacos 无法启动。
    fix: 核对 Pod 的 MYSQL_SERVICE_… 变量，并在集群内测试连接。如果缺少表，导入该版本 Nacos 的建表脚本。
  next:
    - kubectl describe {object}
  samples:
    - 'ERROR Nacos Server did not start because dumpservice bean construction failure :'
    - 'ERROR [db-error] master db  down.'

- id: nacos-start-failed
  source: unconfirmed
  severity: critical
  role: outcome
  speakers: [pod, controller, tool]
  superseded_by: [nacos-no-database, nacos-no-members]
  patterns:
    - 'Nacos failed to start, please see {file} for more details'
    - 'Startup errors : … nacos'
    - 'nacos … Startup errors : '
  short_why: [2]
  en:
    title: Nacos failed to start
    why: The container log shows only part of the error. Usually MySQL is unreachable or the member list is wrong.
    fix: Read the last error in {file|/home/nacos/logs/nacos.log}, inside the container or on its volume.
  zh:
    title: Nacos 启动失败
    why: 容器日志只显示了部分错误。通常是 MySQL 不可达，或成员列表有误。
    fix: 在容器内或其卷上查看 {file|/home/nacos/logs/nacos.log} 中的最后一个错误。
  next:
    - run: kubectl exec {pod} -- tail -n 50 /home/nacos/logs/nacos.log
      en: the last errors
      zh: 最后的错误
  samples:
    - '2026-11-23 20:11:02,645 ERROR Nacos failed to start, please see /home/nacos/logs/nacos.log for more details.'

# Data directories.

- id: nacos-no-members
  source: https://github.com/nacos-group/nacos-k8s/issues/58
  severity: critical
  role: cause
  certain: true
  speakers: [pod, controller, tool]
  patterns:
    - 'UnknownHostException: jmenv.tbsite.net'
    - 'jmenv.tbsite.net'
    - 'unable to find local peer: {peer}'
  en:
    title: Nacos or RocketMQ has no valid server list
    why: Without a server list, both fall back to jmenv.tbsite.net, which is not publicly reachable. "unable to find local peer" means that the pod's own address does not exactly match an entry in NACOS_SERVERS; even a trailing dot matters.
    fix: For Nacos, list every pod in NACOS_SERVERS as `nacos-0.SERVICE.NAMESPACE.svc.cluster.local:8848` using the headless Service, or set MODE=standalone for a single instance. For RocketMQ, set NAMESRV_ADDR.
  zh:
    title: Nacos 或 RocketMQ 没有可用的服务器列表
    why: 没有列表时，两者都会访问公网不可达的 jmenv.tbsite.net。“unable to find local peer”表示 Pod 自身的地址与 NACOS_SERVERS 中的条目不完全一致，末尾多一个点也不行。
    fix: Nacos：使用无头 Service，在 NACOS_SERVERS 中按 `nacos-0.SERVICE.NAMESPACE.svc.cluster.local:8848` 的格式列出所有 Pod；单实例时设置 MODE=standalone。RocketMQ：设置 NAMESRV_ADDR。
  next:
    - kubectl describe {object}
  samples:
    - 'com.alibaba.nacos.api.exception.NacosException: java.net.UnknownHostException: jmenv.tbsite.net'

- id: db-data-locked
  source: apache/kafka core/src/main/scala/kafka/log/LogManager.scala; https://packages.debian.org/bookworm/postgresql-15
  severity: critical
  site: [pod]
  role: cause
  speakers: [pod, controller, tool]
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
  brief: [Cannot lock its data, 无法锁定数据]
  en:
    title: the database cannot lock its data directory or files
    why: Usually two pods share the volume, such as the old and new pod during a rollout. Other causes are a stale lock file and missing write permission.
    fix: 'Run only one pod per volume: use a StatefulSet, or a Deployment with the Recreate strategy. Delete a lock file only if no other process is running; two writers corrupt the data.'
  zh:
    title: 数据库无法锁定数据目录或文件
    why: 通常是两个 Pod 共用同一个卷，例如滚动更新时的新旧 Pod。其他原因有残留的锁文件和缺少写权限。
    fix: 每个卷只运行一个 Pod：使用 StatefulSet，或策略为 Recreate 的 Deployment。确认没有其他进程运行后才能删除锁文件，两个进程同时写入会损坏数据。
  next:
    - run: kubectl get pods{all} -o wide
      en: whether two database pods are running
      zh: 是否有两个数据库 Pod 在运行
  samples:
    - 'FATAL:  lock file "postmaster.pid" already exists'
    - '[ERROR] [MY-012574] [InnoDB] Unable to lock ./ibdata1 error: 11'
    - 'opening storage failed: lock DB directory: resource temporarily unavailable'
    - 'java.lang.IllegalStateException: failed to obtain node locks, tried [/usr/share/elasticsearch/data]; maybe these locations are not writable or multiple nodes were started on the same data path?'

- id: db-data-other-release
  source: redis/redis src/rdb.c; https://packages.debian.org/bookworm/postgresql-15; https://packages.debian.org/bookworm/mariadb-server-core
  severity: critical
  site: [pod]
  role: cause
  speakers: [pod, controller, tool]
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
  brief: [Incompatible data version, 数据版本不兼容]
  en:
    title: the data on the volume is incompatible with this database version
    why: Usually the image changed to a version that cannot use the existing files or directory layout. A tag such as "latest" can cause this on any restart.
    fix: Roll back to the image version that wrote the data. Then take a backup, shut down cleanly and follow the documented upgrade path, one major version at a time or by dump and restore. In RabbitMQ, enable all stable feature flags first.
  zh:
    title: 卷中的数据与当前数据库版本不兼容
    why: 通常是镜像换成了无法使用现有文件或目录结构的版本。使用“latest”之类的标签时，任何一次重启都可能导致此问题。
    fix: 回滚到写入这些数据的镜像版本。然后备份、正常关闭，再按文档升级：逐个大版本升级，或导出后再导入。RabbitMQ 需先启用所有稳定的 feature flag。
  next:
    - kubectl describe {object}
  samples:
    - 'DETAIL:  The data directory was initialized by PostgreSQL version 14, which is not compatible with this version 16.3.'
    - '[ERROR] [MY-014061] [InnoDB] Invalid MySQL server downgrade: Cannot downgrade from 80407 to 80035. Downgrade is only permitted between patch releases.'
    - 'Can''t handle RDB format version 12'

- id: mongodb-files-refused
  source: unconfirmed
  severity: critical
  role: wrapper
  speakers: [pod, controller, tool]
  covers: [not-supported]
  patterns:
    - 'Failed to start up WiredTiger under any compatibility version'
    - 'Terminating.: {reason...}'
  en:
    title: 'MongoDB cannot open its data files: {reason|see the next lines of its log}'
    why: Common causes are wrong file ownership, a full volume, NFS storage, corrupted files, and files from a different MongoDB version.
    fix: Check the volume's free space, set fsGroup to the image's group, and avoid NFS. If only the image changed, roll back to the previous version.
  zh:
    title: MongoDB 无法打开其数据文件：{reason|见日志的后续几行}
    why: 常见原因是文件所有者错误、卷已满、使用 NFS 存储、文件损坏，以及文件来自其他 MongoDB 版本。
    fix: 检查卷的剩余空间，将 fsGroup 设为镜像所用的组，并避免使用 NFS。如果只是更换了镜像，请回滚到之前的版本。
  next:
    - kubectl describe {object}
  samples:
    - 'Failed to start up WiredTiger under any compatibility version. This may be due to an unsupported upgrade or downgrade.'

- id: db-data-other-owner
  source: https://packages.debian.org/bookworm/postgresql-15
  severity: critical
  site: [pod]
  role: cause
  speakers: [pod, controller, tool]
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
  brief: [Wrong owner or permissions, 属主或权限不对]
  en:
    title: '{store|the server} cannot use {directory|its files}: wrong owner or permissions'
    why: The container's user cannot access these files, or the server rejects them because other users can. PostgreSQL must also own its data directory.
    fix: 'Run the container as the image''s user, with a matching fsGroup and fsGroupChangePolicy: OnRootMismatch. For PostgreSQL, set PGDATA to a subdirectory of the volume. For key and cookie files, remove group and world access.'
  zh:
    title: '{store|服务器} 无法使用 {directory|其文件}：所有者或权限不符'
    why: 容器的用户无权访问这些文件，或服务器因其他用户也能访问而拒绝使用它们。PostgreSQL 还必须是其数据目录的所有者。
    fix: '以镜像的用户运行容器，设置匹配的 fsGroup 和 fsGroupChangePolicy: OnRootMismatch。对于 PostgreSQL，请把 PGDATA 设为卷的子目录。对密钥和 cookie 文件，去掉组和其他用户的访问权限。'
  next:
    - kubectl describe {object}
  variants:
    - when: {contains: ['Read security file failed', 'Unable to acquire security key']}
      en:
        title: 'MongoDB cannot use its key file'
        why: 'The key file is missing or invalid, has the wrong owner, or is accessible to other users.'
        fix: Check the path and the reported error. The file must belong to the MongoDB user and allow no group or world access (mode 0400 or 0600).
      zh:
        title: 'MongoDB 无法使用其密钥文件'
        why: '密钥文件缺失或无效、所有者错误，或可被其他用户访问。'
        fix: 检查路径和报告的错误。该文件必须属于 MongoDB 用户，且组和其他用户不可访问（权限为 0400 或 0600）。
  samples:
    - 'FATAL:  data directory "/var/lib/postgresql/data" has wrong ownership'
    - 'Cookie file /var/lib/rabbitmq/.erlang.cookie must be accessible by owner only'

- id: rabbitmq-cookie-directory
  source: unconfirmed
  severity: critical
  role: cause
  speakers: [pod, controller, tool]
  patterns: 'Cookie file {file} is of type directory'
  en:
    title: the RabbitMQ cookie path is a directory instead of a file
    why: 'Usually a Secret or ConfigMap is mounted as a directory at {file}.'
    fix: Mount the key with `subPath`, or remove the mount and set RABBITMQ_ERLANG_COOKIE.
  zh:
    title: RabbitMQ 的 cookie 路径是目录而不是文件
    why: '通常是 Secret 或 ConfigMap 以目录形式挂载到了 {file}。'
    fix: 用 `subPath` 挂载该键，或删除该挂载并设置 RABBITMQ_ERLANG_COOKIE。
  samples:
    - 'Cookie file /var/lib/rabbitmq/.erlang.cookie is of type directory'
- id: db-data-not-empty
  source: https://packages.debian.org/bookworm/postgresql-15
  severity: critical
  site: [pod]
  role: cause
  speakers: [pod, controller, tool]
  patterns:
    - 'directory "{directory}" exists but is not empty'
    - 'specified but the data directory has files in it'
    - 'Found directory {directory}, ''lost+found'' is not in the form of topic-partition'
    - 'is not in the form of topic-partition'
    - 'It contains a lost+found directory'
  brief: [Data directory is not empty, 数据目录不为空]
  en:
    title: the database cannot start because its data directory contains unexpected files
    why: Usually the directory contains only lost+found, which exists at the root of every new ext4 volume. Otherwise it holds an interrupted initialization or other data.
    fix: 'For a new database, mount a subdirectory with subPath. In PostgreSQL, you can set PGDATA instead. In Kafka, you can set log.dirs instead. Existing data must be moved to the subdirectory too. Check the files before deleting any.'
  zh:
    title: 数据目录中有意料之外的文件，数据库无法启动
    why: 通常目录中只有 lost+found，每个新的 ext4 卷的根目录下都有它。否则是中断的初始化留下的文件或其他数据。
    fix: 新数据库请用 subPath 挂载子目录。PostgreSQL 也可以改设 PGDATA。Kafka 也可以改设 log.dirs。已有的数据也必须移到该子目录。删除任何文件之前先查看内容。
  next:
    - kubectl describe {object}
  samples:
    - 'initdb: error: directory "/var/lib/postgresql/data" exists but is not empty'
    - '[ERROR] [MY-010457] [Server] --initialize specified but the data directory has files in it. Aborting.'

- id: db-first-password-missing
  source: unconfirmed
  severity: critical
  site: [pod]
  role: cause
  certain: true
  speakers: [pod, controller, tool]
  patterns:
    - 'Database is uninitialized and superuser password is not specified'
    - 'Database is uninitialized and password option is not specified'
    - 'MYSQL_USER="root", MYSQL_USER and MYSQL_PASSWORD are for configuring a regular user'
    - 'The {variable} environment variable is empty or not set. Set the environment variable ALLOW_EMPTY_PASSWORD'
    - 'environment variable is empty or not set. Set the environment variable ALLOW_EMPTY_PASSWORD'
    - 'Please define an environment variable ''OPENSEARCH_INITIAL_ADMIN_PASSWORD'''
    - 'No custom admin password found'
  brief: [Credentials missing or invalid, 凭据缺失或无效]
  en:
    title: 'the container cannot start: the required database credentials are missing or invalid'
    why: To initialize an empty volume, the image needs a password in a variable such as POSTGRES_PASSWORD or MYSQL_ROOT_PASSWORD. Bitnami images, including applications such as WordPress, check their password variables on every start.
    fix: Store the password in a Secret and pass it in the variable named in the message. Do not set MYSQL_USER to root.
  zh:
    title: 容器无法启动：所需的数据库凭据缺失或无效
    why: 卷为空时，镜像需要从 POSTGRES_PASSWORD、MYSQL_ROOT_PASSWORD 等变量取得密码。Bitnami 镜像（包括 WordPress 等应用）每次启动都会检查密码变量。
    fix: 把密码放入 Secret，并以消息指出的变量传入。MYSQL_USER 不能是 root。
  next:
    - kubectl describe {object}
  samples:
    - 'Error: Database is uninitialized and superuser password is not specified.'
    - '[ERROR] [Entrypoint]: Database is uninitialized and password option is not specified'

- id: pg-checkpoint-missing
  source: https://packages.debian.org/bookworm/postgresql-15
  severity: critical
  role: cause
  speakers: [pod, controller, tool]
  patterns:
    - 'could not locate required checkpoint record'
    - 'could not find redo location referenced by checkpoint record'
    - 'WAL ends before end of online backup'
    - 'WAL ends before consistent recovery point'
    - 'recovery ended before configured recovery target was reached'
  brief: [WAL is missing, 缺少 WAL]
  en:
    title: PostgreSQL cannot complete recovery because required WAL is missing
    why: The WAL is not in the archive, restore_command failed, or the recovery target is later than the archived WAL. A stale backup_label file after a crash has the same effect.
    fix: 'Check that the archive is readable and has all WAL from the start of the backup to the recovery target. Never remove backup_label from a restored backup: that corrupts the data.'
  zh:
    title: PostgreSQL 缺少所需的 WAL，无法完成恢复
    why: 归档中没有该 WAL、restore_command 失败，或恢复目标晚于已归档的 WAL。崩溃后残留的 backup_label 文件也有同样的效果。
    fix: 确认归档可读，且包含从备份开始到恢复目标的全部 WAL。切勿删除已还原备份中的 backup_label，否则会损坏数据。
  samples:
    - 'FATAL:  could not locate required checkpoint record'

- id: db-data-damaged
  source: redis/redis src/rdb.c; https://packages.debian.org/bookworm/postgresql-15; https://packages.debian.org/bookworm/libsqlite3-0
  severity: critical
  site: [pod]
  role: cause
  speakers: [pod, controller, tool]
  patterns:
    - 'Ignoring the redo log due to missing'
    - '[InnoDB] Assertion failure'
    - 'could not locate a valid checkpoint record'
    - 'invalid page in block {block} of relation {file}'
    - 'could not read block {block} in file "{file}"'
    - 'Database page corruption on disk or a failed file read'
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
  brief: [Data appears to be corrupt, 数据似乎已损坏]
  en:
    title: the database files appear to be corrupted or unreadable
    why: Common causes are a node crash, a disk failure, a full volume, or two servers writing to the same volume. An error that only says a file cannot be opened or loaded may be due to permissions. An InnoDB assertion failure can also come from a server bug or stalled I/O.
    fix: Rule out wrong permissions and a full volume, and snapshot the volume.
  zh:
    title: 数据库文件可能已损坏或无法读取
    why: 常见原因是节点崩溃、磁盘故障、卷写满，或两个服务器写入同一个卷。如果错误只是说文件无法打开或加载，也可能是权限问题。InnoDB 断言失败也可能由服务器缺陷或 I/O 停滞引起。
    fix: 先排除权限错误和卷写满，并为卷创建快照。
  last_resort:
    - needs: down
      component: postgres postgis patroni spilo timescale mysql mariadb percona mongo
      en: Then restore from a backup or re-clone from a healthy replica. Repair tools such as pg_resetwal can lose data; use them as a last resort.
      zh: 然后从备份恢复，或从健康副本重新克隆。pg_resetwal 等修复工具可能丢失数据，只应作为最后手段。
  next:
    - run: kubectl get pvc,volumesnapshots{all}
      en: which volumes have a snapshot
      zh: 哪些卷有快照
  samples:
    - 'PANIC:  could not locate a valid checkpoint record'

- id: redis-log-damaged
  source: redis/redis src/aof.c; redis/redis src/rdb.c
  severity: critical
  role: cause
  speakers: [pod, controller, tool]
  patterns:
    - 'Bad file format reading the append only file {file}: make a backup'
    - 'Bad file format reading the append only file'
    - 'Unexpected end of file reading the append only file {file}'
    - 'Unexpected end of file reading the append only file'
    - 'Short read or OOM loading DB. Unrecoverable error'
    - 'Fatal error loading the DB'
  brief: [Cannot load its data, 无法加载数据]
  en:
    title: Redis cannot load its append-only file (AOF) or RDB snapshot
    why: The file is usually truncated or corrupted after a crash or a full disk. "Fatal error loading the DB" can also report another error, such as denied permission.
    fix: Back up /data first. `redis-check-aof` and `redis-check-rdb` show where a file is corrupted.
  zh:
    title: Redis 无法加载 AOF 文件或 RDB 快照
    why: 通常是崩溃或磁盘写满导致文件被截断或损坏。“Fatal error loading the DB”也可能报告其他错误，如权限不足。
    fix: 先备份 /data。`redis-check-aof` 和 `redis-check-rdb` 可以显示文件损坏的位置。
  last_resort:
    - needs: down
      component: redis valkey keydb
      en: For an AOF, run `redis-check-aof --fix` in a pod that mounts the volume; this discards all writes after the corruption. Restore a corrupted RDB file from a backup or replica.
      zh: 对于 AOF，在挂载该卷的 Pod 中运行 `redis-check-aof --fix`，这会丢弃损坏位置之后的所有写入。RDB 文件损坏时，从备份或副本恢复。
  samples:
    - 'Bad file format reading the append only file appendonly.aof.27.incr.aof: make a backup of your AOF file, then use ./redis-check-aof --fix <filename.manifest>'

- id: db-volume-full
  source: minio/minio cmd/api-errors.go; cloudnative-pg/cloudnative-pg internal/controller/cluster_controller.go; https://packages.debian.org/bookworm/mariadb-server-core
  severity: critical
  call_label: [disk full, 磁盘已满]
  tags: [callee-state]
  site: [pod]
  role: cause
  speakers: [pod, controller, tool]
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
  brief: [Too little free space, 剩余空间不足]
  en:
    title: the database rejects writes because it has too little free space
    why: 'Usually the volume is full or nearly full of old data, or of write-ahead logs retained for a dead replica or a failing archive. Elasticsearch, RabbitMQ and MinIO stop at a free-space threshold. In MySQL, "The table is full" for a name with #sql means that a temporary table reached its size limit or filled tmpdir.'
    fix: If the volume is full, expand the PVC (requires allowVolumeExpansion in the StorageClass), then delete old data through the database, never by removing files. For a temporary table, simplify the query, or raise temptable_max_ram and temptable_max_mmap.
  zh:
    title: 数据库可用空间不足，拒绝写入
    why: '通常是卷已满或将满：旧数据过多，或因副本失联、归档失败而保留了预写日志。Elasticsearch、RabbitMQ 和 MinIO 在可用空间低于阈值时就会停止写入。在 MySQL 中，如果“The table is full”的表名含有 #sql，则是临时表达到了大小上限或写满了 tmpdir。'
    fix: 如果卷已满，请扩容 PVC（需要 StorageClass 启用 allowVolumeExpansion），然后通过数据库删除旧数据，切勿直接删文件。如果是临时表，请简化查询，或提高 temptable_max_ram 和 temptable_max_mmap。
  next:
    - kubectl get pvc{all}
  variants:
    - when: {contains: ['disk resource limit alarm', 'Free disk space is insufficient']}
      brief: [Too little free space, 剩余空间不足]
      certain: true
      en:
        title: RabbitMQ blocks publishers because its disk has too little free space
        why: The free space on its data volume is below `disk_free_limit`. An alarm on one node blocks the publishers of the whole RabbitMQ cluster.
        fix: Expand the PVC (requires allowVolumeExpansion in the StorageClass), or let consumers drain the queues. If the volume is not nearly full, lower `disk_free_limit`.
      zh:
        title: RabbitMQ 的可用磁盘空间不足，已阻塞消息发布
        why: 数据卷的可用空间低于 `disk_free_limit`。一个节点触发告警，整个 RabbitMQ 集群的发布者都会被阻塞。
        fix: 扩容 PVC（需要 StorageClass 启用 allowVolumeExpansion），或让消费者处理完队列中的消息。如果卷远未写满，请调低 `disk_free_limit`。
    - when: {contains: ['#sql']}
      en:
        title: 'a temporary table of the database is full'
        why: 'A query or ALTER TABLE needed a temporary table that reached its size limit or filled its file system, usually tmpdir.'
        fix: 'Check the free space in tmpdir and the data directory. If there is enough, simplify the query, or raise temptable_max_ram and temptable_max_mmap (MySQL 8).'
      zh:
        title: '数据库的临时表已满'
        why: '查询或 ALTER TABLE 所需的临时表达到了大小上限，或写满了所在的文件系统（通常是 tmpdir）。'
        fix: '检查 tmpdir 和数据目录的可用空间。如果空间充足，请简化查询，或提高 temptable_max_ram 和 temptable_max_mmap（MySQL 8）。'
  samples:
    - 'ERROR:  could not extend file "base/16384/16397": No space left on device'
    - 'index [orders] blocked by: [TOO_MANY_REQUESTS/12/disk usage exceeded flood-stage watermark, index has read-only-allow-delete block]'

- id: es-disk-watermark
  source: unconfirmed
  severity: warning
  role: cause
  certain: true
  speakers: [pod, controller, tool]
  matches_info: true
  patterns:
    - 'high disk watermark [{limit}] exceeded on'
    - 'low disk watermark [{limit}] exceeded on'
  en:
    title: the disk of an Elasticsearch node is filling up
    why: 'Above the {limit} watermark, Elasticsearch stops allocating shards to the node or relocates them. At the flood stage (95% by default), indices become read-only.'
    fix: Expand the PVC, add a node, or delete indices that you no longer need (ILM).
  zh:
    title: Elasticsearch 节点的磁盘即将写满
    why: '超过 {limit} 水位线后，Elasticsearch 不再向该节点分配分片，或将分片迁走。达到 flood stage（默认 95%）时，索引变为只读。'
    fix: 扩容 PVC、增加节点，或删除不再需要的索引（ILM）。
  next:
    - kubectl get pvc{all}
  samples:
    - 'high disk watermark [90%] exceeded on [x7Fq][es-0][/usr/share/elasticsearch/data] free: 1.9gb[9.8%], shards will be relocated away from this node'

# Kernel limits and memory.

- id: es-memory-maps
  source: unconfirmed
  severity: critical
  role: cause
  certain: true
  speakers: [pod, controller, tool]
  patterns:
    - 'max virtual memory areas vm.max_map_count [{current}] is too low, increase to at least [{needed}]'
    - 'vm.max_map_count [{current}] is too low'
  brief: [vm.max_map_count too low, vm.max_map_count 过低]
  en:
    title: vm.max_map_count on the node is too low for Elasticsearch
    why: 'vm.max_map_count is {current}; Elasticsearch requires at least 262144.'
    fix: 'Run `sysctl -w vm.max_map_count=262144` on every eligible node and persist it in /etc/sysctl.d, or use a privileged init container. For small data sets, you can set node.store.allow_mmap: false instead.'
  zh:
    title: 节点的 vm.max_map_count 对 Elasticsearch 来说过低
    why: 'vm.max_map_count 为 {current}，而 Elasticsearch 要求至少 262144。'
    fix: '在可能运行它的每个节点上设置 `sysctl -w vm.max_map_count=262144`，并写入 /etc/sysctl.d 以持久化，或使用特权 Init 容器。数据较少时可用 node.store.allow_mmap: false 绕过。'
  next:
    - node: sysctl vm.max_map_count
      en: the current limit
      zh: 当前上限
  samples:
    - 'max virtual memory areas vm.max_map_count [65530] is too low, increase to at least [262144]'

- id: es-bootstrap-checks
  source: unconfirmed
  severity: critical
  role: wrapper
  speakers: [pod, controller, tool]
  patterns:
    - 'bootstrap check failure [{number}] of [{count}]: {reason...}'
    - 'the default discovery settings are unsuitable for production use; {reason...}'
  en:
    title: 'an Elasticsearch bootstrap check failed: {reason}'
    why: Elasticsearch does not start in production mode until all bootstrap checks pass.
    fix: 'Fix each failed check listed in the log. For a single node, set discovery.type: single-node.'
  zh:
    title: 'Elasticsearch 启动检查失败：{reason}'
    why: 在生产模式下，所有启动检查都通过后 Elasticsearch 才会启动。
    fix: '按检查结果逐项修正。单节点请设置 discovery.type: single-node。'
  samples:
    - 'bootstrap check failure [1] of [1]: the default discovery settings are unsuitable for production use; at least one of [discovery.seed_hosts, discovery.seed_providers, cluster.initial_master_nodes] must be configured'

- id: es-checks-summary
  source: unconfirmed
  severity: warning
  role: outcome
  speakers: [pod, controller, tool]
  patterns: 'bootstrap checks failed'
  brief: [Bootstrap checks failed, 引导检查失败]
  en:
    title: Elasticsearch cannot start because bootstrap checks failed
    why: The following log lines list the failed checks.
    fix: 'Fix each failed check. For a single node, set discovery.type: single-node.'
  zh:
    title: 启动检查失败，Elasticsearch 无法启动
    why: 随后的日志行列出了失败的检查项。
    fix: '按检查结果逐项修正。单节点请设置 discovery.type: single-node。'
  samples:
    - 'ERROR: [1] bootstrap checks failed'

- id: es-shard-limit
  source: unconfirmed
  severity: critical
  role: cause
  certain: true
  speakers: [pod, controller, tool]
  patterns:
    - 'shards, but this cluster currently has [{now}]/[{most}]'
  brief: [Shard limit reached, 分片数已达上限]
  en:
    title: 'Elasticsearch cannot create an index: {now} of {most} shards are in use'
    why: The default limit is 1000 shards per data node. Many small indices exhaust it quickly.
    fix: Delete indices that you no longer need, and use fewer shards or an index lifecycle policy. Raise cluster.max_shards_per_node only as a temporary measure.
  zh:
    title: 'Elasticsearch 无法创建索引：分片已使用 {now}，上限为 {most}'
    why: 默认上限为每个数据节点 1000 个分片。大量小索引会很快将其用尽。
    fix: 删除不再需要的索引，并减少分片数或使用索引生命周期策略。调高 cluster.max_shards_per_node 只应作为临时措施。
  samples:
    - 'this action would add [2] total shards, but this cluster currently has [1000]/[1000] maximum shards open;'

- id: es-document-refused
  source: unconfirmed
  severity: warning
  role: cause
  speakers: [pod, controller, tool]
  patterns:
    - 'failed to parse field [{field}] of type [{type}]'
    - 'Limit of total fields [{limit}] has been exceeded'
  en:
    title: Elasticsearch rejects documents that do not match the index mapping
    why: 'The field {field|being indexed} is mapped to a different type, or the index has reached its field limit.'
    fix: Use a consistent type for each field, and send fewer distinct fields. Changing the mapped type requires a new index.
  zh:
    title: Elasticsearch 拒绝与索引映射不符的文档
    why: '{field|正在写入的} 字段被映射为另一种类型，或索引已达到字段数上限。'
    fix: 同一字段始终使用相同类型，并减少不同字段的数量。更改映射类型需要新建索引。
  samples:
    - 'failed to parse field [status] of type [long] in document with id ''7'''

- id: es-noise
  source: unconfirmed
  severity: harmless
  role: noise
  speakers: [pod, controller, tool]
  patterns:
    - 'exception during geoip databases update'
    - 'this node is locked into cluster UUID … and will not attempt further cluster bootstrapping'
  samples: 'exception during geoip databases update'

- id: es-data-unavailable
  source: unconfirmed
  severity: critical
  role: state
  speakers: [pod, controller, tool]
  matches_info: true
  patterns:
    - 'all shards failed'
    - 'status changed from [YELLOW] to [RED]'
    - 'status changed from [GREEN] to [RED]'
  brief: [Shards are unavailable, 分片不可用]
  en:
    title: Elasticsearch has unavailable or failing shards
    why: 'Red status means that a primary shard is unassigned: a node is down, a disk is full, or the shard is corrupted. "all shards failed" can also come from an invalid query.'
    fix: Run `GET _cluster/allocation/explain` to see why a shard is unassigned, and restore any missing nodes. If the cluster is green, check root_cause in the query's error.
  zh:
    title: Elasticsearch 有分片不可用或执行失败
    why: red 状态表示有主分片未分配：节点宕机、磁盘已满或分片损坏。“all shards failed”也可能由无效的查询引起。
    fix: 运行 `GET _cluster/allocation/explain` 查看分片未分配的原因，并恢复缺失的节点。如果集群为 green，检查查询错误中的 root_cause。
  next:
    - kubectl get pods{all} -o wide
  samples:
    - 'Cluster health status changed from [YELLOW] to [RED] (reason: [shards failed])'

- id: opensearch-security-not-set-up
  source: unconfirmed
  severity: warning
  role: state
  speakers: [pod, controller, tool]
  patterns:
    - 'OpenSearch Security not initialized'
    - 'Open Distro Security not initialized'
    - 'Not yet initialized (you may need to run securityadmin)'
    - 'Failure no such index [.opendistro_security] retrieving configuration'
  short_why: [2]
  en:
    title: OpenSearch rejects requests until its security configuration is loaded
    why: The configuration is stored in an index. The message is normal during startup, and persists if the cluster has no leader or the index was never initialized.
    fix: If the message persists, check that the cluster has a leader. securityadmin.sh initializes the index, but overwrites existing users and roles.
  zh:
    title: OpenSearch 在加载安全配置之前拒绝请求
    why: 该配置保存在一个索引中。启动期间出现属于正常；如果集群没有主节点或该索引从未初始化，则会持续出现。
    fix: 如果持续出现，确认集群已有主节点。securityadmin.sh 可以初始化该索引，但会覆盖现有的用户和角色。
  next:
    - kubectl get pods{all}
  samples:
    - 'OpenSearch Security not initialized.'

- id: kibana-not-ready
  source: unconfirmed
  severity: warning
  role: state
  speakers: [pod, controller, tool]
  patterns:
    - 'Kibana server is not ready yet'
    - 'Action failed with … Retrying attempt {number} in {time} seconds'
    - 'License information could not be obtained from Elasticsearch'
  en:
    title: Kibana is still starting or cannot use Elasticsearch
    why: Usually Kibana is still migrating saved objects, or Elasticsearch is unreachable, rejects the credentials, or has red status.
    fix: Wait a few minutes, then check the Kibana log for the cause.
  zh:
    title: Kibana 仍在启动，或无法使用 Elasticsearch
    why: 通常是 Kibana 仍在迁移已保存对象，或 Elasticsearch 不可达、拒绝了凭据或处于 red 状态。
    fix: 等待几分钟，然后在 Kibana 的日志中查找原因。
  next:
    - kubectl get pods{all}
  samples:
    - 'Kibana server is not ready yet'

- id: db-shared-memory-full
  source: https://packages.debian.org/bookworm/postgresql-15
  severity: critical
  site: [pod]
  role: cause
  certain: true
  speakers: [pod, controller, tool]
  patterns:
    - 'could not resize shared memory segment "{segment}" to {size} bytes: No space left on device'
    - 'workers are out of shared memory'
  en:
    title: the container has run out of shared memory (/dev/shm)
    why: /dev/shm is 64 MB by default, which PostgreSQL parallel queries and PyTorch data loaders can exceed. The message does not refer to the data volume.
    fix: 'Mount an emptyDir with medium: Memory at /dev/shm, and add its size to the memory limit.'
  zh:
    title: 容器的共享内存（/dev/shm）已耗尽
    why: /dev/shm 默认为 64 MB，PostgreSQL 的并行查询和 PyTorch 的数据加载进程可能超出。该消息与数据卷无关。
    fix: '在 /dev/shm 挂载 medium: Memory 的 emptyDir，并把其大小计入内存上限。'
  samples:
    - 'ERROR:  could not resize shared memory segment "/PostgreSQL.1804289383" to 8388608 bytes: No space left on device'
    - 'RuntimeError: DataLoader worker (pid 210) is killed by signal: Bus error. It is possible that dataloader''s workers are out of shared memory.'

- id: db-memory-full
  source: redis/redis src/server.c
  severity: warning
  call_label: [memory full, 内存已满]
  tags: [callee-state]
  site: [pod]
  role: cause
  certain: true
  speakers: [pod, controller, tool]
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
  short_why: [1, 2]
  brief: [Database memory limit reached, 数据库内存已达上限]
  en:
    title: the database rejects requests that exceed a configured memory limit
    why: The database enforces this limit itself. In Redis, it is the setting `maxmemory`. ClickHouse, Elasticsearch and RabbitMQ derive the default from the available memory or heap size. In ClickHouse, "for query" means the per-query limit max_memory_usage, not the server's.
    fix: Check for keys without expiry, large queries or queues without consumers. Reduce the usage, or raise the limit named in the message and make sure that the container's limit covers it.
  zh:
    title: 请求超出配置的内存上限，被数据库拒绝
    why: 该上限由数据库自身执行。在 Redis 中，它是配置项 `maxmemory`。ClickHouse、Elasticsearch 和 RabbitMQ 根据可用内存或堆大小计算其默认值。在 ClickHouse 中，“for query”指单个查询的上限 max_memory_usage，而非服务器的上限。
    fix: 检查是否有不过期的键、大查询或没有消费者的队列。降低用量，或提高消息中提到的上限，并确保容器的限制足够。
  next:
    - run: kubectl top pods{all}
      en: which pods use the most memory
      zh: 哪些 Pod 占用内存最多
  samples:
    - 'OOM command not allowed when used memory > ''maxmemory''.'

- id: redis-kernel-hints
  source: redis/redis src/syscheck.c; redis/redis src/server.c
  severity: harmless
  role: noise
  speakers: [pod, controller, tool]
  patterns:
    - 'Memory overcommit must be enabled'
    - 'overcommit_memory is set to 0'
    - 'you have Transparent Huge Pages (THP) support enabled'
    - 'The TCP backlog setting of {number} cannot be enforced'
    - 'no config file specified, using the default config'
    - 'You requested maxclients of {number} requiring at least'
  en:
    title: 'Redis logs a tuning recommendation at startup'
    why: Redis still starts. Without memory overcommit, a background save can fail when memory is low.
    fix: No action is needed for a cache. For large data sets, set vm.overcommit_memory=1 on the nodes.
  zh:
    title: Redis 启动时给出调优建议
    why: Redis 仍会启动。未开启内存超分时，后台保存可能在内存不足时失败。
    fix: 用作缓存时无需处理。数据量大时，在节点上设置 vm.overcommit_memory=1。
  variants:
    - when: {contains: ['You requested maxclients']}
      en:
        title: 'Redis lowered maxclients to fit the open file limit'
        why: 'Redis still starts, but accepts fewer connections than configured.'
        fix: 'Raise the open file limit in the container runtime only if you need more connections.'
      zh:
        title: 'Redis 按打开文件数上限调低了 maxclients'
        why: 'Redis 仍会启动，但接受的连接数少于配置值。'
        fix: '只有需要更多连接时，才在容器运行时中调高打开文件数上限。'
  samples:
    - 'WARNING Memory overcommit must be enabled! Without it, a background save or replication may fail under low memory condition.'

- id: db-cpu-too-old
  source: unconfirmed
  severity: critical
  site: [pod]
  role: cause
  tags: [guesses]
  speakers: [pod, controller, tool]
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
  brief: [CPU may lack instructions, CPU 可能不支持所需指令]
  en:
    title: the binary uses instructions that the node's CPU may not support
    why: Many current images require AVX or x86-64-v2. Virtual machines often expose an older CPU model than the host's. Less often, SIGILL comes from a bug in the binary.
    fix: Set the VM's CPU type to "host", or run the pod on a newer node.
  zh:
    title: 程序使用了节点的 CPU 可能不支持的指令
    why: 许多较新的镜像需要 AVX 或 x86-64-v2。虚拟机呈现的 CPU 型号常比宿主机旧。少数情况下，SIGILL 由程序缺陷引起。
    fix: 把虚拟机的 CPU 类型设为“host”，或在较新的节点上运行 Pod。
  variants:
    - when: {contains: [ARMv8.2-A]}
      en:
        title: the binary requires ARMv8.2-A, which the node's CPU does not support
        why: MongoDB requires it since 4.4.19. Older ARM boards, such as the Raspberry Pi 4, lack it.
        fix: Run the pod on a node with a newer ARM CPU or an x86-64 CPU.
      zh:
        title: 程序需要 ARMv8.2-A，而节点的 CPU 不支持
        why: MongoDB 从 4.4.19 起有此要求。Raspberry Pi 4 等较旧的 ARM 设备不支持它。
        fix: 在 ARM CPU 较新的节点或 x86-64 节点上运行该 Pod。
    - when: {contains: [with AVX support]}
      en:
        title: the binary requires AVX, which the node's CPU does not provide
        why: MongoDB requires AVX since 5.0. Virtual machines often expose an older CPU model than the host's.
        fix: Set the VM's CPU type to "host", or run the pod on a newer node. MongoDB 4.4 runs without AVX, but no longer gets security fixes.
      zh:
        title: 程序需要 AVX，而节点的 CPU 没有提供
        why: MongoDB 从 5.0 起需要 AVX。虚拟机呈现的 CPU 型号常比宿主机旧。
        fix: 把虚拟机的 CPU 类型设为“host”，或在较新的节点上运行 Pod。MongoDB 4.4 不需要 AVX，但已不再有安全更新。
  samples:
    - 'Illegal instruction (core dumped)'
    - 'Fatal glibc error: CPU does not support x86-64-v2'
    - 'WARNING: MongoDB 5.0+ requires a CPU with AVX support, and your current system does not appear to have that!'

- id: sonarqube-search-ended
  source: unconfirmed
  severity: critical
  role: outcome
  speakers: [pod, controller, tool]
  superseded_by: es-memory-maps
  patterns: 'Process exited with exit value [{process}]: {code}'
  en:
    title: 'the SonarQube process {process} exited with code {code}'
    why: The process named es or ElasticSearch is the embedded Elasticsearch, which usually fails because of a low vm.max_map_count, insufficient memory or an unwritable volume. The web process often fails on its database. Code 143 means that the process was asked to stop.
    fix: Check the preceding log lines, or the logs directory in the container. If vm.max_map_count is too low, run `sysctl -w vm.max_map_count=524288` on each node.
  zh:
    title: 'SonarQube 的 {process} 进程已退出，退出码为 {code}'
    why: es 或 ElasticSearch 进程是内置的 Elasticsearch，通常因 vm.max_map_count 过低、内存不足或卷不可写而失败。web 进程常因数据库问题失败。退出码 143 表示进程被要求停止。
    fix: 查看之前的日志行，或容器中的 logs 目录。如果 vm.max_map_count 过低，在每个节点上运行 `sysctl -w vm.max_map_count=524288`。
  next:
    - kubectl describe {object}
  samples:
    - '2026.11.23 20:11:02 WARN  app[][o.s.a.p.AbstractManagedProcess] Process exited with exit value [es]: 78'

# Replicas, leaders, quorum.

- id: db-write-to-replica
  source: redis/redis src/server.c; https://packages.debian.org/bookworm/postgresql-15
  severity: critical
  call_label: [read-only, 只读]
  tags: [callee-state]
  site: [pod]
  role: cause
  speakers: [pod, controller, tool]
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
  brief: [Database is read-only, 数据库只读]
  en:
    title: the client is using a read-only database instance or session
    why: Usually the primary changed in a failover, or the client uses the read-only Service. The server or session may also be configured as read-only.
    fix: Connect to the primary's Service (often …-rw or …-primary), or use Sentinel or a replica set connection string. If the client already uses the primary, check the read-only settings of the server and the transaction.
  zh:
    title: 客户端使用的是只读的数据库实例或会话
    why: 通常是故障切换后主节点已变更，或客户端使用了只读 Service。也可能是服务器或会话被设为只读。
    fix: 连接主库的 Service（常以 -rw 或 -primary 结尾），或通过 Sentinel、副本集地址连接。如果已连接主库，检查服务器和事务的只读设置。
  next:
    - run: kubectl get svc,endpoints{all}
      en: which Service points to the primary
      zh: 哪个 Service 指向主库
  variants:
    - when: {contains: ['no replset config']}
      brief: [No replica set configuration, 没有副本集配置]
      en:
        title: 'the MongoDB member has no replica set configuration'
        why: 'The replica set was not initiated, or this member was not added to it.'
        fix: 'Run rs.initiate() once on one member of a new set, or rs.add() on the primary of an existing one. If an operator manages the set, check its log instead.'
      zh:
        title: 'MongoDB 成员没有副本集配置'
        why: '副本集尚未初始化，或该成员未加入副本集。'
        fix: '新副本集在一个成员上执行一次 rs.initiate()，已有的副本集在主节点上执行 rs.add()。如果由 Operator 管理，则应查看其日志。'
  samples:
    - 'ERROR:  cannot execute INSERT in a read-only transaction'
    - 'READONLY You can''t write against a read only replica.'

- id: db-no-leader
  source: openbao/openbao internal/http/handler.go; redis/redis src/cluster.c
  severity: critical
  call_label: [no leader, 没有主节点]
  site: [pod]
  role: state
  speakers: [pod, controller, tool]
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
  brief: [No leader or quorum, 没有领导者或法定人数]
  en:
    title: a cluster member or client cannot reach a leader or a quorum
    why: Usually the cluster has no leader. Writes fail until a majority of members can reach each other and elect one; during a failover this is brief. If only one member reports it, that member may be cut off. In Redis Cluster, CLUSTERDOWN can also mean that hash slots are unassigned.
    fix: Start the missing members; if all were down, start them together. Then check that their names resolve and that NetworkPolicies allow their ports.
  zh:
    title: 集群成员或客户端无法联系到主节点或法定数量的成员
    why: 通常是集群没有主节点。在过半成员互相可达并选出主节点之前，写入会失败；故障切换期间会短暂出现。如果只有一个成员报告，可能是该成员与集群失联。在 Redis Cluster 中，CLUSTERDOWN 也可能表示有哈希槽未分配。
    fix: 恢复缺失的成员；全部停止过时，应同时启动。再确认它们的名称可以解析，且 NetworkPolicy 放行其端口。
  next:
    - run: kubectl get pods{all} -o wide
      en: which members are missing
      zh: 缺少哪些成员
  variants:
    - when: {contains: ['No suitable servers found']}
      en:
        title: 'the MongoDB client cannot find a suitable server'
        why: 'The servers are down or unreachable, TLS failed, or the replica set has no primary.'
        fix: 'Check the connection error at the end of the message, the connection string and the MongoDB pods.'
      zh:
        title: 'MongoDB 客户端找不到合适的服务器'
        why: '服务器宕机或不可达、TLS 失败，或副本集没有主节点。'
        fix: '检查消息末尾的连接错误、连接字符串和 MongoDB Pod。'
    - when: {contains: ['Hash slot not served']}
      en:
        title: 'no Redis Cluster node serves the key''s hash slot'
        why: 'The cluster was never created, or slots were left unassigned after a node was removed or reset.'
        fix: 'Check slot coverage with `redis-cli --cluster check`. Create a new cluster with `redis-cli --cluster create`. For an existing one, restore the missing node first: reassigning its slots does not recover their data.'
      zh:
        title: '没有 Redis Cluster 节点负责该键的哈希槽'
        why: '集群从未创建，或节点被移除或重置后有哈希槽未分配。'
        fix: '用 `redis-cli --cluster check` 检查哈希槽的覆盖情况。新集群用 `redis-cli --cluster create` 创建。已有的集群请先恢复缺失的节点：重新分配哈希槽不会找回其中的数据。'
  samples:
    - 'master not discovered or elected yet, an election requires at least 2 nodes with ids from [a1, b2, c3]'
    - 'CLUSTERDOWN The cluster is down'

- id: db-members-too-few
  source: minio/minio cmd/object-api-errors.go; redis/redis src/server.c
  severity: warning
  site: [pod]
  role: cause
  speakers: [pod, controller, tool]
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
  brief: [Too few database members, 数据库成员不足]
  en:
    title: too few database members are available for this request
    why: Usually members or drives are down, unreachable or lagging, or the replication factor or quorum is larger than the cluster, as is common on a single-node test cluster. Kafka's coordinator is also briefly unavailable at startup, and a slow DDL query can cause the ClickHouse timeout.
    fix: Restore the missing members. With a single Kafka broker, set all replication factors to 1, including offsets.topic.replication.factor.
  zh:
    title: 数据库当前可用的成员过少，无法处理该请求
    why: 通常是有成员或磁盘离线、不可达或滞后，或副本因子、法定人数大于集群规模，这在单节点测试集群中很常见。Kafka 的协调器在启动时也会短暂不可用；ClickHouse 的超时也可能由缓慢的 DDL 查询引起。
    fix: 恢复缺失的成员。只有一个 Kafka broker 时，把所有副本因子设为 1，包括 offsets.topic.replication.factor。
  next:
    - run: kubectl get pods{all} -o wide
      en: which members are missing
      zh: 缺少哪些成员
  samples:
    - 'org.apache.kafka.common.errors.NotEnoughReplicasException: Messages are rejected since there are fewer in-sync replicas than required.'
    - 'InvalidReplicationFactorException: Replication factor: 3 larger than available brokers: 1.'

- id: db-member-of-other-cluster
  source: patroni/patroni patroni/ha.py; apache/kafka metadata/src/main/java/org/apache/kafka/metadata/properties/MetaPropertiesEnsemble.java
  severity: critical
  site: [pod]
  role: cause
  speakers: [pod, controller, tool]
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
  brief: [Stored identity conflicts, 存储的身份冲突]
  en:
    title: the identity stored on the volume conflicts with the cluster or member configuration
    why: Usually one side was recreated while the other kept its data, for example ZooKeeper without a volume, or a PVC reused by a different member. A configured ID, cluster name or data center may also have changed.
    fix: If an ID or name was changed, restore it. Otherwise, identify which side has the data you need, and keep it.
  zh:
    title: 卷上保存的身份与集群或成员配置冲突
    why: 通常是一方被重建，而另一方保留了数据，例如 ZooKeeper 没有使用卷，或 PVC 被其他成员复用。也可能是配置的 ID、集群名称或数据中心变了。
    fix: 如果改过 ID 或名称，请恢复原值。否则确认哪一方保存着所需的数据并保留它。
  next:
    - kubectl get pvc{all}
  variants:
    - when: {contains: ['already exists, cancelling join']}
      en:
        title: 'Cassandra cannot join: the ring already has a node with this address'
        why: 'Usually the pod lost its data, or received the IP address of another member.'
        fix: 'Check `nodetool status`. If this node lost its data, start it with -Dcassandra.replace_address_first_boot. If the address belongs to another member, recreate the pod to get a new one.'
      zh:
        title: 'Cassandra 无法加入：环中已有使用该地址的节点'
        why: '通常是该 Pod 丢失了数据，或获得了另一个成员的 IP 地址。'
        fix: '查看 `nodetool status`。如果该节点丢失了数据，使用 -Dcassandra.replace_address_first_boot 启动。如果该地址属于另一个成员，重建 Pod 以获得新地址。'
  samples:
    - 'kafka.common.InconsistentClusterIdException: The Cluster ID MGgNXvf7SjC4WRhDclLxUQ doesn''t match stored clusterId Some(RmjKbi6NQNyiFcWY4rsUbA) in meta.properties.'
    - 'CRITICAL: system ID mismatch, node db-1 belongs to a different cluster: 7527332087491039359 != 7527757238893566933'

- id: galera-not-last
  source: https://packages.debian.org/bookworm/mariadb-server-core
  severity: critical
  role: cause
  speakers: [pod, controller, tool]
  patterns:
    - 'It may not be safe to bootstrap the cluster from this node'
    - 'failed to open gcomm backend connection'
    - 'failed to reach primary view'
    - 'WSREP has not yet prepared node for application use'
    - 'It is not safe to bootstrap'
    - 'FULL_PXC_CLUSTER_CRASH'
    - 'You have the situation of a full PXC cluster crash'
  brief: [No primary component, 没有主组件]
  en:
    title: the Galera node cannot join or bootstrap a primary component
    why: Usually the node cannot reach a majority, or the whole cluster was stopped. After a full stop, only the node with the latest data can safely bootstrap the cluster. "not yet prepared" also appears while a node is still joining.
    fix: 'If other nodes are running, check connectivity to them. If all are down, bootstrap the node with the highest seqno in grastate.dat (safe_to_bootstrap: 1); any other node can lose transactions. If seqno is -1, recover it with `mysqld --wsrep-recover`. Percona''s operator logs the command to run.'
  zh:
    title: Galera 节点无法加入或引导主组件
    why: 通常是该节点无法连接多数成员，或整个集群曾全部停止。全部停止后，只有数据最新的节点才能安全地引导集群。节点仍在加入时也会出现“not yet prepared”。
    fix: '如果其他节点在运行，检查与它们的连通性。如果全部停止，从 grastate.dat 中 seqno 最大的节点引导（safe_to_bootstrap: 1），选错节点可能丢失事务。seqno 为 -1 时，用 `mysqld --wsrep-recover` 恢复该值。Percona 的 Operator 会在日志中给出命令。'
  next:
    - run: kubectl get pods{all} -o wide
      en: which members are running
      zh: 哪些成员在运行
  samples:
    - '[ERROR] WSREP: It may not be safe to bootstrap the cluster from this node. It was not the last one to leave the cluster and may not contain all the updates.'

- id: galera-copy-failed
  source: unconfirmed
  severity: critical
  role: outcome
  speakers: [pod, controller, tool]
  patterns:
    - 'SST script aborted with error {code}'
    - 'Failed to read uuid:seqno from joiner script'
    - 'Application state transfer failed'
    - 'Will never receive state. Need to abort'
    - 'Process completed with error: wsrep_sst_{method}'
    - 'it is impossible to select State Transfer donor'
  en:
    title: the Galera state transfer (SST) to the joining node failed
    why: Usually authentication on the donor failed, the TLS certificates do not match, a volume is full, or no donor is available.
    fix: Check the preceding log lines and the donor's log. Fix the error, then restart this member.
  zh:
    title: 向新加入节点的 Galera 状态传输（SST）失败
    why: 通常是 donor 上认证失败、TLS 证书不匹配、卷已写满，或没有可用的 donor。
    fix: 查看前面的日志行和 donor 的日志。修复错误后重启该成员。
  next:
    - kubectl get pods{all}
  samples:
    - '[ERROR] [MY-000000] [WSREP] SST script aborted with error 1 (Operation not permitted)'

- id: db-replica-too-far-behind
  source: https://packages.debian.org/bookworm/postgresql-15
  severity: warning
  site: [pod]
  role: cause
  speakers: [pod, controller, tool]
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
  brief: [Replica cannot catch up, 副本无法追上主库]
  en:
    title: 'a replica cannot catch up: it is too far behind, or its data has diverged'
    why: Usually the primary has already deleted the WAL, binlog or oplog that the replica needs, or the replica has writes that the current primary never received. PostgreSQL can still catch up if restore_command finds the WAL in an archive. MySQL error 1236 also has other causes, which its text names.
    fix: Check that the primary is healthy, and save any writes that exist only on this replica. It needs a new copy of the data from the primary. To prevent a repeat, retain more log on the primary or use replication slots.
  zh:
    title: 某个副本无法追上：落后过多，或数据已分叉
    why: 通常是主库已删除该副本需要的 WAL、binlog 或 oplog，或副本上有当前主库从未收到的写入。如果 restore_command 能在归档中找到该 WAL，PostgreSQL 仍可追上。MySQL 的 1236 错误还有其他原因，见其错误文本。
    fix: 确认主库健康，并保存仅存于该副本的写入。该副本需要从主库重新获取一份数据。为避免再次发生，在主库保留更多日志，或使用复制槽。
  last_resort:
    - needs: down
      component: postgres postgis patroni spilo timescale mysql mariadb percona mongo
      en: Most operators re-clone a replica when you delete its pod and PVC, which erases the replica's data.
      zh: 删除副本的 Pod 和 PVC 后，多数 Operator 会自动重新克隆；该副本的数据会被清除。
  next:
    - kubectl get pods{all}
  samples:
    - 'FATAL:  could not receive data from WAL stream: ERROR:  requested WAL segment 000000010000000200000069 has already been removed'

- id: pg-slot-missing
  source: https://packages.debian.org/bookworm/postgresql-15
  severity: info
  role: cause
  certain: true
  speakers: [pod, controller, tool]
  patterns: 'replication slot "{slot}" does not exist'
  en:
    title: 'the PostgreSQL replication slot {slot} does not exist'
    why: After a failover, Patroni and operators recreate the slots for replicas. Logical replication slots (Debezium, subscriptions) may be lost.
    fix: Wait a minute. If the error persists, create the slot. After recreating a logical slot, resync the subscriber's data.
  zh:
    title: 'PostgreSQL 复制槽 {slot} 不存在'
    why: 主节点切换后，Patroni 和 Operator 会重新创建各副本的复制槽。用于逻辑复制（Debezium、订阅）的复制槽可能会丢失。
    fix: 等待一分钟。如果错误持续，请创建该复制槽。重建逻辑复制槽后，需要重新同步订阅端的数据。
  next:
    - kubectl get pods{all}
  samples:
    - 'FATAL:  could not start WAL streaming: ERROR:  replication slot "pg_1" does not exist'

- id: pg-standby-settings
  source: https://packages.debian.org/bookworm/postgresql-15
  severity: critical
  role: cause
  certain: true
  speakers: [pod, controller, tool]
  patterns:
    - 'recovery aborted because of insufficient parameter settings'
    - 'hot standby is not possible because {setting} = '
  en:
    title: 'the PostgreSQL replica cannot run because {setting|a setting} is lower than on the primary'
    why: Settings such as max_connections, max_worker_processes and max_wal_senders must be at least as high on a replica as on the primary.
    fix: Raise the value on the replicas first, then on the primary; lower it in the opposite order.
  zh:
    title: 'PostgreSQL 副本无法运行，因为 {setting|某项设置} 低于主库'
    why: 副本上的 max_connections、max_worker_processes、max_wal_senders 等设置不得低于主库。
    fix: 调高时先改副本再改主节点，调低时顺序相反。
  next:
    - kubectl logs {pod} --previous
  samples:
    - 'FATAL:  recovery aborted because of insufficient parameter settings'

- id: patroni-copy-failed
  source: patroni/patroni patroni/postgresql/bootstrap.py
  severity: critical
  role: outcome
  speakers: [pod, controller, tool]
  patterns:
    - 'failed to bootstrap from {part} ''{member}'''
    - 'Error when fetching backup: pg_basebackup exited with code'
    - 'Error creating replica using method {method}'
  en:
    title: 'Patroni cannot clone the replica from {member|the leader}'
    why: Usually the leader is unreachable or rejects the connection (pg_hba.conf), or the volume is too small.
    fix: Check the preceding log lines for the underlying error.
  zh:
    title: 'Patroni 无法从 {member|主节点} 克隆副本'
    why: 通常是主节点不可达或拒绝连接（pg_hba.conf），或卷太小。
    fix: 在前面的日志行中查看底层错误。
  next:
    - kubectl get pods{all}
  samples:
    - 'ERROR: failed to bootstrap from leader ''pg-0'''

- id: patroni-init-failed
  source: patroni/patroni patroni/ha.py
  severity: critical
  role: outcome
  speakers: [pod, controller, tool]
  patterns:
    - 'PatroniFatalException: … Failed to bootstrap cluster'
    - 'removing initialize key after failed attempt to bootstrap the cluster'
  en:
    title: Patroni failed to bootstrap the cluster
    why: initdb, a restore from backup or a post-bootstrap script failed.
    fix: Check the preceding PostgreSQL log lines for the underlying error.
  zh:
    title: Patroni 引导集群失败
    why: initdb、从备份恢复或引导后脚本失败。
    fix: 在前面的 PostgreSQL 日志行中查看底层错误。
  next:
    - kubectl logs {pod} --previous
  samples:
    - 'patroni.exceptions.PatroniFatalException: ''Failed to bootstrap cluster'''

- id: patroni-waits-for-leader
  source: patroni/patroni patroni/ha.py
  severity: info
  role: state
  speakers: [pod, controller, tool]
  matches_info: true
  patterns: 'waiting for leader to bootstrap'
  short_why: [2]
  en:
    title: Patroni is waiting for a leader to bootstrap the cluster
    why: This is normal while the first member initializes. If all members keep waiting, usually their data directories are empty but Patroni still has the old cluster state.
    fix: Check the logs of the other members. If all are waiting and the data is lost, restore a backup into a new cluster.
  zh:
    title: Patroni 正在等待主节点引导集群
    why: 第一个成员初始化期间属于正常。如果所有成员一直在等待，通常是它们的数据目录为空，而 Patroni 仍保存着旧的集群状态。
    fix: 查看其他成员的日志。如果都在等待且数据已丢失，请把备份恢复到新集群。
  next:
    - kubectl get pods{all}
  samples:
    - '2026-01-05 10:00:01,123 INFO: waiting for leader to bootstrap'

- id: patroni-no-dcs
  source: patroni/patroni patroni/ha.py
  severity: critical
  role: cause
  tags: [guesses]
  speakers: [pod, controller, tool]
  matches_info: true
  patterns:
    - 'self because DCS is not accessible'
  en:
    title: Patroni demoted the primary because it cannot access its DCS (usually the API server or etcd)
    why: Patroni cannot renew its leader lock, so it stops writes to prevent split-brain.
    fix: Check the preceding error, and connectivity from the pod to the DCS. Patroni recovers automatically once access is restored.
  zh:
    title: Patroni 无法访问 DCS（通常是 API Server 或 etcd），已将主节点降级
    why: Patroni 无法续期主节点锁，因此停止写入以防止脑裂。
    fix: 查看前面的错误，并检查 Pod 到 DCS 的连通性。访问恢复后 Patroni 会自动恢复。
  samples:
    - 'demoting self because DCS is not accessible and I was a leader'

- id: zalando-no-role
  source: unconfirmed
  severity: critical
  role: outcome
  speakers: [pod, controller, tool]
  patterns:
    - 'pod labels error: still failing'
    - 'pod label wait timeout'
  en:
    title: the operator timed out waiting for role labels on the database pods
    why: Usually PostgreSQL is not starting, or Patroni lacks permission to label its pods.
    fix: Check the log of a database pod.
  zh:
    title: Operator 等待数据库 Pod 的角色标签超时
    why: 通常是 PostgreSQL 没有启动，或 Patroni 无权为自己的 Pod 添加标签。
    fix: 查看数据库 Pod 的日志。
  next:
    - kubectl get pods{all} -L spilo-role
  samples:
    - 'could not create cluster: pod labels error: still failing after 200 retries'

- id: redis-cannot-save
  source: redis/redis src/script.c; redis/redis src/server.c
  severity: critical
  role: wrapper
  speakers: [pod, controller, tool]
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
    why: Usually the volume is full, read-only, unmounted or owned by a different user, or there is not enough memory for the background save.
    fix: 'Depending on the error, expand the PVC, delete the pod to remount the volume, set fsGroup, or free memory (for "fork", set vm.overcommit_memory=1 on the node). Restarting loses unsaved data. For a pure cache, disable persistence (save "", appendonly no).'
  zh:
    title: Redis 无法保存数据：{reason|见其日志}
    why: 通常是卷已满、只读、未挂载或属于其他用户，或没有足够的内存进行后台保存。
    fix: '根据报错内容：扩容 PVC、删除 Pod 以重新挂载卷、设置 fsGroup，或释放内存（遇到“fork”时，在节点上设置 vm.overcommit_memory=1）。重启会丢失未保存的数据。纯缓存可以关闭持久化（save ""、appendonly no）。'
  next:
    - kubectl get pvc{all}
  samples:
    - 'MISCONF Redis is configured to save RDB snapshots, but it''s currently unable to persist to disk.'

- id: redis-master-unknown
  source: redis/redis src/replication.c
  severity: critical
  role: cause
  speakers: [pod, controller, tool]
  patterns:
    - 'Unable to connect to MASTER: Invalid argument'
    - 'Connecting to MASTER :0'
  en:
    title: the Redis replica has no valid master address
    why: The `replicaof` address is empty or does not resolve, often because Sentinel had no master when the pod started.
    fix: Check the `replicaof` address. With Sentinel, check that a majority of Sentinels are running and agree on a master, then restart this pod.
  zh:
    title: Redis 副本没有有效的主节点地址
    why: '`replicaof` 的地址为空或无法解析，常见原因是 Pod 启动时 Sentinel 还没有主节点。'
    fix: 检查 `replicaof` 的地址。使用 Sentinel 时，确认多数 Sentinel 正在运行且认定同一主节点，然后重启该 Pod。
  next:
    - kubectl get pods{all}
  samples:
    - '# Unable to connect to MASTER: Invalid argument'

- id: redis-sentinel-no-master
  source: redis/redis src/sentinel.c
  severity: warning
  role: state
  speakers: [pod, controller, tool]
  patterns:
    - '+sdown master {name} {address}'
    - '+odown master {name} {address}'
  en:
    title: 'Redis Sentinel gets no valid reply from the master {name} at {address}'
    why: Usually the master pod is down, unresponsive or has a new IP address; a wrong auth-pass has the same effect. If enough Sentinels agree, they try to promote a replica and log "+switch-master" on success.
    fix: Check that the Redis pods are running. If all of them restarted at once, restart the Sentinels to clear the old address.
  zh:
    title: 'Redis Sentinel 收不到主节点 {name}（{address}）的有效回复'
    why: 通常是主节点的 Pod 已停止、无响应或 IP 地址已变化；auth-pass 错误也有同样的效果。足够多的 Sentinel 达成一致时，会尝试提升一个副本，成功后记录“+switch-master”。
    fix: 确认 Redis Pod 正在运行。如果它们同时重启过，请重启 Sentinel 以清除旧地址。
  next:
    - kubectl get pods{all} -o wide
  samples:
    - '1:X 09 Jan 2020 07:29:14.972 # +sdown master mymaster 10.0.3.4 6379'

- id: redis-replica-cut-off
  source: redis/redis src/replication.c; redis/redis src/script.c
  severity: warning
  role: wrapper
  speakers: [pod, controller, tool]
  covers: [no-route-to-host]
  patterns:
    - 'Error condition on socket for SYNC: {reason...}'
    - 'MASTERDOWN Link with MASTER is down'
    - 'I/O error reading bulk count from MASTER: {reason...}'
    - 'I/O error trying to sync with MASTER: {reason...}'
    - 'Timeout connecting to the MASTER'
    - 'MASTER timeout: no data nor PING received'
  en:
    title: 'the Redis replica cannot sync with its master: {reason|the link is down}'
    why: Often the master pod was restarted or moved, and the replica still uses its old address.
    fix: Wait for Sentinel or the operator to reconfigure the replica. If the error persists, check that the master is running, then restart the replica.
  zh:
    title: 'Redis 副本无法与主节点同步：{reason|连接已断开}'
    why: 常见原因是主节点的 Pod 已重启或迁移，而副本仍使用旧地址。
    fix: 等待 Sentinel 或 Operator 重新配置副本。如果错误持续，确认主节点在运行，然后重启副本。
  next:
    - kubectl get pods{all} -o wide
  samples:
    - 'Error condition on socket for SYNC: No route to host'

- id: redis-cluster-client
  source: redis/redis src/cluster.c
  severity: critical
  role: cause
  certain: true
  speakers: [pod, controller, tool]
  patterns:
    - '(error) MOVED {slot} {address}'
    - 'Error: MOVED {slot} {address}'
    - 'JedisMovedDataException'
    - 'CROSSSLOT Keys in request don''t hash to the same slot'
  short_why: [1, 2]
  en:
    title: a Redis Cluster command went to the wrong node or spans several hash slots
    why: MOVED means that the key is on another node and the client did not follow the redirect. CROSSSLOT means that one command uses keys from different hash slots.
    fix: Enable cluster mode in the client, or use `redis-cli -c`. For CROSSSLOT, give all keys in the command the same hash tag.
  zh:
    title: Redis Cluster 命令发到了错误的节点，或涉及多个哈希槽
    why: MOVED 表示键位于另一个节点，而客户端没有跟随重定向。CROSSSLOT 表示一条命令使用了不同哈希槽的键。
    fix: 在客户端启用集群模式，或使用 `redis-cli -c`。对于 CROSSSLOT，为同一条命令中的键使用相同的 hash tag。
  samples:
    - '(error) MOVED 3999 10.2.1.8:6379'

- id: mongodb-not-in-state
  source: unconfirmed
  severity: info
  role: state
  speakers: [pod, controller, tool]
  matches_info: true
  patterns:
    - 'The Agent in the Pod ''{member}'' hasn''t reached the goal state yet'
    - 'ReplicaSet is not yet ready, retrying in'
  short_why: [2]
  en:
    title: 'the MongoDB operator is waiting for {member|a member} to reach its goal state'
    why: This is normal during startup or a configuration change. If it persists, usually the pod is Pending, mongod is not starting, or the members cannot reach each other.
    fix: Check the pod's status, then the logs of its mongod and mongodb-agent containers.
  zh:
    title: 'MongoDB Operator 正在等待 {member|某个成员} 达到目标状态'
    why: 启动或更改配置期间属于正常。如果持续，通常是 Pod 处于 Pending、mongod 无法启动，或成员之间无法通信。
    fix: 检查该 Pod 的状态，再查看其 mongod 和 mongodb-agent 容器的日志。
  next:
    - kubectl logs {member} --all-containers --tail=50
  samples:
    - 'The Agent in the Pod ''shop-db-0'' hasn''t reached the goal state yet (goal: 1, agent: -1)'

- id: mongodb-not-initiated
  source: unconfirmed
  severity: critical
  role: cause
  speakers: [pod, controller, tool]
  patterns:
    - 'no replset config has been received'
    - 'NotYetInitialized'
    - 'No host described in new configuration'
    - 'Problem initiating replica set'
  en:
    title: the MongoDB member has no valid replica set configuration
    why: The replica set was not initiated, this member was not added to it, or none of the configured host names resolves to its pod.
    fix: If an operator manages the replica set, check its log. Otherwise, check the host names, then run rs.initiate() once on one member of a new set, or rs.add() on the primary of an existing one.
  zh:
    title: MongoDB 成员没有有效的副本集配置
    why: 副本集尚未初始化、该成员未加入副本集，或配置的主机名都不指向它的 Pod。
    fix: 如果副本集由 Operator 管理，查看其日志。否则先核对主机名；新副本集在一个成员上执行一次 rs.initiate()，已有的副本集在主节点上执行 rs.add()。
  samples:
    - 'MongoServerError: no replset config has been received'

- id: db-no-server-found
  source: apache/kafka clients/src/main/java/org/apache/kafka/clients/admin/KafkaAdminClient.java; apache/kafka clients/src/main/java/org/apache/kafka/clients/NetworkClient.java
  severity: critical
  call_label: [cannot connect, 无法连接]
  site: [pod, external]
  role: wrapper
  speakers: [pod, controller, tool]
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
    title: 'cannot connect to {store|the database}'
    why: Usually the servers are down or advertise addresses that the client cannot reach (advertised listeners, replica set hosts). Failed authentication or an exhausted connection pool (Jedis, JDBC) can produce the same message.
    fix: Check the underlying error in the log. Verify that the server pods are running, that the client uses their Service name, and that the advertised addresses are reachable. If the pool is exhausted, fix connection leaks or enlarge it.
  zh:
    title: '无法连接 {store|数据库}'
    why: 通常是服务器宕机，或其通告的地址客户端无法访问（advertised listeners、副本集主机名）。认证失败或连接池耗尽（Jedis、JDBC）也可能产生同样的消息。
    fix: 查看日志中的底层错误。确认服务器 Pod 在运行、客户端使用其 Service 名称，且通告的地址可达。如果连接池耗尽，修复连接泄漏或扩大连接池。
  next:
    - kubectl get pods,svc{all}
  variants:
    - when: {contains: ['NoBrokersAvailable', 'bootstrap.servers', 'Bootstrap broker', 'available brokers', 'node assignment', 'Connection to node']}
      en:
        title: 'cannot connect to Kafka'
        why: 'Usually the brokers are down, or their bootstrap or advertised addresses are unreachable from the client. Wrong TLS or SASL settings can produce the same message.'
        fix: 'Check that the brokers are running, and that the client can reach the addresses in `bootstrap.servers` and `advertised.listeners`. Compare the client''s `security.protocol` and credentials with those of the listener.'
      zh:
        title: '无法连接 Kafka'
        why: '通常是 broker 已停止，或客户端无法访问其引导地址或通告地址。TLS 或 SASL 设置有误也可能产生同样的消息。'
        fix: '确认 broker 正在运行，且客户端能访问 `bootstrap.servers` 和 `advertised.listeners` 中的地址。核对客户端与监听器的 `security.protocol` 和凭据。'
    - when: {contains: ['None of the specified endpoints']}
      en:
        title: 'cannot connect to RabbitMQ'
        why: 'Usually the broker is down, or the host or port is wrong. Rejected credentials and TLS errors produce the same message.'
        fix: 'Read the inner exception. Check that the broker is running, and that the client uses its Service name, port and credentials.'
      zh:
        title: '无法连接 RabbitMQ'
        why: '通常是 broker 已停止，或主机、端口有误。凭据被拒绝或 TLS 出错也会产生同样的消息。'
        fix: '查看内部异常。确认 broker 正在运行，且客户端使用的 Service 名称、端口和凭据正确。'
    - when: {contains: ['no servers available for connection']}
      en:
        title: 'cannot connect to NATS'
        why: 'Usually the NATS servers are down, or the URL is wrong.'
        fix: 'Check that the NATS pods are ready, and that the URL has their Service name and client port.'
      zh:
        title: '无法连接 NATS'
        why: '通常是 NATS 服务器已停止，或 URL 有误。'
        fix: '确认 NATS 的 Pod 已就绪，且 URL 使用其 Service 名称和客户端端口。'
  samples:
    - '[Producer clientId=shop] Connection to node -1 (kafka/10.96.0.30:9092) could not be established. Node may not be available.'
    - 'pymongo.errors.ServerSelectionTimeoutError: mongo-0.mongo: timed out'
    - 'RabbitMQ.Client.Exceptions.BrokerUnreachableException: None of the specified endpoints were reachable'

- id: cassandra-no-seeds
  source: unconfirmed
  severity: critical
  role: cause
  speakers: [pod, controller, tool]
  patterns:
    - 'The seed provider lists no seeds'
    - 'Seed provider couldn''t lookup host {host}'
  en:
    title: 'Cassandra cannot resolve {host|its seed nodes}'
    why: Usually the Service name, namespace or cluster domain is wrong, or the seed pod is not ready and so has no DNS record. "lists no seeds" also appears when the seed list is empty.
    fix: Correct CASSANDRA_SEEDS, and set publishNotReadyAddresses on the headless Service.
  zh:
    title: 'Cassandra 无法解析 {host|其种子节点}'
    why: 通常是 Service 名称、命名空间或集群域有误，或种子 Pod 未就绪，因此没有 DNS 记录。种子列表为空时也会出现“lists no seeds”。
    fix: 修正 CASSANDRA_SEEDS，并在无头 Service 上设置 publishNotReadyAddresses。
  next:
    - kubectl get pods,svc{all}
  samples:
    - 'Exception encountered during startup: The seed provider lists no seeds.'

- id: zookeeper-silent
  source: apache/zookeeper zookeeper-server/src/main/java/org/apache/zookeeper/ClientCnxn.java
  severity: warning
  role: wrapper
  speakers: [pod, controller, tool]
  patterns:
    - 'Client session timed out, have not heard from server in {time} for'
    - 'Coordination::Exception: Connection loss'
    - 'KeeperErrorCode = ConnectionLoss'
    - 'All connection tries failed while connecting to ZooKeeper'
    - 'Timed out waiting for connection while in state: CONNECTING'
    - 'unexpected error, closing socket connection and attempting reconnect'
    - 'Closing socket connection. Attempting reconnect'
    - 'Cannot use any of provided ZooKeeper nodes'
  short_why: [2]
  en:
    title: the connection to ZooKeeper failed
    why: This is normal while a ZooKeeper pod restarts. If it persists, usually ZooKeeper is down or has no quorum, or the client has a stale address or long GC pauses.
    fix: Check that the ZooKeeper pods are running. Restart the client if it still uses an old address.
  zh:
    title: 与 ZooKeeper 的连接失败
    why: ZooKeeper Pod 重启期间属于正常。如果持续，通常是 ZooKeeper 宕机或未达到法定人数，或客户端的地址已过时、GC 停顿过长。
    fix: 确认 ZooKeeper Pod 正在运行。如果客户端仍使用旧地址，将其重启。
  next:
    - kubectl get pods,svc{all}
  samples:
    - 'WARN Client session timed out, have not heard from server in 8003ms for sessionid 0x100a7 (org.apache.zookeeper.ClientCnxn)'

- id: wordpress-no-database
  source: unconfirmed
  severity: critical
  call_label: [cannot connect, 无法连接]
  site: [pod, external]
  role: outcome
  speakers: [pod, controller, tool]
  patterns:
    - 'Error establishing a database connection'
  en:
    title: WordPress cannot connect to its database
    why: The server may be down, the user or password may be wrong, or the database may not exist.
    fix: Check WORDPRESS_DB_HOST, WORDPRESS_DB_USER, WORDPRESS_DB_PASSWORD and WORDPRESS_DB_NAME against the database.
  zh:
    title: WordPress 无法连接数据库
    why: 可能是服务器宕机、用户名或密码错误，或数据库不存在。
    fix: 核对 WORDPRESS_DB_HOST、WORDPRESS_DB_USER、WORDPRESS_DB_PASSWORD 和 WORDPRESS_DB_NAME 与数据库是否一致。
  next:
    - kubectl get pods,svc{all}
  samples:
    - 'Error establishing a database connection'

# One product each.

- id: db-config-wrong
  source: apache/kafka clients/src/main/java/org/apache/kafka/common/config/ConfigDef.java; https://packages.debian.org/bookworm/postgresql-15
  severity: critical
  site: [pod]
  role: cause
  speakers: [pod, controller, tool]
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
  brief: [Invalid configuration, 配置无效]
  en:
    title: 'the database or client configuration is invalid: {option|see the log for the setting}'
    why: A setting is misspelled or missing, refers to an unusable file, or is not supported by this version, for example after an image update.
    fix: Correct the setting in the ConfigMap, args or client that sets it, then restart that pod. Nearby log lines often show the file and line.
  zh:
    title: '数据库或客户端的配置无效：{option|具体设置见日志}'
    why: 某项设置拼写错误或缺失、指向无法使用的文件，或当前版本不支持（例如镜像更新之后）。
    fix: 在设置该项的 ConfigMap、args 或客户端中修正，然后重启对应的 Pod。附近的日志行常会指明文件和行号。
  next:
    - kubectl describe {object}
  samples:
    - 'mysqld: [ERROR] unknown variable ''query_cache_size=0''.'

- id: nats-nobody-answers
  source: unconfirmed
  severity: warning
  role: cause
  speakers: [pod, controller, tool]
  patterns:
    - 'no responders available for request'
    - 'nats: no response from stream'
    - 'JetStream not enabled'
  en:
    title: the NATS request has no responders
    why: Usually no service or stream listens on the subject, or JetStream is not enabled for the server or account. A stream also stops responding while it has no leader, during a restart or election or after losing quorum.
    fix: Check that the responding service is running and uses the same subject and account. For JetStream, check that it is enabled and that a stream covers the subject and has a leader.
  zh:
    title: NATS 请求没有响应方
    why: 通常是没有服务或 stream 监听该主题，或服务器或账户没有启用 JetStream。stream 在重启、选举期间或失去法定人数后没有主节点，也不会响应。
    fix: 确认响应方服务在运行，且使用相同的主题和账户。如果使用 JetStream，确认它已启用，有 stream 包含该主题，且该 stream 有主节点。
  next:
    - kubectl get pods{all}
  samples:
    - 'nats: no responders available for request'

- id: kafka-not-formatted
  source: apache/kafka core/src/main/scala/kafka/server/KafkaConfig.scala; apache/kafka metadata/src/main/java/org/apache/kafka/metadata/properties/MetaPropertiesEnsemble.java
  severity: critical
  role: cause
  speakers: [pod, controller, tool]
  patterns:
    - 'No `meta.properties` found in {directory}'
    - 'No readable meta.properties files found'
    - 'Error: KAFKA_PROCESS_ROLES is not set'
    - 'KAFKA_ZOOKEEPER_CONNECT is required'
    - 'CLUSTER_ID is required'
    - 'There must be at least one broker advertised listener'
    - 'advertised.listeners cannot use the nonroutable meta-address 0.0.0.0'
    - 'If process.roles contains just the'
  brief: [Invalid Kafka configuration, Kafka 配置有误]
  en:
    title: 'Kafka cannot start: its storage, roles or listeners are not configured correctly'
    why: A broker needs a routable advertised listener, and either a ZooKeeper address or, in KRaft mode, process.roles, a cluster ID and a formatted log directory.
    fix: Set what the message names, as described in the image's documentation, and keep the cluster ID fixed. In KRaft mode, run `kafka-storage.sh format` on a new volume first; if the broker had data, check its mount instead.
  zh:
    title: Kafka 无法启动：存储、角色或监听器配置不正确
    why: Broker 需要可路由的通告监听地址，还需要 ZooKeeper 地址，或在 KRaft 模式下需要 process.roles、集群 ID 和已格式化的日志目录。
    fix: 按镜像文档设置消息指出的项，并保持集群 ID 固定。在 KRaft 模式下，新卷需先执行 `kafka-storage.sh format`；如果 broker 原本有数据，则应检查其挂载。
  next:
    - kubectl describe {object}
  samples:
    - 'org.apache.kafka.common.KafkaException: No `meta.properties` found in /var/lib/kafka/data (have you run `kafka-storage.sh` to format the directory?)'

- id: kafka-directory-failed
  source: apache/kafka storage/src/main/java/org/apache/kafka/storage/internals/checkpoint/CheckpointFileWithFailureHandler.java; apache/kafka core/src/main/scala/kafka/log/LogManager.scala
  severity: critical
  role: outcome
  speakers: [pod, controller, tool]
  patterns:
    - 'because all log dirs in {directory} have failed'
    - 'Error while writing to checkpoint file {directory}'
    - 'Stopping serving logs in dir {directory}'
    - 'Disk error while locking directory {directory}'
  en:
    title: 'Kafka hit an I/O error in {directory|its log directory}'
    why: Usually the volume is full, has the wrong owner, or has disk errors.
    fix: Find the first I/O error in the log. Expand the PVC or set fsGroup. If the disk has failed, replace it and let the broker resync; partitions without another replica are lost.
  zh:
    title: 'Kafka 在 {directory|其日志目录} 中遇到 I/O 错误'
    why: 通常是卷已满、所有者错误或存在磁盘错误。
    fix: 在日志中找到最早的 I/O 错误。扩容 PVC 或设置 fsGroup。如果磁盘已损坏，更换磁盘并让 broker 重新同步；没有其他副本的分区会丢失。
  next:
    - kubectl get pvc{all}
  samples:
    - 'ERROR Shutdown broker because all log dirs in /var/lib/kafka/data have failed (kafka.log.LogManager)'

- id: kafka-stops
  source: apache/kafka server-common/src/main/java/org/apache/kafka/server/fault/ProcessTerminatingFaultHandler.java
  severity: critical
  role: wrapper
  speakers: [pod, controller, tool]
  patterns: 'Encountered fatal fault: {reason...}'
  en:
    title: 'Kafka exited with a fatal fault: {reason}'
    why: A broker or controller terminates when it hits a fatal fault.
    fix: Check the exception in the following log lines for the cause.
  zh:
    title: 'Kafka 因致命故障退出：{reason}'
    why: Broker 或 controller 遇到致命故障时会退出。
    fix: 在随后日志行的异常中查找原因。
  next:
    - kubectl logs {pod} --previous
  samples:
    - '[2026-01-05 10:00:00,000] ERROR Encountered fatal fault: Error starting LogManager (org.apache.kafka.server.fault.ProcessTerminatingFaultHandler)'

- id: kafka-old-session
  source: apache/kafka core/src/main/scala/kafka/zk/KafkaZkClient.scala
  severity: warning
  role: cause
  certain: true
  speakers: [pod, controller, tool]
  patterns:
    - 'Error while creating ephemeral at {path}, node already exists'
  en:
    title: another ZooKeeper session still holds this Kafka broker's registration
    why: After an unclean shutdown, the old session remains until zookeeper.session.timeout.ms expires. Otherwise, two brokers have the same ID.
    fix: Wait for the next restart. If the error persists, give each broker a unique ID.
  zh:
    title: 另一个 ZooKeeper 会话仍持有该 Kafka broker 的注册信息
    why: 异常退出后，旧会话要等 zookeeper.session.timeout.ms 后才过期。否则就是两个 broker 使用了相同的 id。
    fix: 等待下一次重启。如果一直如此，请为每个 broker 设置不同的 id。
  next:
    - kubectl get pods{all}
  samples:
    - 'ERROR Error while creating ephemeral at /brokers/ids/0, node already exists and owner ''72'' does not match current session ''73'' (kafka.zk.KafkaZkClient)'

- id: kafka-topic-missing
  source: apache/kafka clients/src/main/java/org/apache/kafka/clients/producer/KafkaProducer.java
  severity: warning
  role: cause
  speakers: [pod, controller, tool]
  patterns:
    - 'UNKNOWN_TOPIC_OR_PARTITION'
    - 'UnknownTopicOrPartitionException'
    - 'Topic {topic} not present in metadata after {time} ms'
    - 'Subscribed topic not available: {topic}'
    - 'LEADER_NOT_AVAILABLE'
  brief: [Topic is unavailable, 主题不可用]
  en:
    title: 'the Kafka topic {topic|that the client uses} is missing or unavailable'
    why: Usually the topic or partition does not exist, was only just created, or has no leader. "not present in metadata" also appears when the brokers are unreachable, and "Subscribed topic not available" when an ACL denies access.
    fix: Check the topic name, and create the topic if needed (a KafkaTopic in Strimzi). If it exists, check that the brokers are reachable and that every partition has a leader.
  zh:
    title: 'Kafka 中 {topic|客户端使用的} 主题不存在或不可用'
    why: 通常是主题或分区不存在、刚刚创建，或没有 leader。Broker 不可达时也会出现“not present in metadata”，ACL 拒绝访问时也会出现“Subscribed topic not available”。
    fix: 核对主题名称，必要时创建该主题（Strimzi 中为 KafkaTopic）。如果已存在，确认 Broker 可达且每个分区都有 leader。
  samples:
    - 'org.apache.kafka.common.errors.TimeoutException: Topic orders not present in metadata after 60000 ms.'

- id: kafka-connect-plugin-missing
  source: apache/kafka connect/runtime/src/main/java/org/apache/kafka/connect/runtime/isolation/Plugins.java
  severity: critical
  role: cause
  speakers: [pod, controller, tool]
  patterns: 'Failed to find any class that implements Connector and which name matches {class}'
  en:
    title: 'Kafka Connect cannot find the connector class {class}'
    why: The plugin is not in the image or not under plugin.path, or the class name is wrong.
    fix: Build an image that includes the plugin (in Strimzi, with `build` in the KafkaConnect resource), or correct the class name.
  zh:
    title: 'Kafka Connect 找不到连接器类 {class}'
    why: 插件不在镜像中或不在 plugin.path 下，或类名有误。
    fix: 构建包含该插件的镜像（Strimzi 中使用 KafkaConnect 的 `build`），或修正类名。
  next:
    - kubectl get kafkaconnects{all}
  samples:
    - 'org.apache.kafka.connect.errors.ConnectException: Failed to find any class that implements Connector and which name matches io.debezium.connector.postgresql.PostgresConnector, available connectors are:'

- id: rocketmq-topic-unknown
  source: unconfirmed
  severity: critical
  role: cause
  speakers: [pod, controller, tool]
  patterns:
    - 'No route info of this topic, {topic}'
    - 'No route info of this topic: {topic}'
  en:
    title: 'RocketMQ has no route for the topic {topic}'
    why: The topic does not exist, no broker has registered with the name server, or the client cannot reach the name server.
    fix: Check in the broker log that it registered with the name server. Then create the topic (`mqadmin updateTopic`) or enable autoCreateTopicEnable.
  zh:
    title: 'RocketMQ 中没有主题 {topic} 的路由信息'
    why: 主题不存在、没有 Broker 注册到 NameServer，或客户端无法连接 NameServer。
    fix: 在 Broker 日志中确认已注册，再创建主题（`mqadmin updateTopic`），或开启 autoCreateTopicEnable。
  samples:
    - 'org.apache.rocketmq.client.exception.MQClientException: No route info of this topic, orders'

- id: kafka-consumer-slow
  source: apache/kafka clients/src/main/java/org/apache/kafka/common/protocol/Errors.java; apache/kafka clients/src/main/java/org/apache/kafka/clients/consumer/internals/AbstractCoordinator.java
  severity: warning
  role: cause
  certain: true
  speakers: [pod, controller, tool]
  patterns:
    - 'CommitFailedException'
    - 'consumer poll timeout has expired'
    - 'Offset commit cannot be completed since the consumer is not part of an active group'
    - 'Member {member} sending LeaveGroup request … due to consumer poll timeout'
    - 'The coordinator is not aware of this member'
  en:
    title: 'a Kafka consumer was removed from its group'
    why: A consumer is removed if it misses heartbeats or does not poll within max.poll.interval.ms (5 minutes by default). A commit can also fail during a rebalance.
    fix: Lower max.poll.records, process records faster or raise max.poll.interval.ms. For missed heartbeats, check the network and session.timeout.ms.
  zh:
    title: 'Kafka 消费者被移出消费组'
    why: 消费者心跳超时，或未在 max.poll.interval.ms（默认 5 分钟）内拉取消息，就会被移出。再均衡期间提交也可能失败。
    fix: 调低 max.poll.records、加快处理，或调高 max.poll.interval.ms。如果是心跳超时，检查网络和 session.timeout.ms。
  samples:
    - 'org.apache.kafka.clients.consumer.CommitFailedException: Offset commit cannot be completed since the consumer is not part of an active group for auto partition assignment'

- id: kafka-message-too-large
  source: apache/kafka clients/src/main/java/org/apache/kafka/common/protocol/Errors.java
  severity: warning
  role: cause
  certain: true
  speakers: [pod, controller, tool]
  patterns:
    - 'RecordTooLargeException'
    - 'MessageSizeTooLarge'
  en:
    title: 'a Kafka message exceeds the size limit'
    why: 'Producers and brokers limit messages to about 1 MB by default.'
    fix: 'Send smaller messages, or raise max.message.bytes on the topic and max.request.size in the producer.'
  zh:
    title: 'Kafka 消息超出大小限制'
    why: '生产者和 broker 默认将消息大小限制在约 1 MB。'
    fix: '减小消息，或调高主题的 max.message.bytes 和生产者的 max.request.size。'
  samples:
    - 'org.apache.kafka.common.errors.RecordTooLargeException: The message is 2097240 bytes when serialized'

- id: zookeeper-id-wrong
  source: apache/zookeeper zookeeper-server/src/main/java/org/apache/zookeeper/server/persistence/FileTxnSnapLog.java; apache/zookeeper zookeeper-server/src/main/java/org/apache/zookeeper/server/quorum/QuorumPeerConfig.java
  severity: critical
  role: cause
  speakers: [pod, controller, tool]
  patterns:
    - 'My id {id} not in the peer list'
    - 'serverid {id} is not a number'
    - 'No snapshot found, but there are log entries'
    - 'myid file is missing'
    - 'Invalid config, exiting abnormally'
  en:
    title: 'ZooKeeper cannot start: its configuration is invalid or does not match its data'
    why: Often the myid file is missing or matches no server.N line; "Invalid config" covers any error in zoo.cfg. A missing snapshot means an upgrade from 3.4 or lost data files.
    fix: Correct myid or zoo.cfg; in a StatefulSet, myid is usually the pod ordinal plus one. For a missing snapshot, set snapshot.trust.empty=true for one start only after an upgrade from 3.4; otherwise it can lose data.
  zh:
    title: ZooKeeper 无法启动：配置无效或与数据不符
    why: 常见原因是 myid 文件缺失或与任何 server.N 行都不匹配；“Invalid config”可指 zoo.cfg 中的任何错误。缺少快照说明是从 3.4 升级而来，或数据文件已丢失。
    fix: 修正 myid 或 zoo.cfg；在 StatefulSet 中 myid 通常是 Pod 序号加一。缺少快照时，只有从 3.4 升级后才可在一次启动中设置 snapshot.trust.empty=true，否则可能丢失数据。
  samples:
    - 'java.lang.RuntimeException: My id 4 not in the peer list'

- id: rabbitmq-waits-for-peers
  source: rabbitmq/rabbitmq-server deps/rabbit/src/rabbit_mnesia.erl; rabbitmq/rabbitmq-server deps/rabbitmq_prelaunch/src/rabbit_prelaunch_errors.erl
  severity: critical
  role: state
  speakers: [pod, controller, tool]
  patterns:
    - 'timeout_waiting_for_tables'
    - 'Waiting for Mnesia tables for {time} ms, {number} retries left'
    - 'Error while waiting for Mnesia tables'
    - 'Timeout contacting cluster nodes'
    - 'timeout_waiting_for_leader'
  en:
    title: RabbitMQ is waiting for its metadata store or other cluster members
    why: 'After a full shutdown, a node waits for its peers before it becomes ready. With podManagementPolicy: OrderedReady, those peers may never start. A short wait is normal: with Mnesia, even a single node logs "Waiting for Mnesia tables" on every start.'
    fix: 'If the wait persists, check that the peers are running and reachable. Set podManagementPolicy: Parallel, which requires recreating the StatefulSet.'
  zh:
    title: RabbitMQ 正在等待元数据存储或集群的其他成员
    why: 全部停止后，节点要等到其他成员上线才会就绪。podManagementPolicy 为 OrderedReady 时，其他成员可能永远不会启动。短暂等待属于正常：使用 Mnesia 时，即使是单节点，每次启动也会记录“Waiting for Mnesia tables”。
    fix: '如果一直等待，确认其他成员正在运行且可达。设置 podManagementPolicy: Parallel（需要重建 StatefulSet）。'
  last_resort:
    - needs: down
      component: rabbit
      en: With Mnesia, `rabbitmqctl force_boot` starts one node alone, but can lose data from the others.
      zh: 使用 Mnesia 时，`rabbitmqctl force_boot` 可单独启动一个节点，但可能丢失其他节点的数据。
  next:
    - kubectl get pods{all}
  samples:
    - '[warning] Error while waiting for Mnesia tables: {timeout_waiting_for_tables,[''rabbit@mq-1''],[rabbit_user]}'

- id: neo4j-waits-for-members
  source: unconfirmed
  severity: warning
  role: state
  speakers: [pod, controller, tool]
  matches_info: true
  patterns:
    - 'Attempting to connect to the other cluster members before continuing'
    - 'waiting for a total of {number} core members'
    - 'Waiting for bootstrap by other instance'
  short_why: [2]
  en:
    title: Neo4j is waiting for other cluster members
    why: This is normal during startup. If it persists, usually members are down or their names do not resolve.
    fix: 'Start all members together, and set `publishNotReadyAddresses: true` on their headless Service.'
  zh:
    title: Neo4j 正在等待集群的其他成员
    why: 启动期间属于正常。如果持续，通常是有成员宕机，或其名称无法解析。
    fix: '让所有成员同时启动，并在其无头 Service 中设置 `publishNotReadyAddresses: true`。'
  next:
    - kubectl get pods,endpointslices{all}
  samples:
    - 'INFO  Attempting to connect to the other cluster members before continuing...'

- id: neo4j-setting-unknown
  source: unconfirmed
  severity: critical
  role: cause
  speakers: [pod, controller, tool]
  patterns: 'Unrecognized setting. No declared setting with name: {setting}'
  en:
    title: 'Neo4j does not recognize the setting {setting}'
    why: The setting is misspelled or from another version, or comes from a NEO4J_… variable that Kubernetes injects for a Service named neo4j.
    fix: 'Correct the setting or variable. For names with PORT or SERVICE, set `enableServiceLinks: false` in the pod.'
  zh:
    title: 'Neo4j 的设置项未知：{setting}'
    why: 该设置拼写错误或属于其他版本，或来自 Kubernetes 为名为 neo4j 的 Service 注入的 NEO4J_… 变量。
    fix: '修正该设置或变量。如果名称中含有 PORT 或 SERVICE，在 Pod 中设置 `enableServiceLinks: false`。'
  next:
    - kubectl get svc{all}
  samples:
    - 'Failed to read config: Unrecognized setting. No declared setting with name: PORT.7687.TCP.PORT'

- id: neo4j-memory-too-big
  source: unconfirmed
  severity: critical
  role: cause
  certain: true
  speakers: [pod, controller, tool]
  patterns: 'Invalid memory configuration - exceeds physical memory'
  en:
    title: Neo4j's memory settings exceed the available memory
    why: The heap and page cache together must fit within the container's memory limit.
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
  source: unconfirmed
  severity: critical
  role: wrapper
  speakers: [pod, controller, tool]
  tags: [grants]
  patterns:
    - 'Failed to fetch a list of nodes from Kubernetes API: {reason...}'
    - 'Failed to get nodes from k8s - {reason...}'
    - 'rabbit_peer_discovery_k8s:make_request'
  en:
    title: 'RabbitMQ peer discovery through the Kubernetes API failed: {reason|see the preceding log lines}'
    why: 403 means that the service account lacks permission; 404 means that the Service does not exist. Other errors usually concern DNS, TLS or the connection to the API server.
    fix: For 403, grant the service account `get` on endpoints. For 404, correct the Service name in the RabbitMQ configuration. Otherwise, test the connection from the pod to the API server.
  zh:
    title: 'RabbitMQ 通过 Kubernetes API 发现成员失败：{reason|见前面的日志行}'
    why: 403 表示服务账号没有权限，404 表示该 Service 不存在。其他错误通常与 DNS、TLS 或到 API Server 的连接有关。
    fix: 遇到 403，为服务账号授予 endpoints 的 `get` 权限。遇到 404，修正 RabbitMQ 配置中的 Service 名称。否则测试 Pod 到 API Server 的连接。
  next:
    - kubectl get services,rolebindings{all}
  samples:
    - 'Failed to fetch a list of nodes from Kubernetes API: 403'

- id: rabbitmq-own-name
  source: rabbitmq/rabbitmq-server deps/rabbitmq_prelaunch/src/rabbit_prelaunch_errors.erl
  severity: critical
  role: cause
  certain: true
  speakers: [pod, controller, tool]
  patterns: 'epmd error for host {host}: {reason...}'
  en:
    title: 'RabbitMQ cannot start: epmd is unreachable at its own host name {host}'
    why: 'The error is: {reason}. The name must resolve through the headless Service, and port 4369 must be open.'
    fix: 'Set `publishNotReadyAddresses: true` on the headless Service, test DNS from a pod, and allow port 4369 in NetworkPolicies.'
  zh:
    title: 'RabbitMQ 无法启动：无法通过自身主机名 {host} 访问 epmd'
    why: '错误为：{reason}。该名称必须能通过无头 Service 解析，且 4369 端口必须开放。'
    fix: '为无头 Service 设置 `publishNotReadyAddresses: true`，在 Pod 中检查 DNS，并在 NetworkPolicy 中放行 4369 端口。'
  next:
    - kubectl get svc,endpointslices{all}
  samples:
    - 'ERROR: epmd error for host rabbit-0.rabbit.shop: timeout (timed out)'

- id: rabbitmq-node-down
  source: rabbitmq/rabbitmq-server deps/rabbitmq_cli/lib/rabbitmqctl.ex; rabbitmq/rabbitmq-server deps/rabbit/src/rabbit_peer_discovery.erl
  severity: warning
  role: state
  speakers: [pod, controller, tool]
  patterns:
    - 'unable to perform an operation on node'
    - 'unable to connect to node … nodedown'
    - 'Could not auto-cluster with node … nodedown'
    - 'epmd reports: node … not running at all'
  brief: [RabbitMQ is unreachable, 无法连接 RabbitMQ]
  en:
    title: a RabbitMQ node is unreachable or rejects the connection
    why: Usually the node is down, is still starting, has a name that does not resolve, or has a different Erlang cookie. The DIAGNOSTICS section of the output has details.
    fix: Check the log of that pod. If it is waiting for other members, start them all together.
  zh:
    title: RabbitMQ 节点不可达或拒绝了连接
    why: 通常是节点未运行、仍在启动、名称无法解析，或 Erlang cookie 不一致。详情见输出中的 DIAGNOSTICS 部分。
    fix: 查看该 Pod 的日志。如果它在等待其他成员，则需要同时启动所有成员。
  next:
    - kubectl logs {pod}
    - kubectl get pods{all} -o wide
  samples:
    - 'Error: unable to perform an operation on node ''rabbit@mq-0.mq.shop''. Please see diagnostics information and suggestions below.'

- id: rabbitmq-cookie-differs
  source: rabbitmq/rabbitmq-server deps/rabbitmq_prometheus/docker/docker-entrypoint.sh; rabbitmq/rabbitmq-server deps/rabbit_common/src/rabbit_error_logger_handler.erl
  severity: critical
  role: cause
  speakers: [pod, controller, tool]
  patterns:
    - 'Connection attempt from disallowed node {member}'
    - 'Connection attempt from node {member} rejected. Invalid challenge reply'
    - 'please check the Erlang cookie'
    - 'contents do not match RABBITMQ_ERLANG_COOKIE'
  brief: [Erlang cookies differ, Erlang Cookie 不一致]
  en:
    title: 'the Erlang cookie does not match that of {member|another node or client}'
    why: All nodes and CLI tools of RabbitMQ, or of another Erlang application, need the same cookie. Changing the Secret may not update a cookie that is already stored on a volume.
    fix: Use the same cookie on all members and CLI tools. If the Secret was changed, restore the old value, then restart the pods.
  zh:
    title: 'Erlang cookie 与 {member|另一个节点或客户端} 的不一致'
    why: RabbitMQ（或其他 Erlang 应用）的所有节点和命令行工具都需要相同的 cookie。修改 Secret 不一定会更新卷中已有的 cookie。
    fix: 让所有成员和命令行工具使用相同的 cookie。如果改过 Secret，请恢复旧值，然后重启 Pod。
  next:
    - kubectl get secrets{all}
  samples:
    - '** Connection attempt from disallowed node ''rabbitmqcli-1384-rabbit@mq-1'' **'
    - '* Authentication failed (rejected by the remote node), please check the Erlang cookie'

- id: rabbitmq-declared-otherwise
  source: rabbitmq/rabbitmq-server deps/rabbit_common/src/rabbit_misc.erl
  severity: warning
  role: cause
  speakers: [pod, controller, tool]
  patterns:
    - 'PRECONDITION_FAILED - inequivalent arg ''{argument}'' for {what...} in vhost'
    - 'PRECONDITION_FAILED - delivery acknowledgement on channel {channel} timed out'
    - 'PRECONDITION_FAILED - unknown delivery tag'
    - 'NOT_FOUND - no {what...} in vhost'
    - 'not_found: no {what...} in vhost'
    - 'PRECONDITION_FAILED - {reason...}'
  short_why: [2]
  brief: [RabbitMQ rejects an operation, RabbitMQ 拒绝了操作]
  en:
    title: 'RabbitMQ rejected an operation on {what|a queue, exchange or message}'
    why: A precondition failed, so RabbitMQ closed the channel. Possible causes are an oversized message, an invalid argument, or deleting a queue that is in use.
    fix: Correct the operation in the client according to the text after PRECONDITION_FAILED, then open a new channel.
  zh:
    title: 'RabbitMQ 拒绝了对 {what|队列、交换机或消息} 的操作'
    why: 前置条件不满足，RabbitMQ 因此关闭了通道。可能的原因有消息过大、参数无效，或删除正在使用的队列。
    fix: 根据 PRECONDITION_FAILED 之后的文本修正客户端的操作，然后打开新的通道。
  variants:
    - when: {contains: ['inequivalent arg']}
      brief: [Redeclared with other arguments, 重复声明的参数不一致]
      certain: true
      en:
        title: 'a RabbitMQ client redeclared {what|a queue or exchange} with different arguments'
        why: 'The value of {argument|an argument} differs from the existing declaration, so RabbitMQ closed the channel.'
        fix: 'Use the same arguments in every client. To change them, create a new queue or exchange; deleting a queue discards its messages.'
      zh:
        title: 'RabbitMQ 客户端用不同的参数重新声明了 {what|队列或交换机}'
        why: '{argument|某个参数} 的值与现有声明不同，RabbitMQ 因此关闭了通道。'
        fix: '所有客户端使用相同的参数。如需更改，请新建队列或交换机；删除队列会丢弃其中的消息。'
    - when: {contains: ['delivery acknowledgement']}
      brief: [Acknowledgement timed out, 消息确认超时]
      certain: true
      en:
        title: 'RabbitMQ closed the channel because a consumer did not acknowledge a message in time'
        why: 'The consumer exceeded consumer_timeout (30 minutes by default). Its unacknowledged messages are requeued.'
        fix: 'Acknowledge messages sooner, lower the prefetch count or raise consumer_timeout.'
      zh:
        title: '消费者未及时确认消息，RabbitMQ 关闭了通道'
        why: '消费者超过了 consumer_timeout（默认 30 分钟）。其未确认的消息会重新入队。'
        fix: '尽早确认消息、调低预取数量，或调高 consumer_timeout。'
    - when: {contains: ['unknown delivery tag']}
      en:
        title: 'RabbitMQ closed the channel after an invalid acknowledgement'
        why: 'The client acknowledged a message twice, on another channel, or with automatic acknowledgement enabled.'
        fix: 'Acknowledge each message once, on the channel that delivered it.'
      zh:
        title: 'RabbitMQ 因无效的消息确认关闭了通道'
        why: '客户端重复确认了消息、在其他通道上确认，或在启用自动确认时又手动确认。'
        fix: '每条消息只确认一次，且在投递它的通道上确认。'
    - when: {contains: ['not_found']}
      en:
        title: 'RabbitMQ cannot find {what|the queue or exchange}'
        why: 'The queue or exchange was never declared, was deleted, or is in another vhost.'
        fix: 'Declare it before use, and check its name and the vhost.'
      zh:
        title: 'RabbitMQ 找不到 {what|该队列或交换机}'
        why: '该队列或交换机从未声明、已被删除，或位于其他 vhost。'
        fix: '使用前先声明，并核对名称和 vhost。'
  samples:
    - 'PRECONDITION_FAILED - inequivalent arg ''durable'' for queue ''orders'' in vhost ''/'': received ''false'' but current is ''true'''

- id: db-pod-not-in-headless
  source: unconfirmed
  severity: warning
  site: [pod]
  role: state
  speakers: [pod, controller, tool]
  patterns: '{headless} does not contain the IP of this pod: {ip}'
  short_why: [2]
  en:
    title: 'the startup script is waiting for {headless} to resolve to this pod'
    why: This is normal for a few seconds. If it persists, usually the headless Service selects different labels or publishes only ready pods.
    fix: 'Compare the Service''s selector with the pod''s labels, and set `publishNotReadyAddresses: true`.'
  zh:
    title: '启动脚本正在等待 {headless} 解析到该 Pod'
    why: 持续几秒属于正常。如果一直如此，通常是无头 Service 选择了其他标签，或只发布已就绪的 Pod。
    fix: '对照 Service 的选择算符与 Pod 的标签，并设置 `publishNotReadyAddresses: true`。'
  next:
    - kubectl get svc,endpointslices{all}
  samples:
    - 'WARN  ==> cache-headless.shop.svc.cluster.local does not contain the IP of this pod: 10.244.1.9'

- id: minio-drives-not-usable
  source: minio/minio cmd/common-main.go; minio/minio internal/config/errors.go
  severity: critical
  role: wrapper
  speakers: [pod, controller, tool]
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
    title: 'MinIO cannot use its drives or settings: {reason|see its log}'
    why: Common causes are an unwritable volume, an incompatible or corrupted data format, a wrong server list, a user name under 3 characters, or a MINIO_ROOT_PASSWORD under 8.
    fix: 'Depending on the error, set fsGroup for the volume, use an image version that can read the existing data, or correct the server list or the credentials in the Secret.'
  zh:
    title: 'MinIO 无法使用其磁盘或设置：{reason|见其日志}'
    why: 常见原因是卷不可写、数据格式不兼容或已损坏、服务器列表有误、用户名少于 3 个字符，或 MINIO_ROOT_PASSWORD 少于 8 个字符。
    fix: '根据报错内容：为卷设置 fsGroup、使用能读取现有数据的镜像版本，或修正服务器列表或 Secret 中的凭据。'
  next:
    - kubectl describe {object}
  samples:
    - 'ERROR Unable to initialize backend: Unable to write to the backend: file access denied'

- id: s3-key-refused
  source: minio/minio cmd/api-errors.go; minio/minio cmd/jwt.go
  severity: critical
  call_label: [login refused, 登录被拒绝]
  site: [pod, external]
  role: cause
  speakers: [pod, controller, tool]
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
  brief: [Credentials missing or invalid, 凭据缺失或无效]
  en:
    title: the cloud or object storage credentials are missing or invalid
    why: Usually the access key or secret key is missing, wrong or expired, or the pod has no cloud identity or cannot reach the metadata service. A signature mismatch can also come from a proxy that changes the Host header or path. After "ManagedIdentityCredential authentication unavailable", another credential may still succeed.
    fix: Check the credentials in the Secret (for S3, AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY), or the cloud identity annotation on the service account.
  zh:
    title: 云服务或对象存储的凭据缺失或无效
    why: 通常是 access key 或 secret key 缺失、错误或已过期，或 Pod 没有云身份、无法访问元数据服务。代理修改了 Host 标头或路径时，也会导致签名不匹配。出现“ManagedIdentityCredential authentication unavailable”之后，其他凭据仍可能成功。
    fix: 检查 Secret 中的凭据（S3 为 AWS_ACCESS_KEY_ID 和 AWS_SECRET_ACCESS_KEY），或服务账号上的云身份注解。
  next:
    - kubectl describe {object}
  variants:
    - when: {contains: ['failed to refresh cached credentials']}
      en:
        title: 'the AWS SDK cannot obtain credentials'
        why: 'The credential provider failed: the pod may have no IAM role, STS may reject its token or role, or STS or the metadata service may be unreachable.'
        fix: 'Read the error at the end of the message. Check the IAM role of the service account and its trust policy, or the connection to the endpoint that the error names.'
      zh:
        title: 'AWS SDK 无法获取凭据'
        why: '凭据提供程序失败：可能是 Pod 没有 IAM 角色、STS 拒绝了其令牌或角色，或 STS、元数据服务不可达。'
        fix: '查看消息末尾的错误。检查服务账号的 IAM 角色及其信任策略，或到错误所指端点的连接。'
  samples:
    - 'botocore.exceptions.NoCredentialsError: Unable to locate credentials'

- id: s3-access-denied
  source: unconfirmed
  severity: critical
  call_label: [access denied, 访问被拒绝]
  site: [pod, external]
  role: cause
  speakers: [pod, controller, tool]
  patterns:
    - 'from ListObjects on {bucket}: Access Denied'
    - 'AccessDenied: Access Denied'
    - '(AccessDenied) when calling'
  en:
    title: the object storage or AWS API denied access
    why: The user or role lacks a permission, or a policy denies the request. Without s3:ListBucket, S3 also returns this error for a missing object.
    fix: Allow the denied action. For S3, that is usually s3:ListBucket on the bucket, and s3:GetObject and s3:PutObject on its objects.
  zh:
    title: 对象存储或 AWS API 拒绝访问
    why: 用户或角色缺少权限，或有策略拒绝了请求。没有 s3:ListBucket 权限时，对象不存在也会返回此错误。
    fix: 允许被拒绝的操作。对于 S3，通常是存储桶上的 s3:ListBucket，以及其中对象上的 s3:GetObject 和 s3:PutObject。
  variants:
    - when: {contains: ['AssumeRole', 'AssumeRoleWithWebIdentity']}
      en:
        title: 'AWS denied the request to assume an IAM role'
        why: 'Usually the role''s trust policy does not allow this caller, or the role ARN is wrong.'
        fix: 'Check the role ARN and the trust policy. For a service account, check the OIDC provider and the sub and aud conditions.'
      zh:
        title: 'AWS 拒绝了代入 IAM 角色的请求'
        why: '通常是该角色的信任策略不允许此调用方，或角色 ARN 有误。'
        fix: '检查角色 ARN 和信任策略。对于服务账号，检查 OIDC 提供商以及 sub 和 aud 条件。'
  samples:
    - 'An error occurred (AccessDenied) when calling the GetObject operation: Access Denied'

- id: s3-object-missing
  source: minio/minio cmd/api-errors.go
  severity: warning
  site: [pod, external]
  role: cause
  speakers: [pod, controller, tool]
  patterns:
    - 'The specified key does not exist'
    - 'NoSuchKey'
    - 'Failed to fetch model. No model found in {file}'
  en:
    title: '{file|the requested object} was not found in object storage'
    why: The object was never uploaded or was deleted, or the path or bucket name is wrong.
    fix: List the bucket and compare the path. Keys are case-sensitive, and a leading slash is significant.
  zh:
    title: '对象存储中找不到 {file|所请求的对象}'
    why: 对象从未上传或已被删除，或者路径或存储桶名称有误。
    fix: 列出存储桶的内容并核对路径。键区分大小写，开头的斜杠也会影响匹配。
  samples:
    - 'failed to get file: The specified key does not exist.'

- id: s3-endpoint-invalid
  source: https://packages.debian.org/bookworm/restic
  severity: critical
  role: cause
  speakers: [pod, controller, tool]
  patterns:
    - 'does not follow ip address or domain name standards'
    - 'url cannot have fully qualified paths'
  en:
    title: the object storage endpoint is not a valid host name
    why: The host name is empty or contains invalid characters, or the endpoint includes a scheme or path.
    fix: Set the endpoint to `host:port`, without https:// or a path.
  zh:
    title: 对象存储的端点不是有效的主机名
    why: 主机名为空或含有无效字符，或端点中带有协议头或路径。
    fix: 把端点设为 `host:port`，不带 https:// 和路径。
  samples:
    - 'error syncing ''shop/store'': Endpoint: :9000 does not follow ip address or domain name standards.'

- id: s3-region-wrong
  source: minio/minio cmd/api-errors.go
  severity: critical
  role: cause
  certain: true
  speakers: [pod, controller, tool]
  patterns:
    - 'BucketRegionError: incorrect region'
    - 'the region ''{region}'' is wrong; expecting'
    - 'the region is wrong; expecting'
    - 'must be addressed using the specified endpoint'
  en:
    title: 'the bucket is not in {region|the configured region}'
    why: Requests are signed for one region, which must match the bucket's.
    fix: Set the bucket's region in the client configuration. MinIO usually uses us-east-1.
  zh:
    title: '存储桶不在 {region|所配置的区域} 中'
    why: 请求按某个区域签名，该区域必须与存储桶的区域一致。
    fix: 在客户端配置中填写存储桶的区域。MinIO 通常使用 us-east-1。
  samples:
    - 'BucketRegionError: incorrect region, the bucket is not in ''eu-west-1'' region at endpoint '''''
    - 'AuthorizationHeaderMalformed: The authorization header is malformed; the region ''eu'' is wrong; expecting ''us-east-1'''

- id: minio-console-port
  source: unconfirmed
  severity: critical
  role: cause
  certain: true
  speakers: [pod, controller, tool]
  patterns: 'S3 API Requests must be made to API port'
  en:
    title: the S3 client uses MinIO's console port instead of its API port
    why: MinIO serves the web console and the S3 API on separate ports.
    fix: Point the client at the API port, 9000 by default.
  zh:
    title: S3 客户端使用了 MinIO 的控制台端口，而不是 API 端口
    why: MinIO 的网页控制台和 S3 API 使用不同的端口。
    fix: 让客户端连接 API 端口，默认为 9000。
  next:
    - kubectl get services{all}
  samples:
    - 'S3 API Requests must be made to API port.'

- id: clickhouse-too-many-parts
  source: unconfirmed
  severity: warning
  role: cause
  speakers: [pod, controller, tool]
  patterns:
    - 'Too many parts ({number}'
  en:
    title: a ClickHouse table has too many parts, so inserts are delayed or rejected
    why: 'Usually small inserts create parts faster than ClickHouse can merge them.'
    fix: 'Insert in larger batches (at least 1,000 rows), or enable async_insert.'
  zh:
    title: ClickHouse 表的数据片段过多，写入被延迟或拒绝
    why: '通常是大量小批量写入产生的数据片段来不及合并。'
    fix: '增大写入批次（至少 1000 行），或启用 async_insert。'
  samples:
    - 'DB::Exception: Too many parts (300 with average size of 1.2 MiB) in table ''shop.events''. Merges are processing significantly slower than inserts.'

- id: clickhouse-table-read-only
  source: unconfirmed
  severity: warning
  role: cause
  speakers: [pod, controller, tool]
  patterns:
    - 'Table is in readonly mode (replica path: {path}'
    - 'Table is in readonly mode'
  en:
    title: 'a replicated ClickHouse table is read-only'
    why: 'Usually the replica lost its ZooKeeper or Keeper session, or its metadata there is missing.'
    fix: 'Check the Keeper pods and the errors in system.replicas.'
  zh:
    title: 'ClickHouse 的复制表处于只读状态'
    why: '通常是副本与 ZooKeeper 或 Keeper 的会话已断开，或其中的元数据缺失。'
    fix: '检查 Keeper 的 Pod，以及 system.replicas 中的错误。'
  samples:
    - 'DB::Exception: Table is in readonly mode (replica path: /clickhouse/tables/01/events/replicas/r1)'

- id: prometheus-config-wrong
  source: prometheus/prometheus cmd/prometheus/main.go
  severity: critical
  role: wrapper
  speakers: [pod, controller, tool]
  patterns:
    - 'Error loading config (--config.file={file})'
    - 'error loading config from "{file}"'
  brief: [Cannot load its configuration, 无法加载配置]
  en:
    title: Prometheus cannot load or apply its configuration
    why: Usually a rule or scrape configuration is invalid, or a file is missing or unreadable. The message or the preceding log lines show which.
    fix: 'Correct the field that the error names, and validate the file with `promtool check config FILE`.'
  zh:
    title: Prometheus 无法加载或应用配置
    why: 通常是规则或抓取配置无效，或文件缺失、无法读取。消息或前面的日志行会指明是哪一种。
    fix: '修正报错中提到的内容，并用 `promtool check config FILE` 校验文件。'
  next:
    - kubectl logs {pod} --previous
  samples:
    - 'msg="Error loading config (--config.file=/etc/prometheus/prometheus.yml)" err="parsing YAML file: yaml: line 12: did not find expected key"'

- id: prometheus-reload-failed
  source: prometheus/prometheus cmd/prometheus/main.go
  severity: critical
  role: wrapper
  speakers: [pod, controller, tool]
  patterns:
    - 'errors occurred while applying the new configuration'
    - 'msg="Error reloading config"'
    - 'Error reloading config: couldn''t load configuration'
  en:
    title: Prometheus or a related component cannot apply its new configuration
    why: The message or the preceding log lines show which part of the configuration failed.
    fix: 'Correct the field that the error names. For Prometheus itself, validate the file with `promtool check config FILE`.'
  zh:
    title: Prometheus 或相关组件无法应用新配置
    why: 消息或前面的日志行指明了配置中出错的部分。
    fix: '修正报错提到的字段。如果是 Prometheus 本身，用 `promtool check config FILE` 校验文件。'
  samples:
    - 'msg="Error reloading config" err="one or more errors occurred while applying the new configuration"'

- id: prometheus-data-damaged
  source: prometheus/prometheus cmd/prometheus/main.go
  severity: critical
  role: wrapper
  speakers: [pod, controller, tool]
  patterns:
    - 'opening storage failed: {reason...}'
    - 'opening storage failed: block dir: "{block}": {reason...}'
    - 'opening storage failed: block dir: "{block}": … no such file or directory'
    - 'opening storage failed: … no such file or directory'
    - 'opening storage failed: … invalid magic number'
  unless: ['permission denied', 'no space left', 'lock DB']
  en:
    title: Prometheus cannot open its storage
    why: Common causes are blocks corrupted by a crash or a full disk, wrong volume permissions, or a lock held by another Prometheus process.
    fix: Check the volume's free space and permissions.
  zh:
    title: Prometheus 无法打开其存储
    why: 常见原因是崩溃或磁盘写满导致数据块损坏、卷权限错误，或锁被另一个 Prometheus 进程持有。
    fix: 检查卷的剩余空间和权限。
  last_resort:
    - needs: down
      component: prometheus
      en: If the message names a corrupted block or file, move it out of the data directory and restart; its samples are lost.
      zh: 如果消息指出某个块或文件损坏，把它移出数据目录并重启，其中的样本会丢失。
  next:
    - kubectl logs {pod} --previous
  samples:
    - 'msg="Error opening storage" err="opening storage failed: block dir: \"/prometheus/01F6J0P4KB\": open /prometheus/01F6J0P4KB/meta.json: no such file or directory"'

- id: prometheus-log-damaged
  source: prometheus/prometheus tsdb/db.go
  severity: warning
  role: cause
  speakers: [pod, controller, tool]
  patterns:
    - 'encountered WAL error, attempting repair'
    - 'Encountered WAL read error, attempting repair'
    - 'opening storage failed: repair corrupted WAL'
  brief: [WAL is corrupt or unreadable, WAL 损坏或不可读]
  en:
    title: the Prometheus write-ahead log (WAL) is corrupted or unreadable
    why: This usually follows a crash or a full disk. Prometheus tries to repair the WAL by discarding everything after the corruption, typically up to a few hours of samples.
    fix: Check the volume's free space and permissions.
  zh:
    title: Prometheus 的预写日志（WAL）已损坏或无法读取
    why: 通常发生在崩溃或磁盘写满之后。Prometheus 会尝试修复 WAL，丢弃损坏处之后的所有内容，一般最多为几小时的样本。
    fix: 检查卷的剩余空间和权限。
  last_resort:
    - needs: down
      component: prometheus
      en: If Prometheus still exits with a corruption error, move `wal` out of the data directory; this loses the last few hours of samples.
      zh: 如果 Prometheus 仍因数据损坏而退出，请将 `wal` 移出其数据目录，最近几小时的数据会因此丢失。
  next:
    - kubectl logs {pod} --previous
  samples:
    - 'component=tsdb msg="Encountered WAL read error, attempting repair" err="read records: corruption in segment 12 at 4096: unexpected checksum 1, expected 2"'

- id: prometheus-samples-refused
  source: prometheus/prometheus scrape/scrape.go; prometheus/prometheus scrape/scrape_append_v2.go
  severity: warning
  role: cause
  speakers: [pod, controller, tool]
  patterns:
    - 'Error on ingesting out-of-order samples'
    - 'Error on ingesting samples with different value but same timestamp'
    - 'out of order sample'
    - 'duplicate sample for timestamp'
    - 'sample_limit exceeded'
    - 'sample limit exceeded'
  en:
    title: Prometheus or its remote storage is dropping samples
    why: The same series arrives twice (duplicate targets, or replicas with identical labels), timestamps are out of order, or a target exceeds sample_limit, which fails the whole scrape.
    fix: Remove duplicate targets and give each replica a unique label. For sample_limit, drop unneeded metrics or raise the limit.
  zh:
    title: Prometheus 或其远程存储正在丢弃样本
    why: 同一序列被重复写入（目标重复，或副本的标签相同）、时间戳乱序，或目标超过了 sample_limit（整次抓取都会失败）。
    fix: 删除重复的目标，并为每个副本设置唯一的标签。如果是 sample_limit，丢弃不需要的指标或提高上限。
  samples:
    - 'msg="Error on ingesting samples with different value but same timestamp" scrape_pool=shop num_dropped=12'

- id: vault-sealed
  source: openbao/openbao internal/vault/init.go; openbao/openbao sdk/helper/consts/error.go
  severity: critical
  role: cause
  certain: true
  speakers: [pod, controller, tool]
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
    title: Vault is sealed or not initialized
    why: Vault starts sealed after every restart, and serves no secrets until it is unsealed with enough keys or by auto-unseal.
    fix: Run `vault operator unseal` in each pod; with auto-unseal, check the log for key service errors. For a new installation, first run `vault operator init` once and store the keys securely. If Vault had data, check its storage and raft join instead of initializing.
  zh:
    title: Vault 已密封（sealed）或尚未初始化
    why: Vault 每次重启后都处于密封状态，在用足够数量的密钥或自动解封完成解封之前，不提供任何机密数据。
    fix: 在每个 Pod 中执行 `vault operator unseal`；使用自动解封时，检查日志中是否有密钥服务的错误。新部署需先执行一次 `vault operator init` 并妥善保管密钥。如果 Vault 原本有数据，应检查其存储和 raft join，而不是初始化。
  next:
    - run: kubectl exec {pod} -- vault status
      en: the values of Initialized and Sealed
      zh: Initialized 和 Sealed 的值
  samples:
    - 'Error making API request. Code: 503. Errors: * Vault is sealed'

- id: vault-login-refused
  source: openbao/openbao internal/builtin/credential/kubernetes/path_login.go; openbao/openbao internal/builtin/credential/approle/path_login.go
  severity: critical
  role: cause
  speakers: [pod, controller, tool]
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
  brief: [Credentials rejected, 凭据被拒绝]
  en:
    title: Vault or Consul rejected the pod's credentials
    why: The token is missing, invalid or lacks permissions, or an AppRole ID is wrong or expired. With Kubernetes auth, the role may not exist or not allow this service account and namespace, or Vault may lack permission to review tokens.
    fix: Check the token or role that the pod uses. For Kubernetes auth, compare the role's bound_service_account_names and bound_service_account_namespaces with the pod, and bind Vault's service account to system:auth-delegator.
  zh:
    title: Vault 或 Consul 拒绝了该 Pod 的凭据
    why: 令牌缺失、无效或权限不足，或 AppRole 的 ID 有误、已过期。使用 Kubernetes 认证时，可能是角色不存在或不允许该服务账号和命名空间，或 Vault 无权校验令牌。
    fix: 检查 Pod 使用的令牌或角色。使用 Kubernetes 认证时，核对角色的 bound_service_account_names 和 bound_service_account_namespaces 与 Pod 是否一致，并为 Vault 的服务账号绑定 system:auth-delegator。
  next:
    - kubectl describe {object}
  samples:
    - '* service account name not authorized'

- id: vault-path-forbidden
  source: unconfirmed
  severity: critical
  role: cause
  speakers: [pod, controller, tool]
  patterns:
    - 'Code: 403. Errors: … permission denied'
  en:
    title: Vault denied access to the requested path
    why: No policy attached to the token allows the path, or the token is invalid or expired.
    fix: Check that the token is valid, and add the path to its policy. KV version 2 paths have data/ after the mount name.
  zh:
    title: Vault 拒绝访问所请求的路径
    why: 令牌的策略都不允许该路径，或令牌无效、已过期。
    fix: 确认令牌有效，并把该路径加入其策略。KV 版本 2 的路径在挂载名之后带有 data/。
  samples:
    - 'Code: 403. Errors: * permission denied'

- id: vault-secret-missing
  source: openbao/openbao api/kv_v2.go
  severity: critical
  role: cause
  speakers: [pod, controller, tool]
  patterns:
    - 'no secret exists at {path}'
  en:
    title: Vault has no secret at {path}
    why: The secret was never written or was deleted, or the path is wrong. KV version 2 paths have data/ after the mount name.
    fix: Verify the path with `vault kv get`, and correct it in the annotation or template.
  zh:
    title: 'Vault 在 {path} 处没有机密数据'
    why: 该机密从未写入或已被删除，或路径有误。KV 版本 2 的路径在挂载名之后带有 data/。
    fix: 用 `vault kv get` 核对路径，并在注解或模板中修正。
  samples:
    - '[WARN] (view) vault.read(secret/data/db): no secret exists at secret/data/db (retry attempt 1 after "250ms")'

- id: keycloak-settings-wrong
  source: https://github.com/keycloak/keycloak/issues/33902; https://github.com/keycloak/keycloak/pull/33241
  severity: critical
  role: cause
  certain: true
  speakers: [pod, controller, tool]
  patterns:
    - 'hostname is not configured; either configure hostname'
    - 'Strict hostname resolution configured but no hostname setting provided'
    - 'Key material not provided to setup HTTPS'
    - 'The following build time options have values that differ from what is persisted'
  en:
    title: 'Keycloak cannot start: a production setting is missing or conflicts with the build'
    why: Production mode requires host name and TLS settings. With --optimized, Keycloak also rejects changes to build options such as kc.db.
    fix: Set KC_HOSTNAME and provide a TLS certificate. Behind an Ingress that terminates TLS, set KC_HTTP_ENABLED=true and KC_PROXY_HEADERS=xforwarded instead of a certificate; this allows plain HTTP, and the Ingress must overwrite the X-Forwarded headers. For build options, run `kc.sh build` in the image or start without --optimized.
  zh:
    title: Keycloak 无法启动：生产环境设置缺失或与构建选项冲突
    why: 生产模式需要主机名和 TLS 设置。使用 --optimized 启动时，Keycloak 还会拒绝 kc.db 等构建选项的变更。
    fix: 设置 KC_HOSTNAME 并提供 TLS 证书。位于终止 TLS 的 Ingress 之后时，可不提供证书，改设 KC_HTTP_ENABLED=true 和 KC_PROXY_HEADERS=xforwarded；这会允许明文 HTTP，且 Ingress 必须覆盖 X-Forwarded 标头。构建选项：在镜像中执行 `kc.sh build`，或去掉 --optimized。
  next:
    - kubectl describe {object}
  samples:
    - 'ERROR: hostname is not configured; either configure hostname, or set hostname-strict to false'

- id: keycloak-no-command
  source: unconfirmed
  severity: critical
  role: cause
  certain: true
  speakers: [pod, controller, tool]
  matches_info: true
  patterns:
    - 'kc.sh [OPTIONS] [COMMAND]'
    - 'Use this command-line tool to manage your Keycloak cluster'
  en:
    title: Keycloak was started without a command
    why: Without a command, Keycloak prints its help and exits.
    fix: 'Add `args: ["start"]` to the container.'
  zh:
    title: Keycloak 启动时没有指定命令
    why: 没有命令时，Keycloak 会输出帮助并退出。
    fix: '为容器添加 `args: ["start"]`。'
  next:
    - kubectl describe {object}
  samples:
    - 'Use this command-line tool to manage your Keycloak cluster.'

- id: keycloak-https-required
  source: unconfirmed
  severity: warning
  role: cause
  speakers: [pod, controller, tool]
  patterns:
    - 'error=…ssl_required'
    - 'We are sorry... HTTPS required'
  en:
    title: Keycloak rejects logins that do not use HTTPS
    why: The client used plain HTTP, or a proxy terminates TLS and Keycloak does not trust its forwarded headers.
    fix: Connect over HTTPS. Behind a proxy, set KC_PROXY_HEADERS=xforwarded, and make sure that the proxy overwrites the X-Forwarded headers so that clients cannot forge them.
  zh:
    title: Keycloak 拒绝非 HTTPS 的登录
    why: 客户端使用了明文 HTTP，或代理终止了 TLS，而 Keycloak 不信任其转发标头。
    fix: 通过 HTTPS 连接。位于代理之后时，设置 KC_PROXY_HEADERS=xforwarded，并确保代理覆盖 X-Forwarded 标头，以防客户端伪造。
  samples:
    - 'WARN [org.keycloak.events] type="LOGIN_ERROR", realmId="master", clientId="null", error="ssl_required"'

- id: keycloak-wrong-password
  source: unconfirmed
  severity: harmless
  role: noise
  speakers: [pod, controller, tool]
  patterns:
    - 'error=…invalid_user_credentials'
    - 'error=…user_not_found'
  en:
    title: 'a Keycloak login used a wrong user name or password'
    why: Keycloak logs every failed login.
    fix: No action is needed for occasional user errors. If an application is failing to log in, correct its Secret.
  zh:
    title: 某次 Keycloak 登录使用了错误的用户名或密码
    why: Keycloak 会记录每次失败的登录。
    fix: 用户偶尔输错无需处理。如果是应用登录失败，请修正其 Secret。
  samples:
    - 'WARN [org.keycloak.events] type="LOGIN_ERROR", realmId="shop", error="invalid_user_credentials"'

- id: login-return-address
  source: dexidp/dex server/authflow/request.go
  severity: critical
  role: cause
  certain: true
  speakers: [pod, controller, tool]
  patterns:
    - 'error=…invalid_redirect_uri'
    - 'Invalid parameter: redirect_uri'
    - 'Unregistered redirect_uri ("{address}")'
    - 'Unregistered redirect_uri'
  en:
    title: 'the identity provider rejects the redirect URI {address|of the application}'
    why: The redirect URI must match one registered for the client. Behind a proxy, applications often send http:// instead of https://.
    fix: If the URI is your application's, register it for this client in Keycloak or Dex (redirectURIs). If the scheme is wrong, correct the application's external URL.
  zh:
    title: '身份提供商拒绝将 {address|应用发送的地址} 用作重定向 URI'
    why: 重定向 URI 必须与该客户端登记的某个 URI 匹配。位于代理之后时，应用常会发送 http:// 而不是 https://。
    fix: 如果该 URI 属于你的应用，在 Keycloak 或 Dex 中为该客户端登记它（redirectURIs）。如果协议有误，请修正应用的外部 URL。
  samples:
    - 'Bad Request Unregistered redirect_uri ("http://shop.example.com/callback").'

- id: dex-callback-differs
  source: dexidp/dex connector/bitbucketcloud/bitbucketcloud.go
  severity: critical
  role: cause
  certain: true
  speakers: [pod, controller, tool]
  patterns: 'expected callback URL "{expected}" did not match the URL in the config "{got}"'
  short_why: [1, 2]
  en:
    title: the Dex connector's redirectURI does not match Dex's callback URL
    why: 'redirectURI must be the Dex issuer URL plus /callback, not the application''s URL. {expected} and {got} differ.'
    fix: Correct redirectURI in the connector and at the upstream identity provider.
  zh:
    title: Dex 连接器的 redirectURI 不是 Dex 的回调地址
    why: 'redirectURI 必须是 Dex 的 issuer URL 加 /callback，而不是应用的 URL。{expected} 与 {got} 不一致。'
    fix: 在连接器和上游身份提供商中修正 redirectURI。
  samples:
    - 'connector returned error when creating callback: expected callback URL "https://dex.example.com/callback" did not match the URL in the config "https://shop.example.com/oauth2/callback"'

- id: login-group-missing
  source: dexidp/dex server/authflow/errors.go; dexidp/dex connector/atlassiancrowd/atlassiancrowd.go
  severity: warning
  role: cause
  certain: true
  speakers: [pod, controller, tool]
  patterns:
    - 'user "{user}" not in required orgs or teams'
    - 'user "{user}" is not in any of the required groups'
    - 'You are not a member of any of the required groups to authenticate'
  en:
    title: 'Dex denied the login: it did not find {user|the user} in any required group'
    why: The connector restricts logins to the listed organizations or groups. Membership can also be hidden from Dex, for example when a GitHub organization has not approved the OAuth app.
    fix: If the user is a member, give Dex access to the membership. Otherwise, add the user to an allowed group, or add the user's group to the connector, which admits all its members.
  zh:
    title: 'Dex 拒绝登录：未在任何要求的组中找到 {user|该用户}'
    why: 连接器中列出了允许登录的组织或组。Dex 也可能看不到成员关系，例如 GitHub 组织尚未批准该 OAuth 应用。
    fix: 如果用户已是成员，授权 Dex 读取成员关系。否则将用户加入允许的组，或将其所在的组加入连接器（该组所有成员都将能够登录）。
  samples:
    - 'failed to authenticate: github: user "jane" not in required orgs or teams'

- id: db-query-ended
  source: https://packages.debian.org/bookworm/postgresql-15; https://packages.debian.org/bookworm/mariadb-server-core; https://packages.debian.org/bookworm/libsqlite3-0
  severity: warning
  site: [pod]
  role: cause
  speakers: [pod, controller, tool]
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
  brief: [Query aborted, 查询被中止]
  en:
    title: the database aborted a query because of a timeout or conflict
    why: The query ran too long, waited too long for a lock, or conflicted with another transaction (as in a deadlock) or with recovery on a replica.
    fix: Retry the transaction in the application; occasional conflicts are normal. If they are frequent, check for long transactions and missing indexes. SQLite allows only one writer and needs a local disk.
  zh:
    title: 数据库因超时或冲突中止了查询
    why: 查询运行过久、等待锁过久，或与其他事务冲突（如死锁），或与副本上的恢复冲突。
    fix: 在应用中重试该事务；偶尔冲突属于正常。如果频繁出现，排查长事务和缺失的索引。SQLite 只允许一个写入者，并且需要本地磁盘。
  samples:
    - 'ERROR:  canceling statement due to statement timeout'
    - 'sqlite3.OperationalError: database is locked'

- id: db-row-refused
  source: https://packages.debian.org/bookworm/postgresql-15; https://packages.debian.org/bookworm/libsqlite3-0
  severity: info
  site: [pod]
  role: cause
  speakers: [pod, controller, tool]
  patterns:
    - 'duplicate key value violates unique constraint "{constraint}"'
    - 'Duplicate entry ''{value}'' for key ''{constraint}'''
    - 'violates foreign key constraint "{constraint}"'
    - 'violates not-null constraint'
    - 'violates check constraint "{constraint}"'
    - 'E11000 duplicate key error collection: {constraint}'
    - 'UNIQUE constraint failed: {constraint}'
  en:
    title: 'the database rejected a write that violates {constraint|a constraint}'
    why: The application wrote a duplicate, missing or invalid value, or broke a foreign key reference.
    fix: Check the application that writes the row. A single error at startup can come from two replicas inserting the same seed data.
  zh:
    title: '数据库拒绝了违反 {constraint|约束} 的写入'
    why: 应用写入了重复、缺失或无效的值，或破坏了外键引用。
    fix: 检查写入该行的应用。启动时出现一次，可能是两个副本插入了相同的初始数据。
  samples:
    - 'ERROR:  duplicate key value violates unique constraint "orders_pkey"'

- id: pg-collation-changed
  source: https://packages.debian.org/bookworm/postgresql-15
  severity: warning
  role: cause
  speakers: [pod, controller, tool]
  patterns:
    - 'collation version mismatch'
    - 'has a collation version mismatch'
    - 'was created using collation version {old}, but the operating system provides version {new}'
  short_why: [1, 2]
  en:
    title: the image's collation version differs from the one that built the PostgreSQL indexes
    why: A new base image has a different C library or ICU version. Queries that use text indexes may miss rows.
    fix: Run REINDEX DATABASE, which blocks writes, then ALTER DATABASE … REFRESH COLLATION VERSION. Avoid switching between Debian and Alpine images.
  zh:
    title: 镜像的排序规则版本与构建 PostgreSQL 索引时的不同
    why: 新的基础镜像使用了不同版本的 C 库或 ICU。使用文本索引的查询可能漏掉行。
    fix: 执行 REINDEX DATABASE（会阻塞写入），再执行 ALTER DATABASE … REFRESH COLLATION VERSION。避免在 Debian 和 Alpine 镜像之间切换。
  samples:
    - 'WARNING:  database "shop" has a collation version mismatch'

- id: pg-extension-missing
  source: https://packages.debian.org/bookworm/postgresql-15
  severity: critical
  role: cause
  speakers: [pod, controller, tool]
  patterns:
    - 'extension "{extension}" is not available'
    - 'could not open extension control file "{extension}"'
    - 'could not access file "{extension}": No such file'
    - 'type "vector" does not exist'
    - 'type "geometry" does not exist'
    - 'must be loaded via shared_preload_libraries'
  en:
    title: '{extension|a required extension} is not available in PostgreSQL'
    why: The extension is not in the image, was not created in this database, or is missing from shared_preload_libraries. A type is also not found if the extension's schema is not in search_path.
    fix: Use an image that includes the extension (such as postgis or pgvector), and run CREATE EXTENSION; if it already exists, check search_path. If the message requires it, add the library to shared_preload_libraries and restart.
  zh:
    title: '{extension|所需的扩展} 在 PostgreSQL 中不可用'
    why: 镜像中没有该扩展、尚未在此数据库中创建，或未加入 shared_preload_libraries。扩展所在的 schema 不在 search_path 中时，也会找不到类型。
    fix: 使用包含该扩展的镜像（如 postgis 或 pgvector），并执行 CREATE EXTENSION；如果扩展已存在，检查 search_path。如果消息有此要求，把该库加入 shared_preload_libraries 并重启。
  samples:
    - 'ERROR:  extension "vector" is not available'

- id: cnpg-volumes-gone
  source: unconfirmed
  severity: critical
  role: cause
  speakers: [pod, controller, tool]
  matches_info: true
  patterns: 'refusing to create the primary instance while the latest generated serial is not zero'
  en:
    title: 'CloudNativePG will not create a new primary: it finds none of the cluster''s previous PVCs'
    why: Usually the PVCs were deleted, or the initial bootstrap was interrupted. A single message can also come from the operator's stale cache.
    fix: Check whether the PVCs are really gone. If the volumes still exist, recreate their PVCs. Otherwise, create a new Cluster, and recover it from a backup if the old one held data.
  zh:
    title: CloudNativePG 不会创建新的主库：找不到该集群之前的任何 PVC
    why: 通常是 PVC 被删除，或首次引导中断。只出现一次时，也可能是 Operator 的缓存过期。
    fix: 确认 PVC 是否确实不存在。如果卷仍存在，重建其 PVC。否则新建一个 Cluster；旧 Cluster 存有数据时，从备份恢复。
  next:
    - kubectl get pvc{all}
  samples:
    - 'refusing to create the primary instance while the latest generated serial is not zero'

- id: cnpg-instance-silent
  source: cloudnative-pg/cloudnative-pg pkg/management/postgres/webserver/client/remote/instance.go
  severity: info
  role: wrapper
  speakers: [pod, controller, tool]
  matches_info: true
  patterns: 'Cannot extract Pod status'
  en:
    title: the CloudNativePG operator cannot read the status of an instance
    why: Usually PostgreSQL is still starting or recovering, or a NetworkPolicy or firewall blocks the operator from reaching the pod on port 8000.
    fix: Wait for startup to finish. If the error persists, check the instance's log and allow traffic from the operator to port 8000.
  zh:
    title: CloudNativePG Operator 无法读取某个实例的状态
    why: 通常是 PostgreSQL 仍在启动或恢复，或 NetworkPolicy、防火墙阻止 Operator 访问 Pod 的 8000 端口。
    fix: 等待启动完成。如果错误持续，查看该实例的日志，并放行 Operator 到 8000 端口的流量。
  next:
    - kubectl get clusters.postgresql.cnpg.io -A
  samples:
    - 'Cannot extract Pod status'

- id: pg-transaction-ids-used-up
  source: https://packages.debian.org/bookworm/postgresql-15
  severity: critical
  role: cause
  speakers: [pod, controller, tool]
  patterns:
    - 'to avoid wraparound data loss in database "{database}"'
    - 'to avoid wraparound data loss in database with OID'
  unless: MultiXactId
  short_why: [2]
  en:
    title: 'PostgreSQL rejects writes to prevent transaction ID or multixact ID wraparound in {database|one of its databases}'
    why: Old rows were not frozen in time. Usually a long-running transaction, an abandoned prepared transaction or an unused replication slot blocked VACUUM.
    fix: Remove the blockers first (`pg_stat_activity`, `pg_prepared_xacts`, `pg_replication_slots`); dropping a slot can force its replica to be rebuilt. Then run `VACUUM`, not `VACUUM FULL`, in that database as a superuser. Single-user mode is rarely needed, even though older versions suggest it.
  zh:
    title: 'PostgreSQL 拒绝写入，以防止 {database|某个数据库} 的事务 ID 或 multixact ID 回卷'
    why: 旧的行没有及时冻结。通常是长事务、遗留的预备事务或闲置的复制槽阻碍了 VACUUM。
    fix: 先清除这些阻碍（`pg_stat_activity`、`pg_prepared_xacts`、`pg_replication_slots`）；删除复制槽后，其副本可能需要重建。再以超级用户在该数据库中执行 `VACUUM`，不要用 `VACUUM FULL`。很少需要单用户模式，即使旧版本这样建议。
  samples:
    - 'ERROR:  database is not accepting commands that assign new transaction IDs to avoid wraparound data loss in database "shop"'
    - 'ERROR:  database is not accepting commands to avoid wraparound data loss in database "shop"'
    - 'ERROR:  database is not accepting commands to avoid wraparound data loss in database with OID 16384'

- id: pg-transaction-ids-low
  source: https://packages.debian.org/bookworm/postgresql-15
  severity: warning
  role: cause
  speakers: [pod, controller, tool]
  superseded_by: pg-transaction-ids-used-up
  patterns:
    - 'database "{database}" must be vacuumed within {left} transactions'
    - 'database with OID {oid} must be vacuumed within {left} transactions'
  en:
    title: 'PostgreSQL will soon reject writes: {database|one of its databases} is running out of transaction IDs'
    why: VACUUM is falling behind, usually because of a long-running transaction, an abandoned prepared transaction or an unused replication slot.
    fix: Remove the blockers (`pg_stat_activity`, `pg_prepared_xacts`, `pg_replication_slots`), then run `VACUUM` in that database as a superuser.
  zh:
    title: 'PostgreSQL 即将拒绝写入：{database|某个数据库} 的事务 ID 快要用尽'
    why: VACUUM 进度落后，通常是因为长事务、遗留的预备事务或闲置的复制槽。
    fix: 清除这些阻碍（`pg_stat_activity`、`pg_prepared_xacts`、`pg_replication_slots`），再以超级用户在该数据库中执行 `VACUUM`。
  samples:
    - 'WARNING:  database "shop" must be vacuumed within 10985967 transactions'
    - 'WARNING:  database with OID 16384 must be vacuumed within 10985967 transactions'

- id: pg-archive-failing
  source: cloudnative-pg/cloudnative-pg docs/src/recovery.md; https://packages.debian.org/bookworm/postgresql-15
  severity: warning
  role: wrapper
  speakers: [pod, controller, tool]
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
    title: PostgreSQL's WAL archive is unusable or lagging
    why: Usually the backup storage endpoint or credentials are wrong, or the path already holds another cluster's archive. A timeout can also mean that archiving is slow. While archiving fails, WAL accumulates and can fill the volume.
    fix: 'Check the backup storage endpoint and credentials. A new cluster needs an empty path: use a different path or server name instead of deleting the old backups.'
  zh:
    title: PostgreSQL 的 WAL 归档不可用或滞后
    why: 通常是备份存储的端点或凭据有误，或该路径中已有另一个集群的归档。超时也可能只是归档缓慢。归档失败期间，WAL 会不断累积，可能写满卷。
    fix: 检查备份存储的端点和凭据。新集群需要空的路径：请换用其他路径或服务器名称，不要删除旧备份。
  next:
    - kubectl get pods,pvc{all}
  samples:
    - 'WAL archive check failed for server shop-db: Expected empty archive'

- id: pgbackrest-failed
  source: unconfirmed
  severity: critical
  role: wrapper
  speakers: [pod, controller, tool]
  patterns:
    - 'ERROR: [0{code}]: {reason...}'
    - 'ERROR [0{code}]: : {reason...}'
    - 'command terminated with exit code {exit}: ERROR: [0{code}]: {reason...}'
  unless: ['unable to acquire lock', '[0x']
  en:
    title: 'pgBackRest failed: {reason}'
    why: While pgBackRest is failing, backups may be missing and unarchived WAL can fill the volume.
    fix: 'Correct what the error names, then run `pgbackrest --stanza=NAME check` in the database container.'
  zh:
    title: pgBackRest 失败：{reason}
    why: pgBackRest 持续失败期间，备份可能缺失，未归档的 WAL 可能写满卷。
    fix: '修正报错中提到的内容，然后在数据库容器中运行 `pgbackrest --stanza=NAME check`。'
  next:
    - kubectl get pods{all}
  samples:
    - 'command terminated with exit code 47: ERROR: [047]: unable to create path ''/pgbackrest/db'': [30] Read-only file system'

- id: pgbackrest-busy
  source: unconfirmed
  severity: info
  role: cause
  certain: true
  speakers: [pod, controller, tool]
  patterns: 'unable to acquire lock on file ''{file}'': Resource temporarily unavailable'
  en:
    title: another pgBackRest process holds the lock
    why: Only one operation of each type can run on a stanza at a time.
    fix: Wait for the other operation to finish. If the error persists for hours, check this pod for a hung pgbackrest process.
  zh:
    title: 另一个 pgBackRest 进程持有锁
    why: 同一个 stanza 上，同类操作一次只能运行一个。
    fix: 等待另一个操作完成。如果错误持续数小时，检查此 Pod 中是否有卡住的 pgbackrest 进程。
  next:
    - kubectl get pods{all}
  samples:
    - 'ERROR: [050]: unable to acquire lock on file ''/tmp/pgbackrest/db-backup.lock'': Resource temporarily unavailable'

- id: cnpg-unrecoverable
  source: cloudnative-pg/cloudnative-pg api/v1/cluster_types.go; cloudnative-pg/cloudnative-pg internal/controller/cluster_controller.go
  severity: critical
  role: state
  speakers: [pod, controller, tool]
  patterns:
    - 'Cluster is unrecoverable and needs manual intervention'
  en:
    title: the CloudNativePG cluster is unrecoverable and needs manual intervention
    why: Usually no instance is active, a Job that creates an instance failed, or the PVCs are missing. status.phaseReason says which.
    fix: If the PVCs still exist, check why the pods or Jobs are failing. Otherwise, create a new Cluster that recovers from a backup.
  zh:
    title: CloudNativePG 集群无法自动恢复，需要人工干预
    why: 通常是没有活动的实例、创建实例的 Job 失败，或 PVC 已丢失。status.phaseReason 会指明是哪一种。
    fix: 如果 PVC 仍存在，检查 Pod 或 Job 失败的原因。否则创建从备份恢复的新 Cluster。
  next:
    - kubectl get pods,pvc{all}
  samples:
    - 'Cluster is unrecoverable and needs manual intervention'

- id: sqlite-not-writable
  source: https://packages.debian.org/bookworm/libsqlite3-0
  severity: critical
  role: cause
  speakers: [pod]
  patterns:
    - 'unable to open database file'
    - 'attempt to write a readonly database'
    - 'disk I/O error'
    - 'Unable to open the database file'
  unless: 'kubelet'
  brief: [Cannot open or write SQLite, 无法打开或写入 SQLite]
  en:
    title: the application cannot open or write its SQLite database
    why: Usually the file or its directory is missing, read-only or owned by a different user; SQLite also creates journal files there. "disk I/O error" can also mean a full or failing volume.
    fix: Mount a writable volume at that directory with a matching fsGroup. Use block storage rather than NFS.
  zh:
    title: 应用无法打开或写入 SQLite 数据库
    why: 通常是文件或其目录不存在、只读或属于其他用户；SQLite 还需要在该目录中创建日志文件。“disk I/O error”也可能表示卷已满或出现故障。
    fix: 在该目录挂载可写的卷，并设置匹配的 fsGroup。使用块存储而不是 NFS。
  next:
    - kubectl describe {object}
  samples:
    - 'sqlite3.OperationalError: unable to open database file'

- id: alarm-cleared
  source: rabbitmq/rabbitmq-server deps/rabbit/src/rabbit_alarm.erl
  severity: harmless
  role: noise
  speakers: any
  patterns: 'resource limit alarm cleared'
  samples:
    - 'disk resource limit alarm cleared on node ''rabbit@queue-0'''
