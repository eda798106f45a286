# Generated from the engine's schemas by "npm run generate".
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: topics.quorate.io
  labels:
    app.kubernetes.io/managed-by: quorate
spec:
  group: quorate.io
  scope: Namespaced
  names:
    kind: Topic
    listKind: TopicList
    plural: topics
    singular: topic
    shortNames: []
    categories:
      - quorate
  versions:
    - name: v1alpha1
      served: true
      storage: true
      schema:
        openAPIV3Schema:
          description: A topic in a Kafka cluster.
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
                    kind:
                      type: string
                      enum:
                        - Kafka
                      description: Resource kind of the cluster.
                    name:
                      type: string
                      pattern: ^[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$
                      description: Name of the cluster.
                      maxLength: 2048
                    namespace:
                      description: Namespace of the cluster. Defaults to that of this resource.
                      type: string
                      pattern: ^[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$
                      maxLength: 2048
                  required:
                    - kind
                    - name
                  description: The cluster. One in another namespace must list this namespace in spec.tenants.
                name:
                  description: The name in the database. Defaults to that of this resource.
                  type: string
                  minLength: 1
                  maxLength: 249
                partitions:
                  default: 1
                  description: Number of partitions. It can be increased, but not decreased.
                  type: integer
                  minimum: 1
                  maximum: 10000
                  format: int32
                replicationFactor:
                  description: Replication factor. A change reassigns the partitions. If unset, an existing topic keeps its own.
                  type: integer
                  minimum: 1
                  format: int64
                config:
                  description: "Topic configuration, e.g. {retention.ms: 86400000}."
                  type: object
                  additionalProperties:
                    x-kubernetes-preserve-unknown-fields: true
                    maxLength: 2048
                    maxItems: 0
                    maxProperties: 0
                  maxProperties: 341
                sharedWith:
                  description: Other namespaces, whose Users may have this topic in "reads".
                  maxItems: 100
                  type: array
                  items:
                    type: string
                    pattern: ^[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$
                    maxLength: 2048
                deletionPolicy:
                  default: Retain
                  description: With Delete, deleting this resource deletes the data.
                  type: string
                  enum:
                    - Retain
                    - Delete
              required:
                - cluster
            status:
              default:
                conditions:
                  - type: Ready
                    status: Unknown
                    reason: Pending
                    message: waiting for the cluster. If it is in another namespace, its spec.tenants must list this one
                    lastTransitionTime: 1970-01-01T00:00:00Z
                observedGeneration: -1
              type: object
              properties:
                conditions:
                  description: Current conditions.
                  type: array
                  items:
                    type: object
                    properties:
                      type:
                        type: string
                        description: "Ready: the resource is applied in the cluster as specified."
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
                        description: When the condition was last written.
                        type: string
                      observedGeneration:
                        description: The metadata.generation that it is based on.
                        type: integer
                        format: int64
                    required:
                      - type
                      - status
                observedGeneration:
                  description: The metadata.generation that it is based on.
                  type: integer
                  format: int64
                name:
                  description: The name in the database.
                  type: string
                allowedRights:
                  description: The rights that a User gets from "allow" in spec.tenants, or from another namespace's sharedWith.
                  type: array
                  items:
                    type: string
                binding:
                  description: A User's connection Secret, as the Service Binding Specification expects it.
                  type: object
                  properties:
                    name:
                      type: string
                      description: Name of the Secret.
                  required:
                    - name
      subresources:
        status: {}
      additionalPrinterColumns:
        - name: Cluster
          type: string
          jsonPath: .spec.cluster.name
          description: Name of the cluster.
        - name: Ready
          type: string
          jsonPath: .status.conditions[?(@.type=="Ready")].status
          description: Whether the cluster has it as specified.
        - name: Reason
          type: string
          jsonPath: .status.conditions[?(@.type=="Ready")].reason
          description: Why it is ready or not.
        - name: Age
          type: date
          jsonPath: .metadata.creationTimestamp
          description: Time since creation.
