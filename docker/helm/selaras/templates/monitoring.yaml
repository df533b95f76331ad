{{- if .Values.monitoring.enabled -}}
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: {{ .Release.Name }}
  labels: {{ toJson .Values.monitoring.labels }}
spec:
  selector:
    matchLabels: {app: {{ .Release.Name }}}
  podMetricsEndpoints:
    - interval: {{ .Values.monitoring.interval }}
      {{- with .Values.tls.secret }}
      port: https
      scheme: https
      tlsConfig:
        serverName: {{ $.Release.Name }}
        ca:
          secret: {name: {{ quote . }}, key: {{ quote $.Values.tls.keys.ca }}}
      {{- else }}
      port: http
      {{- end }}
      authorization:
        credentials:
          name: {{ required "monitoring.enabled needs monitoring.tokenSecret" .Values.monitoring.tokenSecret | quote }}
          key: token
      relabelings:
        # The alerts select jobs whose names start with selaras.
        - {action: replace, targetLabel: job, replacement: {{ if not (hasPrefix "selaras" .Release.Name) }}selaras-{{ end }}{{ .Release.Name }}}
        - {action: replace, targetLabel: instance, sourceLabels: [__meta_kubernetes_pod_name]}
{{- if .Values.monitoring.alerts }}
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: {{ .Release.Name }}
  labels: {{ toJson .Values.monitoring.labels }}
spec: {{- .Files.Get "alerts.yml" | nindent 2 }}
{{- end }}
{{- end }}
