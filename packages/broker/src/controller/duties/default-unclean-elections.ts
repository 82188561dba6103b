/**
 * Applies `unclean.leader.election.enable=true` from the nodes' configuration files. The files can differ, so applying
 * a metadata command must not read them. Instead, the Raft leader requests an unclean election, as an operator would,
 * for each offline partition that has neither a topic nor a cluster-wide value.
 *
 * Invariants:
 * - It acts only between `start` and `stop`, with at most one proposal in flight.
 * - Before each request, every unfenced node confirms that it enables the setting. A node that does not respond, such
 *   as one of an older version, prevents the request.
 */

import { errorCodes } from "@chronik/kafka-protocol";
import type { NodeId } from "@chronik/raft-core";
import type { TimerHandle } from "@chronik/wal";
import { UNCLEAN_ELECTIONS } from "../../config/index.ts";
import {
  byTopic,
  electionConfigs,
  inheritsUncleanDefault,
  LEVELS,
  type Metadata,
  type MetadataImage,
  NO_LEADER,
  type TopicId,
  uncleanCandidates,
} from "../../metadata/index.ts";
import {
  mapMessage,
  NO_BODY,
  type PeerHandler,
  peerHandler,
  peerRequest,
  RAW_BYTES,
  sendPeerRequest,
} from "../../peers/index.ts";
import type { Address, Clock, Logger, PeerNetwork, Timers } from "../../ports.ts";

const INTERVAL_MS = 500;
/** A request ends without a leader if no candidate can read its log. Repeating it at once would flood the Raft log. */
const REPEAT_MS = 30_000;
const ELECTIONS_MAX = 1000;
const PROPOSAL_TIMEOUT_MS = 5000;
const ENABLED = 1;
const DISABLED = 0;

/** Gets whether a node's configuration enables the setting. */
const UNCLEAN_DEFAULT = peerRequest(
  "uncleanDefault",
  NO_BODY,
  mapMessage(
    RAW_BYTES,
    (isEnabled: boolean) => Uint8Array.of(isEnabled ? ENABLED : DISABLED),
    (bytes) => bytes[0] === ENABLED,
  ),
);

export interface DefaultUncleanElectionsOptions {
  readonly self: NodeId;
  /** The value in this node's configuration. */
  readonly isEnabled: boolean;
  readonly metadata: Metadata;
  readonly addressOf: (node: NodeId) => Address | undefined;
  readonly network: Pick<PeerNetwork, "ask">;
  readonly clock: Pick<Clock, "monotonicMs">;
  readonly timers: Timers;
  readonly logger: Logger;
}

interface Election {
  readonly topicId: TopicId;
  readonly partition: number;
  /** Identifies the partition, its outage, and the processes of the candidates. */
  readonly key: string;
}

export class DefaultUncleanElections {
  readonly peerHandlers: readonly PeerHandler[] = [
    peerHandler(UNCLEAN_DEFAULT, { handle: (_, respond) => respond(this.#options.isEnabled) }),
  ];
  readonly #options: DefaultUncleanElectionsOptions;
  /** When each recently requested election may be requested again, by key. */
  readonly #repeatAtMs = new Map<string, number>();
  /** The last image that needed no election, which need not be scanned again. */
  #settled: MetadataImage | null = null;
  #timer: TimerHandle | null = null;
  #hasWarned = false;

  constructor(options: DefaultUncleanElectionsOptions) {
    this.#options = options;
  }

  /** Called once this node leads the Raft group and has applied all earlier entries. */
  start(): void {
    this.stop();
    if (this.#options.isEnabled) this.#schedule();
  }

  stop(): void {
    this.#timer?.cancel();
    this.#timer = null;
    this.#settled = null;
  }

  #schedule(): void {
    const timer = this.#options.timers.set(INTERVAL_MS, () => this.#check(timer));
    this.#timer = timer;
  }

  #check(timer: TimerHandle): void {
    const { metadata, logger } = this.#options;
    if (this.#dueElections().length === 0) {
      this.#hasWarned = false;
      return this.#schedule();
    }
    const { nodes } = metadata.image;
    this.#findUnconfirmed((unconfirmed) => {
      if (this.#timer !== timer) return;
      // A node that has started in the meantime may have another setting.
      if (metadata.image.nodes !== nodes) return this.#schedule();
      if (unconfirmed.length === 0) return this.#request(timer);
      if (!this.#hasWarned) {
        const message = `partitions stay offline because some nodes have not confirmed ${UNCLEAN_ELECTIONS}=true`;
        logger.warn(message, { nodes: unconfirmed.join() });
      }
      this.#hasWarned = true;
      this.#schedule();
    });
  }

  #dueElections(): Election[] {
    const { metadata, clock } = this.#options;
    for (const [key, atMs] of this.#repeatAtMs) {
      if (atMs <= clock.monotonicMs()) this.#repeatAtMs.delete(key);
    }
    if (metadata.image === this.#settled) return [];
    const elections = [...neededElections(metadata.image)];
    if (elections.length === 0) this.#settled = metadata.image;
    return elections.filter(({ key }) => !this.#repeatAtMs.has(key)).slice(0, ELECTIONS_MAX);
  }

  /** Finds the unfenced nodes that disable the setting or do not respond. */
  #findUnconfirmed(done: (nodes: readonly NodeId[]) => void): void {
    const { self, metadata, addressOf, network } = this.#options;
    const others = [...metadata.image.nodes.values()].filter(({ nodeId, fenced }) => nodeId !== self && !fenced);
    if (others.length === 0) return done([]);
    const unconfirmed: NodeId[] = [];
    let pending = others.length;
    const record = (nodeId: NodeId, isEnabled: boolean): void => {
      if (!isEnabled) unconfirmed.push(nodeId);
      if (--pending === 0) done(unconfirmed);
    };
    for (const { nodeId } of others) {
      const address = addressOf(nodeId);
      if (address === undefined) record(nodeId, false);
      else sendPeerRequest(UNCLEAN_DEFAULT, { network }, address, null, (result) => record(nodeId, result === true));
    }
  }

  #request(timer: TimerHandle): void {
    const { metadata, clock, logger } = this.#options;
    // The operator may have disabled the setting for a topic while the nodes were queried.
    const elections = this.#dueElections();
    if (elections.length === 0) return this.#schedule();
    const command = { kind: "electLeaders", partitions: byTopic(elections), unclean: true } as const;
    metadata.propose(command, { timeoutMs: PROPOSAL_TIMEOUT_MS }, ({ error, message }) => {
      if (error === errorCodes.NONE) {
        for (const { key } of elections) this.#repeatAtMs.set(key, clock.monotonicMs() + REPEAT_MS);
      } else logger.warn("requesting unclean leader elections failed; retrying", { error, reason: message });
      if (this.#timer === timer) this.#schedule();
    });
  }
}

function* neededElections(image: MetadataImage): Iterable<Election> {
  if (image.featureLevel < LEVELS.operations) return;
  for (const topic of image.topics.values()) {
    if (!inheritsUncleanDefault(topic) || electionConfigs(image, topic).has(UNCLEAN_ELECTIONS)) continue;
    const { topicId } = topic;
    for (const state of topic.partitions) {
      const { partition, leader, leaderEpoch, unclean } = state;
      if (leader !== NO_LEADER || unclean?.requested) continue;
      const candidates = uncleanCandidates(state, image).map((node) => `${node}@${image.nodes.get(node)!.nodeEpoch}`);
      if (candidates.length === 0) continue;
      yield { topicId, partition, key: `${topicId} ${partition} ${leaderEpoch} ${candidates}` };
    }
  }
}
