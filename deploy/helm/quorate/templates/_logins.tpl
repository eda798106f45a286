{{/*
Non-empty if the bundled servers require a login. The reused values of an earlier release lack `serverLogins`.
`auto` decides at the installation, and an upgrade keeps that decision: the Role of logins.yaml is its record.
*/}}
{{- define "quorate.hasLogins" -}}
{{- $mode := .Values.serverLogins | default "auto" }}
{{- if eq $mode "generated" }}true
{{- else if eq $mode "auto" }}
{{- $role := include "quorate.clusterName" (list . "logins") }}
{{- if lookup "rbac.authorization.k8s.io/v1" "Role" .Release.Namespace $role }}true
{{- else }}{{ include "quorate.isNewInstallation" . }}
{{- end }}
{{- end }}
{{- end }}

{{/*
Non-empty only if Helm sees that no Quorate is installed here. IsInstall alone is also true for `helm template`, and so in
each rendering of Argo CD, and when Helm takes over the objects of the manifest.
*/}}
{{- define "quorate.isNewInstallation" -}}
{{- if .Release.IsInstall }}
{{- /* A cluster returns a list, even of a namespace that does not exist. Helm lists Secrets anyway, to find its releases. */}}
{{- $seesCluster := lookup "v1" "Secret" .Release.Namespace "" }}
{{- $account := lookup "v1" "ServiceAccount" .Release.Namespace (include "quorate.name" (list . "worker")) }}
{{- if and $seesCluster (not $account) }}true{{ end }}
{{- end }}
{{- end }}

{{/* The Secret with a server's generated password: (list $ "nats"). Empty for an external server, and without logins. */}}
{{- define "quorate.loginSecret" -}}
{{- $root := index . 0 }}
{{- if and (not (index $root.Values (index . 1)).url) (include "quorate.hasLogins" $root) }}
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
