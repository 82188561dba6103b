# Gives each node a DNS name (chronik-0.chronik) that resolves before the pod is ready, which startup requires.
apiVersion: v1
kind: Service
metadata:
  name: chronik
  labels:
    app.kubernetes.io/name: chronik
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: chronik
  ports:
    - name: kafka
      port: 9092
    - name: nodes
      port: 9192
    - name: admin
      port: 9292
