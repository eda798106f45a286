apiVersion: v2
name: postgres-bitnami
description: The shape of Bitnami's chart, with its labels, names, named ports and password files.
version: 1.0.0
