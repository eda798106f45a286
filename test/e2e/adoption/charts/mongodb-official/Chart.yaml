apiVersion: v2
name: mongodb-official
description: The official image's shape, in a StatefulSet. The application logs in as root.
version: 1.0.0
