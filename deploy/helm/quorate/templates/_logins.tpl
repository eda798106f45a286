{{/* The Secret with a server's generated password: (list $ "nats"). Empty for an external server, and without logins. */}}
{{- define "quorate.loginSecret" -}}
{{- $root := index . 0 }}
{{- if and (not (index $root.Values (index . 1)).url) (ne (toString $root.Values.serverLogins) "none") }}
{{- include "quorate.name" . }}-login
{{- end }}
{{- end }}

{{/* The port of the bundled NATS in its pod. With a login, 4222 is left to the relay, because every CLI forwards to that port. */}}
{{- define "quorate.natsPort" -}}
{{ if include "quorate.loginSecret" (list . "nats") }}4223{{ else }}4222{{ end }}
{{- end }}

{{/*
A service's environment for the generated logins: (list $ "watcher"). A worker reads the Secrets through the API, because it
must start before they are filled.
*/}}
{{- define "quorate.loginSettings" -}}
{{- $root := index . 0 }}
{{- $isWorker := has (index . 1) (list "worker" "operator") }}
{{- with include "quorate.loginSecret" (list $root "nats") }}
- name: NATS_USER
  value: quorate
{{- if $isWorker }}
- name: QUORATE_NATS_LOGIN
  value: {{ $root.Release.Namespace }}/{{ . }}
- name: QUORATE_NATS_RELAY_PORT
  value: "4222"
{{- else }}
{{- include "quorate.secretSetting" (list "NATS_PASSWORD" . "password") }}
{{- end }}
{{- end }}
{{- with and $isWorker (include "quorate.loginSecret" (list $root "redis")) }}
- name: QUORATE_REDIS_LOGIN
  value: {{ $root.Release.Namespace }}/{{ . }}
{{- end }}
{{- end }}
