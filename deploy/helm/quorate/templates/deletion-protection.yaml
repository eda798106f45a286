{{- if eq .Values.channel "main" }}
{{- include "quorate.admissionPolicy" (dict "root" $ "name" "deletion-protection" "operations" (list "DELETE")) }}
  validations:
    # A terminating namespace loses its pods and PVCs anyway, and would never go.
    - expression: "!oldObject.spec.?deletionProtection.orValue(false) || has(namespaceObject.metadata.deletionTimestamp)"
      message: spec.deletionProtection is true. Set it to false first
      reason: Forbidden
{{- end }}
