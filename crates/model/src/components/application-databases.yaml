# Databases and caches that users run as part of an application.
- id: postgresql
  name: PostgreSQL
  role: AddOn
  placement: replicas
  application: true
  prefixes: [postgres, postgresql, postgresql-primary, postgresql-read, timescaledb]
  images: [postgres, postgresql, postgresql-repmgr, postgis, pgvector, timescaledb, timescaledb-ha, crunchy-postgres, spilo-14, spilo-15, spilo-16, spilo-17]
  source: docker-library/docs postgres/README-short.txt
  en: [stores relational data, 'Stores application data in tables, and answers SQL queries.', 'Applications cannot read or write this data.']
  zh: [存储关系型数据, 以表的形式存储应用数据，并响应 SQL 查询。, 应用无法读写这些数据。]
- id: mysql
  name: MySQL
  role: AddOn
  placement: replicas
  application: true
  prefixes: [mysql, mysql-primary, mysql-secondary, mysql-master, mysql-slave, pxc]
  images: [mysql, mysql-server, percona-server, percona-xtradb-cluster]
  source: docker-library/docs mysql/README-short.txt
  en: [stores relational data, 'Stores application data in tables, and answers SQL queries.', 'Applications cannot read or write this data.']
  zh: [存储关系型数据, 以表的形式存储应用数据，并响应 SQL 查询。, 应用无法读写这些数据。]
- id: mariadb
  name: MariaDB
  role: AddOn
  placement: replicas
  application: true
  prefixes: [mariadb, mariadb-primary, mariadb-secondary, mariadb-galera]
  images: [mariadb, mariadb-galera]
  source: docker-library/docs mariadb/README-short.txt
  en: [stores relational data, 'Stores application data in tables, and answers SQL queries.', 'Applications cannot read or write this data.']
  zh: [存储关系型数据, 以表的形式存储应用数据，并响应 SQL 查询。, 应用无法读写这些数据。]
- id: sql-server
  name: Microsoft SQL Server
  role: AddOn
  placement: replicas
  application: true
  prefixes: [mssql, mssql-server, sqlserver]
  images: [mssql-server-linux]
  source: microsoft/mssql-docker README.md
  en: [stores relational data, 'Stores application data in tables, and answers SQL queries.', 'Applications cannot read or write this data.']
  zh: [存储关系型数据, 以表的形式存储应用数据，并响应 SQL 查询。, 应用无法读写这些数据。]
- id: cockroachdb
  name: CockroachDB
  role: AddOn
  placement: replicas
  application: true
  prefixes: [cockroachdb]
  images: [cockroach]
  source: cockroachdb/helm-charts cockroachdb/Chart.yaml
  en: [stores relational data, 'Replicates tables across its instances, and answers SQL queries.', Data is unavailable if a majority of its replicas is down.]
  zh: [存储关系型数据, 在多个实例间复制表数据，并响应 SQL 查询。, 数据的多数副本停止后，该数据不可用。]
- id: pgbouncer
  name: PgBouncer
  role: AddOn
  placement: replicas
  application: true
  prefixes: [pgbouncer]
  images: [pgbouncer, crunchy-pgbouncer]
  source: pgbouncer/pgbouncer README.md
  en: [pools connections, Shares a small number of PostgreSQL connections among many clients., Clients that connect through PgBouncer cannot reach the database.]
  zh: [复用数据库连接, 让大量客户端共用少量 PostgreSQL 连接。, 经 PgBouncer 连接的客户端无法访问数据库。]
- id: mongodb
  name: MongoDB
  role: AddOn
  placement: replicas
  application: true
  prefixes: [mongo, mongodb]
  images: [mongo, mongodb, mongodb-sharded, mongodb-community-server, percona-server-mongodb]
  source: docker-library/docs mongo/README-short.txt
  en: [stores documents, Stores and queries JSON-like documents., 'Applications cannot read or write this data.']
  zh: [存储文档, 存储并查询类 JSON 文档。, 应用无法读写这些数据。]
- id: couchdb
  name: CouchDB
  role: AddOn
  placement: replicas
  application: true
  prefixes: [couchdb]
  images: [couchdb]
  source: docker-library/docs couchdb/README-short.txt
  en: [stores documents, 'Stores JSON documents, and serves them over HTTP.', 'Applications cannot read or write this data.']
  zh: [存储文档, 存储 JSON 文档，并通过 HTTP 提供访问。, 应用无法读写这些数据。]
- id: redis
  name: Redis
  role: AddOn
  placement: replicas
  application: true
  prefixes: [redis, redis-master, redis-slave, redis-replica, redis-replicas, redis-leader, redis-follower, redis-node, redis-cluster, redis-server, redis-ha-server, redis-cart, redis-cache]
  images: [redis, redis-cluster, redis-stack, redis-stack-server]
  source: docker-library/docs redis/README-short.txt
  en: [stores data in memory, 'Keeps keys and values in memory, usually for caches, sessions or queues.', Applications cannot read or write this data. Data that is neither persisted nor replicated is lost.]
  zh: [在内存中存储数据, 在内存中保存键值数据，通常用于缓存、会话或队列。, 应用无法读写这些数据。未持久化也未复制的数据会丢失。]
- id: valkey
  name: Valkey
  role: AddOn
  placement: replicas
  application: true
  prefixes: [valkey, valkey-primary, valkey-replicas, valkey-node, valkey-cluster]
  images: [valkey, valkey-cluster]
  source: bitnami/charts bitnami/valkey/Chart.yaml
  en: [stores data in memory, 'Keeps keys and values in memory, usually for caches, sessions or queues.', Applications cannot read or write this data. Data that is neither persisted nor replicated is lost.]
  zh: [在内存中存储数据, 在内存中保存键值数据，通常用于缓存、会话或队列。, 应用无法读写这些数据。未持久化也未复制的数据会丢失。]
- id: memcached
  name: Memcached
  role: AddOn
  placement: replicas
  application: true
  prefixes: [memcached]
  images: [memcached]
  source: docker-library/docs memcached/README-short.txt
  en: [caches data in memory, 'Caches values in memory, so that applications repeat fewer queries.', 'The cached values are lost. Applications usually slow down, and database load rises.']
  zh: [在内存中缓存数据, 在内存中缓存数据，减少应用的重复查询。, 缓存内容丢失。应用通常会变慢，数据库负载上升。]
- id: cassandra
  name: Cassandra
  role: AddOn
  placement: replicas
  application: true
  prefixes: [cassandra]
  images: [cassandra, cass-management-api]
  source: docker-library/docs cassandra/README-short.txt
  en: [stores distributed data, Partitions and replicates tables across its instances., Queries fail if too few replicas remain for their consistency level.]
  zh: [分布式存储数据, 在多个实例间对表进行分区和复制。, 剩余副本数达不到一致性级别的要求时，查询会失败。]
- id: clickhouse
  name: ClickHouse
  role: AddOn
  placement: replicas
  application: true
  prefixes: [clickhouse, clickhouse-server, clickhouse-shard0]
  images: [clickhouse, clickhouse-server]
  source: ClickHouse/ClickHouse README.md
  en: [runs analytical queries, 'Stores tables by column, and answers analytical SQL queries.', 'Applications cannot read or write this data.']
  zh: [执行分析查询, 按列存储表数据，并响应分析型 SQL 查询。, 应用无法读写这些数据。]
- id: influxdb
  name: InfluxDB
  role: AddOn
  placement: replicas
  application: true
  prefixes: [influxdb, influxdb2]
  images: [influxdb]
  source: docker-library/docs influxdb/README-short.txt
  en: [stores time series, Stores and queries time series such as metrics and events., Queries fail. New measurements are lost unless their senders buffer them.]
  zh: [存储时序数据, 存储并查询指标、事件等时序数据。, 查询会失败。若发送方不缓存，新数据会丢失。]
- id: neo4j
  name: Neo4j
  role: AddOn
  placement: replicas
  application: true
  prefixes: [neo4j]
  images: [neo4j]
  source: docker-library/docs neo4j/README-short.txt
  en: [stores graph data, Stores and queries entities and their relationships as a graph., 'Applications cannot read or write this data.']
  zh: [存储图数据, 以图的形式存储并查询实体及其关系。, 应用无法读写这些数据。]
- id: solr
  name: Solr
  role: AddOn
  placement: replicas
  application: true
  prefixes: [solr, solrcloud]
  images: [solr]
  source: docker-library/docs solr/README-short.txt
  en: [searches documents, 'Indexes documents, and answers search queries.', 'Applications cannot read or write this data.']
  zh: [搜索文档, 为文档建立索引，并响应搜索请求。, 应用无法读写这些数据。]
- id: qdrant
  name: Qdrant
  role: AddOn
  placement: replicas
  application: true
  prefixes: [qdrant]
  images: [qdrant]
  source: qdrant/qdrant-helm charts/qdrant/Chart.yaml
  en: [searches vectors, 'Stores vectors, and finds those most similar to a query.', 'Applications cannot read or write this data.']
  zh: [检索向量, 存储向量，并查找与查询最相似的向量。, 应用无法读写这些数据。]
