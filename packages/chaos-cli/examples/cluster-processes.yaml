# Three brokers that run as processes on this machine. Next to this file, each has its settings in node<id>.properties
# and its process id in node<id>.pid.
#
#   chronik-chaos failover --cluster cluster-processes.yaml
#
# For Apache Kafka, replace `chronik start` with the path of kafka-server-start.sh.
bootstrapServers: [localhost:9092, localhost:9093, localhost:9094]
# commandConfig: client.properties

nodes: [1, 2, 3]

commands:
  kill: [sh, -c, "kill -KILL $(cat node{id}.pid) && rm node{id}.pid"]
  pause: [sh, -c, "kill -STOP $(cat node{id}.pid)"]
  resume: [sh, -c, "kill -CONT $(cat node{id}.pid)"]
  stop: [sh, -c, "pid=$(cat node{id}.pid); kill $pid && while kill -0 $pid 2> /dev/null; do sleep 0.1; done"]
  start:
    - sh
    - -c
    - if ! kill -0 $(cat node{id}.pid) 2> /dev/null; then
      chronik start node{id}.properties >> node{id}.log 2>&1 & echo $! > node{id}.pid; fi
