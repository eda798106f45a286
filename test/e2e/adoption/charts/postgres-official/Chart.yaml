apiVersion: v2
name: postgres-official
description: The official image's shape. The application is the superuser, and uses a headless Service.
version: 1.0.0
