{{/* Not empty unless the nodes use an external Redis. */}}
{{- define "selaras.ownRedis" -}}
{{- with .Values.redis.external }}{{ if not (or .uri .clusterNodes .sentinelNodes) }}true{{ end }}{{ end -}}
{{- end }}

{{- define "selaras.redisConfig" -}}
{{ printf "maxmemory %s\n%s" .Values.redis.maxmemory .Values.redis.config | trim }}
{{- end }}

{{/* The host names of the nodes, separated by spaces. */}}
{{- define "selaras.hosts" -}}
{{- range $n := until (int .Values.nodes) }}{{ if $n }} {{ end }}{{ $.Release.Name }}-{{ $n }}.{{ $.Release.Name }}-nodes{{ end -}}
{{- end }}

{{/* The printf format that turns a host into the address of its API. */}}
{{- define "selaras.urlFormat" -}}
{{ if .Values.tls.secret }}https://%s:8443{{ else }}http://%s:8001{{ end }}
{{- end }}

{{/* The addresses of the nodes, separated by commas. */}}
{{- define "selaras.urls" -}}
{{- range $n, $host := include "selaras.hosts" . | splitList " " }}{{ if $n }},{{ end }}{{ printf (include "selaras.urlFormat" $) $host }}{{ end -}}
{{- end }}

{{/* The kind of object that holds the trusted CA certificates. */}}
{{- define "selaras.caKind" -}}
{{ if (.Values.tls.caBundle).configMap }}configMap{{ else }}secret{{ end }}
{{- end }}

{{- define "selaras.caName" -}}
{{ coalesce (.Values.tls.caBundle).configMap (.Values.tls.caBundle).secret .Values.tls.secret | quote }}
{{- end }}

{{/* The source of ca.crt in a projected volume. */}}
{{- define "selaras.caSource" -}}
{{ include "selaras.caKind" . }}: {name: {{ include "selaras.caName" . }}, items: [{key: {{ quote .Values.tls.keys.ca }}, path: ca.crt}]}
{{- end }}

{{/* The fields that all pods share. */}}
{{- define "selaras.podDefaults" -}}
enableServiceLinks: false
{{- $context := .Values.podSecurityContext }}
{{- if .Values.openshift }}{{ $context = omit (default dict $context) "runAsUser" "runAsGroup" "fsGroup" }}{{ end }}
securityContext: {{- toYaml $context | nindent 2 }}
{{- range $field, $value := pick .Values "imagePullSecrets" "nodeSelector" "tolerations" "priorityClassName" }}
{{- if $value }}
{{ $field }}: {{ toJson $value }}
{{- end }}
{{- end }}
{{- end }}

{{/* The fields that all containers share. */}}
{{- define "selaras.containerDefaults" -}}
image: {{ .Values.image }}
{{- with .Values.imagePullPolicy }}
imagePullPolicy: {{ . }}
{{- end }}
securityContext:
  readOnlyRootFilesystem: true
  allowPrivilegeEscalation: false
  capabilities: {drop: [ALL]}
{{- end }}

{{/* Kubernetes derives the memory request from the limit, so a node without a limit needs an explicit one. */}}
{{- define "selaras.resources" -}}
{{- $resources := deepCopy (default dict .Values.resources) }}
{{- if and $resources.requests (not ($resources.limits).memory) }}
{{- $_ := merge $resources.requests (dict "memory" (print (include "selaras.podMebibytes" .) "Mi")) }}
{{- end }}
{{- toYaml $resources }}
{{- end }}

{{/* A container that runs the command line. It must mount selaras.cliVolume at /etc/selaras. */}}
{{- define "selaras.cliContainer" -}}
{{- include "selaras.containerDefaults" . }}
resources:
  requests: {cpu: 100m, memory: 128Mi}
  limits: {memory: 1Gi}
env:
  - {name: SELARAS_NODES, value: {{ include "selaras.urls" . | quote }}}
  - {name: SELARAS_TOKEN_FILE, value: /etc/selaras/token}
  {{- if .Values.tls.secret }}
  - {name: SELARAS_AUTHORITY, value: /etc/selaras/ca.crt}
  {{- end }}
{{- end }}

{{- define "selaras.cliVolume" -}}
name: credentials
projected:
  sources:
    {{- with .Values.auth.operatorTokenSecret }}
    - secret: {name: {{ quote . }}, items: [{key: token, path: token}]}
    {{- end }}
    {{- if .Values.tls.secret }}
    - {{ include "selaras.caSource" . }}
    {{- end }}
{{- end }}

{{/* An anti-affinity, because the scheduler ignores all spread constraints on a machine that has no zone label. */}}
{{- define "selaras.machineSpread" -}}
{{- $term := printf "{topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: %s}}}" .Release.Name }}
{{- if eq .Values.spread.machines "required" }}
podAntiAffinity:
  requiredDuringSchedulingIgnoredDuringExecution: [{{ $term }}]
{{- else if eq .Values.spread.machines "preferred" }}
podAntiAffinity:
  preferredDuringSchedulingIgnoredDuringExecution: [{weight: 100, podAffinityTerm: {{ $term }}}]
{{- end }}
{{- end }}
