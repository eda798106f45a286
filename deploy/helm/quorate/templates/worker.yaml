{{- define "quorate.worker.rules" }}
{{- include "quorate.worker.engineRules" . }}
# To report why a pod does not start or a volume does not expand.
- apiGroups: [""]
  resources: [events]
  verbs: [list]
{{- if and .Values.usage.everyMinutes (eq .Values.channel "main") }}
# To record the resource usage of members.
- apiGroups: [metrics.k8s.io]
  resources: [pods]
  verbs: [list]
{{- end }}
{{- if .Values.worker.exec }}
# To run a resource's custom commands in its members, and to measure PVC usage.
# Kubernetes up to 1.34 requires "get". Later versions also require "create".
- apiGroups: [""]
  resources: [pods/exec]
  verbs: [create, get]
{{- end }}
{{- end }}
{{- define "quorate.worker.clusterRules" }}
# To know the zones of members, and which nodes are cordoned or lost.
- apiGroups: [""]
  resources: [nodes]
  verbs: [get, list]
# To find the node or zone of a volume.
- apiGroups: [""]
  resources: [persistentvolumes]
  verbs: [get]
# To tell which NetworkPolicies select the namespace of an adoption.
- apiGroups: [""]
  resources: [namespaces]
  verbs: [get]
{{- end }}
{{- define "quorate.worker.environment" }}
{{ include "quorate.redisSettings" . }}
{{- include "quorate.digestSettings" . }}
{{- include "quorate.leaseSettings" . }}
- name: QUORATE_CONCURRENCY
  value: {{ .Values.worker.concurrency | quote }}
- name: QUORATE_USAGE_MS
  value: {{ mul .Values.usage.everyMinutes 60000 | quote }}
{{- if .Values.worker.exec }}
- name: QUORATE_USAGE_EXEC
  value: "true"
{{- end }}
{{- if (.Values.nodeAgent).enabled }}
# The node agent can act only once Quorate has noticed that a member is lost.
- name: QUORATE_POLL_MS
  value: "2000"
{{- end }}
- name: QUORATE_IMAGE
  value: "{{ .Values.image.repository }}:{{ .Values.image.tag | default .Chart.AppVersion }}"
{{- with .Values.image.pullSecrets }}
- name: QUORATE_IMAGE_PULL_SECRETS
  value: "{{ range $index, $each := . }}{{ if $index }},{{ end }}{{ $each.name }}{{ end }}"
{{- end }}
{{- with .Values.imageMirror }}
- name: QUORATE_IMAGE_MIRROR
  value: {{ . | quote }}
{{- end }}
- name: QUORATE_NAMESPACE
  value: {{ .Release.Namespace | quote }}
- name: QUORATE_CLUSTER_DOMAIN
  value: {{ .Values.clusterDomain | default "cluster.local" | quote }}
{{- with .Values.networkPolicies.scrapers }}
- name: QUORATE_SCRAPERS
  value: {{ toJson . | quote }}
{{- end }}
- name: QUORATE_CLUSTER_WIDE
  value: {{ .Values.clusterWide }}
{{- if ne .Values.channel "main" }}
{{- if and (or .Values.nats.url .Values.redis.url) (eq .Values.kubeId "local") }}
{{- fail "kubeId: a second release needs its own ID, because it may share NATS or Redis with the first" }}
{{- end }}
- name: QUORATE_CHANNEL
  value: {{ .Values.channel | quote }}
{{- end }}
{{- end }}
{{- if not (include "quorate.isSmall" .) }}
{{- $replicas := dict "replicas" .Values.worker.replicas }}
{{- if include "quorate.autoscaler" . }}
{{- $replicas = dict }}
{{- end }}
{{ include "quorate.deployment" (merge $replicas (dict
  "root" $
  "service" "worker"
  "environment" (include "quorate.worker.environment" .)
)) }}
---
{{ include "quorate.budget" (list $ "worker") }}
{{- end }}
---
{{ include "quorate.rights" (list $ "worker") }}
