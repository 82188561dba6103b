/**
 * What each scenario does, checks and measures. Its `--help` and docs/reference/chaos-cli.md both show this text, so it
 * is Markdown that also reads well in a terminal: paragraphs and lists, without links.
 */
export const SCENARIO_DETAILS = {
  failover: `
Produces 50 records to a topic with three replicas, kills the leader, waits for a new leader and leader epoch, and
produces 50 more. The producer is idempotent, and some records have keys and headers. Each of the 100 records must be
read exactly once and in order, and a new consumer group must be able to read them while the node is down. Measures the
time from the kill to the first new acknowledgment.

With \`--stop\`, the leader hangs with its connections open, so the failover waits for the broker session timeout. On
nodes that the tool starts, it must complete within 12 s. The old leader then resumes with a produce request still in
its sockets, and must not acknowledge it. The producer retries, and its record must be in the new leader's log. Measures
the time until there is a new leader.`,

  cold: `
A producer writes and a consumer commits offsets while the nodes are killed. Every acknowledged record must be present
once and in order, and the committed offset must survive. The leader epoch must increase, and the producer must continue
with its existing sequence numbers. On nodes that the tool starts, the Raft term must not decrease either. Measures the
time from the restart to the first new acknowledgment.`,

  "catch-up": `
The follower must rejoin the in-sync replicas, and no record may be lost. Measures the time from its restart until it is
in sync.

With \`--gigabytes\`, the producer is not throttled. The run also reports how much throughput the producer keeps during
the catch-up, and the nodes' peak memory. It needs about 12 GB of disk space, plus 11 GB per gigabyte of lag.`,

  elections: `
Within 5 s of spawning the third process, including the startup of Node.js, every node must serve clients, list all
three brokers and report the same controller. A new topic must then have all three replicas in sync. Measures the time
until the nodes agree on the controller.`,

  soak: `
One idempotent producer writes to each of four partitions. The faults are:

- killing a leader, a follower, both followers or all three replicas
- suspending both followers, killing the leader, and resuming the followers before it restarts
- killing a node repeatedly during its startup (not with \`--cluster\`)
- suspending a node for 0.5 s to 5 s, or with \`--cluster\` for up to 4 s longer than the broker session timeout
- cutting a node off until the others have dropped it, if the cluster file has the commands
- restarting a node with SIGTERM

Each fault starts once all replicas are in sync and every partition acknowledges writes again. New records are verified
after every 50 kills, and all records at the end. Measures the longest gap in a partition's acknowledgments, and prints
the median and the worst gap for each kind of fault. A seed repeats the sequence of faults, but not their timing
relative to the nodes' work.`,

  transactions: `
Checks exactly-once processing. Three producer processes copy numbered inputs. Each transaction writes four records to
three partitions and commits the offset of the next input, and one transaction in seven is aborted. Two producers use
the newer transaction protocol (KIP-890) if the cluster has enabled it, and the others use KafkaJS. After an error, a
producer reinitializes its transactional id and resumes from the committed offset. The faults are:

- killing a partition leader, a transaction or group coordinator, each node in turn, three nodes, or a producer
- restarting a node with SIGTERM, or cutting it off as in \`soak\`
- suspending a coordinator, or suspending a producer until another one has taken over its id

The run passes if a \`read_committed\` consumer finds exactly the inputs below each group's offset, and no aborted record.
Each input must appear as one complete transaction, which must be the one whose commit was acknowledged. Measures the
longest gap in commits.`,

  schemas: `
Registers schemas over HTTP on all three nodes. The run fails if another node does not return a schema right after it
was acknowledged, if an id has two schemas, or if an acknowledged schema is missing on any node at the end. Measures the
longest gap in registrations. The registries use three free ports, whatever \`--base-port\` is.`,

  queue: `
Adds jobs to three partitions while six worker processes run them with \`@chronik/queue\`, which you must install beside
this tool. The jobs are a mix:

- Some fail once, some always fail, and some are rejected.
- Some outlast their lock of 2 s. Either the worker renews it, or the job blocks the event loop and the lock expires.
- Some are delayed by up to 8 s. Of those, some are canceled, and some are added twice with the same id.
- One repeats every 500 ms.

Each round kills one node, or sometimes all three, and within 2 s a worker. Member sessions time out after 4 s. The
processes are restarted, and the next round starts when every partition completes jobs again. The run passes if:

- every acknowledged job was completed or is in the dead-letter topic, and no job was stored twice
- no job was started again after its completion was confirmed
- every job that always fails or is rejected is in the dead-letter topic
- no delayed job was lost or ran early, no canceled job ran, and every duplicate was reported
- the repeating job still runs, and no occurrence ran early or was stored twice
- the group drains to a lag of 0
- no worker exited on its own

Each worker writes a journal (\`worker-<n>.jsonl\`, next to the nodes' logs) synchronously, before it runs or acknowledges
a job, so a kill cannot hide either step. Jobs run at least once: redeliveries, duplicate completions and duplicate dead
letters are counted, but do not fail the run. Neither does a job that uses up its five attempts in faults. Measures the
longest gap in a partition's completed jobs.`,

  rolling: `
Stops each node with SIGTERM, restarts it and waits until it is in sync, under the same kind of load as \`soak\`. Every
request must be acknowledged within 9 s, which is how long KafkaJS retries by default. Measures the longest gap in
acknowledgments, and lists the errors that producers retried.

With \`--from\`, each restart is an upgrade, before which the run reports whether a transaction can be committed. At the
end it finalizes the upgrade, and passes only if a transaction can be committed then.`,

  scale: `
Reports the time to create the partitions, and on Linux each node's idle CPU and memory usage. Measures the time from
killing a node until its partitions have new leaders.`,

  crowd: `
Starts one node and 20 clients that each repeatedly produce a record and fetch it, and then adds the misbehaving
connections. The run passes if the clients' 99th percentile latency at most doubles, and the node closes no connection
that is idle or reads slowly but steadily. The open file limit (\`ulimit -n\`) must allow this many connections in both
the node and the load process.`,
} as const;

export type ScenarioName = keyof typeof SCENARIO_DETAILS;

/** Joins the lines of each paragraph, so that the help can wrap them to the width of the terminal. */
export function unwrap(text: string): string {
  return text.trim().replace(/(?<!\n)\n(?!\n|- )/g, " ");
}
