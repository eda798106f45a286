{{- if .Values.dashboards.enabled }}
{{- $name := list $ "dashboards" }}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "quorate.name" $name }}
  namespace: {{ .Values.dashboards.namespace | default .Release.Namespace }}
  labels:
    {{- include "quorate.labels" $name | nindent 4 }}
    {{- with .Values.dashboards.labels }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
data:
  {{- (.Files.Glob "monitoring/*.json").AsConfig | nindent 2 }}
{{- end }}
