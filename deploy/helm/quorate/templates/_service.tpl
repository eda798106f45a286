{{/*
The Deployment of a service. Takes a map: root, service, replicas (omit if autoscaled),
environment (extra variables, as YAML).
*/}}
{{- define "quorate.deployment" -}}
{{- $name := list .root .service }}
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ include "quorate.name" $name }}
  namespace: {{ .root.Release.Namespace }}
  labels:
    {{- include "quorate.labels" $name | nindent 4 }}
spec:
  {{- if hasKey . "replicas" }}
  replicas: {{ .replicas }}
  {{- end }}
  revisionHistoryLimit: 3
  strategy:
    type: RollingUpdate
  selector:
    matchLabels:
      {{- include "quorate.selector" $name | nindent 6 }}
  template:
    metadata:
      labels:
        {{- include "quorate.labels" $name | nindent 8 }}
        app.kubernetes.io/part-of: quorate-services
    spec:
      {{- include "quorate.pod" .root | nindent 6 }}
      {{- if eq (last $name) "worker" }}
      {{- include "quorate.afterOperator" .root | nindent 6 }}
      {{- end }}
      serviceAccountName: {{ include "quorate.name" $name }}
      automountServiceAccountToken: true
      topologySpreadConstraints:
        {{- range list "topology.kubernetes.io/zone" "kubernetes.io/hostname" }}
        - topologyKey: {{ . }}
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              {{- include "quorate.selector" $name | nindent 14 }}
        {{- end }}
      containers:
        {{- include "quorate.serviceContainer" . | nindent 8 }}
      {{- with include "quorate.secretVolumes" $name }}
      volumes:
        {{- . | trim | nindent 8 }}
      {{- end }}
{{- end }}

{{/* The container of a service, as a list item. Takes the same map as quorate.deployment. */}}
{{- define "quorate.serviceContainer" -}}
{{- $secrets := include "quorate.mountedSecrets" (list .root .service) | fromYaml -}}
- name: {{ .service }}
  {{- $image := .root.Values.image }}
  {{- include "quorate.image" (list .root (merge (dict "tag" ($image.tag | default .root.Chart.AppVersion)) $image)) | nindent 2 }}
  {{- /* libs/service/runtime.ts explains the flag. */}}
  command: [node, --max-semi-space-size={{ if eq .service "operator" }}4{{ else }}16{{ end }}, /app/services/{{ .service }}/main.ts]
  env:
    {{- /* Repeats the Dockerfile's ENV, which an image built by `npm run image` without Docker lacks. */}}
    - { name: NODE_COMPILE_CACHE, value: /app/compiled }
    - { name: NODE_COMPILE_CACHE_PORTABLE, value: "1" }
    - { name: MALLOC_ARENA_MAX, value: "1" }
    {{- include "quorate.settings" .root | nindent 4 }}
    {{- $logins := include "quorate.loginSettings" (list .root .service) }}
    {{- with $logins }}
    {{- . | trim | nindent 4 }}
    {{- end }}
    {{- with .environment }}
    {{- . | trim | nindent 4 }}
    {{- end }}
  ports:
    - name: http
      containerPort: 8080
      protocol: TCP
    {{- if contains "QUORATE_NATS_RELAY_PORT" $logins }}
    # It listens only on 127.0.0.1. The CLI looks for a pod that declares this port.
    - name: nats-relay
      containerPort: 4222
      protocol: TCP
    {{- end }}
  # Startup can take a minute on a busy node, and a restart would start it over.
  startupProbe:
    httpGet:
      path: /livez
      port: http
    periodSeconds: 5
    timeoutSeconds: 5
    failureThreshold: 60
  livenessProbe:
    httpGet:
      path: /livez
      port: http
    periodSeconds: 10
    timeoutSeconds: 5
    failureThreshold: 6
  readinessProbe:
    httpGet:
      path: /readyz
      port: http
    periodSeconds: {{ include "quorate.probeSeconds" .root }}
    timeoutSeconds: 3
  resources:
    {{- toYaml (index .root.Values .service).resources | nindent 4 }}
  {{- include "quorate.container" .root | nindent 2 }}
  {{- if $secrets }}
  volumeMounts:
    {{- range $volume, $secret := $secrets }}
    - name: {{ $volume }}
      mountPath: /etc/quorate/{{ $volume }}
      readOnly: true
    {{- end }}
  {{- end }}
{{- end }}

{{/* The Secret volumes of a service, as list items: (list $ "watcher"). */}}
{{- define "quorate.secretVolumes" -}}
{{- range $volume, $secret := include "quorate.mountedSecrets" . | fromYaml }}
- name: {{ $volume }}
  secret:
    secretName: {{ $secret }}
{{- end }}
{{- end }}

{{/* The PDB of a replicated service: (list $ "watcher"). */}}
{{- define "quorate.budget" -}}
{{- $root := index . 0 }}
{{- if $root.Values.podDisruptionBudgets.enabled }}
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ include "quorate.name" . }}
  namespace: {{ $root.Release.Namespace }}
  labels:
    {{- include "quorate.labels" . | nindent 4 }}
spec:
  maxUnavailable: 1
  # No pod is ready while NATS or Redis is down. That must not block node drains.
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels:
      {{- include "quorate.selector" . | nindent 6 }}
{{- end }}
{{- end }}
