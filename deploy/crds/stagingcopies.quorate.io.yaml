# Generated from the engine's schemas by "npm run generate".
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: stagingcopies.quorate.io
  labels:
    app.kubernetes.io/managed-by: quorate
spec:
  group: quorate.io
  scope: Namespaced
  names:
    kind: StagingCopy
    listKind: StagingCopyList
    plural: stagingcopies
    singular: stagingcopy
    shortNames: []
    categories:
      - quorate
  versions:
    - name: v1alpha1
      served: true
      storage: true
      schema:
        openAPIV3Schema:
          description: Keeps a masked copy of a cluster, as a cluster with the name of this resource.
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
                of:
                  type: object
                  properties:
                    kind:
                      type: string
                      minLength: 1
                      description: Resource kind of the cluster.
                    name:
                      type: string
                      minLength: 1
                      description: Name of the cluster, in the same namespace.
                  required:
                    - kind
                    - name
                  description: The cluster whose newest backup is copied.
                mask:
                  type: string
                  pattern: \S
                  description: An SQL script for the database's own client. It runs as a superuser, and its first error fails
                    the refresh.
                schedule:
                  description: When to refresh, in cron format. The copy is also refreshed after each edit of this spec.
                  type: string
                timeZone:
                  default: UTC
                  description: The time zone of the schedule.
                  type: string
                clusterSpec:
                  description: Overrides for the copy's spec when it is created. Later, edit the copy itself.
                  type: object
                  properties: {}
                  x-kubernetes-preserve-unknown-fields: true
              required:
                - of
                - mask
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
                        description: "Complete: the latest refresh has succeeded. Failed: it has not. Ready, Reconciling, Stalled: a
                          summary for kstatus and Flux."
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
                backup:
                  description: The Backup of the last successful refresh.
                  type: string
                refreshedAt:
                  description: When that refresh ended.
                  type: string
      subresources:
        status: {}
      additionalPrinterColumns:
        - name: Of
          type: string
          jsonPath: .spec.of.name
          description: The source cluster.
        - name: Reason
          type: string
          jsonPath: .status.conditions[?(@.type=="Complete")].reason
          description: State of the latest refresh.
        - name: Refreshed
          type: date
          jsonPath: .status.refreshedAt
          description: Time since the last refresh.
