{{- /* RBAC to read the Secrets that register more Kubernetes clusters, and to report problems as Events on them. */}}
{{- if .Values.kubes.enabled }}
{{- $secrets := dict "apiGroups" (list "") "resources" (list "secrets") "verbs" (list "list" "watch") }}
{{- $events := dict "apiGroups" (list "") "resources" (list "events") "verbs" (list "create") }}
{{- range $service, $rules := dict "watcher" (list $secrets) "worker" (list $secrets) "observer" (list $secrets $events) }}
{{- $name := list $ (printf "%s-kubes" $service) }}
{{- range list "Role" "RoleBinding" }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: {{ . }}
metadata:
  name: {{ include "quorate.name" $name }}
  namespace: {{ $.Release.Namespace }}
  labels:
    {{- include "quorate.labels" (list $ $service) | nindent 4 }}
{{- if eq . "Role" }}
rules:
  {{- toYaml $rules | nindent 2 }}
{{- else }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: {{ include "quorate.name" $name }}
subjects:
  - kind: ServiceAccount
    name: {{ include "quorate.account" (list $ $service) }}
    namespace: {{ $.Release.Namespace }}
  {{- if include "quorate.hasStandby" $ }}
  - kind: ServiceAccount
    name: {{ include "quorate.name" (list $ "standby") }}
    namespace: {{ $.Release.Namespace }}
  {{- end }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}
