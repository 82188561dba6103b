/**
 * Applies `unclean.leader.election.enable=true` from the nodes' configuration files. The files can differ, so applying
 * a metadata command must not read them. Instead, the Raft leader requests an unclean election, as an operator would,
 * for each offline partition that has neither a topic nor a cluster-wide value.
 *
 * Invariants:
 * - At most one proposal is in flight.
 * - Before each request, every unfenced node confirms that it enables the setting. A node that does not respond
 *   prevents the request.
 */

import { errorCodes } from "@chronik/kafka-protocol";
import type { NodeId } from "@chronik/raft-core";
import { sleep, type Task, wait } from "@chronik/wal/internal";
import { UNCLEAN_ELECTIONS } from "../../config/index.ts";
import {
  byTopic,
  electionConfigs,
  inheritsUncleanDefault,
  type Metadata,
  type MetadataImage,
  NO_LEADER,
  propose,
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
import type { Address, Clock, Logger, PeerNetwork } from "../../ports.ts";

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
  /** When each recently requested election may be requested again, by key. Outlasts a loss of the controller role. */
  readonly #repeatAtMs = new Map<string, number>();
  /** The last image that needed no election, which need not be scanned again. */
  #settled: MetadataImage | null = null;
  #hasWarned = false;

  constructor(options: DefaultUncleanElectionsOptions) {
    this.#options = options;
  }

  /** Runs while this node is the controller. */
  *run(): Task {
    if (!this.#options.isEnabled) return;
    for (;;) {
      yield* sleep(INTERVAL_MS);
      if (this.#dueElections().length === 0) this.#hasWarned = false;
      else if (yield* this.#isEnabledOnAllNodes()) yield* this.#request();
    }
  }

  *#isEnabledOnAllNodes(): Task<boolean> {
    const { metadata, logger } = this.#options;
    const { nodes } = metadata.image;
    const unconfirmed = yield* wait<readonly NodeId[]>((done) => this.#findUnconfirmed(done));
    // A node that has started in the meantime may have another setting.
    if (metadata.image.nodes !== nodes) return false;
    if (unconfirmed.length === 0) return true;
    if (!this.#hasWarned) {
      const message = `partitions stay offline because some nodes have not confirmed ${UNCLEAN_ELECTIONS}=true`;
      logger.warn(message, { nodes: unconfirmed.join() });
    }
    this.#hasWarned = true;
    return false;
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

  *#request(): Task {
    const { metadata, clock, logger } = this.#options;
    // The operator may have disabled the setting for a topic while the nodes were queried.
    const elections = this.#dueElections();
    if (elections.length === 0) return;
    const command = { kind: "electLeaders", partitions: byTopic(elections), unclean: true } as const;
    yield* propose(metadata, command, { timeoutMs: PROPOSAL_TIMEOUT_MS }, ({ error, message }) => {
      if (error === errorCodes.NONE) {
        for (const { key } of elections) this.#repeatAtMs.set(key, clock.monotonicMs() + REPEAT_MS);
      } else logger.warn("requesting unclean leader elections failed; retrying", { error, reason: message });
    });
  }
}

function* neededElections(image: MetadataImage): Iterable<Election> {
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
