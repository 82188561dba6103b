# Brokers that run as the systemd unit `kafka` on three hosts.
#
#   chronik-chaos soak --cluster cluster-systemd.yaml
#
# The commands have no terminal, so ssh needs a key and known hosts, and sudo must not ask for a password. The unit may
# have `Restart=`; the tool also notices a kill after which systemd has restarted the broker.
bootstrapServers: [kafka-1.example.com:9093]
# commandConfig: client.properties

# Each broker's node id, with the values for the placeholders.
nodes:
  1: { host: kafka-1.example.com }
  2: { host: kafka-2.example.com }
  3: { host: kafka-3.example.com }

commands:
  kill: [ssh, -o, BatchMode=yes, "{host}", sudo, -n, systemctl, kill, --signal=SIGKILL, kafka]
  stop: [ssh, -o, BatchMode=yes, "{host}", sudo, -n, systemctl, stop, kafka]
  # systemd rejects a start after too many in a short time, unless the unit has `StartLimitIntervalSec=0`.
  start: [ssh, -o, BatchMode=yes, "{host}", sudo, -n, systemctl, start, kafka]
  pause: [ssh, -o, BatchMode=yes, "{host}", sudo, -n, systemctl, kill, --signal=SIGSTOP, kafka]
  resume: [ssh, -o, BatchMode=yes, "{host}", sudo, -n, systemctl, kill, --signal=SIGCONT, kafka]
  # Optional. The rules in that file create the table `inet chaos`. They must drop the traffic to and from the other
  # brokers and controllers, but not that of ssh.
  # disconnect: [ssh, -o, BatchMode=yes, "{host}", sudo, -n, nft, --file, /etc/chaos.nft]
  # reconnect: [ssh, -o, BatchMode=yes, "{host}", sudo, -n, nft, delete, table, inet, chaos]
