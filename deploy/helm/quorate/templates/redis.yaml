{{/* The bundled Redis, as the templates of a server take it but for the root. */}}
{{- define "quorate.redis" -}}
{{- /* Without a password, protected mode refuses all but the pod itself. Workers of their own are admitted by NetworkPolicies. */}}
{{- /* Its ten rounds of chores a second ("hz") would be most of what it costs at rest. */}}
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
