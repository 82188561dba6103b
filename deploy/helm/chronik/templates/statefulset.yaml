{{- include "chronik.checkValues" . -}}
{{- include "chronik.checkInstalled" . -}}
{{- $scheme := .Values.tls.enabled | ternary "HTTPS" "HTTP" -}}
{{- $tlsFiles := and .Values.tls.enabled (list .Values.tls.caKey .Values.tls.combinedPemKey | compact | uniq) -}}
{{- $external := include "chronik.external" . | fromJson -}}
{{- $isPrepared := or $external (include "chronik.rack" . | fromJson) -}}
{{- $isPersistent := eq (include "chronik.persistence" .) "on" -}}
{{- $given := include "chronik.givenSettings" . | fromJson -}}
apiVersion: apps/v1
kind: StatefulSet
metadata:
  {{- include "chronik.metadata" (dict "root" .) | nindent 2 }}
spec:
  serviceName: {{ include "chronik.name" . }}
  replicas: {{ .Values.replicas }}
  # Bootstrap needs all initial voters to run together, so pods must not wait for each other to be ready.
  podManagementPolicy: Parallel
  # An upgrade restarts one node at a time and waits until it is ready, which means in sync.
  updateStrategy:
    type: RollingUpdate
    # A deleted pod returns with the new template. Otherwise an upgrade could not repair the pod that it waits for.
    rollingUpdate:
      partition: 0
  persistentVolumeClaimRetentionPolicy:
    whenDeleted: Retain
    whenScaled: Retain
  selector:
    matchLabels:
      {{- include "chronik.selector" . | nindent 6 }}
  template:
    metadata:
      labels:
        {{- include "chronik.selector" . | nindent 8 }}
        {{- with merge (dict) (.Values.podLabels | default dict) (.Values.commonLabels | default dict) }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
      {{- with .Values.podAnnotations }}
      annotations:
        {{- toYaml . | nindent 8 }}
      {{- end }}
    spec:
      # Kubernetes upgrades a pod even if another one is down. The preStop hook then keeps it running for this long.
      {{- $gracePeriod := .Values.terminationGracePeriodSeconds | default 21600 | int64 }}
      terminationGracePeriodSeconds: {{ $gracePeriod }}
      # Lets the hook kill a frozen node.
      shareProcessNamespace: true
      {{- with (include "chronik.account" . | fromJson).name }}
      serviceAccountName: {{ quote . }}
      {{- end }}
      {{- include "chronik.podFields" . | nindent 6 }}
      {{- include "chronik.placement" . | nindent 6 }}
      {{- if $isPrepared }}
      initContainers:
        {{- include "chronik.prepareContainer" . | nindent 8 }}
      {{- end }}
      containers:
        - name: chronik
          {{- include "chronik.containerFields" . | nindent 10 }}
          args:
            - start
            - /etc/chronik{{ if $isPrepared }}-pod{{ end }}/server.properties
            {{- range $setting, $_ := .Values.config }}
            {{- $text := (get $given $setting).value }}
            {{- if eq $setting "super.users" }}
            {{- $text = append (splitList ";" $text) (include "chronik.superUser" $) | compact | uniq | join ";" }}
            {{- end }}
            - --override
            - {{ include "chronik.literal" (printf "%s=%s" $setting $text) }}
            {{- end }}
          ports:
            - name: kafka
              containerPort: 9092
            - name: nodes
              containerPort: 9192
            - name: admin
              containerPort: 9292
            - name: pre-stop
              containerPort: 9293
            {{- if $external }}
            - name: external
              containerPort: 9094
            {{- end }}
          env:
            - name: TERMINATION_GRACE_PERIOD_SECONDS
              value: {{ $gracePeriod | quote }}
            {{- include "chronik.environment" . | nindent 12 }}
          # Recovering a large data directory can take minutes, and the first nodes wait for the others.
          startupProbe:
            httpGet:
              path: /readyz
              port: admin
              scheme: {{ $scheme }}
            periodSeconds: 5
            timeoutSeconds: 5
            failureThreshold: 720
            terminationGracePeriodSeconds: 30
          readinessProbe:
            httpGet:
              path: /in-sync
              port: admin
              scheme: {{ $scheme }}
            periodSeconds: 5
            timeoutSeconds: 5
          livenessProbe:
            httpGet:
              path: /livez
              port: admin
              scheme: {{ $scheme }}
            periodSeconds: 10
            timeoutSeconds: 10
            failureThreshold: 5
            # A frozen node responds to neither the hook nor SIGTERM, so it must not get the pod's grace period.
            terminationGracePeriodSeconds: 5
          lifecycle:
            preStop:
              # Waits while the cluster depends on this node because another one is down or lagging.
              exec:
                command:
                  - node
                  - /etc/chronik-scripts/pre-stop.mjs
                  - --service={{ include "chronik.domain" . }}
          resources:
            {{- toYaml .Values.resources | nindent 12 }}
          volumeMounts:
            - name: data
              mountPath: /var/lib/chronik
            {{- include "chronik.scriptsMount" . | nindent 12 }}
            {{- if $isPrepared }}
            - name: chronik-pod
              mountPath: /etc/chronik-pod
              readOnly: true
            {{- end }}
            {{- if $tlsFiles }}
            - name: tls
              mountPath: /etc/chronik-tls
              readOnly: true
            {{- end }}
            {{- with .Values.extraVolumeMounts }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
      volumes:
        {{- include "chronik.scriptsVolume" . | nindent 8 }}
        {{- if $isPrepared }}
        {{- include "chronik.prepareVolumes" . | nindent 8 }}
        {{- end }}
        {{- if $tlsFiles }}
        {{- include "chronik.tlsVolume" (list .Values.tls.existingSecret $tlsFiles) | nindent 8 }}
        {{- end }}
        {{- if not $isPersistent }}
        - name: data
          emptyDir: {}
        {{- end }}
        {{- with .Values.extraVolumes }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
  {{- if $isPersistent }}
  volumeClaimTemplates:
    - apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: data
        # Kubernetes rejects any change to a claim template, so these stay fixed even if Helm cannot check them.
        annotations:
          chronik/initial-voters: {{ .Values.initialVoters | quote }}
          chronik/cluster-id: {{ include "chronik.clusterId" . | quote }}
      spec:
        accessModes: [ReadWriteOnce]
        {{- with .Values.persistence.storageClass }}
        storageClassName: {{ quote . }}
        {{- end }}
        resources:
          requests:
            storage: {{ .Values.persistence.size }}
  {{- end }}
