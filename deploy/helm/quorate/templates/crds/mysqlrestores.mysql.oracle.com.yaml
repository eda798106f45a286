# Generated from the engine's schemas by "npm run generate".
{{- if .Values.crds.install }}
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: mysqlrestores.mysql.oracle.com
  annotations:
    helm.sh/resource-policy: keep
  labels:
    app.kubernetes.io/managed-by: quorate
spec:
  group: mysql.oracle.com
  scope: Namespaced
  names:
    kind: Restore
    listKind: RestoreList
    plural: mysqlrestores
    singular: mysqlrestore
    shortNames: []
    categories:
      - quorate
  versions:
    - name: v1alpha1
      served: true
      storage: true
      schema:
        openAPIV3Schema:
          description: Restores the databases of a Backup into a running MySQL cluster.
          type: object
          required:
            - spec
          properties:
            apiVersion:
              type: string
              description: The group and version of the API that this object is written in.
            kind:
              type: string
              description: The kind of this object.
            metadata:
              type: object
            spec:
              type: object
              properties:
                cluster:
                  type: object
                  properties:
                    name:
                      type: string
                      minLength: 1
                      description: Name of the referenced object.
                  required:
                    - name
                  description: The Cluster to restore into, in the same namespace.
                backup:
                  type: object
                  properties:
                    name:
                      type: string
                      minLength: 1
                      description: Name of the referenced object.
                  required:
                    - name
                  description: The Backup to restore, in the same namespace. It can come from another cluster.
                scheduledMember:
                  description: Set by the archived operator when it started the operation. Quorate ignores resources that have
                    it.
                  type: string
              required:
                - cluster
                - backup
            status:
              default:
                observedGeneration: -1
              type: object
              properties:
                conditions:
                  description: Current conditions, one per type.
                  type: array
                  items:
                    type: object
                    properties:
                      type:
                        type: string
                        description: "Scheduled, Running, Complete (the cluster has the data) or Failed. Ready, Reconciling, Stalled:
                          a summary for kstatus and Flux."
                      status:
                        type: string
                        enum:
                          - "True"
                          - "False"
                          - Unknown
                        description: Status of the condition.
                      reason:
                        description: Machine-readable reason for the status.
                        type: string
                      message:
                        description: Human-readable explanation.
                        type: string
                      lastTransitionTime:
                        description: When the status last changed.
                        type: string
                      lastUpdateTime:
                        description: When any field of this condition last changed.
                        type: string
                      observedGeneration:
                        description: The metadata.generation that this condition is based on.
                        type: integer
                        format: int64
                    required:
                      - type
                      - status
                blocked:
                  description: Why Quorate cannot proceed. Absent unless the cluster is blocked.
                  type: object
                  properties:
                    rule:
                      type: string
                      description: The rule that blocks progress.
                    evidence:
                      type: string
                      description: What Quorate observed.
                    action:
                      type: string
                      description: What you can do to unblock the cluster.
                    loss:
                      description: What is permanently lost, if the cluster can continue without it. To accept the loss, set the
                        annotation quorate.io/accept-loss to this value.
                      type: string
                    recovery:
                      description: Set if accepting the loss discards data that still exists.
                      type: object
                      properties:
                        does:
                          type: string
                          description: What Quorate does if you accept the loss.
                        loses:
                          type: string
                          description: The data that is discarded if you accept the loss.
                      required:
                        - does
                        - loses
                    since:
                      type: string
                      description: When the cluster became blocked for this reason.
                  required:
                    - rule
                    - evidence
                    - action
                    - since
                observedGeneration:
                  description: The metadata.generation that this status is based on.
                  type: integer
                  format: int64
                timeStarted:
                  description: Start time.
                  type: string
                timeCompleted:
                  description: Completion time.
                  type: string
      subresources:
        status: {}
      additionalPrinterColumns:
        - name: Backup
          type: string
          jsonPath: .spec.backup.name
          description: Source backup.
        - name: Cluster
          type: string
          jsonPath: .spec.cluster.name
          description: Target cluster.
        - name: Completed
          type: date
          jsonPath: .status.timeCompleted
          description: Completion time.
{{- end }}
