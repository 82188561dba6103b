{{- include "chronik.checkValues" . -}}
{{- include "chronik.checkInstalled" . -}}
{{- $scheme := .Values.tls.enabled | ternary "HTTPS" "HTTP" -}}
{{- $tlsFiles := and .Values.tls.enabled (list .Values.tls.caKey .Values.tls.combinedPemKey | compact | uniq) -}}
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ include "chronik.name" . }}
  namespace: {{ .Release.Namespace | quote }}
  labels:
    {{- include "chronik.labels" . | nindent 4 }}
spec:
  serviceName: {{ include "chronik.name" . }}
  replicas: {{ .Values.replicas }}
  # Bootstrap needs all initial voters to run together, so pods must not wait for each other to be ready.
  podManagementPolicy: Parallel
  # An upgrade restarts one node at a time and waits until it is ready, which means in sync.
  updateStrategy:
    type: RollingUpdate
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
        {{- with .Values.podLabels }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
      {{- with .Values.podAnnotations }}
      annotations:
        {{- toYaml . | nindent 8 }}
      {{- end }}
    spec:
      # Covers the wait of the preStop hook, plus the time to store a last restore point and hand over leaderships.
      terminationGracePeriodSeconds: 300
      enableServiceLinks: false
      automountServiceAccountToken: false
      {{- range $field := list "serviceAccountName" "priorityClassName" "nodeSelector" "tolerations" }}
      {{- with get $.Values $field }}
      {{- dict $field . | toYaml | nindent 6 }}
      {{- end }}
      {{- end }}
      {{- with .Values.image.pullSecrets }}
      imagePullSecrets:
        {{- range . }}
        - name: {{ quote . }}
        {{- end }}
      {{- end }}
      securityContext:
        {{- toYaml .Values.podSecurityContext | nindent 8 }}
      affinity:
        podAntiAffinity:
          {{- if eq .Values.spreadOverHosts "required" }}
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels:
                  {{- include "chronik.selector" . | nindent 18 }}
          {{- else }}
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                topologyKey: kubernetes.io/hostname
                labelSelector:
                  matchLabels:
                    {{- include "chronik.selector" . | nindent 20 }}
          {{- end }}
      topologySpreadConstraints:
        - topologyKey: topology.kubernetes.io/zone
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              {{- include "chronik.selector" . | nindent 14 }}
      containers:
        - name: chronik
          image: {{ printf "%s:%s" .Values.image.repository (.Values.image.tag | default .Chart.AppVersion) | quote }}
          imagePullPolicy: {{ .Values.image.pullPolicy }}
          args:
            - start
            - /etc/chronik/server.properties
            {{- range $setting, $value := .Values.config }}
            {{- /* Helm reads numbers as floats, and only toJson prints 604800000 without an exponent. */}}
            {{- $text := kindIs "string" $value | ternary $value (toJson $value) }}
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
          env:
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
            failureThreshold: 6
          lifecycle:
            preStop:
              # Waits while partitions depend on this node because another one is down or lagging.
              httpGet:
                path: /can-stop?wait=270
                port: admin
                scheme: {{ $scheme }}
          resources:
            {{- toYaml .Values.resources | nindent 12 }}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          volumeMounts:
            - name: data
              mountPath: /var/lib/chronik
            {{- if $tlsFiles }}
            - name: tls
              mountPath: /etc/chronik-tls
              readOnly: true
            {{- end }}
            {{- with .Values.extraVolumeMounts }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
      {{- if or $tlsFiles .Values.extraVolumes }}
      volumes:
        {{- if $tlsFiles }}
        - name: tls
          secret:
            secretName: {{ .Values.tls.existingSecret | quote }}
            items:
              {{- range $tlsFiles }}
              - key: {{ quote . }}
                path: {{ quote . }}
              {{- end }}
        {{- end }}
        {{- with .Values.extraVolumes }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
      {{- end }}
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
