{{- if eq .Values.channel "main" }}
{{- $rules := list
  (dict "apiGroups" (list "") "resources" (list "services") "operations" (list "UPDATE" "DELETE"))
  (dict "apiGroups" (list "") "resources" (list "secrets" "persistentvolumeclaims") "operations" (list "DELETE"))
  (dict "apiGroups" (list "apps") "resources" (list "statefulsets" "deployments") "operations" (list "UPDATE" "DELETE"))
}}
{{- include "quorate.admissionPolicy" (dict "root" $ "name" "adoption-guard" "label" "quorate.io/adopt-into" "rules" $rules) }}
  # It guards against Helm and GitOps controllers, and is no access control: whoever may edit an object may remove its label.
  matchConditions:
    - name: is-adopted
      expression: "'quorate.io/adopt-into' in oldObject.metadata.?labels.orValue({})"
    - name: not-by-quorate
      expression: "request.operation == 'DELETE' || request.?options.?fieldManager.orValue('') != 'quorate'"
  variables:
    - name: isWorkload
      expression: "request.kind.group == 'apps'"
    - name: remedy
      expression: >-
        ', because ' + oldObject.metadata.labels['quorate.io/adopt-into'] + ' has adopted it. Remove the old database from its chart
        or repository. For Helm, run "quorate adopt" again before that. To lift this guard, remove the label quorate.io/adopt-into'
  validations:
    - expression: >-
        request.operation != 'DELETE' || has(namespaceObject.metadata.deletionTimestamp)
        || (variables.isWorkload && oldObject.spec.replicas == 0)
      messageExpression: "'it must not be deleted' + variables.remedy"
      reason: Forbidden
    - expression: >-
        request.operation != 'UPDATE' || variables.isWorkload
        || !('quorate.io/cluster' in oldObject.spec.?selector.orValue({}) || 'quorate.io/leads-to' in oldObject.metadata.?annotations.orValue({}))
        || (object.spec.?selector.orValue({}) == oldObject.spec.?selector.orValue({})
        && object.spec.?ports.orValue([]).map(p, p.targetPort) == oldObject.spec.?ports.orValue([]).map(p, p.targetPort))
      messageExpression: "'its selector and target ports must stay' + variables.remedy"
      reason: Forbidden
    - expression: >-
        request.operation != 'UPDATE' || !variables.isWorkload || object.spec.replicas == 0 || oldObject.spec.replicas > 0
        || !('quorate.io/before-adoption' in oldObject.metadata.?annotations.orValue({}))
      messageExpression: "'it has outdated data and must stay at zero replicas' + variables.remedy"
      reason: Forbidden
{{- end }}
