{{- /* The Secrets have no data, so neither Helm nor a GitOps tool compares or overwrites the password that a worker adds. */}}
{{- $secrets := list }}
{{- range $server := list "nats" "redis" }}
{{- with include "quorate.loginSecret" (list $ $server) }}
{{- $secrets = append $secrets . }}
---
apiVersion: v1
kind: Secret
metadata:
  name: {{ . }}
  namespace: {{ $.Release.Namespace }}
  labels:
    {{- include "quorate.selector" (list $ $server) | nindent 4 }}
type: Opaque
{{- end }}
{{- end }}
{{- if $secrets }}
{{- $rule := dict "apiGroups" (list "") "resources" (list "secrets") "resourceNames" $secrets "verbs" (list "get" "patch") }}
---
{{- include "quorate.role" (dict
  "name" (list $ "logins")
  "account" (list $ "worker")
  "kind" "Role"
  "namespace" .Release.Namespace
  "rules" (toYaml (list $rule))
) }}
{{- end }}
