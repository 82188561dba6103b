{{/*
The node's settings. They are part of the pod template and not of a ConfigMap, so a change restarts the pods one at a
time, and a container that crashes while a bad change is stalled restarts with its previous settings.
*/}}
{{- define "chronik.environment" -}}
{{- $name := include "chronik.name" . -}}
{{- $domain := include "chronik.domain" . -}}
{{- $secret := include "chronik.secretName" . -}}
{{- $external := include "chronik.external" . | fromJson -}}
{{- /* The settings in extraEnv. The chart omits its defaults for them, because a variable must not occur twice. */ -}}
{{- $extra := dict -}}
{{- range .Values.extraEnv -}}
  {{- $_ := set $extra (include "chronik.settingOf" .name) true -}}
{{- end -}}
{{- $voters := list -}}
{{- range $id := until (int .Values.initialVoters) -}}
  {{- $voters = append $voters (printf "%d@%s-%d.%s:9192" $id $name $id $domain) -}}
{{- end -}}
{{- /* At least three, so that node 0 of a cluster that began with one node can rejoin after losing its volume. */ -}}
{{- $servers := list -}}
{{- range $id := until (int (max 3 .Values.initialVoters)) -}}
  {{- $servers = append $servers (printf "%s-%d.%s:9192" $name $id $domain) -}}
{{- end -}}
{{ include "chronik.fromField" (list "POD_NAME" "metadata.name") }}
{{ include "chronik.fromField" (list "KAFKA_NODE_ID" "metadata.labels['apps.kubernetes.io/pod-index']") }}
- name: CLUSTER_ID
  value: {{ include "chronik.clusterId" . | quote }}
- name: KAFKA_LOG_DIRS
  value: /var/lib/chronik
- name: KAFKA_LISTENERS
  value: CLIENT://:9092,CONTROLLER://:9192{{ if $external }},EXTERNAL://:9094{{ end }}
{{- /* With an outside listener, the init container writes this setting. */}}
{{- if not $external }}
- name: KAFKA_ADVERTISED_LISTENERS
  value: {{ include "chronik.internalListeners" . }}
{{- end }}
- name: KAFKA_LISTENER_SECURITY_PROTOCOL_MAP
  value: CLIENT:{{ include "chronik.protocol" . }},CONTROLLER:PLAINTEXT
    {{- with $external }},EXTERNAL:{{ .protocol }}{{ end }}
- name: KAFKA_CONTROLLER_QUORUM_VOTERS
  value: {{ join "," $voters | quote }}
- name: KAFKA_CONTROLLER_QUORUM_BOOTSTRAP_SERVERS
  value: {{ join "," $servers | quote }}
{{- /* The policy matters only at a start, so a change needs no restart. */}}
- name: KAFKA_CLUSTER_BOOTSTRAP_POLICY
  valueFrom:
    configMapKeyRef:
      name: {{ $name }}-state
      key: bootstrap-policy
- name: KAFKA_MIN_INSYNC_REPLICAS
  value: {{ .Values.minInsyncReplicas | quote }}
{{ include "chronik.fromSecret" (list "KAFKA_CHRONIK_CLUSTER_SECRET" $secret "cluster-secret") }}
{{- /* Probes come from outside the pod. The token is always set, because a sidecar makes requests look local. */}}
- name: KAFKA_CHRONIK_ADMIN_HOST
  value: 0.0.0.0
{{ include "chronik.fromSecret" (list "KAFKA_CHRONIK_ADMIN_TOKEN" $secret "admin-token") }}
{{- /* The CHRONIK_* variables configure the commands that an operator runs with "kubectl exec". */}}
- name: CHRONIK_BOOTSTRAP_SERVER
  value: $(POD_NAME).{{ $domain }}:9092
{{- include "chronik.clientEnvironment" . }}

{{- with $external.tlsSecret }}
- name: KAFKA_LISTENER_NAME_EXTERNAL_SSL_KEYSTORE_TYPE
  value: PEM
{{ include "chronik.fromSecret" (list "KAFKA_LISTENER_NAME_EXTERNAL_SSL_KEYSTORE_KEY" . "tls.key") }}
{{ include "chronik.fromSecret" (list "KAFKA_LISTENER_NAME_EXTERNAL_SSL_KEYSTORE_CERTIFICATE_CHAIN" . "tls.crt") }}
{{- /* Otherwise the listener would also inherit the file of tls.combinedPemKey, and have two keys. */}}
- name: KAFKA_LISTENER_NAME_EXTERNAL_SSL_KEYSTORE_LOCATION
  value: ""
{{- end }}

{{- with .Values.tls }}
{{- if .enabled }}
- name: KAFKA_SSL_KEYSTORE_TYPE
  value: PEM
{{- if .combinedPemKey }}
- name: KAFKA_SSL_KEYSTORE_LOCATION
  value: /etc/chronik-tls/{{ .combinedPemKey }}
{{- else }}
{{ include "chronik.fromSecret" (list "KAFKA_SSL_KEYSTORE_KEY" .existingSecret "tls.key") }}
{{ include "chronik.fromSecret" (list "KAFKA_SSL_KEYSTORE_CERTIFICATE_CHAIN" .existingSecret "tls.crt") }}
{{- end }}
- name: KAFKA_CHRONIK_ADMIN_SSL
  value: "true"
{{- end }}
{{- end }}

{{- with .Values.sasl }}
{{- if include "chronik.sasl" $ }}
{{- if not (hasKey $extra "sasl.enabled.mechanisms") }}
- name: KAFKA_SASL_ENABLED_MECHANISMS
  value: SCRAM-SHA-256,SCRAM-SHA-512
{{- end }}
{{- $user := printf "[name=%s,password=\"$(CHRONIK_SASL_PASSWORD)\"]" .adminUser }}
- name: KAFKA_CHRONIK_BOOTSTRAP_USERS
  value: {{ printf "SCRAM-SHA-256=%[1]s,SCRAM-SHA-512=%[1]s" $user | quote }}
{{- if and .acls (not (hasKey $extra "authorizer.class.name")) }}
- name: KAFKA_AUTHORIZER_CLASS_NAME
  value: org.apache.kafka.metadata.authorizer.StandardAuthorizer
{{- end }}
{{- end }}
{{- end }}
{{- /* The cluster keeps its authorizer if the setting is merely absent. */ -}}
{{- $namesAuthorizer := hasKey (include "chronik.givenSettings" . | fromJson) "authorizer.class.name" }}
{{- if and .Values.confirmAclsOff (not $namesAuthorizer) (not (and (include "chronik.sasl" .) .Values.sasl.acls)) }}
- name: KAFKA_AUTHORIZER_CLASS_NAME
  value: ""
{{- end }}
{{- if and .Values.changeProtocolTo (not (include "chronik.sasl" .)) (not (hasKey $extra "chronik.allow.anonymous")) }}
- name: KAFKA_CHRONIK_ALLOW_ANONYMOUS
  value: "true"
{{- end }}
{{- $superUser := include "chronik.superUser" . }}
{{- if and $superUser (not (hasKey $extra "super.users")) }}
- name: KAFKA_SUPER_USERS
  value: {{ $superUser }}
{{- end }}

{{- with .Values.backup }}
{{- if .url }}
- name: KAFKA_REMOTE_STORAGE_URL
  value: {{ include "chronik.literal" .url }}
{{- end }}
{{- if .existingSecret }}
{{ include "chronik.fromSecret" (list "AWS_ACCESS_KEY_ID" .existingSecret "AWS_ACCESS_KEY_ID") }}
{{ include "chronik.fromSecret" (list "AWS_SECRET_ACCESS_KEY" .existingSecret "AWS_SECRET_ACCESS_KEY") }}
{{- end }}
{{- end }}

{{- range .Values.extraEnv }}
{{- if and $superUser (eq (include "chronik.settingOf" .name) "super.users") }}
{{- /* Kubernetes joins the two, because the value may come from a Secret. */}}
{{ set (deepCopy .) "name" (print "EXTRA_" .name) | list | toYaml }}
- name: {{ .name }}
  value: $(EXTRA_{{ .name }});{{ $superUser }}
{{- else }}
{{ list . | toYaml }}
{{- end }}
{{- end }}
{{- end -}}

{{/* The advertised listeners inside Kubernetes. */}}
{{- define "chronik.internalListeners" -}}
{{- printf "CLIENT://$(POD_NAME).%[1]s:9092,CONTROLLER://$(POD_NAME).%[1]s:9192" (include "chronik.domain" .) -}}
{{- end -}}

{{/* The variables with which the chronik command connects as the admin user. */}}
{{- define "chronik.clientEnvironment" -}}
{{- if .Values.tls.enabled }}
- name: CHRONIK_TLS
  value: "true"
{{- with .Values.tls.caKey }}
- name: CHRONIK_TLS_CA
  value: /etc/chronik-tls/{{ . }}
{{- end }}
{{- end }}
{{- if include "chronik.sasl" . }}
- name: CHRONIK_SASL_USERNAME
  value: {{ .Values.sasl.adminUser | quote }}
{{ include "chronik.fromSecret" (list "CHRONIK_SASL_PASSWORD" (include "chronik.secretName" .) "admin-password") }}
{{- end }}
{{- end -}}

{{/* A variable from a list of its name and a field of the pod. */}}
{{- define "chronik.fromField" -}}
- name: {{ index . 0 }}
  valueFrom:
    fieldRef:
      fieldPath: {{ index . 1 }}
{{- end -}}

{{/* A variable from a list of its name, a Secret and a key. */}}
{{- define "chronik.fromSecret" -}}
- name: {{ index . 0 }}
  valueFrom:
    secretKeyRef:
      name: {{ index . 1 | quote }}
      key: {{ index . 2 }}
{{- end -}}

{{/* Quotes a text so that Kubernetes does not expand $(NAME) in it. */}}
{{- define "chronik.literal" -}}
{{- replace "$" "$$" . | quote -}}
{{- end -}}
