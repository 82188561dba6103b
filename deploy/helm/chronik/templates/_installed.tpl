{{/*
Returns, as JSON, what earlier installations have left in the namespace. Without a connection to Kubernetes, as in
"helm template", lookup returns nothing, and "connected" is false. With one, even an empty list has a kind.
*/}}
{{- define "chronik.installed" -}}
{{- $name := include "chronik.name" . -}}
{{- $list := lookup "v1" "PersistentVolumeClaim" .Release.Namespace "" -}}
{{- $claims := dict -}}
{{- range $list.items -}}
  {{- if regexMatch (printf "^data-%s-[0-9]+$" $name) .metadata.name -}}
    {{- $_ := set $claims (splitList "-" .metadata.name | last) (.metadata.annotations | default dict) -}}
  {{- end -}}
{{- end -}}
{{- $set := lookup "apps/v1" "StatefulSet" .Release.Namespace $name -}}
{{- $state := lookup "v1" "ConfigMap" .Release.Namespace (printf "%s-state" $name) -}}
{{- dict
  "connected" (not (empty $list))
  "claims" $claims
  "replicas" (dig "spec" "replicas" 0 $set)
  "readyReplicas" (dig "status" "readyReplicas" 0 $set)
  "state" ($state.data | default dict)
  | toJson -}}
{{- end -}}

{{/*
Resolves bootstrapPolicy=auto. An upgrade alone does not prove that the cluster exists: the first installation may have
failed, and "never" would then keep it from ever starting. A ready pod does prove it. Without persistence,
empty volumes are normal.
*/}}
{{- define "chronik.bootstrapPolicy" -}}
{{- $installed := include "chronik.installed" . | fromJson -}}
{{- if ne .Values.bootstrapPolicy "auto" -}}
  {{- .Values.bootstrapPolicy -}}
{{- else if eq (include "chronik.persistence" .) "off" -}}
  all
{{- else if or $installed.readyReplicas (eq (get $installed.state "bootstrap-policy") "never") -}}
  never
{{- else -}}
  all
{{- end -}}
{{- end -}}

{{/*
"on" if clients must authenticate, and otherwise empty. Resolves sasl.enabled=auto: a new cluster requires a password,
and an existing one stays as it is, because a change would lock out all of its clients.
*/}}
{{- define "chronik.sasl" -}}
{{- if eq (toString .Values.sasl.enabled) "auto" -}}
  {{- $installed := include "chronik.installed" . | fromJson -}}
  {{- $isNew := and $installed.connected (not (or $installed.claims $installed.replicas .Release.IsUpgrade)) -}}
  {{- $protocol := get $installed.state "protocol" -}}
  {{- if not (or $isNew $protocol) -}}
    {{- include "chronik.fail" (list
      "sasl.enabled must be true or false if the chart cannot see how the cluster was installed,"
      "as in \"helm template\" and Argo CD. For a new cluster, set sasl.enabled=true."
      "For one that runs without passwords, set sasl.enabled=false, or its clients would be locked out.") -}}
  {{- end -}}
  {{- /* Later calls then need no lookup. */ -}}
  {{- $_ := set .Values.sasl "enabled" (or $isNew (hasPrefix "SASL_" $protocol)) -}}
{{- end -}}
{{- if .Values.sasl.enabled }}on{{ end -}}
{{- end -}}
