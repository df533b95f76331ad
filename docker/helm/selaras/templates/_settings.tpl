{{/* The node settings that follow from the values. Empty ones are left out. */}}
{{- define "selaras.settings" -}}
{{- $members := list }}
{{- range include "selaras.hosts" . | splitList " " }}
{{- $members = append $members (printf "%s=%s:8001:9001" (splitList "." . | first) .) }}
{{- end }}
cluster.nodes: {{ join "," $members }}
log.format: json
security.mode: token
security.tokens.file: /etc/selaras/tokens

{{- if include "selaras.ownRedis" . }}
redis.own.address: $(NODE_ID).{{ .Release.Name }}-nodes:6379
redis.own.config.file: /etc/selaras-redis/redis.conf
redis.password.file: /etc/selaras/redis-password
{{- if .Values.tls.secret }}
redis.tls.enabled: true
redis.tls.authority: /etc/selaras-tls/ca.crt
{{- end }}
{{- else }}
{{- with .Values.redis.external }}
redis.uri: {{ quote .uri }}
redis.cluster.nodes: {{ join "," .clusterNodes | quote }}
redis.sentinel.nodes: {{ join "," .sentinelNodes | quote }}
redis.sentinel.master: {{ quote .sentinelMaster }}
redis.user: {{ quote .user }}
redis.password.file: {{ if .usePassword }}/etc/selaras/redis-password{{ end }}
{{- end }}
{{- end }}

{{- if .Values.tls.secret }}
api.tls.required: true
api.tls.key: /etc/selaras-tls/tls.key
api.tls.certificate: /etc/selaras-tls/tls.crt
raft.tls.key: /etc/selaras-tls/tls.key
raft.tls.certificate: /etc/selaras-tls/tls.crt
raft.tls.authority: /etc/selaras-tls/ca.crt
{{- end }}

{{- if .Values.bucket.url }}
pages.s3.url: {{ quote .Values.bucket.url }}
pages.s3.prefix: {{ required "bucket.url needs a bucket.prefix that no other cluster uses" .Values.bucket.prefix | quote }}
pages.s3.region: {{ quote .Values.bucket.region }}
{{- if .Values.bucket.secret }}
pages.s3.access_key.file: /etc/selaras-bucket/access-key
pages.s3.secret_key.file: /etc/selaras-bucket/secret-key
{{- end }}
{{- end }}
{{- end }}

{{/* A node's environment. NODE_ID comes first, because Kubernetes expands only earlier variables. */}}
{{- define "selaras.env" -}}
{{- $all := dict }}
{{- range $name, $value := include "selaras.settings" . | fromYaml }}
{{- if $value }}{{ $_ := set $all $name $value }}{{ end }}
{{- end }}
{{- range $name, $value := .Values.settings }}{{ $_ := set $all $name $value }}{{ end }}
{{- /* 512m is the image's default. Leaving it out preserves a JAVA_OPTS that was added with kubectl. */}}
{{- if ne .Values.heap "512m" }}
{{- $_ := set $all "java.opts" (printf "-Xmx%s %s" .Values.heap (get $all "java.opts") | trim) }}
{{- end -}}
- name: NODE_ID
  valueFrom:
    fieldRef: {fieldPath: metadata.name}
{{- range $name, $value := $all }}
{{- /* toJson writes large numbers without an exponent. */}}
- {name: {{ upper $name | replace "." "_" }}, value: {{ kindIs "string" $value | ternary $value (toJson $value) | quote }}}
{{- end }}
{{- with .Values.extraEnv }}
{{ toYaml . }}
{{- end }}
{{- end }}
