apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: chronik
  labels:
    app.kubernetes.io/name: chronik
spec:
  serviceName: chronik
  replicas: 3
  # Bootstrap needs all initial voters to run together, so pods must not wait for each other to be ready.
  podManagementPolicy: Parallel
  # An upgrade restarts one node at a time and waits until it is ready, which means in sync.
  updateStrategy:
    type: RollingUpdate
    # A deleted pod returns with the new template. Otherwise an upgrade could not repair the pod that it waits for.
    rollingUpdate:
      partition: 0
  selector:
    matchLabels:
      app.kubernetes.io/name: chronik
  template:
    metadata:
      labels:
        app.kubernetes.io/name: chronik
    spec:
      # Kubernetes upgrades a pod even if another one is down. The preStop hook then keeps it running for this long.
      # Change TERMINATION_GRACE_PERIOD_SECONDS below with it.
      terminationGracePeriodSeconds: 21600
      # Lets the hook kill a frozen node.
      shareProcessNamespace: true
      enableServiceLinks: false
      automountServiceAccountToken: false
      # On OpenShift, remove runAsUser and fsGroup, because each project has its own user and group.
      securityContext:
        runAsNonRoot: true
        runAsUser: 1000
        fsGroup: 1000
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile:
          type: RuntimeDefault
      affinity:
        podAntiAffinity:
          # Keeps replicas on separate machines. Remove the affinity to try this on a single-machine cluster.
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels:
                  app.kubernetes.io/name: chronik
      topologySpreadConstraints:
        - topologyKey: topology.kubernetes.io/zone
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              app.kubernetes.io/name: chronik
      containers:
        - name: chronik
          image: chronik
          ports:
            - name: kafka
              containerPort: 9092
            - name: nodes
              containerPort: 9192
            - name: admin
              containerPort: 9292
            - name: pre-stop
              containerPort: 9293
          env:
            - name: TERMINATION_GRACE_PERIOD_SECONDS
              value: "21600"
            - name: POD_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: POD_NAMESPACE
              valueFrom:
                fieldRef:
                  fieldPath: metadata.namespace
            # chronik-0 is node 0.
            - name: KAFKA_NODE_ID
              valueFrom:
                fieldRef:
                  fieldPath: metadata.labels['apps.kubernetes.io/pod-index']
            - name: CLUSTER_ID
              value: chronik
            - name: KAFKA_LOG_DIRS
              value: /var/lib/chronik
            - name: KAFKA_LISTENERS
              value: CLIENT://:9092,CONTROLLER://:9192
            - name: KAFKA_LISTENER_SECURITY_PROTOCOL_MAP
              value: CLIENT:SASL_PLAINTEXT,CONTROLLER:PLAINTEXT
            - name: KAFKA_ADVERTISED_LISTENERS
              value: CLIENT://$(POD_NAME).chronik.$(POD_NAMESPACE):9092,CONTROLLER://$(POD_NAME).chronik:9192
            # The initial voters. Do not change this when you add replicas: they join through the setting below.
            - name: KAFKA_CONTROLLER_QUORUM_VOTERS
              value: 0@chronik-0.chronik:9192,1@chronik-1.chronik:9192,2@chronik-2.chronik:9192
            - name: KAFKA_CONTROLLER_QUORUM_BOOTSTRAP_SERVERS
              value: chronik-0.chronik:9192,chronik-1.chronik:9192,chronik-2.chronik:9192
            - name: KAFKA_CHRONIK_CLUSTER_SECRET
              valueFrom:
                secretKeyRef:
                  name: chronik
                  key: cluster-secret
            - name: KAFKA_CHRONIK_ADMIN_TOKEN
              valueFrom:
                secretKeyRef:
                  name: chronik
                  key: admin-token
            # The CHRONIK_* variables configure the commands that an operator runs with "kubectl exec".
            - name: CHRONIK_SASL_USERNAME
              value: admin
            - name: CHRONIK_SASL_PASSWORD
              valueFrom:
                secretKeyRef:
                  name: chronik
                  key: admin-password
            - name: KAFKA_SASL_ENABLED_MECHANISMS
              value: SCRAM-SHA-256,SCRAM-SHA-512
            # A new cluster creates this user once. Other users can do only what their ACLs allow.
            - name: KAFKA_CHRONIK_BOOTSTRAP_USERS
              value: >-
                SCRAM-SHA-256=[name=admin,password="$(CHRONIK_SASL_PASSWORD)"],SCRAM-SHA-512=[name=admin,password="$(CHRONIK_SASL_PASSWORD)"]
            - name: KAFKA_AUTHORIZER_CLASS_NAME
              value: org.apache.kafka.metadata.authorizer.StandardAuthorizer
            - name: KAFKA_SUPER_USERS
              value: User:admin
            # Probes come from outside the container.
            - name: KAFKA_CHRONIK_ADMIN_HOST
              value: 0.0.0.0
          # Recovering a large data directory can take minutes, and the first nodes wait for the others.
          startupProbe:
            httpGet:
              path: /readyz
              port: admin
            periodSeconds: 5
            timeoutSeconds: 5
            failureThreshold: 720
            terminationGracePeriodSeconds: 30
          readinessProbe:
            httpGet:
              path: /in-sync
              port: admin
            periodSeconds: 5
            timeoutSeconds: 5
          livenessProbe:
            httpGet:
              path: /livez
              port: admin
            periodSeconds: 10
            timeoutSeconds: 10
            failureThreshold: 5
            # A frozen node responds to neither the hook nor SIGTERM, so it must not get the pod's grace period.
            terminationGracePeriodSeconds: 5
          lifecycle:
            preStop:
              # Waits while the cluster depends on this node because another one is down or lagging.
              exec:
                command: [node, /etc/chronik-scripts/pre-stop.mjs, --service=chronik]
          resources:
            requests:
              cpu: 500m
              memory: 1Gi
            limits:
              memory: 2Gi
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          volumeMounts:
            - name: data
              mountPath: /var/lib/chronik
            - name: scripts
              mountPath: /etc/chronik-scripts
              readOnly: true
      volumes:
        - name: scripts
          configMap:
            name: chronik-scripts
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests:
            storage: 20Gi
