# A StatefulSet whose pod kafka-<n> runs the broker with the node id <n>.
#
#   chronik-chaos rolling --cluster cluster-kubernetes.yaml
#
# Run the tool where the brokers' advertised addresses can be reached. The commands need kubectl 1.31 or later. They
# name the context, so that they cannot reach another cluster if your current one changes. Inside a pod, omit it.
bootstrapServers: [kafka.staging.svc:9092]
# commandConfig: client.properties

nodes: [0, 1, 2]

commands:
  # The image needs pkill. A container's process 1 ignores SIGKILL and SIGSTOP from inside, so the broker must run
  # under an init process such as tini, or the pod needs `shareProcessNamespace: true`. Change `java` to the name of
  # the broker's process.
  kill: [kubectl, --context=staging, --namespace=staging, exec, "kafka-{id}", --, pkill, -KILL, java]
  pause: [kubectl, --context=staging, --namespace=staging, exec, "kafka-{id}", --, pkill, -STOP, java]
  resume: [kubectl, --context=staging, --namespace=staging, exec, "kafka-{id}", --, pkill, -CONT, java]
  stop: [kubectl, --context=staging, --namespace=staging, delete, pod, "kafka-{id}"]
  # Kubernetes restarts the container or recreates the pod, so there is nothing to start.
  start: [kubectl, --context=staging, --namespace=staging, wait, --for=create, --timeout=5m, "pod/kafka-{id}"]

# Kubernetes waits up to five minutes before it restarts a container that was killed repeatedly.
timeoutSeconds: 420
