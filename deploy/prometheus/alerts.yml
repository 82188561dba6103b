# Alerts for Chronik, with one Prometheus job per cluster. docs/operations/monitoring.md explains each alert.
groups:
  - name: chronik
    rules:
      - alert: ChronikNodeDown
        # The metric identifies Chronik's jobs. If all nodes are down, it expires after a day, so the alert itself
        # identifies the job too.
        expr: >-
          up == 0 and on (job) (
            last_over_time(kafka_server_raft_metrics_current_epoch[1d])
            or last_over_time(ALERTS{alertname="ChronikNodeDown"}[1d])
          )
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} is down"
      - alert: ChronikNoController
        expr: sum by (job) (kafka_controller_kafkacontroller_activecontrollercount) != 1
        for: 1m
        labels:
          severity: critical
          kind: noQuorum
        annotations:
          summary: "{{ $labels.job }} has {{ $value }} controllers instead of one"
      - alert: ChronikPartitionsOffline
        expr: sum by (job) (kafka_controller_kafkacontroller_offlinepartitionscount) > 0
        for: 1m
        labels:
          severity: critical
          kind: outOfSync
        annotations:
          summary: "Partitions of {{ $labels.job }} without a leader: {{ $value }}"
      - alert: ChronikUncleanElection
        expr: increase(kafka_controller_controllerstats_uncleanleaderelections_total[15m]) > 0
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.job }} had an unclean leader election and may have lost acknowledged records"
      - alert: ChronikClusterSplit
        expr: sum by (job) (chronik_health_problems{kind="otherCluster"}) > 0
        labels:
          severity: critical
          kind: otherCluster
        annotations:
          summary: "The nodes of {{ $labels.job }} form two clusters with the same id; run chronik status"
      - alert: ChronikRecordsLost
        expr: sum by (job) (chronik_health_problems{kind="lostRecords"}) > 0
        labels:
          severity: critical
          kind: lostRecords
        annotations:
          summary: "Topics of {{ $labels.job }} that may have lost records: {{ $value }}; run chronik status"
      - alert: ChronikDataAtRisk
        expr: >-
          sum by (job, kind) (chronik_health_problems{kind=~"lostReplica|droppedRecords|failedDirectory|corruptBackup"}) > 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "Data of {{ $labels.job }} is lost or unreadable ({{ $labels.kind }}); run chronik status"
      - alert: ChronikTooFewReplicas
        expr: sum by (job) (kafka_server_replicamanager_underminisrpartitioncount) > 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "Partitions of {{ $labels.job }} below min.insync.replicas: {{ $value }}"
      - alert: ChronikDiskFull
        expr: >-
          chronik_disk_full == 1
          or chronik_disk_usable_bytes < 64 * 1024 * 1024
            and chronik_disk_usable_bytes <= 0.05 * chronik_disk_size_bytes
        labels:
          severity: critical
          kind: fullDisk
        annotations:
          summary: "{{ $labels.instance }} has a full disk, and rejects produce requests or is about to"
      - alert: ChronikDiskStalled
        expr: chronik_disk_stalled == 1
        labels:
          severity: critical
          kind: stalledDisk
        annotations:
          summary: "Writes to {{ $labels.directory }} on {{ $labels.instance }} have stalled"
      - alert: ChronikDiskFillsUp
        expr: >-
          chronik_disk_low == 1
          or predict_linear(chronik_disk_usable_bytes[6h], 24 * 3600) < 0
            and chronik_disk_usable_bytes offset 1h
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} is low on disk space or will run out within a day"
      - alert: ChronikReplicaFailed
        expr: kafka_server_replicamanager_offlinereplicacount > 0
        for: 1m
        labels:
          severity: warning
          kind: failedReplica
        annotations:
          summary: "Offline replicas on {{ $labels.instance }}: {{ $value }}"
      - alert: ChronikCorruptionFound
        expr: increase(chronik_scrubber_corruptions_total[1h]) > 0
        labels:
          severity: warning
        annotations:
          summary: "The scrubber found corruption on {{ $labels.instance }}"
      - alert: ChronikCorruptionUnrepaired
        expr: chronik_scrubber_unrepaired_logs > 0
        for: 1h
        labels:
          severity: critical
          kind: corruptReplica
        annotations:
          summary: "Corrupt logs on {{ $labels.instance }} that could not be repaired: {{ $value }}"
      - alert: ChronikJournalCorrupt
        expr: chronik_health_problems{kind="corruptJournal"} > 0
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} has a corrupt journal and may not start again; run chronik status"
      - alert: ChronikLacksRedundancy
        expr: sum by (job, kind) (chronik_health_problems{kind=~"missingNodes|weakQuorum|missingReplicas|singleCopy|weakMinIsr"}) > 0
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.job }} lacks redundancy ({{ $labels.kind }}); run chronik status"
      - alert: ChronikMoveStalled
        expr: sum by (job) (chronik_health_problems{kind="stalledMove"}) > 0
        for: 10m
        labels:
          severity: warning
          kind: stalledMove
        annotations:
          summary: "Stalled moves in {{ $labels.job }}: {{ $value }}"
      - alert: ChronikThrottleLeftOver
        expr: sum by (job) (chronik_health_problems{kind="throttle"}) > 0
        for: 15m
        labels:
          severity: warning
          kind: throttle
        annotations:
          summary: "Topics of {{ $labels.job }} with a leftover replication throttle: {{ $value }}"
      - alert: ChronikPlaintextPeers
        expr: chronik_health_problems{kind="plaintextPeers"} > 0
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} still accepts nodes without the cluster's secret or certificates"
      - alert: ChronikNodeOut
        # The second part finds members of the quorum that have never registered.
        expr: >-
          sum by (job) (kafka_controller_kafkacontroller_fencedbrokercount) > 0
          or max by (job) (kafka_server_raft_metrics_number_of_voters + kafka_server_raft_metrics_number_of_observers)
            - sum by (job) (kafka_brokers) > 0
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "Fenced or joining nodes in {{ $labels.job }}: {{ $value }}"
      - alert: ChronikUnderReplicated
        expr: sum by (job) (kafka_server_replicamanager_underreplicatedpartitions) > 0
        for: 15m
        labels:
          severity: warning
          kind: outOfSync
        annotations:
          summary: "Under-replicated partitions in {{ $labels.job }}: {{ $value }}"
      - alert: ChronikGroupFallsBehind
        expr: >-
          sum by (job, consumergroup, topic) (kafka_consumergroup_lag_sum) > 10000
          and sum by (job, consumergroup, topic) (deriv(kafka_consumergroup_lag_sum[15m])) > 0
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.consumergroup }} has a growing lag of {{ $value | humanize }} on {{ $labels.topic }}"
      - alert: ChronikShareGroupFallsBehind
        expr: >-
          sum by (job, group, topic) (chronik_share_lag) > 10000
          and sum by (job, group, topic) (deriv(chronik_share_lag[15m])) > 0
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.group }} has a growing lag of {{ $value | humanize }} on {{ $labels.topic }}"
      - alert: ChronikDeadLettersFail
        expr: rate(chronik_share_dead_letter_failures_total[5m]) > 0
        for: 10m
        labels:
          severity: warning
          kind: stalledDeadLetters
        annotations:
          summary: "{{ $labels.instance }} cannot write dead letters, which stalls their share group"
      - alert: ChronikScheduleLate
        expr: chronik_schedule_lateness_seconds > 30
        for: 5m
        labels:
          severity: warning
          kind: lateSchedule
        annotations:
          summary: "Scheduled jobs of {{ $labels.topic }} are {{ $value | humanizeDuration }} late; run chronik status"
      - alert: ChronikBackupLate
        expr: chronik_health_problems{kind="lateBackup"} > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "The backup is older than remote.backup.max.age.ms; run chronik status"
      - alert: ChronikMirrorFallsBehind
        # An unknown lag is +Inf. The age of the offsets also covers partitions for which no node reports a lag.
        expr: >-
          max by (job) (chronik_mirror_lag_seconds) > 60
          or max by (job) (chronik_mirror_group_offsets_age_seconds) > 180
        for: 5m
        labels:
          severity: warning
          kind: mirrorLag
        annotations:
          summary: "The mirror in {{ $labels.job }} is behind its source; run chronik mirror status"
      - alert: ChronikMirrorIncomplete
        expr: sum by (job, kind) (chronik_health_problems{kind=~"stoppedMirror|failingMirror|incompleteMirror"}) > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "The mirror in {{ $labels.job }} does not copy everything ({{ $labels.kind }}); run chronik mirror status"
      - alert: ChronikMirrorLateWrites
        expr: max by (job) (chronik_mirror_late_write_topics) > 0
        labels:
          severity: critical
          kind: lateMirrorWrite
        annotations:
          summary: "Promoted topics of {{ $labels.job }} that lack records of their source: {{ $value }}; run chronik mirror status"
      - alert: ChronikProducersFail
        expr: >-
          sum by (job, instance) (rate(kafka_network_requestmetrics_errors_total{request="Produce",error!="NONE"}[5m]))
          / sum by (job, instance) (rate(kafka_network_requestmetrics_errors_total{request="Produce"}[5m])) > 0.01
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} rejects {{ $value | humanizePercentage }} of produce requests"
      - alert: ChronikSlowDisk
        expr: kafka_log_logflushstats_logflushrateandtimems{quantile="0.99"} > 200
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: 'The p99 disk sync latency of {{ $labels.instance }} is {{ $value | printf "%.0f" }} ms'
      - alert: ChronikOverloaded
        expr: nodejs_eventloop_lag_p99_seconds > 0.5
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} is overloaded: its p99 event loop delay is {{ $value | humanizeDuration }}"
      - alert: ChronikCompactionFails
        expr: rate(chronik_compaction_failures_total[5m]) > 0
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} cannot compact a log, so that log keeps growing"
      - alert: ChronikProblem
        # Covers every problem for which no other alert with the same kind label is pending or firing. It comes last, so
        # that it sees the current state of the others.
        expr: >-
          sum by (job, kind) (chronik_health_problems) > 0
          unless on (job, kind) ALERTS{alertname!="ChronikProblem"}
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "Problems of kind {{ $labels.kind }} in {{ $labels.job }}: {{ $value }}; run chronik status"
