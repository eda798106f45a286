{{/*
The binding and the start of a policy for all kinds of clusters in the managed namespaces. Takes a map: root, name,
operations, and optionally namespaceSelector. With label and rules in place of operations, it is for those objects.
*/}}
{{- define "quorate.admissionPolicy" -}}
{{- $name := list .root .name }}
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: {{ include "quorate.clusterName" $name }}
  labels:
    {{- include "quorate.labels" $name | nindent 4 }}
spec:
  policyName: {{ include "quorate.clusterName" $name }}
  validationActions: [Deny]
  {{- with .namespaceSelector }}
  matchResources:
    namespaceSelector:
      {{- toYaml . | nindent 6 }}
  {{- end }}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: {{ include "quorate.clusterName" $name }}
  labels:
    {{- include "quorate.labels" $name | nindent 4 }}
spec:
  failurePolicy: Fail
  matchConstraints:
    {{- with .root.Values.namespaces }}
    namespaceSelector:
      matchExpressions:
        - key: kubernetes.io/metadata.name
          operator: In
          values: {{ toJson . }}
    {{- end }}
    {{- with .label }}
    objectSelector:
      matchExpressions:
        - key: {{ . }}
          operator: Exists
    {{- end }}
    resourceRules:
      {{- range .rules }}
      - apiGroups: {{ toJson .apiGroups }}
        apiVersions: ["*"]
        resources: {{ toJson .resources }}
        operations: {{ toJson .operations }}
      {{- else }}
      {{- range concat (include "quorate.clusterKinds" . | fromYamlArray) .root.Values.engines }}
      - apiGroups: [{{ .group }}]
        apiVersions: ["*"]
        resources: [{{ .plural }}]
        operations: {{ toJson $.operations }}
      {{- end }}
      {{- end }}
{{- end }}

{{/*
A validation: (list VIOLATION MESSAGE), where VIOLATION is CEL about SPEC. A cluster that broke the rule before the
policy came can still be edited, and Quorate can still record its state. For a waiver, a third item is CEL about a SPEC that
lacks the protection without saying so. Quorate, like whoever may create pods, can write the waiver into that spec.
*/}}
{{- define "quorate.refusal" -}}
{{- $violation := index . 0 -}}
{{- $before := $violation -}}
{{- if gt (len .) 2 -}}
{{- $before = printf "(%s) || (%s && authorizer.group('').resource('pods').namespace(request.namespace).check('create').allowed())" $violation (index . 2) -}}
{{- end -}}
- expression: {{ printf "!(%s) || (variables.existed && (%s))" (replace "SPEC" "object.spec" $violation) (replace "SPEC" "oldObject.spec" $before) | quote }}
  message: {{ index . 1 | quote }}
{{- end }}

{{/* CEL: the images that a spec names. Takes the spec's name in CEL. */}}
{{- define "quorate.imagesIn" -}}
[{{ . }}.?image, {{ . }}.?repository, {{ . }}.?pooler.?image, {{ . }}.?monitoring.?image].filter(i, i.hasValue()).map(i, string(i.value()))
{{- range $pod := list "?pod" "?controllers.?pod" }}
{{- range $field := list "sidecars" "initContainers" }} + {{ $ }}.{{ $pod }}.?{{ $field }}.orValue([]).map(c, string(c.image)){{ end }}
{{- end }}
{{- end }}
