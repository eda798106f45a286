# Generated from the engine's schemas by "npm run generate".
{{- if .Values.crds.install }}
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: presets.quorate.io
  annotations:
    helm.sh/resource-policy: keep
  labels:
    app.kubernetes.io/managed-by: quorate
spec:
  group: quorate.io
  scope: Namespaced
  names:
    kind: Preset
    listKind: PresetList
    plural: presets
    singular: preset
    shortNames: []
    categories:
      - quorate
  versions:
    - name: v1alpha1
      served: true
      storage: true
      schema:
        openAPIV3Schema:
          description: Values and limits for the clusters of its namespace that name it in spec.preset.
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
                  description: The kind of the clusters that it is for, as their resources say it.
                values:
                  default: {}
                  description: Fields of the spec of that kind. A cluster takes those that it does not set itself, once.
                  type: object
                  properties: {}
                  x-kubernetes-preserve-unknown-fields: true
                limits:
                  default: {}
                  description: What a cluster may set, by the path of the field, e.g. "storage.size". All else is free.
                  type: object
                  additionalProperties:
                    type: object
                    properties:
                      min:
                        description: 'The least: a whole number, or a quantity such as "1Gi".'
                        x-kubernetes-int-or-string: true
                      max:
                        description: The most.
                        x-kubernetes-int-or-string: true
                      oneOf:
                        description: The values that are allowed. A field with a single one cannot be changed.
                        minItems: 1
                        type: array
                        items:
                          x-kubernetes-preserve-unknown-fields: true
              required:
                - kind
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
                        description: "Available: clusters can take it."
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
                phase:
                  description: Whether it fits its kind.
                  type: string
                  enum:
                    - Valid
                    - Invalid
      subresources:
        status: {}
      additionalPrinterColumns:
        - name: For
          type: string
          jsonPath: .spec.kind
          description: The kind that it is for.
        - name: Phase
          type: string
          jsonPath: .status.phase
          description: Whether it fits that kind.
        - name: Age
          type: date
          jsonPath: .metadata.creationTimestamp
          description: Since when it exists.
{{- end }}
