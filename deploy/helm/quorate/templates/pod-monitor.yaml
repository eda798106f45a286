{{- if .Values.podMonitor.enabled }}
{{- $name := list $ "members" }}
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: {{ include "quorate.name" $name }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "quorate.labels" $name | nindent 4 }}
    {{- with .Values.podMonitor.labels }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
spec:
  namespaceSelector:
    {{- if .Values.namespaces }}
    matchNames: {{ toJson .Values.namespaces }}
    {{- else }}
    any: true
    {{- end }}
  selector:
    matchExpressions:
      - { key: quorate.io/engine, operator: Exists }
      - { key: quorate.io/member, operator: Exists }
  podMetricsEndpoints:
    - port: metrics
      path: /metrics
      interval: {{ .Values.podMonitor.interval }}
      # The same labels as on the fleet metrics.
      relabelings:
        - { action: replace, sourceLabels: [__meta_kubernetes_pod_label_quorate_io_engine], targetLabel: engine }
        - { action: replace, sourceLabels: [__meta_kubernetes_pod_label_quorate_io_cluster], targetLabel: cluster }
        - { action: replace, sourceLabels: [__meta_kubernetes_namespace], targetLabel: cluster_namespace }
        - { action: replace, sourceLabels: [__meta_kubernetes_pod_name], targetLabel: member }
{{- end }}
