# What the next upgrade or reinstallation must know about this cluster. It is kept as long as the volumes.
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "chronik.name" . }}-state
  namespace: {{ .Release.Namespace | quote }}
  labels:
    {{- include "chronik.labels" . | nindent 4 }}
  annotations:
    helm.sh/resource-policy: keep
data:
  acls: {{ include "chronik.acls" . | quote }}
  backup-url: {{ .Values.backup.url | quote }}
  bootstrap-policy: {{ include "chronik.bootstrapPolicy" . }}
  protocol: {{ include "chronik.protocol" . }}
  secret: {{ include "chronik.secretName" . | quote }}
