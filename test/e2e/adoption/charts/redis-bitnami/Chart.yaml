apiVersion: v2
name: redis-bitnami
description: The shape of Bitnami's chart, with a StatefulSet and a Service each for the master and its replicas.
version: 1.0.0
