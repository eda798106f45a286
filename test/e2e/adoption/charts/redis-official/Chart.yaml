apiVersion: v2
name: redis-official
description: The official image's shape, in a Deployment. The password is an argument.
version: 1.0.0
