# A cluster that runs under Docker Compose, with one service per broker.
#
#   chronik-chaos failover --cluster cluster-compose.yaml
#
# The commands run in the directory of this file. Change the project name and the service names, which
# `docker compose ls` and `docker compose ps` show. Docker does not restart a container that these commands stop.
bootstrapServers: [localhost:9092, localhost:9093, localhost:9094]

# Each broker's node id, with the values for the placeholders.
nodes:
  1: { service: kafka-1 }
  2: { service: kafka-2 }
  3: { service: kafka-3 }

commands:
  kill: [docker, compose, --project-name, kafka, kill, --signal, SIGKILL, "{service}"]
  stop: [docker, compose, --project-name, kafka, stop, --timeout, 120, "{service}"]
  start: [docker, compose, --project-name, kafka, start, "{service}"]
  pause: [docker, compose, --project-name, kafka, pause, "{service}"]
  resume: [docker, compose, --project-name, kafka, unpause, "{service}"]
  # Optional. The alias gives the container its service name back.
  # disconnect: [docker, network, disconnect, kafka_default, "kafka-{service}-1"]
  # reconnect: [docker, network, connect, --alias, "{service}", kafka_default, "kafka-{service}-1"]
