# A drain evicts one node at a time, and the next only after all replicas are back in sync.
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: chronik
spec:
  maxUnavailable: 1
  # A node that is not in sync can always be evicted.
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels:
      app.kubernetes.io/name: chronik
