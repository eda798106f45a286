{{- define "quorate.observer.rules" }}
{{- include "quorate.observer.engineRules" . }}
- apiGroups: [""]
  resources: [events]
  verbs: [create]
{{- end }}
{{- define "quorate.observer.clusterRules" }}
{{- end }}
{{- if not (include "quorate.isSmall" .) }}
{{ include "quorate.deployment" (dict "root" $ "service" "observer" "replicas" .Values.observer.replicas) }}
---
{{ include "quorate.budget" (list $ "observer") }}
{{- end }}
---
{{ include "quorate.rights" (list $ "observer") }}
