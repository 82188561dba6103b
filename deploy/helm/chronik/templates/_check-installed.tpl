{{/* Rejects values that would harm the cluster whose StatefulSet, claims or Secret are in the namespace. */}}
{{- define "chronik.checkInstalled" -}}
{{- $name := include "chronik.name" . -}}
{{- $secretName := include "chronik.secretName" . -}}
{{- $installed := include "chronik.installed" . | fromJson -}}
{{- $secret := (lookup "v1" "Secret" .Release.Namespace $secretName).data | default dict -}}
{{- $exists := or $installed.claims $installed.replicas -}}

{{- /*
Objects and claims are found by name, so another name would start a second, empty cluster. A dependency cannot see the
others, so a cluster that is added to a release looks the same as one that is renamed, and needs a confirmation.
*/ -}}
{{- range (lookup "v1" "ConfigMap" .Release.Namespace "").items -}}
  {{- $labels := .metadata.labels | default dict -}}
  {{- $isOfRelease := eq (get $labels "app.kubernetes.io/instance") $.Release.Name -}}
  {{- if and $isOfRelease (hasSuffix "-state" .metadata.name) (hasKey (.data | default dict) "bootstrap-policy") -}}
    {{- $previous := trimSuffix "-state" .metadata.name -}}
    {{- $previousApp := get $labels "app.kubernetes.io/name" -}}
    {{- if and (not $installed.state) (ne (toString $.Values.addCluster) $name) -}}
      {{- include "chronik.fail" (list
        (printf "these values may rename the cluster from %s to %s," $previous $name)
        "which would start it with empty volumes. Restore nameOverride and fullnameOverride."
        (printf "If %[1]s is an additional cluster, set addCluster=%[1]s in its values." $name)
        (printf "If you no longer need the cluster %[1]s, run \"kubectl delete configmap %[1]s-state\"." $previous)) -}}
    {{- else if and (eq $previous $name) $installed.replicas (ne $previousApp (include "chronik.app" $)) -}}
      {{- include "chronik.fail" (list
        "these values change the label app.kubernetes.io/name, by which the running pods are selected."
        (printf "Set nameOverride=%s and fullnameOverride=%s." $previousApp $name)) -}}
    {{- end -}}
  {{- end -}}
{{- end -}}

{{- $persistence := include "chronik.persistence" . -}}
{{- if and $installed.claims (eq $persistence "off") -}}
  {{- include "chronik.fail" (list
    (printf "persistence.enabled=false would start an empty cluster, although the claims data-%s-<id> exist." $name)
    "Set persistence.enabled=true. To give up the data, uninstall the release and delete the claims.") -}}
{{- end -}}
{{- if and $installed.replicas (eq $persistence "on") (eq (get $installed.state "persistence") "off") -}}
  {{- include "chronik.fail" (list
    "the cluster runs without persistence, and its data cannot be moved to new volumes."
    "Set persistence.enabled=false. To give up the data, uninstall the release first.") -}}
{{- end -}}

{{- if and (not .Values.existingSecret) (not $installed.connected) -}}
  {{- include "chronik.fail" (list
    "existingSecret is required without a connection to Kubernetes, as in \"helm template\" and Argo CD:"
    "each rendering would generate another cluster secret, and restarted nodes could not rejoin."
    "Create a Secret with the keys cluster-secret, admin-token and admin-password, each from \"openssl rand -hex 32\","
    "and set existingSecret to its name. To preview \"helm install\" or \"helm upgrade\", use --dry-run=server.") -}}
{{- end -}}

{{- if and (not .Values.existingSecret) (not $secret) $exists -}}
  {{- include "chronik.fail" (list
    (printf "the cluster %[1]s exists, but the Secret %[1]s does not," $name)
    "and a generated one would not match the nodes' cluster secret and the admin user's password."
    (printf "Set existingSecret to the cluster's Secret, which was %s." (get $installed.state "secret" | default $name))
    "If that Secret is lost, see \"The Secret is lost\" in the guide \"Run on Kubernetes\".") -}}
{{- end -}}

{{- /* A Secret that is missing may be created later, for example by an operator. The pods wait for it. */ -}}
{{- if $secret -}}
  {{- $password := and (include "chronik.sasl" .) "admin-password" -}}
  {{- range $key := list "cluster-secret" "admin-token" $password | compact -}}
    {{- if not (get $secret $key) -}}
      {{- include "chronik.fail" (list
        (printf "the Secret %s has no key %s." $secretName $key)
        "Add it, with a value from \"openssl rand -hex 32\".") -}}
    {{- end -}}
  {{- end -}}
{{- end -}}

{{- /* The password is inserted into chronik.bootstrap.users, whose format has no escape sequences. */ -}}
{{- $unquotable := "(?s)\".*,|,.*\"|\\][,;\\s]+[\\w-]+=\\[" -}}
{{- if and (include "chronik.sasl" .) (regexMatch $unquotable (get $secret "admin-password" | b64dec)) -}}
  {{- include "chronik.fail" (list
    (printf "the nodes cannot read the admin-password in the Secret %s:" $secretName)
    "it has both a double quote and a comma, or a part like ],a=[."
    "Choose another, for example from \"openssl rand -hex 32\".") -}}
{{- end -}}

{{- $previousName := get $installed.state "secret" | default $secretName -}}
{{- $previous := (lookup "v1" "Secret" .Release.Namespace $previousName).data -}}
{{- if and $installed.replicas $previous (ne $previousName $secretName) -}}
  {{- $inUse := get $previous "cluster-secret" | b64dec | regexFind "\\S+" -}}
  {{- if not (has $inUse (regexFindAll "\\S+" (get $secret "cluster-secret" | b64dec) -1)) -}}
    {{- include "chronik.fail" (list
      (printf "the Secret %s lacks the cluster secret that the nodes use," $secretName)
      "so restarted nodes could not rejoin."
      (printf "Copy the key cluster-secret from the Secret %[1]s, or set existingSecret=%[1]s." $previousName)) -}}
  {{- end -}}
{{- end -}}

{{- if and $installed.connected (not $exists) (eq (include "chronik.bootstrapPolicy" .) "never") -}}
  {{- include "chronik.fail" (list
    (printf "the bootstrap policy is never, but there are no claims data-%s-<id>, so no node could start." $name)
    "To keep an earlier cluster, restore its claims."
    (printf "To start an empty one, run \"kubectl delete configmap %s-state\"," $name)
    "and leave bootstrapPolicy at auto.") -}}
{{- end -}}

{{- $fixed := dict "initialVoters" (toString .Values.initialVoters) "clusterId" (include "chronik.clusterId" .) -}}
{{- range $annotations := $installed.claims -}}
  {{- range $value, $now := $fixed -}}
    {{- $first := get $annotations (printf "chronik/%s" (kebabcase $value)) | default $now -}}
    {{- if ne $first $now -}}
      {{- include "chronik.fail" (list
        (printf "%s cannot change from %s to %s, because the cluster's volumes exist." $value $first $now)
        (printf "Set %s=%s. To start another cluster, use another release name." $value $first)) -}}
    {{- end -}}
  {{- end -}}
{{- end -}}

{{- $isSoleVoter := and (eq (int .Values.initialVoters) 1) (gt (int .Values.replicas) 1) -}}
{{- if and $isSoleVoter (eq (include "chronik.bootstrapPolicy" .) "all") -}}
  {{- include "chronik.fail" (list
    "with initialVoters=1 and more replicas, node 0 would start a second cluster if it lost its volume."
    "For a new cluster, set initialVoters=3. To expand a single node that has run, set bootstrapPolicy=never.") -}}
{{- end -}}

{{- /* The claims also reveal the nodes of a release that was uninstalled, or scaled down with kubectl. */ -}}
{{- $removed := .Values.removedNodes | default list | toStrings -}}
{{- range $id := concat (keys $installed.claims | sortAlpha) (until (int $installed.replicas) | toStrings) -}}
  {{- if and (ge (int $id) (int $.Values.replicas)) (not (has $id $removed)) -}}
    {{- include "chronik.fail" (list
      (printf "replicas=%v leaves out node %s, which may have the only copy of some records." $.Values.replicas $id)
      (printf "Raise replicas, or run \"chronik member remove %[1]s --drain\" and add %[1]s to removedNodes." $id)) -}}
  {{- end -}}
{{- end -}}

{{- /* "helm upgrade --set" without the values file resets all other values, which would turn authentication off. */ -}}
{{- $protocol := include "chronik.protocol" . -}}
{{- $previousProtocol := get $installed.state "protocol" | default $protocol -}}
{{- if and $exists (ne $previousProtocol $protocol) (ne .Values.changeProtocolTo $protocol) -}}
  {{- include "chronik.fail" (list
    (printf "these values change the client port from %s to %s." $previousProtocol $protocol)
    "If that is a mistake, pass the values file of the last installation."
    (printf "Otherwise add --set changeProtocolTo=%s, and reconfigure every client." $protocol)) -}}
{{- end -}}

{{- /* Clients continue to work after the next two changes, so the operator would not notice a mistake. */ -}}
{{- $losesAcls := and (eq (get $installed.state "acls") "on") (eq (include "chronik.acls" .) "off") -}}
{{- if and $exists $losesAcls (not .Values.confirmAclsOff) -}}
  {{- include "chronik.fail" (list
    "these values turn ACLs off, so every client that can connect could read and delete all data."
    "If that is a mistake, pass the values file of the last installation, or check sasl.enabled, sasl.acls, and any"
    "authorizer.class.name or allow.everyone.if.no.acl.found in config or extraEnv."
    "Otherwise add --set confirmAclsOff=true.") -}}
{{- end -}}

{{- $previousBackup := get $installed.state "backup-url" -}}
{{- if and $exists $previousBackup (not .Values.backup.url) (not .Values.confirmBackupOff) -}}
  {{- include "chronik.fail" (list
    (printf "these values turn off the backup to %s," $previousBackup)
    "which also holds the only copy of the older records of tiered topics."
    "If that is a mistake, pass the values file of the last installation."
    "If you need neither the backup nor those records, add --set confirmBackupOff=true.") -}}
{{- end -}}

{{- $location := "^[^?]*[^/?]" -}}
{{- $isMoved := and $previousBackup .Values.backup.url (ne (regexFind $location $previousBackup) (regexFind $location .Values.backup.url)) -}}
{{- if and $exists $isMoved (not .Values.confirmBackupOff) -}}
  {{- include "chronik.fail" (list
    (printf "these values move the backup away from %s, where the older records of tiered topics are." $previousBackup)
    "If you have copied it, or need neither the backup nor those records, add --set confirmBackupOff=true.") -}}
{{- end -}}

{{- /* Only a new cluster creates the user, and only this one is a super user. */ -}}
{{- $previousAdmin := get $installed.state "admin-user" -}}
{{- $admin := .Values.sasl.adminUser -}}
{{- if and $exists $previousAdmin (include "chronik.sasl" .) (ne $previousAdmin $admin) (ne (toString .Values.changeAdminUserTo) $admin) -}}
  {{- include "chronik.fail" (list
    (printf "these values change sasl.adminUser from %s to %s, which could lock you out." $previousAdmin $admin)
    (printf "Set sasl.adminUser=%s, or create the new user with the Secret's admin-password," $previousAdmin)
    (printf "and add --set changeAdminUserTo=%s." $admin)) -}}
{{- end -}}

{{- with include "chronik.external" . | fromJson -}}
  {{- $losesTls := and (get $installed.state "external-certificate") (not .certificate) -}}
  {{- if and $exists $losesTls (not $.Values.confirmExternalTlsOff) -}}
    {{- include "chronik.fail" (list
      (printf "these values turn off TLS for outside clients, which would have to use %s." .protocol)
      "If that is a mistake, restore external.tlsSecret or tls. Otherwise add --set confirmExternalTlsOff=true.") -}}
  {{- end -}}
  {{- $ranges := get $installed.state "source-ranges" -}}
  {{- if and $exists $ranges (not .sourceRanges) (not $.Values.confirmSourceRangesOff) -}}
    {{- include "chronik.fail" (list
      (printf "these values open the outside listener to all networks, instead of only %s." $ranges)
      "If that is a mistake, restore external.sourceRanges. Otherwise add --set confirmSourceRangesOff=true.") -}}
  {{- end -}}
  {{- $opensPorts := and (eq (get $installed.state "node-ports") "false") (dig "allocateLoadBalancerNodePorts" true $.Values.external) -}}
  {{- if and $exists $ranges $opensPorts (not $.Values.confirmSourceRangesOff) -}}
    {{- include "chronik.fail" (list
      "these values open node ports, to which external.sourceRanges does not apply."
      "Set external.allocateLoadBalancerNodePorts=false, or add --set confirmSourceRangesOff=true.") -}}
  {{- end -}}
{{- end -}}
{{- end -}}
