{{- /* A second operator on another node, with its own NATS and Redis. It is active only while it holds the Lease. */}}
{{- if include "quorate.hasStandby" . }}
{{- $name := list $ "standby" }}
{{- $values := deepCopy .Values }}
{{- $_ := set $values "size" "small" }}
{{- $_ := set $values.nats "persistence" (dict "enabled" false) }}
{{- $_ := set $values.redis "persistence" (dict "enabled" false) }}
{{- $root := dict "Values" $values "Release" .Release "Chart" .Chart "isBesideServers" true "isStandby" true }}
{{- $servers := list }}
{{- range list "nats" "redis" }}
{{- if not (index $values .).url }}
{{- $servers = append $servers (set (include (print "quorate." .) $root | fromYaml) "root" $root) }}
{{- end }}
{{- end }}
{{- $volumes := include "quorate.secretVolumes" (list $ "operator") }}
{{- range $servers }}
{{- $volumes = print $volumes "\n" (include "quorate.serverVolumes" .) }}
{{- end }}
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata:
  name: {{ include "quorate.name" (list $ "leader") }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "quorate.selector" $name | nindent 4 }}
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: {{ include "quorate.name" $name }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "quorate.labels" $name | nindent 4 }}
automountServiceAccountToken: false
---
{{- include "quorate.role" (dict
  "name" (list $ "leader")
  "account" (list $ "worker")
  "kind" "Role"
  "namespace" .Release.Namespace
  "rules" (include "quorate.leaseRules" .)
) }}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ include "quorate.name" $name }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "quorate.labels" $name | nindent 4 }}
spec:
  replicas: 1
  revisionHistoryLimit: 3
  selector:
    matchLabels:
      {{- include "quorate.selector" $name | nindent 6 }}
  template:
    metadata:
      labels:
        {{- include "quorate.labels" $name | nindent 8 }}
        app.kubernetes.io/part-of: quorate-services
      annotations:
        kubectl.kubernetes.io/default-container: operator
        cluster-autoscaler.kubernetes.io/safe-to-evict: "true"
        checksum/config: {{ include "quorate.natsConfig" . | sha256sum }}
    spec:
      {{- include "quorate.pod" . | nindent 6 }}
      serviceAccountName: {{ include "quorate.name" $name }}
      automountServiceAccountToken: true
      affinity:
        # Preferred, so that one node is enough. The scheduler also keeps those pods away from this one.
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            {{- range $key, $weight := dict "kubernetes.io/hostname" 100 "topology.kubernetes.io/zone" 50 }}
            - weight: {{ $weight }}
              podAffinityTerm:
                topologyKey: {{ $key }}
                labelSelector:
                  matchLabels:
                    app.kubernetes.io/name: quorate
                    app.kubernetes.io/instance: {{ $.Release.Name }}
                  matchExpressions:
                    - key: app.kubernetes.io/component
                      operator: In
                      values: [operator, nats, redis]
            {{- end }}
      containers:
        {{- include "quorate.serviceContainer" (dict
          "root" $root
          "service" "operator"
          "environment" (include "quorate.worker.environment" $root)
        ) | nindent 8 }}
        {{- range $servers }}
        {{- include "quorate.serverContainer" . | nindent 8 }}
        {{- end }}
      {{- with $volumes }}
      volumes:
        {{- . | trim | nindent 8 }}
      {{- end }}
{{- end }}

{{- define "quorate.leaseRules" }}
- apiGroups: [coordination.k8s.io]
  resources: [leases]
  resourceNames: [{{ include "quorate.name" (list . "leader") }}]
  verbs: [get, patch]
# To recreate a deleted Lease.
- apiGroups: [coordination.k8s.io]
  resources: [leases]
  verbs: [create]
{{- end }}

{{/* The Lease settings of a worker or operator. */}}
{{- define "quorate.leaseSettings" -}}
{{- if or .isStandby (include "quorate.hasStandby" .) }}
{{- $needs := list }}
{{- range $server, $port := dict "nats" 4222 "redis" 6379 }}
{{- if not (index $.Values $server).url }}
{{- $needs = append $needs (include "quorate.bundledUrl" (list $ $server $port) | trimPrefix (print $server "://")) }}
{{- end }}
{{- end }}
- name: QUORATE_LEASE
  value: {{ .Release.Namespace }}/{{ include "quorate.name" (list . "leader") }}
- name: QUORATE_LEASE_ROLE
  value: {{ if .isStandby }}standby{{ else if .isBesideServers }}main{{ else }}shared{{ end }}
{{- if not .isStandby }}
- name: QUORATE_POD_IP
  valueFrom:
    fieldRef:
      fieldPath: status.podIP
{{- end }}
{{- with $needs }}
- name: QUORATE_LEASE_NEEDS
  value: {{ join "," . | quote }}
{{- end }}
{{- if and .isStandby (not .Values.nats.url) }}
- name: QUORATE_MAIN_NATS_URL
  value: nats://{{ include "quorate.name" (list . "nats") }}:4222
{{- end }}
{{- end }}
{{- end }}
