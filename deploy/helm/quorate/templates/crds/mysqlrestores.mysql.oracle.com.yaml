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
          description: Loads the databases of a Backup into a MySQL cluster that runs.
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
                      description: Its name.
                  required:
                    - name
                  description: The Cluster that gets the data, in the same namespace.
                backup:
                  type: object
                  properties:
                    name:
                      type: string
                      minLength: 1
                      description: Its name.
                  required:
                    - name
                  description: The Backup, in the same namespace. It may be of another cluster.
                scheduledMember:
                  description: The archived operator wrote it when it began. Quorate leaves alone what has it.
                  type: string
              required:
                - cluster
                - backup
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
                        description: Scheduled, Running, Complete (the cluster has the data) or Failed.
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
                timeStarted:
                  description: When it began.
                  type: string
                timeCompleted:
                  description: When it was complete.
                  type: string
      subresources:
        status: {}
      additionalPrinterColumns:
        - name: Backup
          type: string
          jsonPath: .spec.backup.name
          description: The backup.
        - name: Cluster
          type: string
          jsonPath: .spec.cluster.name
          description: Who gets its data.
        - name: Completed
          type: date
          jsonPath: .status.timeCompleted
          description: When the cluster had all of it.
{{- end }}
