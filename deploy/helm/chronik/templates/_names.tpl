{{/* The name of the StatefulSet, the Service and the generated Secret. */}}
{{- define "chronik.name" -}}
{{- .Values.fullnameOverride | default (include "chronik.defaultName" .) -}}
{{- end -}}

{{- define "chronik.defaultName" -}}
{{- $app := .Values.nameOverride | default "chronik" -}}
{{- contains $app .Release.Name | ternary .Release.Name (printf "%s-%s" .Release.Name $app) -}}
{{- end -}}

{{/*
The label app.kubernetes.io/name, which keeps the selectors of two clusters in one release apart. Neither it nor the
name depends on .Chart.Name, which changes with the alias of a dependency.
*/}}
{{- define "chronik.app" -}}
{{- $name := include "chronik.name" . -}}
{{- .Values.nameOverride | default (eq $name (include "chronik.defaultName" .) | ternary "chronik" $name) -}}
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
{{- if include "chronik.sasl" . }}SASL_{{ end }}{{ .Values.tls.enabled | ternary "SSL" "PLAINTEXT" -}}
{{- end -}}

{{/* Whether the nodes enforce ACLs: "on" or "off". An authorizer that the chart cannot read counts as none. */}}
{{- define "chronik.acls" -}}
{{- $settings := include "chronik.givenSettings" . | fromJson -}}
{{- $given := get $settings "authorizer.class.name" -}}
{{- if eq (dig "allow.everyone.if.no.acl.found" "value" "" $settings | trim | lower) "true" -}}
  off
{{- else if $given -}}
  {{- regexMatch "^\\s*[\\w.]+\\s*$" $given.value | ternary "on" "off" -}}
{{- else -}}
  {{- and (eq (include "chronik.sasl" .) "on") .Values.sasl.acls | ternary "on" "off" -}}
{{- end -}}
{{- end -}}

{{- define "chronik.selector" -}}
app.kubernetes.io/name: {{ include "chronik.app" . | quote }}
app.kubernetes.io/instance: {{ .Release.Name | quote }}
{{- end -}}

{{/* The metadata of an object, from "root" and optionally "name", "labels", "annotations" and "clusterWide". */}}
{{- define "chronik.metadata" -}}
{{- $root := .root -}}
{{- $own := include "chronik.selector" $root | fromYaml -}}
{{- $_ := set $own "app.kubernetes.io/managed-by" $root.Release.Service -}}
{{- $_ := set $own "helm.sh/chart" (printf "%s-%s" $root.Chart.Name $root.Chart.Version | replace "+" "_") -}}
name: {{ .name | default (include "chronik.name" $root) | quote }}
{{- if not .clusterWide }}
namespace: {{ $root.Release.Namespace | quote }}
{{- end }}
labels:
  {{- merge (dict) (.labels | default dict) $own ($root.Values.commonLabels | default dict) | toYaml | nindent 2 }}
{{- with merge (dict) (.annotations | default dict) ($root.Values.commonAnnotations | default dict) }}
annotations:
  {{- toYaml . | nindent 2 }}
{{- end }}
{{- end -}}
