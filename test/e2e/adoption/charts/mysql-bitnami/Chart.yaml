apiVersion: v2
name: mysql-bitnami
description: The shape of Bitnami's chart, with its labels, names, password files and probes.
version: 1.0.0
