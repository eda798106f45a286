{{/*
Objects left by the first version of this chart. Both templates take (list $ "nats"). They are empty in `helm template`,
which does no lookups.
*/}}

{{/* The immutable fields of a server's StatefulSet, as YAML. Empty unless the first chart created the StatefulSet. */}}
{{- define "quorate.firstStatefulSet" -}}
{{- $spec := (lookup "apps/v1" "StatefulSet" (index . 0).Release.Namespace (include "quorate.name" .)).spec | default dict }}
{{- if eq (toString $spec.podManagementPolicy) "OrderedReady" -}}
podManagementPolicy: OrderedReady
{{- with $spec.volumeClaimTemplates }}
volumeClaimTemplates:
  {{- range . }}
  - metadata:
      name: {{ .metadata.name }}
    spec:
      {{- toYaml .spec | nindent 6 }}
  {{- end }}
{{- end }}
{{- end }}
{{- end }}

{{/* The name of the PVC that the old StatefulSet created. Empty once the server has moved to this chart's PVC. */}}
{{- define "quorate.firstClaim" -}}
{{- $namespace := (index . 0).Release.Namespace }}
{{- $name := include "quorate.name" . }}
{{- if and (lookup "v1" "PersistentVolumeClaim" $namespace (printf "data-%s-0" $name)) (not (lookup "v1" "PersistentVolumeClaim" $namespace $name)) -}}
data-{{ $name }}-0
{{- end }}
{{- end }}
