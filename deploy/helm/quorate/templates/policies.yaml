{{- $policies := .Values.policies | default dict }}
{{- $refusals := list }}
{{- $kinds := include "quorate.clusterKinds" . | fromYamlArray }}
{{- if $policies.requireTls }}
{{- $refusals = append $refusals (list "SPEC.?allowUnencrypted.orValue(false)" "policies.requireTls: clusters must use TLS. Remove spec.allowUnencrypted" "!has(SPEC.tls)") }}
{{- range $kinds }}
{{- if .admitsPlaintext }}
{{- $isPlain := printf "object.kind == '%s' && !has(SPEC.tls) && !has(SPEC.sslSecret) && !SPEC.?TLS.?static.?member.?serverSecret.hasValue()" .kind }}
{{- $refusals = append $refusals (list $isPlain "policies.requireTls: clusters must use TLS. Set spec.tls: {}") }}
{{- end }}
{{- end }}
{{- $refusals = append $refusals (list "SPEC.?tls.?allowPlaintext.orValue(false)" "policies.requireTls: clients must use TLS. Remove spec.tls.allowPlaintext") }}
{{- $refusals = append $refusals (list "has(SPEC.listeners) && SPEC.listeners.exists(l, !l.tls)" "policies.requireTls: clients must use TLS. Set tls: true in spec.listeners") }}
{{- end }}
{{- if $policies.requireAuthentication }}
{{- $refusals = append $refusals (list "SPEC.?allowUnauthenticated.orValue(false)" "policies.requireAuthentication: clients must authenticate. Remove spec.allowUnauthenticated" "!has(SPEC.password) && !has(SPEC.users)") }}
{{- $refusals = append $refusals (list "has(SPEC.listeners) && SPEC.listeners.exists(l, l.authentication == 'none')" "policies.requireAuthentication: clients must authenticate. Choose another authentication in spec.listeners") }}
{{- range $kinds }}
{{- if .lacksLogin }}
{{- $isOpen := printf "object.kind == '%s' && !has(SPEC.password) && !SPEC.?TLS.?static.?operatorSecret.hasValue()" .kind }}
{{- $refusals = append $refusals (list $isOpen "policies.requireAuthentication: clients must authenticate. Set spec.password") }}
{{- end }}
{{- end }}
{{- end }}
{{- if $policies.forbidHostNetwork }}
{{- $refusals = append $refusals (list "SPEC.?hostNetwork.orValue(false)" "policies.forbidHostNetwork: members may not use the node's network. Remove spec.hostNetwork") }}
{{- end }}
{{- if $policies.forbidExternalAccess }}
{{- $refusals = append $refusals (list "has(SPEC.externalAccess)" "policies.forbidExternalAccess: clusters may not be exposed. Remove spec.externalAccess") }}
{{- $refusals = append $refusals (list "has(SPEC.listeners) && SPEC.listeners.exists(l, has(l.type) && l.type != 'Internal')" "policies.forbidExternalAccess: clusters may not be exposed. Use only the type Internal in spec.listeners") }}
{{- end }}
{{- if $policies.forbidClusterIssuers }}
{{- $refusals = append $refusals (list "SPEC.?tls.?issuerRef.?kind.orValue('').endsWith('ClusterIssuer')" "policies.forbidClusterIssuers: use an Issuer of this namespace in spec.tls.issuerRef") }}
{{- end }}
{{- if or $refusals $policies.allowedImages }}
{{- include "quorate.admissionPolicy" (dict "root" $ "name" "policies" "operations" (list "CREATE" "UPDATE") "namespaceSelector" $policies.namespaceSelector) }}
  matchConditions:
    # A cluster does not start until Quorate has filled in its Preset. That write is validated.
    - name: has-its-preset
      expression: "!has(object.spec.preset) || object.metadata.?annotations[?'quorate.io/preset'].hasValue()"
  variables:
    - name: existed
      expression: "oldObject != null && (!has(oldObject.spec.preset) || oldObject.metadata.?annotations[?'quorate.io/preset'].hasValue())"
    {{- with $policies.allowedImages }}
    - name: imagesBefore
      expression: {{ printf "variables.existed ? %s : []" (include "quorate.imagesIn" "oldObject.spec") | quote }}
    - name: forbiddenImages
      expression: {{ printf "(%s).filter(i, !(i in variables.imagesBefore) && !%s.exists(p, i.startsWith(p)))" (include "quorate.imagesIn" "object.spec") (toJson .) | quote }}
    {{- end }}
  validations:
    # Quorate builds pods from these copies of earlier specs and defaults, so forging one would get round every rule.
    - expression: >-
        ['quorate.io/accepted-spec', 'quorate.io/rollout', 'quorate.io/defaults'].all(a, !object.metadata.?annotations[?a].hasValue()
        || (oldObject != null && oldObject.metadata.?annotations[?a].orValue('') == object.metadata.annotations[a]))
        || authorizer.group('').resource('pods').namespace(request.namespace).check('create').allowed()
      message: "policies: only Quorate writes the annotations quorate.io/accepted-spec, quorate.io/rollout and quorate.io/defaults. Remove them from your manifest"
    {{- range $refusals }}
    {{- include "quorate.refusal" . | nindent 4 }}
    {{- end }}
    {{- with $policies.allowedImages }}
    - expression: size(variables.forbiddenImages) == 0
      messageExpression: {{ printf "'policies.allowedImages: ' + variables.forbiddenImages[0] + %s" (printf " is not allowed. Images must begin with %s" (join " or " .) | toJson) | quote }}
    {{- end }}
{{- end }}
