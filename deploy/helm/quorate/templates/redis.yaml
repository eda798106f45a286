{{/* The bundled Redis: the map for the templates in _server.tpl, without root. */}}
{{- define "quorate.redis" -}}
{{- /* Without a password, protected mode accepts only local clients. With separate worker pods, NetworkPolicies control access. */}}
{{- /* Background tasks at the default "hz" of 10 would be most of its idle load. */}}
{{- $isPrivate := not (empty (include "quorate.isSmall" .)) }}
{{- $options := list "--dir" "/data" "--appendonly" "yes" "--save" "" "--maxmemory-policy" "noeviction" "--hz" "1" "--protected-mode" (ternary "yes" "no" $isPrivate) }}
{{- $program := list "redis-server" }}
{{- if include "quorate.loginSecret" (list . "redis") }}
{{- /* Redis reads the password as its config from stdin, because every process on the node can read arguments. */}}
{{- $program = list "sh" "-c" "exec redis-server - \"$@\" <<END\nrequirepass '$PASSWORD'\nEND" "sh" }}
{{- end }}
{{- toYaml (dict
  "server" "redis"
  "port" 6379
  "isPrivate" $isPrivate
  "persistence" .Values.redis.persistence
  "command" (toYaml (concat $program $options))
  "probe" (toYaml (dict "tcpSocket" (dict "port" "redis")))
) }}
{{- end }}
{{- if not .Values.redis.url }}
{{ include "quorate.server" (set (include "quorate.redis" . | fromYaml) "root" $) }}
{{- end }}
