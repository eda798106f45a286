{{/* The name of a component, e.g. quorate-watcher. Takes (list $ "watcher"). */}}
{{- define "quorate.name" -}}
{{ (index . 0).Release.Name }}-{{ index . 1 }}
{{- end }}

{{/* The name of a cluster-scoped object. It includes the namespace, so that releases do not collide. */}}
{{- define "quorate.clusterName" -}}
{{ (index . 0).Release.Namespace }}-{{ include "quorate.name" . }}
{{- end }}

{{/* Non-empty if everything runs in one pod. A release whose reused values predate `size` keeps its layout. */}}
{{- define "quorate.isSmall" -}}
{{- $size := toString .Values.size }}
{{- if eq $size "small" }}true
{{- else if and (eq $size "auto") (not (include "quorate.wantsReplicas" .)) (not (include "quorate.firstStatefulSet" (list . "nats"))) (not (include "quorate.firstStatefulSet" (list . "redis"))) }}true
{{- end }}
{{- end }}

{{/* Non-empty if a value is set that applies only to size "replicated". */}}
{{- define "quorate.wantsReplicas" -}}
{{- if .Values.worker.autoscaling.enabled }}true{{ end }}
{{- range $service, $defaults := include "quorate.replicatedDefaults" . | fromYaml }}
{{- if ne (toJson $defaults) (toJson (pick (index $.Values $service) "replicas" "resources")) }}true{{ end }}
{{- end }}
{{- end }}

{{/* Non-empty if a standby is installed. Replicated services with external NATS and Redis need none. */}}
{{- define "quorate.hasStandby" -}}
{{- $isEnabled := dig "standby" "enabled" true (.Values | toJson | fromJson) }}
{{- if and $isEnabled (or (include "quorate.isSmall" .) (not .Values.nats.url) (not .Values.redis.url)) }}true{{ end }}
{{- end }}

{{/* The component whose pods run a service or bundled server: "operator" in size small. Takes (list $ "nats"). */}}
{{- define "quorate.host" -}}
{{- if include "quorate.isSmall" (index . 0) }}operator{{ else }}{{ index . 1 }}{{ end }}
{{- end }}

{{/* The labels that select those pods. Takes (list $ "nats"). */}}
{{- define "quorate.hostSelector" -}}
{{ include "quorate.selector" (list (index . 0) (include "quorate.host" .)) }}
{{- end }}

{{/*
The ServiceAccount name of a service: (list $ "watcher"). The operator uses the worker's, so that a running reconcile
keeps its permissions while `size` changes.
*/}}
{{- define "quorate.account" -}}
{{- $isShared := and (include "quorate.isSmall" (index . 0)) (has (index . 1) (list "watcher" "observer")) }}
{{- include "quorate.name" (list (index . 0) (ternary (index . 1) "worker" (empty $isShared))) }}
{{- end }}

{{/* The selector labels of a component. Selectors are immutable, so the version is left out. */}}
{{- define "quorate.selector" -}}
app.kubernetes.io/name: quorate
app.kubernetes.io/instance: {{ (index . 0).Release.Name }}
app.kubernetes.io/component: {{ index . 1 }}
{{- end }}

{{- define "quorate.labels" -}}
{{ include "quorate.selector" . }}
app.kubernetes.io/version: {{ (index . 0).Chart.AppVersion | quote }}
{{- end }}

{{/* Selects the pods that run Quorate services, but not standalone NATS or Redis pods. */}}
{{- define "quorate.servicesSelector" -}}
app.kubernetes.io/name: quorate
app.kubernetes.io/instance: {{ .Release.Name }}
app.kubernetes.io/part-of: quorate-services
{{- end }}

{{/* The worker autoscaler: keda, hpa, or empty. */}}
{{- define "quorate.autoscaler" -}}
{{- with .Values.worker.autoscaling }}
{{- if .enabled }}
{{- if include "quorate.isSmall" $ }}
{{- fail "worker.autoscaling needs separate worker pods: set size=replicated, too" }}
{{- end }}
{{- if eq .kind "auto" }}
{{- ternary "keda" "hpa" ($.Capabilities.APIVersions.Has "keda.sh/v1alpha1") }}
{{- else }}
{{- .kind }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}
