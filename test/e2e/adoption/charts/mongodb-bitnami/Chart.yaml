apiVersion: v2
name: mongodb-bitnami
description: The shape of Bitnami's standalone chart, a Deployment with a PVC. Its user has the name of Quorate's own.
version: 1.0.0
