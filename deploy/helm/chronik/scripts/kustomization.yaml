# Provides the preStop hook to the plain manifests in deploy/kubernetes. Kustomize reads files only from the directory
# of a kustomization, so this one is next to the script. Helm does not use it.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
configMapGenerator:
  - name: chronik-scripts
    files: [pre-stop.mjs]
