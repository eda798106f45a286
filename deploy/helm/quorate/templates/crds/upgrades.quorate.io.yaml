# Generated from the engine's schemas by "npm run generate".
{{- if .Values.crds.install }}
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: upgrades.quorate.io
  annotations:
    helm.sh/resource-policy: keep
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
          description: Brings clusters of one kind to another version, in waves. The first failure stops it.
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
                  description: The kind of the clusters, as their resources say it.
                to:
                  type: string
                  pattern: ^[0-9A-Za-z][0-9A-Za-z._+-]{0,127}$
                  description: Their new spec.version. Of a kind that has none, the tag of spec.image.
                allowMajor:
                  default: false
                  description: Clusters may go to another major version. Otherwise nothing begins if one would.
                  type: boolean
                selector:
                  default: {}
                  description: Only clusters with these labels. It chooses among those of its own namespace, and those that name
                    this in their label quorate.io/upgrades-by.
                  type: object
                  additionalProperties:
                    type: string
                waves:
                  default:
                    - 1
                    - 10%
                    - 50%
                  description: "How many have the new version after each wave: a number, or a share. A last wave takes the
                    rest."
                  maxItems: 100
                  type: array
                  items:
                    x-kubernetes-int-or-string: true
                wellFor:
                  default: 10m
                  description: How long all that have the new version must be well before the next wave begins.
                  x-kubernetes-int-or-string: true
                paused:
                  default: false
                  description: While true, no more clusters get the new version. Those that have begun go on.
                  type: boolean
              required:
                - kind
                - to
            status:
              type: object
              properties:
                conditions:
                  description: What holds at present, one entry a type.
                  type: array
                  items:
                    type: object
                    properties:
                      type:
                        type: string
                        description: "Complete: all have the new version, and were well with it."
                      status:
                        type: string
                        enum:
                          - "True"
                          - "False"
                          - Unknown
                        description: Whether the condition holds.
                      reason:
                        description: The situation in one word.
                        type: string
                      message:
                        description: The situation in one sentence.
                        type: string
                      lastTransitionTime:
                        description: Since when the status is what it is.
                        type: string
                      lastUpdateTime:
                        description: When anything of this condition changed last.
                        type: string
                      observedGeneration:
                        description: The generation of the resource that this was seen for.
                        type: integer
                        format: int64
                    required:
                      - type
                      - status
                blocked:
                  description: Why Quorate does not go on; absent while it does.
                  type: object
                  properties:
                    rule:
                      type: string
                      description: The rule that stands in the way.
                    evidence:
                      type: string
                      description: What was seen.
                    action:
                      type: string
                      description: What a person can do.
                    loss:
                      description: "What is lost for good, where the cluster can go on without it: as the annotation
                        quorate.io/accept-loss names it to accept that."
                      type: string
                    since:
                      type: string
                      description: Since when it is blocked for this reason.
                  required:
                    - rule
                    - evidence
                    - action
                    - since
                observedGeneration:
                  description: The generation of the resource that this status is about.
                  type: integer
                  format: int64
                state:
                  description: How far it is. Stopped and Complete are final.
                  type: string
                  enum:
                    - Waiting
                    - Running
                    - Paused
                    - Stopped
                    - Complete
                wave:
                  description: The wave that has begun last, e.g. "2 of 4".
                  type: string
                upgraded:
                  description: How many are well with the new version, e.g. "3 of 30".
                  type: string
      subresources:
        status: {}
      additionalPrinterColumns:
        - name: Kind
          type: string
          jsonPath: .spec.kind
          description: The kind of the clusters.
        - name: To
          type: string
          jsonPath: .spec.to
          description: Their new version.
        - name: State
          type: string
          jsonPath: .status.state
          description: How far it is.
        - name: Wave
          type: string
          jsonPath: .status.wave
          description: The wave that has begun last.
        - name: Upgraded
          type: string
          jsonPath: .status.upgraded
          description: Well with the new version.
        - name: Age
          type: date
          jsonPath: .metadata.creationTimestamp
          description: Since when it exists.
{{- end }}
