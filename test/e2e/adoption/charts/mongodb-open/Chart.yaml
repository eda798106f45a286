apiVersion: v2
name: mongodb-open
description: The official image's defaults, without access control, behind a headless Service.
version: 1.0.0
