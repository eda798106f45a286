# Guards the objects of spec.source.adopt. Rendered by "npm run generate".
---
# Source: quorate/templates/adoption-guard.yaml
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: quorate-quorate-adoption-guard
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/component: adoption-guard
    app.kubernetes.io/version: "0.6.0"
spec:
  failurePolicy: Fail
  matchConstraints:
    objectSelector:
      matchExpressions:
        - key: quorate.io/adopt-into
          operator: Exists
    resourceRules:
      - apiGroups: [""]
        apiVersions: ["*"]
        resources: ["services"]
        operations: ["UPDATE","DELETE"]
      - apiGroups: [""]
        apiVersions: ["*"]
        resources: ["secrets","persistentvolumeclaims"]
        operations: ["DELETE"]
      - apiGroups: ["apps"]
        apiVersions: ["*"]
        resources: ["statefulsets","deployments"]
        operations: ["UPDATE","DELETE"]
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
---
# Source: quorate/templates/adoption-guard.yaml
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: quorate-quorate-adoption-guard
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/component: adoption-guard
    app.kubernetes.io/version: "0.6.0"
spec:
  policyName: quorate-quorate-adoption-guard
  validationActions: [Deny]
