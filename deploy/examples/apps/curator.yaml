# Apache Curator on ZooKeeper.
apiVersion: v1
kind: Namespace
metadata: { name: curator }
---
apiVersion: quorate.io/v1alpha1
kind: ZooKeeper
metadata: { name: db, namespace: curator }
spec:
  members: 3
