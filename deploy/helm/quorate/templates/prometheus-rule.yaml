{{- if .Values.prometheusRule.enabled }}
{{- $name := list $ "alerts" }}
{{- $values := .Values.prometheusRule }}
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: {{ include "quorate.name" $name }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "quorate.labels" $name | nindent 4 }}
    {{- with $values.labels }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
spec:
  groups:
    {{- range (.Files.Get "monitoring/rules.yaml" | fromYaml).groups }}
    {{- $rules := list }}
    {{- range .rules }}
    {{- if not (has .alert $values.disabled) }}
    {{- if $values.sourceUrl }}
    {{- $_ := set .annotations "runbook_url" (printf "%s/%s" (trimSuffix "/" $values.sourceUrl) .annotations.runbook_url) }}
    {{- end }}
    {{- $rules = append $rules . }}
    {{- end }}
    {{- end }}
    - name: {{ .name }}
      rules:
        {{- toYaml $rules | nindent 8 }}
    {{- end }}
{{- end }}
