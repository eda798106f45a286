{{/*
The Deployment of a service. Takes a map: root, service, replicas (none where something else sets their number),
environment (more of it, as YAML).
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

{{/* The container of a service, as an item of a list. Takes what quorate.deployment takes. */}}
{{- define "quorate.serviceContainer" -}}
{{- $secrets := include "quorate.mountedSecrets" (list .root .service) | fromYaml -}}
- name: {{ .service }}
  {{- $image := .root.Values.image }}
  {{- include "quorate.image" (merge (dict "tag" ($image.tag | default .root.Chart.AppVersion)) $image) | nindent 2 }}
  {{- /* libs/service/runtime.ts says why. */}}
  command: [node, --max-semi-space-size={{ if eq .service "operator" }}4{{ else }}16{{ end }}, /app/services/{{ .service }}/main.ts]
  env:
    {{- /* As in the Dockerfile. An image that was made of `npm run image` without Docker has no environment. */}}
    - { name: NODE_COMPILE_CACHE, value: /app/compiled }
    - { name: NODE_COMPILE_CACHE_PORTABLE, value: "1" }
    - { name: MALLOC_ARENA_MAX, value: "1" }
    {{- include "quorate.settings" .root | nindent 4 }}
    {{- with .environment }}
    {{- . | trim | nindent 4 }}
    {{- end }}
  ports:
    - name: http
      containerPort: 8080
      protocol: TCP
  # On a busy node a service may take a minute to begin; to end it before would begin that anew.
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

{{/* The volumes of the Secrets that a service mounts, as items of a list: (list $ "watcher"). */}}
{{- define "quorate.secretVolumes" -}}
{{- range $volume, $secret := include "quorate.mountedSecrets" . | fromYaml }}
- name: {{ $volume }}
  secret:
    secretName: {{ $secret }}
{{- end }}
{{- end }}

{{/* The budget of a service of several pods: (list $ "watcher"). */}}
{{- define "quorate.budget" -}}
{{- $root := index . 0 }}
{{- if $root.Values.podDisruptionBudgets.enabled }}
apiVersion: {{ include "quorate.budgetVersion" $root }}
kind: PodDisruptionBudget
metadata:
  name: {{ include "quorate.name" . }}
  namespace: {{ $root.Release.Namespace }}
  labels:
    {{- include "quorate.labels" . | nindent 4 }}
spec:
  maxUnavailable: 1
  {{- if semverCompare ">=1.27-0" $root.Capabilities.KubeVersion.Version }}
  # While NATS or Redis is away no pod is ready, and that must not hold up the draining of nodes.
  unhealthyPodEvictionPolicy: AlwaysAllow
  {{- end }}
  selector:
    matchLabels:
      {{- include "quorate.selector" . | nindent 6 }}
{{- end }}
{{- end }}
