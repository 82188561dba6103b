# The values of test-chart.sh, which adds the image.
image:
  pullPolicy: Never
external:
  enabled: true
  type: NodePort
  firstNodePort: 31090
rackAwareness:
  enabled: true
topics:
  - name: orders
    partitions: 3
    replicationFactor: 3
config:
  # The test then passes only if the chart has created the topic.
  auto.create.topics.enable: false
