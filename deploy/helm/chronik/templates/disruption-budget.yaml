# A drain evicts one node at a time, and the next only after all replicas are back in sync.
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ include "chronik.name" . }}
  namespace: {{ .Release.Namespace | quote }}
  labels:
    {{- include "chronik.labels" . | nindent 4 }}
spec:
  maxUnavailable: 1
  # A node that is not in sync can always be evicted.
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels:
      {{- include "chronik.selector" . | nindent 6 }}
