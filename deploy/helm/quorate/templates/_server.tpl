{{/*
A bundled NATS or Redis server. Its data is disposable: Quorate refills an empty server from the Kubernetes API.
All templates here take a map: root, server, port, command (YAML) and probe (YAML). Optional keys: healthPort,
containerPort (if it is not the Service's port),
config (the content of its ConfigMap), persistence (the values for its PVC), isPrivate (no other pod may connect),
readsLimit (it gets its memory limit as LIMIT_MIB).
*/}}

{{/* The server's Service and PVC, which are the same in both sizes, and its StatefulSet in size replicated. */}}
{{- define "quorate.server" -}}
{{- $name := list .root .server }}
{{- $values := index .root.Values .server }}
{{- $persistence := .persistence | default (dict "enabled" false) }}
{{- if or $values.auth.existingSecret $values.tls.existingSecret }}
{{- fail (printf "%[1]s.auth and %[1]s.tls apply only to an external server: set %[1]s.url, too" .server) }}
{{- end }}
{{- if not .isPrivate }}
apiVersion: v1
kind: Service
metadata:
  name: {{ include "quorate.name" $name }}
  namespace: {{ .root.Release.Namespace }}
  labels:
    {{- include "quorate.labels" $name | nindent 4 }}
spec:
  {{- if include "quorate.isSmall" .root }}
  # Keeps the server reachable while the operator container in its pod is not ready.
  publishNotReadyAddresses: true
  {{- end }}
  selector:
    {{- include "quorate.hostSelector" $name | nindent 4 }}
  ports:
    - name: {{ .server }}
      port: {{ .port }}
      targetPort: {{ .server }}
      protocol: TCP
      # A mesh would otherwise wait for the client's first bytes, but NATS speaks first.
      appProtocol: tcp
{{- end }}
{{- if and $persistence.enabled (not (include "quorate.existingClaim" .)) }}
---
# A separate PVC, because a StatefulSet's volumeClaimTemplates are immutable.
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: {{ include "quorate.name" $name }}
  namespace: {{ .root.Release.Namespace }}
  labels:
    {{- include "quorate.labels" $name | nindent 4 }}
spec:
  accessModes: [ReadWriteOnce]
  {{- with $persistence.storageClass }}
  storageClassName: {{ . }}
  {{- end }}
  resources:
    requests:
      storage: {{ $persistence.size }}
{{- end }}
{{- if not (include "quorate.isSmall" .root) }}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ include "quorate.name" $name }}
  namespace: {{ .root.Release.Namespace }}
  labels:
    {{- include "quorate.labels" $name | nindent 4 }}
spec:
  replicas: 1
  serviceName: {{ include "quorate.name" $name }}
  {{- with include "quorate.firstStatefulSet" $name }}
  {{- . | nindent 2 }}
  {{- else }}
  # Lets a corrected value replace a pod that never became ready.
  podManagementPolicy: Parallel
  {{- end }}
  selector:
    matchLabels:
      {{- include "quorate.selector" $name | nindent 6 }}
  template:
    metadata:
      labels:
        # No version label: these pods do not depend on the Quorate version.
        {{- include "quorate.selector" $name | nindent 8 }}
      {{- with .config }}
      annotations:
        # Restarts the pod when the config changes.
        checksum/config: {{ sha256sum . }}
      {{- end }}
    spec:
      {{- include "quorate.pod" .root | nindent 6 }}
      {{- include "quorate.afterOperator" .root | nindent 6 }}
      automountServiceAccountToken: false
      {{- with include "quorate.serverOwnsVolume" . }}
      initContainers:
        {{- . | trim | nindent 8 }}
      {{- end }}
      containers:
        {{- include "quorate.serverContainer" . | nindent 8 }}
      volumes:
        {{- include "quorate.serverVolumes" . | nindent 8 }}
{{- end }}
{{- end }}

{{/* The name of an existing PVC to use instead of this chart's. */}}
{{- define "quorate.existingClaim" -}}
{{ (.persistence).existingClaim | default (include "quorate.firstClaim" (list .root .server)) }}
{{- end }}

{{/* Non-empty if the volume comes from the volumeClaimTemplates of the first chart's StatefulSet. */}}
{{- define "quorate.hasClaimTemplate" -}}
{{- $name := list .root .server }}
{{- $hasTemplate := and (not (include "quorate.isSmall" .root)) (contains "volumeClaimTemplates" (include "quorate.firstStatefulSet" $name)) }}
{{- if and $hasTemplate (.persistence).enabled (eq (include "quorate.existingClaim" .) (printf "data-%s-0" (include "quorate.name" $name))) }}true{{ end }}
{{- end }}

{{/* The volume name differs by type: the API server may merge an old and a new volume of one name into one with both types. */}}
{{- define "quorate.serverVolume" -}}
{{ if include "quorate.hasClaimTemplate" . }}data{{ else }}{{ .server }}-{{ if (.persistence).enabled }}claim{{ else }}scratch{{ end }}{{ end }}
{{- end }}

{{/* Non-empty if the release's namespace enforces Pod Security "restricted". `helm template` cannot tell. */}}
{{- define "quorate.isRestricted" -}}
{{- $namespace := lookup "v1" "Namespace" "" .Release.Namespace }}
{{- if eq (dig "metadata" "labels" "pod-security.kubernetes.io/enforce" "" $namespace) "restricted" }}true{{ end }}
{{- end }}

{{/* The init container that chowns the volume, as a list item. Empty if not wanted. */}}
{{- define "quorate.serverOwnsVolume" -}}
{{- $values := index .root.Values .server }}
{{- if and (.persistence).enabled (.persistence).chown .root.Values.runAsUser (not (include "quorate.isRestricted" .root)) }}
# Some volumes ignore fsGroup and are owned by root.
- name: chown
  {{- include "quorate.image" (list .root $values.image) | nindent 2 }}
  # An NFS server may refuse chown. A world-writable volume works without it.
  command: [sh, -c, "chown {{ .root.Values.runAsUser }}:{{ .root.Values.runAsUser }} /data || true"]
  securityContext:
    runAsNonRoot: false
    runAsUser: 0
    allowPrivilegeEscalation: false
    readOnlyRootFilesystem: true
    capabilities:
      drop: [ALL]
      add: [CHOWN]
  resources:
    {{- toYaml $values.resources | nindent 4 }}
  volumeMounts:
    - name: {{ include "quorate.serverVolume" . }}
      mountPath: /data
    {{- with include "quorate.withoutToken" . }}{{ nindent 4 . }}{{ end }}
{{- end }}
{{- end }}

{{/* A server in the operator's pod must not get its token. Kubernetes mounts no token if a volume already uses that path. */}}
{{- define "quorate.withoutToken" -}}
{{- if include "quorate.isSmall" .root -}}
- name: {{ .server }}-no-token
  mountPath: /var/run/secrets/kubernetes.io/serviceaccount
  readOnly: true
{{- end }}
{{- end }}

{{/* The server's container, as a list item. */}}
{{- define "quorate.serverContainer" -}}
{{- $values := index .root.Values .server -}}
- name: {{ .server }}
  {{- include "quorate.image" (list .root $values.image) | nindent 2 }}
  command:
    {{- .command | nindent 4 }}
  {{- $login := include "quorate.loginSecret" (list .root .server) }}
  {{- if or .readsLimit $login }}
  env:
    {{- if .readsLimit }}
    - name: LIMIT_MIB
      valueFrom:
        resourceFieldRef: { resource: limits.memory, divisor: 1Mi }
    {{- end }}
    {{- with include "quorate.secretSetting" (list "PASSWORD" $login "password") }}
    {{- . | trim | nindent 4 }}
    {{- end }}
  {{- end }}
  ports:
    - name: {{ .server }}
      containerPort: {{ .containerPort | default .port }}
      protocol: TCP
    {{- with .healthPort }}
    - name: health
      containerPort: {{ . }}
      protocol: TCP
    {{- end }}
  # Loading stored data can be slow, and a restart would start it over.
  startupProbe:
    {{- .probe | nindent 4 }}
    periodSeconds: 2
    timeoutSeconds: 3
    failureThreshold: 900
  livenessProbe:
    {{- .probe | nindent 4 }}
    periodSeconds: {{ include "quorate.probeSeconds" .root }}
    timeoutSeconds: 3
    failureThreshold: 12
  readinessProbe:
    {{- .probe | nindent 4 }}
    periodSeconds: {{ include "quorate.probeSeconds" .root }}
    timeoutSeconds: 3
    failureThreshold: 3
  {{- if include "quorate.isSmall" .root }}
  lifecycle:
    # All containers get SIGTERM at once, but the operator still has to record its last reconciles.
    preStop:
      exec:
        command: [sleep, "3"]
  {{- end }}
  resources:
    {{- toYaml $values.resources | nindent 4 }}
  {{- include "quorate.container" .root | nindent 2 }}
  volumeMounts:
    - name: {{ include "quorate.serverVolume" . }}
      mountPath: /data
    {{- if .config }}
    - name: {{ .server }}-config
      mountPath: /etc/{{ .server }}
      readOnly: true
    {{- end }}
    {{- with include "quorate.withoutToken" . }}{{ nindent 4 . }}{{ end }}
{{- end }}

{{/* The server's volumes, as list items. */}}
{{- define "quorate.serverVolumes" -}}
{{- $name := list .root .server -}}
- name: {{ include "quorate.serverVolume" . }}
  {{- if (.persistence).enabled }}
  persistentVolumeClaim:
    claimName: {{ include "quorate.existingClaim" . | default (include "quorate.name" $name) }}
  {{- else }}
  emptyDir: {}
  {{- end }}
{{- if include "quorate.isSmall" .root }}
- name: {{ .server }}-no-token
  emptyDir: {}
{{- end }}
{{- if .config }}
- name: {{ .server }}-config
  configMap:
    name: {{ include "quorate.name" $name }}
{{- end }}
{{- end }}
