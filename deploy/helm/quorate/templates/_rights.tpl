{{/*
The ServiceAccount and RBAC of a service: (list $ "watcher"). The service defines its rules in two templates:
quorate.SERVICE.rules for namespaced objects, and quorate.SERVICE.clusterRules for cluster-scoped ones.
*/}}
{{- define "quorate.rights" -}}
{{- $root := index . 0 }}
{{- $rules := include (printf "quorate.%s.rules" (index . 1)) $root }}
{{- $clusterRules := include (printf "quorate.%s.clusterRules" (index . 1)) $root }}
{{- if eq (include "quorate.account" .) (include "quorate.name" .) }}
apiVersion: v1
kind: ServiceAccount
metadata:
  name: {{ include "quorate.name" . }}
  namespace: {{ $root.Release.Namespace }}
  labels:
    {{- include "quorate.labels" . | nindent 4 }}
automountServiceAccountToken: false
{{- end }}
{{- range $root.Values.namespaces }}
---
{{- include "quorate.role" (dict "name" $ "kind" "Role" "namespace" . "rules" $rules) }}
{{- end }}
{{- if $root.Values.namespaces }}
{{- if $clusterRules }}
---
{{- include "quorate.role" (dict "name" . "kind" "ClusterRole" "rules" $clusterRules) }}
{{- end }}
{{- else }}
---
{{- include "quorate.role" (dict "name" . "kind" "ClusterRole" "rules" (printf "%s\n%s" (trim $rules) (trim $clusterRules))) }}
{{- end }}
{{- end }}

{{/* A role, bound to the service's ServiceAccount. Also bound to the standby's, because the standby runs all services. */}}
{{- define "quorate.role" -}}
{{- $root := index .name 0 }}
{{- range list .kind (print .kind "Binding") }}
apiVersion: rbac.authorization.k8s.io/v1
kind: {{ . }}
metadata:
  name: {{ include "quorate.clusterName" $.name }}
  {{- with $.namespace }}
  namespace: {{ . }}
  {{- end }}
  labels:
    {{- include "quorate.labels" $.name | nindent 4 }}
{{- if eq . $.kind }}
rules:
  {{- $.rules | trim | nindent 2 }}
---
{{- else }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: {{ $.kind }}
  name: {{ include "quorate.clusterName" $.name }}
subjects:
  - kind: ServiceAccount
    name: {{ include "quorate.account" ($.account | default $.name) }}
    namespace: {{ $.accountNamespace | default $root.Release.Namespace }}
  {{- if and (include "quorate.hasStandby" $root) (not (has (index $.name 1) (list "console" "node-agent"))) }}
  - kind: ServiceAccount
    name: {{ include "quorate.name" (list $root "standby") }}
    namespace: {{ $root.Release.Namespace }}
  {{- end }}
{{- end }}
{{- end }}
{{- end }}
