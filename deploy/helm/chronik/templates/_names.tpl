{{/* The name of the StatefulSet, the Service and the generated Secret. */}}
{{- define "chronik.name" -}}
{{- contains "chronik" .Release.Name | ternary .Release.Name (printf "%s-chronik" .Release.Name) -}}
{{- end -}}

{{/* The DNS name of the Service. Each pod has a name below it. */}}
{{- define "chronik.domain" -}}
{{ include "chronik.name" . }}.{{ .Release.Namespace }}.svc
{{- end -}}

{{- define "chronik.secretName" -}}
{{- .Values.existingSecret | default (include "chronik.name" .) -}}
{{- end -}}

{{- define "chronik.clusterId" -}}
{{- .Values.clusterId | default (include "chronik.name" .) -}}
{{- end -}}

{{/* The security protocol of the client port. */}}
{{- define "chronik.protocol" -}}
{{- if .Values.sasl.enabled }}SASL_{{ end }}{{ .Values.tls.enabled | ternary "SSL" "PLAINTEXT" -}}
{{- end -}}

{{/* Whether the nodes enforce ACLs: "on" or "off". */}}
{{- define "chronik.acls" -}}
{{- and .Values.sasl.enabled .Values.sasl.acls | ternary "on" "off" -}}
{{- end -}}

{{- define "chronik.selector" -}}
app.kubernetes.io/name: chronik
app.kubernetes.io/instance: {{ .Release.Name | quote }}
{{- end -}}

{{- define "chronik.labels" -}}
{{ include "chronik.selector" . }}
app.kubernetes.io/managed-by: {{ .Release.Service }}
helm.sh/chart: {{ printf "%s-%s" .Chart.Name .Chart.Version | replace "+" "_" }}
{{- end -}}
