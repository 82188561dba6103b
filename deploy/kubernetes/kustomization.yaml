# Three nodes on separate machines, for Kubernetes 1.28 or later:
#
#   kubectl create secret generic chronik --from-literal=cluster-secret="$(openssl rand -hex 32)" \
#     --from-literal=admin-token="$(openssl rand -hex 32)" --from-literal=admin-password="$(openssl rand -hex 32)"
#   kubectl apply --kustomize deploy/kubernetes
#
# Clients in the cluster connect to chronik:9092, or chronik.<namespace>:9092 from another namespace. They
# authenticate with SCRAM, and the first user is admin.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - service.yaml
  - statefulset.yaml
  - disruption-budget.yaml
configMapGenerator:
  - name: chronik-scripts
    files: [pre-stop.mjs]
labels:
  - pairs:
      app.kubernetes.io/part-of: chronik
images:
  # The image built from deploy/Dockerfile, in your registry. Changing the tag starts a rolling upgrade.
  - name: chronik
    newName: chronik
    newTag: latest
