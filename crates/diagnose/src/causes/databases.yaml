# The possible causes of faults of databases, the most common first.

- replaces: [db-connections-full]
  causes:
    - cause:
        - the replicas together open too many connections
        - 各副本的连接总数过多
      fix:
        - reduce their pool sizes
        - 减小连接池
    - only: [product=postgresql]
      cause:
        - many connections are idle
        - 大量连接处于空闲
      fix:
        - add a pooler such as PgBouncer
        - 加入 PgBouncer 之类的连接池代理
    - only: [product=postgresql|mysql]
      cause:
        - the server has memory to spare
        - 服务器内存有富余
      fix:
        - raise max_connections
        - 调高 max_connections
    - unless: [product=postgresql|mysql]
      cause:
        - the server has memory to spare
        - 服务器内存有富余
      fix:
        - raise its connection limit
        - 调高连接数上限

- replaces: [db-missing]
  causes:
    - cause:
        - '{database|the name} is misspelled'
        - 所用的 {database|名称} 拼写有误
      fix:
        - correct it in the client's connection settings
        - 在客户端的连接设置中更正
    - only: [product=postgresql|mysql|sql-server]
      cause:
        - the database was never created
        - 该数据库从未创建
      fix:
        - create it with CREATE DATABASE
        - 用 CREATE DATABASE 创建
    - unless: [product=postgresql|mysql|sql-server]
      cause:
        - it was never created
        - 它从未创建
      fix:
        - create it on the server
        - 在服务器上创建

- replaces: [db-connection-lost]
  causes:
    - cause:
        - the database restarted or is not ready
        - 数据库重启过或未就绪
      fix:
        - read the database's log and fix that first
        - 先查看数据库的日志并修复
      check: kubectl get pods{all}
    - unless: [not target_ready]
      cause:
        - no connection ever succeeds
        - 连接从未成功过
      fix:
        - check the database address and the TLS settings
        - 检查数据库地址和 TLS 设置
    - unless: [not target_ready]
      cause:
        - connections fail after being idle
        - 连接在空闲之后失败
      fix:
        - configure the pool to validate connections and recycle them before the idle timeout
        - 让连接池校验连接，并在空闲超时之前回收
    - only: [product=mysql]
      unless: [not target_ready]
      cause:
        - only large statements fail
        - 只有很大的语句失败
      fix:
        - raise max_allowed_packet
        - 调高 max_allowed_packet

- replaces: [db-pool-empty]
  causes:
    - cause:
        - new connections fail
        - 无法建立新连接
      fix:
        - check that the database responds and accepts the credentials
        - 确认数据库能响应并接受所用的凭据
    - unless: [says=pool initialization, not target_ready]
      cause:
        - queries are slow or connections are never returned
        - 查询很慢，或连接从不归还
      fix:
        - fix the slow queries and close connections after use
        - 优化慢查询，并在用完后关闭连接
    - unless: [says=pool initialization, not target_ready]
      cause:
        - all connections are busy with fast queries
        - 所有连接都在忙于执行很快的查询
      fix:
        - increase the pool size
        - 增大连接池
