apiVersion: v2
name: redis-sentinel
description: The shape of Bitnami's chart, with Sentinel beside the server in each pod of one StatefulSet.
version: 1.0.0
