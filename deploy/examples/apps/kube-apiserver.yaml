# kube-apiserver on etcd. It cannot send a password, so admit only its pods.
apiVersion: v1
kind: Namespace
metadata: { name: kube-apiserver }
---
apiVersion: etcd.database.coreos.com/v1beta2
kind: EtcdCluster
metadata: { name: db, namespace: kube-apiserver }
spec:
  size: 3
  tls: {}
  networkPolicy:
    clients: [{ podSelector: { matchLabels: { app: kube-apiserver } } }]
  pod:
    persistentVolumeClaimSpec:
      resources: { requests: { storage: 1Gi } }
