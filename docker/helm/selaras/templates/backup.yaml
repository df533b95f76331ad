{{- if .Values.backup.schedule -}}
{{- $_ := required "backup.schedule needs auth.operatorTokenSecret" .Values.auth.operatorTokenSecret -}}
apiVersion: batch/v1
kind: CronJob
metadata:
  name: {{ .Release.Name }}-backup
spec:
  schedule: {{ quote .Values.backup.schedule }}
  timeZone: {{ quote .Values.backup.timeZone }}
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      backoffLimit: 3
      activeDeadlineSeconds: {{ int .Values.backup.timeoutSeconds }}
      template:
        metadata:
          labels: {{- merge (dict "app" (print .Release.Name "-backup")) .Values.podLabels | toYaml | nindent 12 }}
        spec:
          {{- include "selaras.podDefaults" . | nindent 10 }}
          automountServiceAccountToken: false
          restartPolicy: Never
          containers:
            - name: backup
              {{- include "selaras.cliContainer" . | nindent 14 }}
              # Old backups are deleted only after the new one has been verified.
              command:
                - bash
                - -euc
                - |
                  mkdir -p /backups/{{ .Release.Name }}
                  cd /backups/{{ .Release.Name }}
                  rm -rf unfinished.*
                  work=$(mktemp -d unfinished.XXXXXX)
                  selaras backup save $work/backup
                  selaras backup verify $work/backup
                  mv -v $work/backup "$(date -u +%Y%m%dT%H%M%SZ).backup"
                  rmdir $work
                  printf '%s\n' [0-9]*Z.backup | head -n -{{ int .Values.backup.keep }} | xargs -r rm -v
              volumeMounts:
                - {name: credentials, mountPath: /etc/selaras, readOnly: true}
                - {name: backups, mountPath: /backups}
          volumes:
            - {{ include "selaras.cliVolume" . | indent 14 | trim }}
            - name: backups
              persistentVolumeClaim:
                claimName: {{ required "backup.schedule needs backup.claim" .Values.backup.claim | quote }}
{{- end }}
