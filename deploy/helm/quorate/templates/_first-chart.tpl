{{/*
What the first version of this chart has left in the cluster. Both templates take (list $ "nats"), and are empty in `helm template`,
which looks nothing up.
*/}}

{{/* The fields of a server's StatefulSet that Kubernetes lets no upgrade change, as YAML. Empty unless the first chart has made it. */}}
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

{{/* The name of the PVC that its StatefulSet has made, unless the server has moved to one of this chart since. */}}
{{- define "quorate.firstClaim" -}}
{{- $namespace := (index . 0).Release.Namespace }}
{{- $name := include "quorate.name" . }}
{{- if and (lookup "v1" "PersistentVolumeClaim" $namespace (printf "data-%s-0" $name)) (not (lookup "v1" "PersistentVolumeClaim" $namespace $name)) -}}
data-{{ $name }}-0
{{- end }}
{{- end }}
