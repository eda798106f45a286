{{- if and (dig "userRoles" "enabled" true (.Values | toJson | fromJson)) (eq .Values.channel "main") }}
{{- range $role := list "view" "edit" "admin" }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: {{ include "quorate.clusterName" (list $ $role) }}
  labels:
    {{- include "quorate.labels" (list $ $role) | nindent 4 }}
    rbac.authorization.k8s.io/aggregate-to-{{ $role }}: "true"
rules:
  {{- include (printf "quorate.%s.engineRules" $role) $ | trim | nindent 2 }}
{{- end }}
{{- end }}
