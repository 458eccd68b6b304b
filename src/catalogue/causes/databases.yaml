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
