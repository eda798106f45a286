apiVersion: v2
name: mysql-tutorial
description: MySQL 5.7 with replicas, as in Kubernetes' tutorial "Run a Replicated Stateful Application".
version: 1.0.0
