{{- if .Values.networkPolicies.enabled }}
{{- $policies := .Values.networkPolicies }}
{{- if and .Values.serviceMonitor.enabled (not $policies.scrapers) }}
{{- fail "serviceMonitor.enabled: Prometheus could not reach Quorate. Name it in networkPolicies.scrapers, e.g. [{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: monitoring}}}]" }}
{{- end }}
{{- $release := dict "app.kubernetes.io/name" "quorate" "app.kubernetes.io/instance" .Release.Name }}
{{- $services := include "quorate.servicesSelector" . | fromYaml }}
{{- $worker := include "quorate.hostSelector" (list $ "worker") | fromYaml }}
{{- $nats := include "quorate.hostSelector" (list $ "nats") | fromYaml }}
{{- $redis := include "quorate.selector" (list $ "redis") | fromYaml }}
{{- $isRedisBeside := and (include "quorate.isSmall" .) (not .Values.redis.url) }}
{{- include "quorate.networkPolicy" (list $ "default-deny" $release) }}
  policyTypes: [Ingress, Egress]
{{- if $policies.istioAmbient }}
---
{{- include "quorate.networkPolicy" (list $ "ambient" $release) }}
  policyTypes: [Ingress, Egress]
  ingress:
    # Kubelet probes come from these addresses.
    - from:
        - ipBlock: { cidr: 169.254.7.127/32 }
        - ipBlock: { cidr: "fd16:9254:7127:1337:ffff:ffff:ffff:ffff/128" }
    # The tunnel reaches every port, so only this release's pods may use it.
    - from: [{ podSelector: { matchLabels: {{ toJson $release }} } }]
      ports: [{ port: 15008 }]
  egress:
    - ports: [{ port: 15008 }]
{{- end }}
---
{{- include "quorate.networkPolicy" (list $ "services" $services) }}
  policyTypes: [Ingress, Egress]
  ingress:
    # The metrics name every cluster, so only the named scrapers get them. A node always reaches its own pods, for the probes.
    - from:
        - podSelector:
            matchLabels:
              {{- toYaml $services | nindent 14 }}
        {{- with $policies.scrapers }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
      ports:
        - port: 8080
  egress:
    # DNS, whose pods listen on 5353 on OpenShift.
    - ports:
        {{- range $port := list 53 5353 }}
        {{- range $protocol := list "UDP" "TCP" }}
        - port: {{ $port }}
          protocol: {{ $protocol }}
        {{- end }}
        {{- end }}
    # The API server cannot be selected by labels.
    - ports:
        {{- $ports := toStrings $policies.apiServerPorts }}
        {{- /* A forbidden lookup fails the installation, so only one that needs cluster-wide rights anyway tries it. */}}
        {{- if not .Values.namespaces }}
        {{- range dig "spec" "ports" list (lookup "v1" "Service" "default" "kubernetes") }}
        {{- $ports = concat $ports (toStrings (list .port .targetPort)) }}
        {{- end }}
        {{- end }}
        {{- range uniq $ports }}
        - port: {{ . }}
        {{- end }}
    {{- include "quorate.serverEgress" (list .Values.nats.url $nats (include "quorate.natsPort" .)) | nindent 4 }}
    {{- with .Values.tracing.endpoint }}
    {{- include "quorate.serverEgress" (list . nil (ternary 443 80 (hasPrefix "https:" .))) | nindent 4 }}
    {{- end }}
{{- $workers := dict "worker" $worker }}
{{- if include "quorate.hasStandby" . }}
{{- $_ := set $workers "standby" (include "quorate.selector" (list $ "standby") | fromYaml) }}
{{- end }}
{{- range $part, $labels := $workers }}
---
{{- include "quorate.networkPolicy" (list $ $part $labels) }}
  policyTypes: [Egress]
  egress:
    {{- if or $.Values.redis.url (not $isRedisBeside) }}
    {{- include "quorate.serverEgress" (list $.Values.redis.url $redis 6379) | nindent 4 }}
    {{- end }}
    {{- if eq $part "standby" }}
    # To tell a lost holder of the Lease from a slow one.
    {{- include "quorate.serverEgress" (list "" $worker 8080) | nindent 4 }}
    {{- end }}
    # Database members, on any port, because ports differ by database.
    - to:
        - namespaceSelector: {}
          podSelector:
            matchLabels:
              app.kubernetes.io/managed-by: quorate
    {{- if $.Values.kubes.enabled }}
    # Members in other Kubernetes clusters cannot be selected by labels, so all egress is allowed.
    - {}
    {{- end }}
{{- end }}
{{- if not .Values.nats.url }}
---
{{- include "quorate.networkPolicy" (list $ "nats" $nats) }}
  policyTypes: [Ingress]
  ingress:
    - from:
        - podSelector:
            matchLabels:
              {{- toYaml $services | nindent 14 }}
      ports:
        - port: {{ include "quorate.natsPort" . }}
{{- end }}
{{- if not (or .Values.redis.url $isRedisBeside) }}
---
{{- include "quorate.networkPolicy" (list $ "redis" $redis) }}
  policyTypes: [Ingress]
  ingress:
    - from:
        {{- range $labels := $workers }}
        - podSelector:
            matchLabels:
              {{- toYaml $labels | nindent 14 }}
        {{- end }}
        {{- if eq (include "quorate.autoscaler" .) "keda" }}
        - namespaceSelector: {}
          podSelector:
            matchLabels:
              app: keda-operator
        {{- end }}
      ports:
        - port: 6379
{{- end }}
{{- end }}

{{/* The start of a NetworkPolicy: (list $ NAME LABELS). LABELS selects its pods. */}}
{{- define "quorate.networkPolicy" }}
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ include "quorate.name" . }}
  namespace: {{ (index . 0).Release.Namespace }}
  labels:
    {{- include "quorate.labels" . | nindent 4 }}
spec:
  podSelector:
    matchLabels:
      {{- toYaml (index . 2) | nindent 6 }}
{{- end }}

{{/*
The egress rule for a server: (list URLS LABELS PORT). Without URLS, it allows the bundled server's pod. With
comma-separated URLS, it allows any destination on their ports, which default to PORT.
*/}}
{{- define "quorate.serverEgress" -}}
{{- $port := index . 2 }}
{{- if index . 0 -}}
- ports:
    {{- $ports := list }}
    {{- range splitList "," (index . 0) }}
    {{- $ports = append $ports (regexFind "[0-9]+$" (regexFind ":[0-9]+$" (urlParse (trim .)).host) | default $port) }}
    {{- end }}
    {{- range uniq $ports }}
    - port: {{ . }}
    {{- end }}
{{- else -}}
- to:
    - podSelector:
        matchLabels:
          {{- toYaml (index . 1) | nindent 10 }}
  ports:
    - port: {{ $port }}
{{- end }}
{{- end }}
