{{/* The name of a part of this release, e.g. quorate-watcher. Takes (list $ "watcher"). */}}
{{- define "quorate.name" -}}
{{ (index . 0).Release.Name }}-{{ index . 1 }}
{{- end }}

{{/* The name of what has no namespace, so that it must tell releases of several namespaces apart. */}}
{{- define "quorate.clusterName" -}}
{{ (index . 0).Release.Namespace }}-{{ include "quorate.name" . }}
{{- end }}

{{/* Not empty where all is in one pod. A release from before there were sizes, whose values are reused, stays as it is. */}}
{{- define "quorate.isSmall" -}}
{{- $size := toString .Values.size }}
{{- if eq $size "small" }}true
{{- else if and (eq $size "auto") (not (include "quorate.wantsReplicas" .)) (not (include "quorate.firstStatefulSet" (list . "nats"))) (not (include "quorate.firstStatefulSet" (list . "redis"))) }}true
{{- end }}
{{- end }}

{{/* Not empty where a value is set that only the size "replicated" has a use for. */}}
{{- define "quorate.wantsReplicas" -}}
{{- if .Values.worker.autoscaling.enabled }}true{{ end }}
{{- range $service, $defaults := include "quorate.replicatedDefaults" . | fromYaml }}
{{- if ne (toJson $defaults) (toJson (pick (index $.Values $service) "replicas" "resources")) }}true{{ end }}
{{- end }}
{{- end }}

{{/* Not empty where a standby is installed. Replicated services with a NATS and a Redis of the user's need none. */}}
{{- define "quorate.hasStandby" -}}
{{- $isEnabled := dig "standby" "enabled" true (.Values | toJson | fromJson) }}
{{- if and $isEnabled (or (include "quorate.isSmall" .) (not .Values.nats.url) (not .Values.redis.url)) }}true{{ end }}
{{- end }}

{{/* The part whose pods run a service or a bundled server: itself, or the operator. Takes (list $ "nats"). */}}
{{- define "quorate.host" -}}
{{- if include "quorate.isSmall" (index . 0) }}operator{{ else }}{{ index . 1 }}{{ end }}
{{- end }}

{{/* The labels that select those pods. Takes (list $ "nats"). */}}
{{- define "quorate.hostSelector" -}}
{{ include "quorate.selector" (list (index . 0) (include "quorate.host" .)) }}
{{- end }}

{{/*
The name of the account that has the rights of a service: (list $ "watcher"). The operator takes that of the worker, so that
a pass keeps its rights while the size changes.
*/}}
{{- define "quorate.account" -}}
{{- $isShared := and (include "quorate.isSmall" (index . 0)) (has (index . 1) (list "watcher" "observer")) }}
{{- include "quorate.name" (list (index . 0) (ternary (index . 1) "worker" (empty $isShared))) }}
{{- end }}

{{/* The labels by which a part's pods are selected. They can never change, so the version is not among them. */}}
{{- define "quorate.selector" -}}
app.kubernetes.io/name: quorate
app.kubernetes.io/instance: {{ (index . 0).Release.Name }}
app.kubernetes.io/component: {{ index . 1 }}
{{- end }}

{{- define "quorate.labels" -}}
{{ include "quorate.selector" . }}
app.kubernetes.io/version: {{ (index . 0).Chart.AppVersion | quote }}
{{- end }}

{{/* What the pods that run services have in common, and those of NATS or Redis alone have not. */}}
{{- define "quorate.servicesSelector" -}}
app.kubernetes.io/name: quorate
app.kubernetes.io/instance: {{ .Release.Name }}
app.kubernetes.io/part-of: quorate-services
{{- end }}

{{/* The version of the API by which budgets go: Kubernetes 1.21 brought the new one, 1.25 took the old one away. */}}
{{- define "quorate.budgetVersion" -}}
{{ ternary "policy/v1" "policy/v1beta1" (semverCompare ">=1.21-0" .Capabilities.KubeVersion.Version) }}
{{- end }}

{{/* What scales the workers: keda, hpa, or nothing. */}}
{{- define "quorate.autoscaler" -}}
{{- with .Values.worker.autoscaling }}
{{- if .enabled }}
{{- if include "quorate.isSmall" $ }}
{{- fail "worker.autoscaling adds pods of workers, which the size small has not: set size=replicated, too" }}
{{- end }}
{{- if eq .kind "auto" }}
{{- ternary "keda" "hpa" ($.Capabilities.APIVersions.Has "keda.sh/v1alpha1") }}
{{- else }}
{{- .kind }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}
