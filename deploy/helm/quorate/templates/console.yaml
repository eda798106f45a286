{{- /* The console watches clusters with its own ServiceAccount. All other requests use the user's token. */}}
{{- define "quorate.console.rules" }}
{{- include "quorate.console.engineRules" . }}
{{- end }}
{{- define "quorate.console.clusterRules" }}
{{- end }}
{{- define "quorate.console.settings" }}
- name: QUORATE_CONSOLE_PORT
  value: "8081"
- name: QUORATE_CONSOLE_APPLY
  value: {{ .Values.console.allowApply | quote }}
{{- end }}
{{- if (.Values.console).enabled }}
{{- $name := list $ "console" }}
{{ include "quorate.deployment" (dict "root" $ "service" "console" "replicas" 1 "environment" (include "quorate.console.settings" $)) }}
---
{{ include "quorate.rights" $name }}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ include "quorate.name" $name }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "quorate.labels" $name | nindent 4 }}
spec:
  selector:
    {{- include "quorate.selector" $name | nindent 4 }}
  ports:
    - name: page
      port: 80
      targetPort: 8081
      protocol: TCP
{{- if .Values.kubes.enabled }}
{{- /* To read the Secrets that register more Kubernetes clusters. */}}
{{- range list "Role" "RoleBinding" }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: {{ . }}
metadata:
  name: {{ include "quorate.name" (list $ "console-kubes") }}
  namespace: {{ $.Release.Namespace }}
  labels:
    {{- include "quorate.labels" $name | nindent 4 }}
{{- if eq . "Role" }}
rules:
  - apiGroups: [""]
    resources: [secrets]
    verbs: [list, watch]
{{- else }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: {{ include "quorate.name" (list $ "console-kubes") }}
subjects:
  - kind: ServiceAccount
    name: {{ include "quorate.name" $name }}
    namespace: {{ $.Release.Namespace }}
{{- end }}
{{- end }}
{{- end }}
{{- if .Values.networkPolicies.enabled }}
---
{{- include "quorate.networkPolicy" (list $ "console" (include "quorate.selector" $name | fromYaml)) }}
  policyTypes: [Ingress, Egress]
  {{- with .Values.console.fromNamespaces }}
  ingress:
    - from:
        - namespaceSelector:
            matchExpressions:
              - key: kubernetes.io/metadata.name
                operator: In
                values: {{ toJson . }}
      ports:
        - port: 8081
  {{- end }}
  egress:
    # For a dry run of an edit, the console queries the members as a worker does.
    - to:
        - namespaceSelector: {}
          podSelector:
            matchLabels:
              app.kubernetes.io/managed-by: quorate
    {{- if .Values.kubes.enabled }}
    - {}
    {{- end }}
{{- end }}
{{- end }}
