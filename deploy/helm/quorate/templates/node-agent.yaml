{{- /* The reused values of an earlier release have none of these defaults. */}}
{{- if (.Values.nodeAgent).enabled }}
{{- $name := list $ "node-agent" }}
{{- $namespace := .Values.nodeAgent.namespace | default .Release.Namespace }}
apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: {{ include "quorate.name" $name }}
  namespace: {{ $namespace }}
  labels:
    {{- include "quorate.labels" $name | nindent 4 }}
spec:
  revisionHistoryLimit: 3
  updateStrategy:
    rollingUpdate:
      maxUnavailable: 25%
  selector:
    matchLabels:
      {{- include "quorate.selector" $name | nindent 6 }}
  template:
    metadata:
      labels:
        {{- include "quorate.labels" $name | nindent 8 }}
    spec:
      serviceAccountName: {{ include "quorate.name" $name }}
      automountServiceAccountToken: true
      enableServiceLinks: false
      # For the node's conntrack table.
      hostNetwork: true
      nodeSelector:
        {{- merge (dict "kubernetes.io/os" "linux") (.Values.nodeAgent.nodeSelector | default dict) | toYaml | nindent 8 }}
      # Applications may run on any node.
      tolerations:
        - operator: Exists
      {{- with .Values.image.pullSecrets }}
      imagePullSecrets:
        {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- with .Values.priorityClassName }}
      priorityClassName: {{ . }}
      {{- end }}
      containers:
        - name: node-agent
          {{- include "quorate.image" (list $ (merge (dict "tag" (.Values.image.tag | default .Chart.AppVersion)) .Values.image)) | nindent 10 }}
          command: [node, --max-semi-space-size=1, /app/services/node-agent/main.ts]
          env:
            - { name: NODE_COMPILE_CACHE, value: /app/compiled }
            - { name: NODE_COMPILE_CACHE_PORTABLE, value: "1" }
            - { name: MALLOC_ARENA_MAX, value: "1" }
            - name: QUORATE_NODE
              valueFrom: { fieldRef: { fieldPath: spec.nodeName } }
          resources:
            {{- .Values.nodeAgent.resources | default dict | toYaml | nindent 12 }}
          securityContext:
            # Kubernetes gives capabilities only to root.
            runAsUser: 0
            readOnlyRootFilesystem: true
            seccompProfile:
              type: RuntimeDefault
            capabilities:
              drop: [ALL]
              # To enter a pod's network namespace, and to destroy a socket there.
              add: [SYS_ADMIN, NET_ADMIN]
          terminationMessagePolicy: FallbackToLogsOnError
          volumeMounts:
            - name: netns
              mountPath: /run/netns
              readOnly: true
              mountPropagation: HostToContainer
      volumes:
        - name: netns
          hostPath:
            path: {{ .Values.nodeAgent.netnsPath | default "/var/run/netns" | quote }}
            type: DirectoryOrCreate
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: {{ include "quorate.name" $name }}
  namespace: {{ $namespace }}
  labels:
    {{- include "quorate.labels" $name | nindent 4 }}
automountServiceAccountToken: false
---
{{- /* In all namespaces, also with `namespaces`: any pod may get a fenced member's IP. */}}
{{- include "quorate.role" (dict "name" $name "accountNamespace" $namespace "kind" "ClusterRole" "rules" "- { apiGroups: [\"\"], resources: [pods], verbs: [list, watch] }") }}
{{- end }}
