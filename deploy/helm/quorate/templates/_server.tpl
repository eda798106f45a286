{{/*
A bundled server, NATS or Redis. Quorate needs nothing of what it stores, and fills an empty one again from the Kubernetes
API. All templates here take a map: root, server, port, healthPort (where it has one), command (as YAML), probe (as YAML),
config (what is in the ConfigMap of its name, where it has one), persistence (the values of the claim of its name, where it may
have one), isPrivate (where no other pod may reach it).
*/}}

{{/* Its service and its claim, which are the same in both sizes, and its pod where it has one of its own. */}}
{{- define "quorate.server" -}}
{{- $name := list .root .server }}
{{- $values := index .root.Values .server }}
{{- $persistence := .persistence | default (dict "enabled" false) }}
{{- if or $values.auth.existingSecret $values.tls.existingSecret }}
{{- fail (printf "%[1]s.auth and %[1]s.tls are for a server that exists: set %[1]s.url, too" .server) }}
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
  # The server answers also while the operator beside it waits for something else.
  publishNotReadyAddresses: true
  {{- end }}
  selector:
    {{- include "quorate.hostSelector" $name | nindent 4 }}
  ports:
    - name: {{ .server }}
      port: {{ .port }}
      targetPort: {{ .server }}
      protocol: TCP
{{- end }}
{{- if and $persistence.enabled (not (include "quorate.existingClaim" .)) }}
---
# Not of the StatefulSet's own, whose templates for claims can never change.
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
  # So that a pod that never became ready is replaced, too, when a value is corrected.
  podManagementPolicy: Parallel
  {{- end }}
  selector:
    matchLabels:
      {{- include "quorate.selector" $name | nindent 6 }}
  template:
    metadata:
      labels:
        # Not the version of Quorate, which has nothing to do with these pods.
        {{- include "quorate.selector" $name | nindent 8 }}
      {{- with .config }}
      annotations:
        # So that another configuration restarts it.
        checksum/config: {{ sha256sum . }}
      {{- end }}
    spec:
      {{- include "quorate.pod" .root | nindent 6 }}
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

{{/* The name of a PVC that it takes in place of one of this chart. */}}
{{- define "quorate.existingClaim" -}}
{{ (.persistence).existingClaim | default (include "quorate.firstClaim" (list .root .server)) }}
{{- end }}

{{/* Not empty where its volume is the one that a StatefulSet of the first chart adds to the pod by itself. */}}
{{- define "quorate.hasClaimTemplate" -}}
{{- $name := list .root .server }}
{{- $hasTemplate := and (not (include "quorate.isSmall" .root)) (contains "volumeClaimTemplates" (include "quorate.firstStatefulSet" $name)) }}
{{- if and $hasTemplate (.persistence).enabled (eq (include "quorate.existingClaim" .) (printf "data-%s-0" (include "quorate.name" $name))) }}true{{ end }}
{{- end }}

{{/* The name of its volume. Two names: an API server may merge an old and a new volume of one name to one that is both. */}}
{{- define "quorate.serverVolume" -}}
{{ if include "quorate.hasClaimTemplate" . }}data{{ else }}{{ .server }}-{{ if (.persistence).enabled }}claim{{ else }}scratch{{ end }}{{ end }}
{{- end }}

{{/* The container that makes its volume its own, as an item of a list; empty where none is wanted. */}}
{{- define "quorate.serverOwnsVolume" -}}
{{- $values := index .root.Values .server }}
{{- if and (.persistence).enabled (.persistence).chown .root.Values.runAsUser }}
# Some volumes ignore fsGroup, and belong to root.
- name: chown
  {{- include "quorate.image" $values.image | nindent 2 }}
  # A server of NFS may refuse it; what is writable for all does without.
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

{{/* Beside the operator, a server must not have its rights. Kubernetes gives no token to a container that has a volume in its place. */}}
{{- define "quorate.withoutToken" -}}
{{- if include "quorate.isSmall" .root -}}
- name: {{ .server }}-no-token
  mountPath: /var/run/secrets/kubernetes.io/serviceaccount
  readOnly: true
{{- end }}
{{- end }}

{{/* Its container, as an item of a list. */}}
{{- define "quorate.serverContainer" -}}
{{- $values := index .root.Values .server -}}
- name: {{ .server }}
  {{- include "quorate.image" $values.image | nindent 2 }}
  command:
    {{- .command | nindent 4 }}
  ports:
    - name: {{ .server }}
      containerPort: {{ .port }}
      protocol: TCP
    {{- with .healthPort }}
    - name: health
      containerPort: {{ . }}
      protocol: TCP
    {{- end }}
  # What it has stored may take long to read. To end it meanwhile would begin that anew.
  startupProbe:
    {{- .probe | nindent 4 }}
    periodSeconds: 2
    timeoutSeconds: 3
    failureThreshold: 900
  livenessProbe:
    {{- .aliveProbe | default .probe | nindent 4 }}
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
    # All containers are asked to end at once. The last passes of the operator still have to be recorded.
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

{{/* Its volumes, as items of a list. */}}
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
