# One node of a cluster of three on this machine: --node=1, --node=2 or --node=3.
node: 1

kv:
  data-dir: ./data
  timeout: 5s

omnipaxos:
  cluster:
    name: kv
  console:
    # Also shows the entries, which are your own data here.
    enabled: true
    show-entries: true
  peer-address: http://127.0.0.1:808{pid}
  requests:
    # A client that is told so at once can ask another node.
    refuse-without-quorum: true
  storage:
    type: jdbc
    jdbc:
      # Only needed if you run the sample on a database server.
      initialize-schema: always

server:
  address: 127.0.0.1
  port: 808${node}

spring:
  application:
    name: sample-kv-app
  datasource:
    url: jdbc:h2:file:${kv.data-dir}/node-${node}
  mvc:
    async:
      # None of the web server's own, which would not say what became of a write: kv.timeout ends every request.
      request-timeout: -1
    problemdetails:
      enabled: true
    formcontent:
      filter:
        # curl says that what it sends is a form; the store reads it as JSON all the same.
        enabled: false

management:
  endpoints:
    web:
      exposure:
        include: health, omnipaxos, omnipaxoswork, metrics, prometheus
  endpoint:
    health:
      show-details: always
    omnipaxos:
      # Any client that reaches the port may end the configuration of the cluster: only this machine does.
      access: unrestricted
    omnipaxoswork:
      access: unrestricted
---
# Unless a file in TOML says it: --spring.profiles.active=toml --omnipaxos.config-file=node2.toml --node=2
spring:
  config:
    activate:
      on-profile: "!toml"

omnipaxos:
  cluster:
    configuration-id: 1
    nodes: [1, 2, 3]
  server:
    pid: ${node}
