apiVersion: v2
name: mysql-official
description: The official image's shape, in a Deployment. The application logs in as root.
version: 1.0.0
