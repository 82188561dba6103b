{{/*
Resolves the optional groups of values. "helm upgrade --reuse-values" keeps the defaults of the chart that was
installed, so these may be missing, and their defaults are repeated here.
*/}}

{{/* "on" if the nodes have volume claims, or "off". */}}
{{- define "chronik.persistence" -}}
{{- dig "enabled" true .Values.persistence | ternary "on" "off" -}}
{{- end -}}

{{/* The outside listener as JSON, with its security protocol. Empty if it is off. */}}
{{- define "chronik.external" -}}
{{- $external := dict -}}
{{- if (.Values.external).enabled -}}
  {{- $external = dict "type" "NodePort" "firstNodePort" 31090 "port" 9094 "hosts" list "advertisedPorts" list -}}
  {{- $external = mergeOverwrite $external .Values.external -}}
  {{- $_ := set $external "certificate" ($external.tlsSecret | default .Values.tls.existingSecret) -}}
  {{- $transport := empty $external.certificate | ternary "PLAINTEXT" "SSL" -}}
  {{- $_ := set $external "protocol" (print (and (include "chronik.sasl" .) "SASL_") $transport) -}}
  {{- $isUnnamed := not (or $external.domain $external.hosts) -}}
  {{- $_ := set $external "readsService" (and $isUnnamed (eq $external.type "LoadBalancer")) -}}
{{- end -}}
{{- toJson $external -}}
{{- end -}}

{{/* The rack's "label" and "source" as JSON. Empty if rack awareness is off. */}}
{{- define "chronik.rack" -}}
{{- $rack := dict -}}
{{- if (.Values.rackAwareness).enabled -}}
  {{- $label := .Values.rackAwareness.label | default "topology.kubernetes.io/zone" -}}
  {{- $source := .Values.rackAwareness.source | default "auto" -}}
  {{- $isCopied := has $label (list "topology.kubernetes.io/zone" "topology.kubernetes.io/region") -}}
  {{- if eq $source "auto" -}}
    {{- $isRecent := semverCompare ">=1.35.0-0" .Capabilities.KubeVersion.Version -}}
    {{- $source = and $isCopied $isRecent | ternary "pod" "node" -}}
  {{- else if and (eq $source "pod") (not $isCopied) -}}
    {{- fail (printf "Kubernetes does not copy the label %s to pods. Set rackAwareness.source=node." $label) -}}
  {{- end -}}
  {{- $rack = dict "label" $label "source" $source -}}
{{- end -}}
{{- toJson $rack -}}
{{- end -}}

{{/* The pods' service account as JSON: its "name", whether to "create" it, and whether the pods need the API. */}}
{{- define "chronik.account" -}}
{{- $readsNode := eq (get (include "chronik.rack" . | fromJson) "source") "node" -}}
{{- $usesApi := or $readsNode (include "chronik.external" . | fromJson).readsService -}}
{{- $name := (.Values.serviceAccount).name | default .Values.serviceAccountName -}}
{{- /* The namespace's default account is shared with other pods, so it must not get permissions. */ -}}
{{- $create := or (.Values.serviceAccount).create (and $usesApi (not $name)) -}}
{{- if $create -}}
  {{- $name = $name | default (include "chronik.name" .) -}}
{{- end -}}
{{- dict "name" $name "create" $create "usesApi" $usesApi | toJson -}}
{{- end -}}

{{/* The node setting that a variable stands for. Empty if there is none. */}}
{{- define "chronik.settingOf" -}}
{{- if has . (list "CLUSTER_ID" "KAFKA_KRAFT_CLUSTER_ID") -}}
  cluster.id
{{- else if hasPrefix "KAFKA_" . -}}
  {{- regexReplaceAll "^KAFKA_(CFG_)?" . "" | lower | replace "_" "." -}}
{{- end -}}
{{- end -}}

{{/* The settings in extraEnv and config as JSON, each with its "source" and "value". On a node, config wins too. */}}
{{- define "chronik.givenSettings" -}}
{{- $given := dict -}}
{{- range $variable := .Values.extraEnv -}}
  {{- with include "chronik.settingOf" .name -}}
    {{- $source := printf "%s from extraEnv" $variable.name -}}
    {{- $_ := set $given . (dict "source" $source "value" ($variable.value | default "" | toString)) -}}
  {{- end -}}
{{- end -}}
{{- range $setting, $value := .Values.config -}}
  {{- /* Helm reads numbers as floats, and only toJson prints 604800000 without an exponent. */ -}}
  {{- $text := kindIs "string" $value | ternary $value (toJson $value) -}}
  {{- $_ := set $given $setting (dict "source" (printf "%s from config" $setting) "value" $text) -}}
{{- end -}}
{{- toJson $given -}}
{{- end -}}

{{/* The principal that must stay in super.users, because the Job and the commands in the pods run as it. */}}
{{- define "chronik.superUser" -}}
{{- $mayHaveAcls := or .Values.sasl.acls (hasKey (include "chronik.givenSettings" . | fromJson) "authorizer.class.name") -}}
{{- if and (include "chronik.sasl" .) $mayHaveAcls }}User:{{ .Values.sasl.adminUser }}{{ end -}}
{{- end -}}
