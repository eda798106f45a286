# Generated from the engine's schemas by "npm run generate".
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: upgrades.quorate.io
  labels:
    app.kubernetes.io/managed-by: quorate
spec:
  group: quorate.io
  scope: Namespaced
  names:
    kind: Upgrade
    listKind: UpgradeList
    plural: upgrades
    singular: upgrade
    shortNames: []
    categories:
      - quorate
  versions:
    - name: v1alpha1
      served: true
      storage: true
      schema:
        openAPIV3Schema:
          description: Upgrades clusters of one kind to another version, in waves. It stops at the first failure.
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
                kind:
                  type: string
                  minLength: 1
                  description: Resource kind of the clusters to upgrade.
                to:
                  type: string
                  pattern: ^[0-9A-Za-z][0-9A-Za-z._+-]{0,127}$
                  description: New spec.version. For a kind without that field, the new tag of spec.image.
                allowMajor:
                  default: false
                  description: Allows major version upgrades. Otherwise the Upgrade does not start if any cluster would change
                    its major version.
                  type: boolean
                selector:
                  default: {}
                  description: Label selector for the clusters. It applies to clusters in the Upgrade's namespace, and to
                    clusters that name that namespace in their label quorate.io/upgrades-by.
                  type: object
                  additionalProperties:
                    type: string
                waves:
                  default:
                    - 1
                    - 10%
                    - 50%
                  description: Cumulative number or percentage of clusters upgraded after each wave. A final wave upgrades the
                    rest.
                  maxItems: 100
                  type: array
                  items:
                    x-kubernetes-int-or-string: true
                wellFor:
                  default: 10m
                  description: How long all upgraded clusters must be healthy before the next wave starts.
                  x-kubernetes-int-or-string: true
                paused:
                  default: false
                  description: While true, no further cluster starts upgrading. Upgrades in progress continue.
                  type: boolean
              required:
                - kind
                - to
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
                        description: "Complete: all clusters are healthy on the new version. Ready, Reconciling, Stalled: a summary
                          for kstatus and Flux."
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
                state:
                  description: State of the Upgrade. Stopped and Complete are final.
                  type: string
                  enum:
                    - Waiting
                    - Running
                    - Paused
                    - Stopped
                    - Complete
                wave:
                  description: Most recently started wave, e.g. "2 of 4".
                  type: string
                upgraded:
                  description: Number of healthy clusters on the new version, e.g. "3 of 30".
                  type: string
      subresources:
        status: {}
      additionalPrinterColumns:
        - name: Kind
          type: string
          jsonPath: .spec.kind
          description: Resource kind of the clusters to upgrade.
        - name: To
          type: string
          jsonPath: .spec.to
          description: Target version.
        - name: State
          type: string
          jsonPath: .status.state
          description: State of the Upgrade.
        - name: Wave
          type: string
          jsonPath: .status.wave
          description: Most recently started wave.
        - name: Upgraded
          type: string
          jsonPath: .status.upgraded
          description: Healthy clusters on the new version.
        - name: Age
          type: date
          jsonPath: .metadata.creationTimestamp
          description: Time since creation.
