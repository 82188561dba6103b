# Three nodes on one machine, each with its own volume:
#
#   docker compose --file deploy/compose.yaml up --build --wait
#
# Clients on the host connect to localhost:9092,localhost:9093,localhost:9094. Containers use chronik-1:19092.
name: chronik

x-node: &node
  image: chronik
  # The image is built here, and is not on Docker Hub.
  pull_policy: never
  restart: unless-stopped
  # A node writes only to its volume.
  read_only: true
  cap_drop: [ALL]
  security_opt: [no-new-privileges:true]
  # A node needs a few seconds to hand over its leaderships.
  stop_grace_period: 30s
  ulimits:
    nofile: 100000

x-settings: &settings
  CLUSTER_ID: compose
  # Every container on this network has full access. If you make these listeners require authentication, also set
  # KAFKA_CHRONIK_CLUSTER_SECRET.
  KAFKA_LISTENERS: PLAINTEXT://:9092,INTERNAL://:19092
  KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: PLAINTEXT:PLAINTEXT,INTERNAL:PLAINTEXT,CONTROLLER:PLAINTEXT
  KAFKA_CONTROLLER_QUORUM_VOTERS: 1@chronik-1:9192,2@chronik-2:9192,3@chronik-3:9192
  # For chronik commands in these containers. Port 9092 would send them to addresses that work only on the host.
  CHRONIK_BOOTSTRAP_SERVER: localhost:19092

services:
  chronik-1:
    <<: *node
    # Only this service builds the image, because concurrent builds of one name can fail. Compose finishes all builds
    # before it creates a container, so the other services need no depends_on.
    build:
      context: ..
      dockerfile: deploy/Dockerfile
    # A node whose host name changes may be a copy, and a new container would otherwise get a random one.
    hostname: chronik-1
    ports: ["127.0.0.1:9092:9092"]
    volumes: ["data-1:/var/lib/chronik"]
    environment:
      <<: *settings
      KAFKA_NODE_ID: 1
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://localhost:9092,INTERNAL://chronik-1:19092
  chronik-2:
    <<: *node
    hostname: chronik-2
    ports: ["127.0.0.1:9093:9092"]
    volumes: ["data-2:/var/lib/chronik"]
    environment:
      <<: *settings
      KAFKA_NODE_ID: 2
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://localhost:9093,INTERNAL://chronik-2:19092
  chronik-3:
    <<: *node
    hostname: chronik-3
    ports: ["127.0.0.1:9094:9092"]
    volumes: ["data-3:/var/lib/chronik"]
    environment:
      <<: *settings
      KAFKA_NODE_ID: 3
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://localhost:9094,INTERNAL://chronik-3:19092

volumes:
  data-1:
  data-2:
  data-3:
