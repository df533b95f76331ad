{{- if include "selaras.ownRedis" . -}}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ .Release.Name }}
data:
  # A pod's memory limit must cover the node, and twice maxmemory while Redis writes a snapshot.
  redis.conf: | {{- include "selaras.redisConfig" . | nindent 4 }}
{{- end }}
