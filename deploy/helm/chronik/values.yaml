# The guide "Run on Kubernetes" (docs/operations/kubernetes.md) explains these values.

image:
  # Required. The image built from deploy/Dockerfile, without its tag.
  repository: ""
  # Defaults to the appVersion of the chart.
  tag: ""
  pullPolicy: IfNotPresent
  # Names of the Secrets that hold the registry's credentials.
  pullSecrets: []

# Number of nodes. The pod <name>-0 is node 0.
replicas: 3
# Ids of the nodes that you have removed with "chronik member remove". The chart scales down only past these.
removedNodes: []
# Number of nodes that form the cluster at its first start: 1, 3 or 5. Cannot be changed later.
initialVoters: 3
# The id that clients and backups see. Defaults to the name of the StatefulSet. Cannot be changed later.
clusterId: ""
# Whether nodes with empty volumes may start a new cluster: "all" if every initial voter is empty, or "never".
# "auto" means "all" until a "helm upgrade" finds the cluster running, and "never" from then on.
bootstrapPolicy: auto
# Number of replicas that must have a record before a write with acks=all succeeds.
minInsyncReplicas: 2

# Name of your own Secret with the keys cluster-secret, admin-token and, with SASL, admin-password. If empty, the chart
# generates one at the first installation. Required with "helm template" and tools that use it, such as Argo CD.
existingSecret: ""

# The volume of each node. It outlives the release. Kubernetes does not allow these values to change.
persistence:
  size: 20Gi
  # If empty, the default storage class is used.
  storageClass: ""

# TLS on the client port and the admin port. The cluster secret always encrypts the traffic between nodes.
tls:
  enabled: false
  # Name of a Secret with tls.crt and tls.key, for <name>.<namespace>.svc and *.<name>.<namespace>.svc.
  existingSecret: ""
  # The key of that Secret that holds the CA's certificate. Leave it empty if the CA is a public one.
  caKey: ca.crt
  # The key of that Secret that holds the private key and the certificate in one PEM file. If it is set, the nodes use
  # it instead of tls.crt and tls.key, and load a renewed certificate without a restart.
  combinedPemKey: ""

# Client authentication with SCRAM-SHA-256 and SCRAM-SHA-512.
sasl:
  enabled: false
  # The first user. It is created once, with the password in the key admin-password of the Secret.
  adminUser: admin
  # Whether other users need ACLs. If false, every user can do everything.
  acls: true

# Confirms that an upgrade turns TLS or SASL on or off: PLAINTEXT, SSL, SASL_PLAINTEXT or SASL_SSL.
changeProtocolTo: ""
# Confirms that an upgrade turns ACLs off, through sasl.acls or sasl.enabled. Pass it with --set, for that upgrade only.
confirmAclsOff: false
# Confirms that an upgrade turns the backup off. Pass it with --set, for that upgrade only.
confirmBackupOff: false

backup:
  # The value of remote.storage.url, such as s3://backups/chronik. If empty, the backup is off.
  url: ""
  # Name of a Secret with AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY. If empty, the nodes use the role of the pod.
  existingSecret: ""

metrics:
  # Requires the Prometheus Operator.
  serviceMonitor:
    enabled: false
    interval: 15s
    # The labels by which your Prometheus selects ServiceMonitors.
    labels: {}

# More node settings, such as "num.partitions: 3". Anyone who can read the pods sees them, so pass secrets in extraEnv.
config: {}
extraEnv: []
extraVolumes: []
extraVolumeMounts: []

resources:
  requests:
    cpu: 500m
    memory: 1Gi
  limits:
    memory: 2Gi

# "required" never puts two nodes on one host. "preferred" allows it if there are too few hosts.
spreadOverHosts: required
nodeSelector: {}
tolerations: []
priorityClassName: ""
# An existing service account, for example one that has a role for the backup.
serviceAccountName: ""
podAnnotations: {}
podLabels: {}

# On OpenShift, set runAsUser and fsGroup to null, because each project has its own user and group.
podSecurityContext:
  runAsNonRoot: true
  runAsUser: 1000
  fsGroup: 1000
  fsGroupChangePolicy: OnRootMismatch
  seccompProfile:
    type: RuntimeDefault
