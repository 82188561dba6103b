/** The two tools that copy a topic. */
import { availableParallelism } from "node:os";
import { startMirrorMaker } from "../../servers/mirror-maker.ts";
import type { Stage, Target } from "./stage.ts";

export interface Job {
  readonly topic: string;
  /** The compression of the source's batches, as in `compression.type`. */
  readonly codec: string;
}

export interface RunningCopy extends AsyncDisposable {
  /** The tool's own JVM, if it has one. */
  readonly pids: readonly number[];
  /** Aborts if the tool fails. */
  readonly failed: AbortSignal;
}

export interface Copier {
  readonly name: string;
  /** Resolves without waiting for the first record, so that the caller sees it arrive. */
  start(stage: Stage, target: Target, job: Job): Promise<RunningCopy>;
}

export const MIRROR: Copier = {
  name: "Chronik",
  async start(_stage, target, { topic }) {
    const failure = new AbortController();
    const command = target.mirror(`start --topic ${topic} --yes`);
    command.catch((error: Error) => failure.abort(error));
    return { pids: [], failed: failure.signal, [Symbol.asyncDispose]: async () => void (await command) };
  },
};

export const MIRROR_MAKER: Copier = {
  name: "MirrorMaker 2",
  async start({ libs, kafka }, { nodes }, job) {
    const properties = mirrorMakerProperties(kafka.bootstrapServers, nodes.bootstrapServers, job);
    const { pid, exited, kill } = await startMirrorMaker({ libs, directory: nodes.directory, properties });
    return { pids: [pid], failed: exited, [Symbol.asyncDispose]: kill };
  },
};

/** Tunes MirrorMaker for throughput: a task per core, large polls and batches, and no work besides the copy. */
function mirrorMakerProperties(source: readonly string[], target: readonly string[], { topic, codec }: Job): string {
  const internalTopics = ["offset-syncs.topic", "config.storage", "offset.storage", "status.storage"];
  return [
    "clusters=kafka,chronik",
    `kafka.bootstrap.servers=${source}`,
    `chronik.bootstrap.servers=${target}`,
    "kafka->chronik.enabled=true",
    `kafka->chronik.topics=${topic}`,
    "replication.policy.class=org.apache.kafka.connect.mirror.IdentityReplicationPolicy",
    `tasks.max=${availableParallelism()}`,
    "kafka.consumer.isolation.level=read_committed",
    "kafka.consumer.max.poll.records=10000",
    "kafka.consumer.receive.buffer.bytes=-1",
    `chronik.producer.compression.type=${codec}`,
    "chronik.producer.batch.size=524288",
    "chronik.producer.linger.ms=50",
    "chronik.producer.max.request.size=8388608",
    "chronik.producer.buffer.memory=67108864",
    "chronik.producer.send.buffer.bytes=-1",
    // Kafka Connect turns these two down by default.
    "chronik.producer.enable.idempotence=true",
    "chronik.producer.max.in.flight.requests.per.connection=5",
    "emit.heartbeats.enabled=false",
    "emit.checkpoints.enabled=false",
    "sync.topic.acls.enabled=false",
    "offset-syncs.topic.location=target",
    "offset.lag.max=100000",
    "replication.factor=-1",
    ...internalTopics.map((name) => `${name}.replication.factor=-1`),
  ].join("\n");
}
