omnipaxos:
  cluster:
    name: kv
    configuration-id: 1
    nodes: [1, 2, 3]
  server:
    pid: 2
  peers:
    1: http://kv-1:8080
    2: http://kv-2:8080
    3: http://kv-3:8080
  transport:
    secret: ${KV_SECRET}
  storage:
    type: file
    file:
      path: ./data/kv

management:
  endpoints:
    web:
      exposure:
        include: health, omnipaxos
