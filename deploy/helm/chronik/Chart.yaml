apiVersion: v2
name: chronik
description: A cluster of Chronik, a Kafka-compatible broker
type: application
# The release sets both versions to the version of the server.
version: 0.6.0
appVersion: "0.6.0"
# A node takes its id from the label apps.kubernetes.io/pod-index, which older versions do not set.
kubeVersion: ">=1.28.0-0"
keywords: [kafka, streaming, queue]
