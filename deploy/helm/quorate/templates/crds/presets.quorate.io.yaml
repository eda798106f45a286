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
          description: Defaults and limits for the clusters in the same namespace that reference it in spec.preset.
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
                  description: Resource kind of the clusters that this Preset applies to.
                values:
                  default: {}
                  description: Default spec fields for that kind. They are copied once into each cluster that does not set them.
                  type: object
                  properties: {}
                  x-kubernetes-preserve-unknown-fields: true
                limits:
                  default: {}
                  description: Limits on a cluster's spec, by field path, e.g. "storage.size". Other fields are unrestricted.
                  type: object
                  additionalProperties:
                    type: object
                    properties:
                      min:
                        description: 'Minimum: an integer, or a quantity such as "1Gi".'
                        x-kubernetes-int-or-string: true
                      max:
                        description: Maximum.
                        x-kubernetes-int-or-string: true
                      oneOf:
                        description: Allowed values. A single value fixes the field.
                        minItems: 1
                        type: array
                        items:
                          x-kubernetes-preserve-unknown-fields: true
              required:
                - kind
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
                        description: "Available: clusters can use it. Ready, Reconciling, Stalled: a summary for kstatus and Flux."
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
                phase:
                  description: Whether the Preset is valid for its kind.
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
          description: Resource kind of the clusters that this Preset applies to.
        - name: Phase
          type: string
          jsonPath: .status.phase
          description: Whether the Preset is valid for its kind.
        - name: Age
          type: date
          jsonPath: .metadata.creationTimestamp
          description: Time since creation.
{{- end }}
