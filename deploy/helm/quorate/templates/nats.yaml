{{- define "quorate.natsConfig" -}}
port: {{ include "quorate.natsPort" . }}
http_port: 8222
{{- if include "quorate.loginSecret" (list . "nats") }}
authorization {
  user: quorate
  password: $QUOTED_PASSWORD
}
{{- end }}
jetstream {
  store_dir: /data
  # The streams reserve 2112 MB. Left to itself, NATS takes a share of the disk that is free when it starts, which is
  # less with every message stored, until the streams that it had no longer fit.
  max_file_store: 2560MB
}
{{- end }}
{{/* The bundled NATS: the map for the templates in _server.tpl, without root. Go does not know the container's memory limit, and a burst of messages would exceed it.
The probe ignores streams: a power loss can damage one, and Quorate must reach the server to create it again. */}}
{{- define "quorate.nats" -}}
{{- $command := "GOMEMLIMIT=$((LIMIT_MIB * 4 / 5))MiB exec nats-server --config /etc/nats/nats.conf" }}
{{- if include "quorate.loginSecret" (list . "nats") }}
{{- /* NATS parses a variable's value, and takes a password such as 12e4 for a number. */}}
{{- $command = print `QUOTED_PASSWORD="'$PASSWORD'" ` $command }}
{{- end }}
{{- toYaml (dict
  "server" "nats"
  "port" 4222
  "containerPort" (include "quorate.natsPort" .)
  "healthPort" 8222
  "config" (include "quorate.natsConfig" .)
  "persistence" .Values.nats.persistence
  "command" (toYaml (list "sh" "-c" $command))
  "readsLimit" true
  "probe" (toYaml (dict "httpGet" (dict "path" "/healthz?js-enabled-only=true" "port" "health")))
) }}
{{- end }}
{{- if not .Values.nats.url }}
{{- $name := list $ "nats" }}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "quorate.name" $name }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "quorate.labels" $name | nindent 4 }}
data:
  nats.conf: |
    {{- include "quorate.natsConfig" . | nindent 4 }}
---
{{ include "quorate.server" (set (include "quorate.nats" . | fromYaml) "root" $) }}
{{- end }}
