{{/* The bundled Redis: the map for the templates in _server.tpl, without root. */}}
{{- define "quorate.redis" -}}
{{- /* Without a password, protected mode accepts only local clients. With separate worker pods, NetworkPolicies control access. */}}
{{- /* Background tasks at the default "hz" of 10 would be most of its idle load. */}}
{{- $isPrivate := not (empty (include "quorate.isSmall" .)) }}
{{- toYaml (dict
  "server" "redis"
  "port" 6379
  "isPrivate" $isPrivate
  "persistence" .Values.redis.persistence
  "command" (toYaml (list "redis-server" "--dir" "/data" "--appendonly" "yes" "--save" "" "--maxmemory-policy" "noeviction" "--hz" "1" "--protected-mode" (ternary "yes" "no" $isPrivate)))
  "probe" (toYaml (dict "tcpSocket" (dict "port" "redis")))
) }}
{{- end }}
{{- if not .Values.redis.url }}
{{ include "quorate.server" (set (include "quorate.redis" . | fromYaml) "root" $) }}
{{- end }}
