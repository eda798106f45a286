{{- if .Values.serviceMonitor.enabled }}
{{- $name := list $ "metrics" }}
apiVersion: v1
kind: Service
metadata:
  name: {{ include "quorate.name" $name }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "quorate.labels" $name | nindent 4 }}
spec:
  clusterIP: None
  # The metrics of an unready pod show why it is not ready.
  publishNotReadyAddresses: true
  selector:
    {{- include "quorate.servicesSelector" . | nindent 4 }}
  ports:
    - name: http
      port: 8080
      targetPort: http
      protocol: TCP
---
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: {{ include "quorate.name" $name }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "quorate.labels" $name | nindent 4 }}
    {{- with .Values.serviceMonitor.labels }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
spec:
  selector:
    matchLabels:
      {{- include "quorate.selector" $name | nindent 6 }}
  podTargetLabels: [app.kubernetes.io/component]
  endpoints:
    - port: http
      path: /metrics
      interval: {{ .Values.serviceMonitor.interval }}
{{- end }}
