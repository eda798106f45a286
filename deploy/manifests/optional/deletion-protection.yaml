# Enforces spec.deletionProtection. Rendered by "npm run generate".
---
# Source: quorate/templates/deletion-protection.yaml
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: quorate-quorate-deletion-protection
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/component: deletion-protection
    app.kubernetes.io/version: "0.6.0"
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
      - apiGroups: [etcd.database.coreos.com]
        apiVersions: ["*"]
        resources: [etcdclusters]
        operations: ["DELETE"]
      - apiGroups: [quorate.io]
        apiVersions: ["*"]
        resources: [redises]
        operations: ["DELETE"]
      - apiGroups: [quorate.io]
        apiVersions: ["*"]
        resources: [postgreses]
        operations: ["DELETE"]
      - apiGroups: [mysql.oracle.com]
        apiVersions: ["*"]
        resources: [mysqlclusters]
        operations: ["DELETE"]
      - apiGroups: [quorate.io]
        apiVersions: ["*"]
        resources: [mongodbs]
        operations: ["DELETE"]
      - apiGroups: [quorate.io]
        apiVersions: ["*"]
        resources: [zookeepers]
        operations: ["DELETE"]
      - apiGroups: [quorate.io]
        apiVersions: ["*"]
        resources: [kafkas]
        operations: ["DELETE"]
      - apiGroups: [quorate.io]
        apiVersions: ["*"]
        resources: [cassandras]
        operations: ["DELETE"]
      - apiGroups: [quorate.io]
        apiVersions: ["*"]
        resources: [nats]
        operations: ["DELETE"]
      - apiGroups: [quorate.io]
        apiVersions: ["*"]
        resources: [apps]
        operations: ["DELETE"]
  validations:
    # A terminating namespace loses its pods and PVCs anyway, and would never go.
    - expression: "!oldObject.spec.?deletionProtection.orValue(false) || has(namespaceObject.metadata.deletionTimestamp)"
      message: spec.deletionProtection is true. Set it to false first
      reason: Forbidden
---
# Source: quorate/templates/deletion-protection.yaml
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: quorate-quorate-deletion-protection
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/component: deletion-protection
    app.kubernetes.io/version: "0.6.0"
spec:
  policyName: quorate-quorate-deletion-protection
  validationActions: [Deny]
