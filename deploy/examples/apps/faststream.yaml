# FastStream on NATS JetStream.
apiVersion: v1
kind: Namespace
metadata: { name: faststream }
---
apiVersion: quorate.io/v1alpha1
kind: Nats
metadata: { name: db, namespace: faststream }
spec:
  members: 3
