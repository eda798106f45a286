{{- define "quorate.watcher.rules" }}
{{- include "quorate.watcher.engineRules" . }}
{{- end }}
{{- define "quorate.watcher.clusterRules" }}
{{- include "quorate.watcher.definitionRules" . }}
# To begin a switchover when a node is cordoned.
- apiGroups: [""]
  resources: [nodes]
  verbs: [list, watch]
{{- end }}
{{- if not (include "quorate.isSmall" .) }}
{{ include "quorate.deployment" (dict
  "root" $
  "service" "watcher"
  "replicas" .Values.watcher.replicas
  "environment" (include "quorate.digestSettings" .)
) }}
---
{{ include "quorate.budget" (list $ "watcher") }}
{{- end }}
---
{{ include "quorate.rights" (list $ "watcher") }}
