apiVersion: kafka.strimzi.io/v1beta2
kind: Kafka
metadata: { name: events, namespace: streams }
spec:
  kafka:
    version: 3.6.1
    listeners:
      - name: plain
        port: 9092
        type: internal
        tls: false
        networkPolicyPeers: [{ namespaceSelector: {} }]
      - { name: secure, port: 9093, type: internal, tls: true, authentication: { type: tls } }
      - name: outside
        port: 9094
        type: nodeport
        tls: false
        authentication: { type: scram-sha-512 }
        configuration:
          bootstrap: { nodePort: 31100 }
          brokers:
            - { broker: 0, nodePort: 31101, advertisedHost: nodes.example.com }
            - { broker: 1, nodePort: 31102 }
      - { name: sso, port: 9095, type: internal, tls: true, authentication: { type: oauth } }
    authorization: { type: simple, superUsers: [CN=operator] }
    config: { min.insync.replicas: 2, inter.broker.protocol.version: "3.6" }
  entityOperator: { topicOperator: {}, userOperator: {} }
  kafkaExporter: {}
---
apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaNodePool
metadata: { name: brokers, namespace: streams, labels: { strimzi.io/cluster: events } }
spec:
  replicas: 4
  roles: [broker]
  resources: { limits: { memory: 4Gi } }
  storage:
    type: jbod
    volumes:
      - { id: 0, type: persistent-claim, size: 200Gi, class: fast }
      - { id: 1, type: persistent-claim, size: 200Gi }
---
apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaNodePool
metadata: { name: voters, namespace: streams, labels: { strimzi.io/cluster: events } }
spec: { replicas: 3, roles: [controller], storage: { type: ephemeral } }
---
apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaTopic
metadata: { name: orders, namespace: streams, labels: { strimzi.io/cluster: events } }
spec: { topicName: Orders.v1, partitions: 12, replicas: 3, config: { retention.ms: 86400000 } }
---
apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaUser
metadata: { name: billing, namespace: streams, labels: { strimzi.io/cluster: events } }
spec:
  authentication: { type: scram-sha-512 }
  quotas: { producerByteRate: 1048576 }
  authorization:
    type: simple
    acls:
      - { resource: { type: topic, name: Orders., patternType: prefix }, operations: [Read, Describe] }
      - { resource: { type: topic, name: audit }, operations: [Write], host: 10.1.1.1 }
      - { resource: { type: group, name: "*" }, operations: [Read] }
      - { resource: { type: group, name: payroll }, operations: [Read], type: deny }
---
apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaUser
metadata: { name: operator, namespace: streams, labels: { strimzi.io/cluster: events } }
spec: { authentication: { type: tls } }
