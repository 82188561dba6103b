/**
 * Lets a node learn from the others how old its data is. Otherwise every copy would restart the retention of its
 * records, and nothing would expire in a cluster that replaces its nodes more often than that.
 *
 * Ages are sent as durations, so no clock is compared. A request that fails only delays expiration.
 */
import { array, float64, type InferInput, int32, int64, uuid } from "@chronik/kafka-protocol";
import type { NodeId } from "@chronik/raft-core";
import type { PartitionKey } from "@chronik/wal";
import { type Scope, sleep, type Task, wait } from "@chronik/wal/internal";
import { type ImageDelta, LEVELS } from "../../../metadata/index.ts";
import { type PeerHandler, peerHandler, peerMessage, peerRequest, sendPeerRequest } from "../../../peers/index.ts";
import type { ReplicaServices } from "../../services.ts";
import type { Partition } from "../partition.ts";

const PARTITIONS_PER_REQUEST = 100;
const RETRY_MS = 1000;
const ATTEMPTS_MAX = 3;

const KEY = { topicId: uuid(), partition: int32() } as const;
const responseFields = {
  history: array({ of: { ageMs: float64(), wallMs: float64() } }),
  replicas: array({ of: { ...KEY, marks: array({ of: { offset: int64(), epoch: int32(), ageMs: float64() } }) } }),
};

const AGES = peerRequest(
  "ages",
  peerMessage("AgesRequest", { keys: array({ of: KEY }) }),
  peerMessage("AgesResponse", responseFields),
);

export class AgeExchange {
  readonly peerHandler: PeerHandler;
  readonly #services: ReplicaServices;
  /** Null unless the node is registered. */
  #scope: Scope | null = null;

  constructor(services: ReplicaServices) {
    this.#services = services;
    const { timers } = services.ports;
    this.peerHandler = peerHandler(AGES, { timers, handle: ({ keys }, respond) => respond(this.#describe(keys)) });
  }

  /** Asks every other node for its history, and for the ages in the partitions that it leads. */
  start(scope: Scope): void {
    this.#scope = scope;
    const { image, replicas } = this.#services;
    this.#ask([...image().nodes.keys()], replicas.all());
  }

  stop(): void {
    this.#scope = null;
  }

  /** Asks the leaders of the partitions that are being moved to this node. */
  imageChanged({ partitionsChanged }: ImageDelta): void {
    const { options, replicas } = this.#services;
    const added = partitionsChanged.filter(
      ({ before, after }) =>
        before?.replicas.includes(options.nodeId) === false && after.replicas.includes(options.nodeId),
    );
    if (added.length === 0) return;
    replicas.afterChanges(() => {
      const partitions = added.flatMap(({ topic, after }) => replicas.partition(topic.topicId, after.partition) ?? []);
      this.#ask([...new Set(partitions.map(({ image }) => image.leader))], partitions);
    });
  }

  #ask(nodes: readonly NodeId[], partitions: readonly Partition[]): void {
    const { image, options } = this.#services;
    if (image().featureLevel < LEVELS.safeDefaults) return;
    const byLeader = Map.groupBy(partitions, (partition) => partition.image.leader);
    for (const node of nodes) {
      if (node === options.nodeId || image().nodes.get(node)?.fenced !== false) continue;
      const keys = byLeader.get(node)?.map(({ key }) => key) ?? [];
      this.#scope?.run(this.#askAll(node, keys));
    }
  }

  *#askAll(node: NodeId, keys: PartitionKey[]): Task {
    do {
      const some = keys.splice(0, PARTITIONS_PER_REQUEST);
      for (let attempt = 1; ; attempt++) {
        const reason = yield* wait<string | null>((done) => this.#askOnce(node, some, done));
        if (reason === null) break;
        if (attempt === ATTEMPTS_MAX) {
          const message = "another node did not report the age of its records, so their copies may expire later";
          return this.#services.ports.logger.info(message, { node, reason });
        }
        yield* sleep(RETRY_MS);
      }
    } while (keys.length > 0);
  }

  /** Calls `done` with the reason if the request fails. */
  #askOnce(node: NodeId, keys: readonly PartitionKey[], done: (reason: string | null) => void): void {
    const { ports, image, addressOf, retentionTime, arrivals, replicas } = this.#services;
    const address = addressOf(node);
    if (address === undefined) return done("its address is unknown");
    const sender = { network: ports.network, random: ports.random, featureLevel: image().featureLevel };
    sendPeerRequest(AGES, sender, address, { keys }, (response) => {
      if (response instanceof Error) return done(response.message);
      if (this.#scope === null) return;
      retentionTime.inherit(response.history);
      const nowMs = arrivals.nowMs();
      for (const { topicId, partition, marks } of response.replicas) {
        const replica = replicas.partition(topicId, partition);
        const added = marks.map(({ offset, epoch, ageMs }) => ({ offset, epoch, atMs: nowMs - ageMs }));
        if (replica?.fault === null) arrivals.add(replica, added);
      }
      done(null);
    });
  }

  #describe(keys: readonly PartitionKey[]): InferInput<typeof responseFields> {
    const { retentionTime, arrivals, replicas } = this.#services;
    const nowMs = arrivals.nowMs();
    const described = keys.flatMap(({ topicId, partition }) => {
      const replica = replicas.partition(topicId, partition);
      if (replica === undefined) return [];
      const marks = arrivals.update(replica).map(({ offset, epoch, atMs }) => ({ offset, epoch, ageMs: nowMs - atMs }));
      return { topicId, partition, marks };
    });
    return { history: retentionTime.history(), replicas: described };
  }
}
