# Kafka Streams' word count, as a tenant. It creates its internal topics. The second User can see its lag.
apiVersion: v1
kind: Namespace
metadata: { name: kafka-streams-data }
---
apiVersion: v1
kind: Namespace
metadata: { name: kafka-streams }
---
apiVersion: quorate.io/v1alpha1
kind: Kafka
metadata: { name: events, namespace: kafka-streams-data }
spec:
  members: 3
  tls: { allowPlaintext: true }
  tenants:
    - namespace: kafka-streams
      prefix: streams
      maxUsers: 2
      maxTopics: 2
      allow: { manageTopics: true, monitoring: true }
      limits: { quotas: { producer_byte_rate: 10485760 } }
---
apiVersion: quorate.io/v1alpha1
kind: User
metadata: { name: streams-app, namespace: kafka-streams }
spec:
  cluster: { kind: Kafka, namespace: kafka-streams-data, name: events }
  reads: ["streams-*"]
  writes: ["streams-*"]
  groups: ["streams-*"]
  manageTopics: true
  clientCertificate: true
---
apiVersion: quorate.io/v1alpha1
kind: User
metadata: { name: streams-lag, namespace: kafka-streams }
spec:
  cluster: { kind: Kafka, namespace: kafka-streams-data, name: events }
  monitoring: true
---
apiVersion: quorate.io/v1alpha1
kind: Topic
metadata: { name: streams-plaintext-input, namespace: kafka-streams }
spec:
  cluster: { kind: Kafka, namespace: kafka-streams-data, name: events }
---
apiVersion: quorate.io/v1alpha1
kind: Topic
metadata: { name: streams-wordcount-output, namespace: kafka-streams }
spec:
  cluster: { kind: Kafka, namespace: kafka-streams-data, name: events }
