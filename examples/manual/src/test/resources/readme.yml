omnipaxos:
  cluster.name: kv
  cluster.nodes: [1, 2, 3]
  server.pid: 2
  peer-address: http://127.0.0.1:808{pid}
  storage.type: jdbc
  storage.jdbc.journal: true
spring.datasource.url: jdbc:h2:file:./data/node-${omnipaxos.server.pid}
server.address: 127.0.0.1
server.port: 808${omnipaxos.server.pid}
management.endpoint.health.show-details: always
