{{/* Generated from deploy/chart/values.ts by "npm run generate". */}}
{{- define "quorate.replicatedDefaults" -}}
watcher:
  replicas: 2
  resources:
    requests:
      cpu: 50m
      memory: 160Mi
    limits:
      cpu: "1"
      memory: 512Mi
worker:
  replicas: 2
  resources:
    requests:
      cpu: 100m
      memory: 160Mi
    limits:
      cpu: "2"
      memory: 512Mi
observer:
  replicas: 2
  resources:
    requests:
      cpu: 50m
      memory: 160Mi
    limits:
      cpu: "1"
      memory: 512Mi
{{- end }}
