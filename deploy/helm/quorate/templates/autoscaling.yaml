{{- $autoscaler := include "quorate.autoscaler" . }}
{{- $name := list $ "worker" }}
{{- with .Values.worker.autoscaling }}
{{- if eq $autoscaler "hpa" }}
apiVersion: autoscaling/v1
kind: HorizontalPodAutoscaler
metadata:
  name: {{ include "quorate.name" $name }}
  namespace: {{ $.Release.Namespace }}
  labels:
    {{- include "quorate.labels" $name | nindent 4 }}
spec:
  scaleTargetRef:
    apiVersion: apps/v1
    kind: Deployment
    name: {{ include "quorate.name" $name }}
  minReplicas: {{ .minReplicas }}
  maxReplicas: {{ .maxReplicas }}
  targetCPUUtilizationPercentage: {{ .cpuPercent }}
{{- else if eq $autoscaler "keda" }}
{{- $redis := $.Values.redis }}
{{- /* KEDA connects from another namespace, so the bundled Redis needs a qualified host name. */}}
{{- $url := urlParse ($redis.url | default (printf "redis://%s.%s.svc:6379" (include "quorate.name" (list $ "redis")) $.Release.Namespace)) }}
{{- $parameters := dict "username" (list $redis.auth.existingSecret $redis.auth.usernameKey) "password" (list $redis.auth.existingSecret $redis.auth.passwordKey) "ca" (list $redis.tls.existingSecret $redis.tls.caKey) "cert" (list $redis.tls.existingSecret $redis.tls.certKey) "key" (list $redis.tls.existingSecret $redis.tls.keyKey) }}
{{- $login := include "quorate.loginSecret" (list $ "redis") }}
{{- if $login }}
{{- $parameters = dict "password" (list $login "password") }}
{{- end }}
{{- $needsAuthentication := or $login $redis.auth.existingSecret $redis.tls.existingSecret }}
apiVersion: keda.sh/v1alpha1
kind: ScaledObject
metadata:
  name: {{ include "quorate.name" $name }}
  namespace: {{ $.Release.Namespace }}
  labels:
    {{- include "quorate.labels" $name | nindent 4 }}
spec:
  scaleTargetRef:
    name: {{ include "quorate.name" $name }}
  minReplicaCount: {{ .minReplicas }}
  maxReplicaCount: {{ .maxReplicas }}
  triggers:
    - type: redis
      metadata:
        address: {{ regexMatch ":[0-9]+$" $url.host | ternary $url.host (printf "%s:6379" $url.host) }}
        # BullMQ's sorted set of waiting tasks. The scaler counts a sorted set as it does a list.
        listName: quorate:reconcile-{{ $.Values.kubeId }}:prioritized
        listLength: {{ .waitingTasksPerWorker | quote }}
        enableTLS: {{ eq $url.scheme "rediss" | quote }}
      {{- if $needsAuthentication }}
      authenticationRef:
        name: {{ include "quorate.name" (list $ "redis") }}
      {{- end }}
{{- if $needsAuthentication }}
---
apiVersion: keda.sh/v1alpha1
kind: TriggerAuthentication
metadata:
  name: {{ include "quorate.name" (list $ "redis") }}
  namespace: {{ $.Release.Namespace }}
  labels:
    {{- include "quorate.labels" $name | nindent 4 }}
spec:
  secretTargetRef:
    {{- range $parameter, $source := $parameters }}
    {{- if and (index $source 0) (index $source 1) }}
    - parameter: {{ $parameter }}
      name: {{ index $source 0 }}
      key: {{ index $source 1 }}
    {{- end }}
    {{- end }}
{{- end }}
{{- end }}
{{- end }}
