import { LogModel } from "../../../coordinator/testing/log-model.ts";
import type { MetadataImage } from "../../../metadata/image.ts";
import { SHARE_STATE_TOPIC } from "../../../metadata/internal-topics.ts";
import { createTopic, TestCluster } from "../../../metadata/testing/cluster.ts";
import { peerDispatcher } from "../../../peers/index.ts";
import type { PeerNetwork } from "../../../ports.ts";
import { RecordingLogger } from "../../../testing/recording-connection.ts";
import { ManualTurns } from "../../../testing/turns.ts";
import type { StalledSharePartition } from "../../findings.ts";
import type { SharePartitionKey } from "../../ports.ts";
import { StallWatch } from "../../stall-watch.ts";
import { PeerStateHandler } from "../peer-state-requests.ts";
import { RoutedStateStore } from "../routed-state-store.ts";
import { ShareCoordinator } from "../share-coordinator.ts";

const NODES = [1, 2, 3];
const STATE_TOPIC_ID = "5".repeat(32);
const JOBS_ID = "7".repeat(32);

/** What the network does with a request. After `lateMs` the request arrives, although its sender saw an error. */
export type Fate = "arrives" | "responseLost" | { readonly lateMs: number };

/** The store of node 1 and the coordinators of three nodes, which share one `__share_group_state` partition. */
export class StateWorld {
  readonly turns = new ManualTurns();
  readonly logger = new RecordingLogger();
  readonly log = new LogModel(this.turns);
  readonly stalls = new StallWatch<StalledSharePartition>({ monotonicMs: () => this.turns.nowMs });
  readonly store: RoutedStateStore;
  readonly handlers = new Map<number, PeerStateHandler>();
  /** The sizes of all requests and responses. */
  readonly messageBytes: number[] = [];
  fate: () => Fate = () => "arrives";
  logStartOffset = 0;
  lastLossOffset: number | undefined;
  readonly #coordinators = new Map<number, ShareCoordinator>();
  #image: MetadataImage;

  constructor({ updatesPerSnapshot = 500, isInternal = true } = {}) {
    const { turns: timers, logger } = this;
    const cluster = new TestCluster().register(...NODES);
    const internal = isInternal ? ({ internal: true } as const) : {};
    cluster.do(createTopic({ name: SHARE_STATE_TOPIC, topicId: STATE_TOPIC_ID, assignments: [NODES], ...internal }));
    cluster.do(createTopic({ name: "jobs", topicId: JOBS_ID }));
    this.#image = cluster.image;
    const clock = { nowMs: () => timers.nowMs, monotonicMs: () => timers.nowMs };
    for (const node of NODES) {
      const log = {
        ...this.log.seenBy(node),
        logStartOffset: () => this.logStartOffset,
        deleteBefore: (_at: unknown, offset: number) => {
          if (this.log.leaderOf(0) === node) this.logStartOffset = Math.max(this.logStartOffset, offset);
        },
      };
      const ports = { clock, timers, logger, log, hasTopic: () => true, lastLossOffset: () => this.lastLossOffset };
      const coordinator = new ShareCoordinator({ ports, directory: { partitionCount: () => 1 }, updatesPerSnapshot });
      this.#coordinators.set(node, coordinator);
      this.handlers.set(node, new PeerStateHandler({ coordinator, timers, logger }));
    }
    this.store = new RoutedStateStore({
      self: 1,
      incarnation: "first",
      clock,
      image: () => this.#image,
      local: this.#coordinators.get(1)!,
      peers: { timers, logger, network: { ask: this.#ask }, addressOf: (node) => ({ host: "node", port: node }) },
      stalls: this.stalls,
      ensureTopic: () => {
        throw new Error("the topic exists");
      },
    });
    this.elect(2);
  }

  key(groupId: string): SharePartitionKey {
    return { groupId, topicId: JOBS_ID, partition: 0 };
  }

  /** Elects a coordinator that has the first `keep` uncommitted batches. */
  elect(leader: number, keep = 0): void {
    const leaderEpoch = this.log.elect(0, leader, keep);
    const { topics } = this.#image;
    const topic = topics.get(STATE_TOPIC_ID)!;
    const partitions = [{ ...topic.partitions[0]!, leader, leaderEpoch }];
    this.#image = { ...this.#image, topics: topics.with(STATE_TOPIC_ID, { ...topic, partitions }) };
    for (const coordinator of this.#coordinators.values()) coordinator.resigned(0);
    this.#coordinators.get(leader)!.becameLeader(0, leaderEpoch);
  }

  setIsr(isr: readonly number[]): void {
    const { topics } = this.#image;
    const topic = topics.get(STATE_TOPIC_ID)!;
    const partitions = [{ ...topic.partitions[0]!, isr }];
    this.#image = { ...this.#image, topics: topics.with(STATE_TOPIC_ID, { ...topic, partitions }) };
  }

  /** Advances the time until a call completes, and returns its result. */
  result<Result>(call: (done: (result: Result) => void) => void): Result {
    const results: Result[] = [];
    call((result) => results.push(result));
    while (results.length === 0) this.turns.advance(5);
    return results[0]!;
  }

  readonly #ask: PeerNetwork["ask"] = ({ port }, request, done) => {
    const fate = this.fate();
    this.messageBytes.push(request.length);
    if (fate !== "arrives") this.turns.set(2, () => done(new Error("the connection was reset")));
    this.turns.set(typeof fate === "object" ? fate.lateMs : 1, () =>
      peerDispatcher(this.handlers.get(port)!.peerHandlers)(request, (response) => {
        this.messageBytes.push(response.length);
        if (fate === "arrives") this.turns.set(1, () => done(response));
      }),
    );
  };
}
