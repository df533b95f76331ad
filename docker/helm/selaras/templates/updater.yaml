{{- if .Values.updater.enabled -}}
{{- $name := printf "%s-updater" .Release.Name -}}
{{- $pods := list -}}
{{- range until (int .Values.nodes) }}{{ $pods = append $pods (printf "%s-%d" $.Release.Name .) }}{{ end -}}
apiVersion: v1
kind: ServiceAccount
metadata:
  name: {{ $name }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: {{ $name }}
rules:
  - {apiGroups: [apps], resources: [statefulsets], verbs: [get], resourceNames: [{{ .Release.Name }}]}
  - {apiGroups: [""], resources: [pods], verbs: [get, delete], resourceNames: [{{ join ", " $pods }}]}
  - {apiGroups: [""], resources: [pods/eviction], verbs: [create], resourceNames: [{{ join ", " $pods }}]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: {{ $name }}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: {{ $name }}}
subjects: [{kind: ServiceAccount, name: {{ $name }}}]
---
# Replaces an outdated node only while all others are ready. It becomes ready when all nodes are up to date.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ $name }}
spec:
  replicas: 1
  strategy: {type: Recreate}
  progressDeadlineSeconds: 3600
  selector:
    matchLabels: {app: {{ $name }}}
  template:
    metadata:
      labels: {{- merge (dict "app" $name) .Values.podLabels | toYaml | nindent 8 }}
      annotations:
        # Restarts the updater whenever the nodes change, so that "helm upgrade --wait" waits for them.
        checksum/nodes: {{ include (print .Template.BasePath "/nodes.yaml") . | sha256sum | quote }}
    spec:
      {{- include "selaras.podDefaults" . | nindent 6 }}
      serviceAccountName: {{ $name }}
      containers:
        - name: updater
          {{- include "selaras.containerDefaults" . | nindent 10 }}
          command: [java, -Xmx32m, "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", -cp, /opt/selaras/bin/selaras-cli.jar]
          args: [selaras.cli.kubernetes.PodUpdater, {{ .Release.Name }}, "8080"]
          readinessProbe:
            tcpSocket: {port: 8080}
            periodSeconds: 2
          resources:
            requests: {cpu: 50m, memory: 128Mi}
            limits: {memory: 192Mi}
{{- end }}
