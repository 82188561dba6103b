# The reference of the chart's values. The guide "Run on Kubernetes" (docs/operations/kubernetes.md) has the procedures.

# For a parent chart that has this one as a dependency, with "condition: chronik.enabled".
enabled: true
# Replaces "chronik" in the names of the objects. Cannot be changed later.
nameOverride: ""
# Replaces the whole name of the StatefulSet and its Service. Cannot be changed later.
fullnameOverride: ""
# Labels for all objects and pods, and annotations for all objects. The volume claims get neither.
commonLabels: {}
commonAnnotations: {}

image:
  # Required. The image built from deploy/Dockerfile, without its tag.
  repository: ""
  # Defaults to the appVersion of the chart.
  tag: ""
  pullPolicy: IfNotPresent
  # Names of the Secrets that hold the registry's credentials.
  pullSecrets: []
# The same, as a list of "name: <Secret>". The chart also adds global.imagePullSecrets.
imagePullSecrets: []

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
  # If false, a node loses its data with its pod, and the cluster starts empty if all pods are replaced together.
  enabled: true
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
  # "auto" means true for a new cluster, and no change for an existing one. "helm template" needs true or false.
  enabled: auto
  # The first user. It is created once, with the password in the key admin-password of the Secret.
  adminUser: admin
  # Whether other users need ACLs. If false, every user can do everything.
  acls: true

# A listener for clients outside Kubernetes, with a Service <pod>-external for each node.
external:
  enabled: false
  # NodePort or LoadBalancer.
  type: NodePort
  # The listener requires sasl.enabled, unless this is true.
  allowUnauthenticated: false
  # With NodePort, the port of node 0. Node 1 has the next port, and so on.
  firstNodePort: 31090
  # With LoadBalancer, the port of each load balancer.
  port: 9094
  # Each node advertises <pod>.<domain>, or its entry in hosts. With NodePort, a single entry applies to all nodes.
  # Without either, it advertises the IP address of its host, or the address of its load balancer.
  domain: ""
  hosts: []
  # The port that each node advertises, if a proxy or a port mapping is in front of the Services.
  advertisedPorts: []
  # Name of a Secret with tls.crt and tls.key for the advertised hosts. If empty, the listener follows "tls".
  tlsSecret: ""
  # Annotations for all Services, in whose values {pod} stands for the pod's name, and further ones for each node.
  annotations: {}
  perNodeAnnotations: []
  # Cluster or Local.
  externalTrafficPolicy: Cluster
  # With LoadBalancer, the networks that may connect, such as 203.0.113.0/24.
  sourceRanges: []
  loadBalancerClass: ""
  # A load balancer also opens a node port, to which sourceRanges does not apply. Turn it off if yours needs none.
  allocateLoadBalancerNodePorts: true

# Sets broker.rack to a label of the pod's host, so that the replicas of a partition are in different zones.
rackAwareness:
  enabled: false
  label: topology.kubernetes.io/zone
  # "pod" reads the copy of the zone or region label that Kubernetes 1.35 and later put on pods. "node" reads the host's
  # label from the API, for which the chart creates a ClusterRole. "auto" means "pod" if that is available.
  source: auto

# Topics that a Job creates if they are missing. It never changes or deletes a topic. Only the name is required:
#   - name: orders
#     partitions: 12
#     replicationFactor: 3
#     config:
#       retention.ms: 604800000
topics: []
# Overrides podAnnotations for that Job, for example to turn off a sidecar that would keep it from completing.
topicsPodAnnotations: {}

# Confirms that an upgrade turns TLS or SASL on or off: PLAINTEXT, SSL, SASL_PLAINTEXT or SASL_SSL.
changeProtocolTo: ""
# Confirms that an upgrade turns ACLs off, through sasl.acls or sasl.enabled. Pass it with --set, for that upgrade only.
confirmAclsOff: false
# Confirms that an upgrade turns the backup off or moves it. Pass it with --set, for that upgrade only.
confirmBackupOff: false
# Confirm that an upgrade takes TLS or all sourceRanges from the outside listener. Pass them in the same way.
confirmExternalTlsOff: false
confirmSourceRangesOff: false
# The new sasl.adminUser, to confirm that you have created that user.
changeAdminUserTo: ""
# The name of this cluster, to confirm that it is added to a release that already has another one.
addCluster: ""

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
# Added to the rule above. A podAntiAffinity replaces it.
affinity: {}
# Replaces the default, which prefers different zones. A constraint without a labelSelector gets that of the pods.
topologySpreadConstraints: []
nodeSelector: {}
tolerations: []
priorityClassName: ""
# Limits how long a deleted pod waits while the cluster depends on it, because another pod is down. Keep it well
# below the terminationGracePeriod of a Karpenter NodePool, or Karpenter deletes pods without regard to the budget below.
terminationGracePeriodSeconds: 21600
podDisruptionBudget:
  enabled: true

serviceAccount:
  # The chart also creates an account if the pods need access to the API and no name is given.
  create: false
  # The name of an existing account, or of the one to create. Defaults to the name of the StatefulSet.
  name: ""
  # Annotations of the account that the chart creates, for example a role for the backup.
  annotations: {}
# The same as serviceAccount.name.
serviceAccountName: ""
# For the pods of the nodes and of the Job that creates topics.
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
# Merged into the containers' security context, which has a read-only root file system and no capabilities.
securityContext: {}
