# Message brokers and servers that users run as part of an application.
- id: kafka
  name: Kafka
  role: AddOn
  placement: replicas
  application: true
  prefixes: [kafka, kafka-broker]
  images: [kafka, cp-kafka]
  source: bitnami/charts bitnami/kafka/Chart.yaml
  en: [stores event streams, 'Stores streams of events in topics, which producers write and consumers read.', 'If a broker stops, its partitions without another in-sync replica become unavailable.']
  zh: [存储事件流, 把事件流存入主题，供生产者写入、消费者读取。, Broker 停止后，其上没有其他同步副本的分区将不可用。]
- id: zookeeper
  name: ZooKeeper
  role: AddOn
  placement: replicas
  application: true
  quorum: true
  prefixes: [zookeeper]
  images: [zookeeper, cp-zookeeper]
  source: docker-library/docs zookeeper/README-short.txt
  en: [coordinates services, 'Stores shared metadata for distributed systems, and supports their locks and leader elections.', 'Without a majority of its servers, ZooKeeper stops serving clients.']
  zh: [协调分布式服务, 为分布式系统保存共享元数据，并支持锁和领导者选举。, 存活的服务器不过半时，ZooKeeper 停止服务。]
- id: rabbitmq
  name: RabbitMQ
  role: AddOn
  placement: replicas
  application: true
  prefixes: [rabbitmq, rabbitmq-server, rabbitmq-ha]
  images: [rabbitmq]
  source: docker-library/docs rabbitmq/README-short.txt
  en: [queues messages, 'Routes messages from publishers to queues, and delivers them to consumers.', 'Clients cannot send or receive messages.']
  zh: [提供消息队列, 把发布者的消息路由到队列，再投递给消费者。, 客户端无法收发消息。]
- id: activemq
  name: ActiveMQ
  role: AddOn
  placement: replicas
  application: true
  prefixes: [activemq, activemq-artemis]
  images: [activemq, activemq-classic, activemq-artemis]
  source: apache/activemq README.md
  en: [queues messages, Delivers messages between applications through queues and topics., 'Clients cannot send or receive messages.']
  zh: [提供消息队列, 通过队列和主题在应用之间传递消息。, 客户端无法收发消息。]
- id: nats
  name: NATS
  role: AddOn
  placement: replicas
  application: true
  prefixes: [nats]
  images: [nats]
  source: docker-library/docs nats/README-short.txt
  en: [delivers messages, Delivers messages to the applications that subscribe to their subjects., 'Clients cannot send or receive messages.']
  zh: [传递消息, 把消息投递给订阅了相应主题的应用。, 客户端无法收发消息。]
- id: pulsar
  name: Pulsar
  role: AddOn
  placement: replicas
  application: true
  prefixes: [pulsar-broker]
  images: [pulsar, pulsar-all]
  source: apache/pulsar README.md
  en: [delivers messages, 'Stores messages in topics, and delivers them to subscribers.', Clients may be unable to send or receive messages.]
  zh: [传递消息, 把消息存入主题，并投递给订阅者。, 客户端可能无法收发消息。]
- id: rocketmq
  name: RocketMQ
  role: AddOn
  placement: replicas
  application: true
  prefixes: [rocketmq, rocketmq-broker, rocketmq-nameserver, rocketmq-namesrv]
  images: [rocketmq, rocketmq-broker, rocketmq-nameserver]
  source: apache/rocketmq docs/en/architecture.md
  en: [queues messages, 'Stores messages in topics, and delivers them to consumers.', 'Clients cannot send or receive messages.']
  zh: [提供消息队列, 把消息存入主题，并投递给消费者。, 客户端无法收发消息。]
  parts:
  - names: [nameserver, namesrv]
    name: RocketMQ NameServer
    en: [locates brokers, 'Records which brokers hold each topic, so that clients can find them.', 'If no NameServer remains, new clients cannot find brokers.']
    zh: [提供主题路由, 记录各主题所在的 Broker，供客户端查找。, 所有 NameServer 都停止后，新客户端找不到 Broker。]
- id: mosquitto
  name: Mosquitto
  role: AddOn
  placement: replicas
  application: true
  prefixes: [mosquitto]
  images: [eclipse-mosquitto]
  source: docker-library/docs eclipse-mosquitto/README-short.txt
  en: [delivers MQTT messages, Delivers MQTT messages between devices and applications., 'Clients cannot send or receive messages.']
  zh: [传递 MQTT 消息, 在设备和应用之间传递 MQTT 消息。, 客户端无法收发消息。]
- id: emqx
  name: EMQX
  role: AddOn
  placement: replicas
  application: true
  prefixes: [emqx, emqx-core, emqx-replicant]
  images: [emqx, emqx-enterprise]
  source: docker-library/docs emqx/README-short.txt
  en: [delivers MQTT messages, Delivers MQTT messages between devices and applications., 'Clients cannot send or receive messages.']
  zh: [传递 MQTT 消息, 在设备和应用之间传递 MQTT 消息。, 客户端无法收发消息。]
- id: nacos
  name: Nacos
  role: AddOn
  placement: replicas
  application: true
  prefixes: [nacos, nacos-server]
  images: [nacos-server]
  source: alibaba/nacos README.md
  en: [registers services, Provides service discovery and central configuration for applications., 'Services cannot register or receive configuration changes.']
  zh: [服务注册与配置, 为应用提供服务发现和集中配置。, 服务无法注册或获取配置变更。]
- id: keycloak
  name: Keycloak
  role: AddOn
  placement: replicas
  application: true
  prefixes: [keycloak, keycloakx]
  images: [keycloak]
  source: keycloak/keycloak README.md
  en: [logs users in, 'Authenticates users, and issues tokens for applications.', 'Users cannot log in, and tokens cannot be refreshed.']
  zh: [处理用户登录, 认证用户，并为应用签发令牌。, 用户无法登录，令牌无法刷新。]
- id: nginx
  name: nginx
  role: AddOn
  placement: replicas
  application: true
  prefixes: [nginx, nginx-deployment]
  images: [nginx, nginx-unprivileged]
  source: docker-library/docs nginx/content.md
  en: [serves web content, 'Serves files over HTTP, or forwards requests to other servers.', Requests to this server fail.]
  zh: [提供 Web 服务, 通过 HTTP 提供文件，或把请求转发给其他服务器。, 发往该服务器的请求会失败。]
- id: httpd
  name: Apache HTTP Server
  role: AddOn
  placement: replicas
  application: true
  prefixes: [httpd]
  images: [httpd]
  source: docker-library/docs httpd/content.md
  en: [serves web content, 'Serves files over HTTP, or forwards requests to other servers.', Requests to this server fail.]
  zh: [提供 Web 服务, 通过 HTTP 提供文件，或把请求转发给其他服务器。, 发往该服务器的请求会失败。]
- id: caddy
  name: Caddy
  role: AddOn
  placement: replicas
  application: true
  prefixes: [caddy]
  images: [caddy]
  source: docker-library/docs caddy/README-short.txt
  en: [serves web content, 'Serves files over HTTP, or forwards requests to other servers.', Requests to this server fail.]
  zh: [提供 Web 服务, 通过 HTTP 提供文件，或把请求转发给其他服务器。, 发往该服务器的请求会失败。]
- id: tomcat
  name: Tomcat
  role: AddOn
  placement: replicas
  application: true
  prefixes: [tomcat]
  images: [tomcat]
  source: docker-library/docs tomcat/README-short.txt
  en: [runs Java web apps, 'Runs Java web applications, and serves them over HTTP.', Requests to this server fail.]
  zh: [运行 Java 应用, 运行 Java Web 应用，并通过 HTTP 提供服务。, 发往该服务器的请求会失败。]
- id: varnish
  name: Varnish
  role: AddOn
  placement: replicas
  application: true
  prefixes: [varnish]
  images: [varnish]
  source: docker-library/docs varnish/README-short.txt
  en: [caches HTTP responses, 'Caches the responses of web servers, and answers repeated requests from the cache.', Requests to this server fail.]
  zh: [缓存 HTTP 响应, 缓存 Web 服务器的响应，并用缓存应答重复请求。, 发往该服务器的请求会失败。]
- id: wordpress
  name: WordPress
  role: AddOn
  placement: replicas
  application: true
  prefixes: [wordpress]
  images: [wordpress]
  source: docker-library/docs wordpress/README-short.txt
  en: [serves a website, Serves a website and the interface for editing its content., Requests to this server fail.]
  zh: [提供网站服务, 提供网站及其内容编辑界面。, 发往该服务器的请求会失败。]
