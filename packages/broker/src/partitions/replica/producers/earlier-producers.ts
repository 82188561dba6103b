/**
 * Gives a replica whose log begins in the middle of its partition the producers of the earlier batches.
 *
 * A producer writes a batch and misses the acknowledgment. The batch is tiered or deleted, and a new replica copies
 * only what the leader still has on disk. If that replica is then elected, it would write the retry a second time. So
 * it asks the leader before it follows, and therefore before it can join the ISR.
 *
 * The retry is still written twice if a replica leads that has neither a producer snapshot nor a leader to ask. That
 * takes a crash of all in-sync replicas before the next checkpoint, a corrupt snapshot of the only replica, the loss of
 * all disks, or a restore.
 */
import {
  bytes,
  decodeProducerSnapshot,
  encodeProducerSnapshot,
  int32,
  int64,
  type ProducerSnapshotEntry,
  ProtocolError,
  uuid,
} from "@chronik/kafka-protocol";
import type { NodeId } from "@chronik/raft-core";
import { Scope, sleep, type Task, wait } from "@chronik/wal/internal";
import type { ClusterServices } from "../../../controller/index.ts";
import { LEVELS } from "../../../metadata/index.ts";
import {
  logMalformed,
  type PeerHandler,
  peerHandler,
  peerMessage,
  peerRequest,
  sendPeerRequest,
} from "../../../peers/index.ts";
import type { Partition } from "../partition.ts";

const EARLIER_PRODUCERS = peerRequest(
  "earlierProducers",
  peerMessage("EarlierProducersRequest", {
    topicId: uuid(),
    partition: int32(),
    leaderEpoch: int32(),
    offset: int64(),
  }),
  // In the format of a producer snapshot. Null if the node does not lead in that epoch, or cannot read its log now.
  peerMessage("EarlierProducersResponse", { producers: bytes({ nullable: true }) }),
);

const RETRY_MS = 50;

type Services = Pick<ClusterServices, "ports" | "image" | "addressOf">;

/** Fetches earlier producers, with one request in flight per leader, and serves the requests of other nodes. */
export class EarlierProducers {
  readonly peerHandler: PeerHandler;
  readonly #services: Services;
  readonly #scope: Scope;
  /** By leader, the replicas that wait. A leader has an entry while its task runs. */
  readonly #waiting = new Map<NodeId, Map<Partition, () => void>>();

  constructor(services: Services, find: (topicId: string, partition: number) => Partition | undefined) {
    const { timers } = services.ports;
    this.#services = services;
    this.#scope = new Scope(timers);
    this.peerHandler = peerHandler(EARLIER_PRODUCERS, {
      timers,
      handle({ topicId, partition, leaderEpoch, offset }, respond) {
        const led = find(topicId, partition);
        const entries = led?.leadingEpoch === leaderEpoch ? led.producersBefore(offset) : null;
        respond({ producers: entries && encodeProducerSnapshot(entries, entries.length) });
      },
    });
  }

  stop(): void {
    this.#scope.close();
    this.peerHandler.stop();
  }

  /**
   * Calls `done` when the replica has the producers, possibly synchronously. Never calls it if the replica stops
   * following its present leader first, or if the call is repeated.
   */
  fetch(partition: Partition, done: () => void): void {
    if (this.#services.image().featureLevel < LEVELS.safeDefaults) {
      partition.replica.addEarlierProducers([]);
      return done();
    }
    const { leader } = partition.image;
    const waiting = this.#waiting.get(leader);
    if (waiting !== undefined) return void waiting.set(partition, done);
    this.#waiting.set(leader, new Map([[partition, done]]));
    this.#scope.run(this.#fetchFrom(leader));
  }

  *#fetchFrom(leader: NodeId): Task {
    const waiting = this.#waiting.get(leader)!;
    const waits = ({ state, image }: Partition) => state === "follower" && image.leader === leader;
    for (;;) {
      for (const partition of waiting.keys()) {
        const offset = partition.replica.logStartOffset;
        const entries = waits(partition) ? yield* this.#request(partition, offset) : null;
        if (!waits(partition)) waiting.delete(partition);
        else if (entries !== null && offset === partition.replica.logStartOffset) {
          SIMULATION: globalThis.chronikSometimes?.("a replica fetches the producers of earlier batches");
          const done = waiting.get(partition)!;
          waiting.delete(partition);
          partition.replica.addEarlierProducers(entries);
          done();
        }
      }
      if (waiting.size === 0) return void this.#waiting.delete(leader);
      yield* sleep(RETRY_MS);
    }
  }

  /** Returns null if the request must be repeated. */
  *#request({ key, image }: Partition, offset: number): Task<readonly ProducerSnapshotEntry[] | null> {
    const { ports, addressOf } = this.#services;
    const address = addressOf(image.leader);
    if (address === undefined) return null;
    const sender = { ...ports, featureLevel: this.#services.image().featureLevel };
    const body = { ...key, leaderEpoch: image.leaderEpoch, offset };
    const producers = yield* wait<Uint8Array | null>((done) =>
      sendPeerRequest(EARLIER_PRODUCERS, sender, address, body, (got) =>
        done(got instanceof Error ? null : got.producers),
      ),
    );
    try {
      return producers && decodeProducerSnapshot(producers);
    } catch (error) {
      if (!(error instanceof ProtocolError)) throw error;
      logMalformed(ports.logger)(error);
      return null;
    }
  }
}
