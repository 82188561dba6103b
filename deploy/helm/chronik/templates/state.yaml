# What the next upgrade or reinstallation must know about this cluster. It is kept as long as the volumes.
apiVersion: v1
kind: ConfigMap
metadata:
  {{- $keep := dict "helm.sh/resource-policy" "keep" }}
  {{- $name := printf "%s-state" (include "chronik.name" .) }}
  {{- include "chronik.metadata" (dict "root" . "name" $name "annotations" $keep) | nindent 2 }}
data:
  acls: {{ include "chronik.acls" . | quote }}
  admin-user: {{ and (include "chronik.sasl" .) .Values.sasl.adminUser | quote }}
  backup-url: {{ .Values.backup.url | quote }}
  bootstrap-policy: {{ include "chronik.bootstrapPolicy" . }}
  persistence: {{ include "chronik.persistence" . | quote }}
  protocol: {{ include "chronik.protocol" . }}
  secret: {{ include "chronik.secretName" . | quote }}
  {{- $external := include "chronik.external" . | fromJson }}
  external-certificate: {{ $external.certificate | default "" | quote }}
  source-ranges: {{ $external.sourceRanges | default list | join ", " | quote }}
  node-ports: {{ dig "allocateLoadBalancerNodePorts" true (.Values.external | default dict) | toString | quote }}
