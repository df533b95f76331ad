{{- if .Values.monitoring.enabled -}}
{{- /* The alerts select jobs whose names start with selaras. */ -}}
{{- $job := print (hasPrefix "selaras" .Release.Name | ternary "" "selaras-") .Release.Name -}}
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
        - {action: replace, targetLabel: job, replacement: {{ $job }}}
        - {action: replace, targetLabel: instance, sourceLabels: [__meta_kubernetes_pod_name]}
---
# Prometheus does not scrape a pod that is missing or unscheduled, so SelarasNodeDown would not notice it.
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: {{ .Release.Name }}-pods
  labels: {{ toJson .Values.monitoring.labels }}
spec:
  groups:
    - name: selaras-pods
      rules:
        - alert: SelarasPodMissing
          expr: (count(up{job="{{ $job }}", namespace="{{ .Release.Namespace }}"}) or vector(0)) < {{ .Values.nodes }}
          for: 2m
          labels: {severity: critical, job: {{ $job }}, namespace: {{ quote .Release.Namespace }}}
          annotations:
            summary: fewer than {{ .Values.nodes }} pods are running
            description: Run kubectl -n {{ .Release.Namespace }} describe pods -l app={{ .Release.Name }} to see why.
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
