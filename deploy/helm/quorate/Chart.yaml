apiVersion: v2
name: quorate
description: Runs stateful applications on Kubernetes, and can always say what it did and why
type: application
version: 0.6.0
appVersion: 0.6.0
kubeVersion: ">=1.30.0-0"
