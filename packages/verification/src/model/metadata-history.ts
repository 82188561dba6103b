import {
  type CommandResult,
  type MetadataCommand,
  type MetadataImage,
  registerNode,
  TestCluster,
  TOPIC_ID,
} from "@chronik/broker/testing";

export type CommandDone = (result: CommandResult) => void;

export interface Proposal {
  /** The process that waits for the result. */
  readonly by: { readonly id: number };
  readonly command: MetadataCommand;
  readonly done: CommandDone;
}

/** The image after one metadata log entry. */
export interface Entry {
  readonly image: MetadataImage;
  /** The proposal that the entry completes, and its result. */
  readonly settles?: { readonly proposal: Proposal; readonly result: CommandResult };
}

/**
 * The model's metadata log: committed entries and pending proposals. Commands are applied by the broker's own code, and
 * the image invariants are checked after each one.
 */
export class MetadataHistory {
  readonly #cluster = new TestCluster();
  #decided: readonly Entry[] = [];
  #proposed: readonly Proposal[] = [];

  /** The image after all committed entries. */
  get image(): MetadataImage {
    return this.#cluster.image;
  }

  get length(): number {
    return this.#decided.length;
  }

  get proposals(): readonly Proposal[] {
    return this.#proposed;
  }

  /** Returns the entries after the first `applied` ones. */
  after(applied: number): readonly Entry[] {
    return this.#decided.slice(applied);
  }

  /** Creates a topic with one partition that has a replica on each of these nodes. */
  createTopic(nodes: readonly number[], minInsyncReplicas: number): void {
    const changes = [{ name: "min.insync.replicas", operation: "set" as const, value: String(minInsyncReplicas) }];
    this.#change(() => {
      this.#cluster.topicOn(...nodes).do({ kind: "alterTopicConfigs", topicId: TOPIC_ID, replace: false, changes });
    });
  }

  register(
    nodeId: number,
    process: { readonly incarnation: string; readonly directoryId: string; readonly minInsyncReplicas: number },
  ): void {
    const previousNodeEpoch = this.image.nodes.get(nodeId)?.nodeEpoch ?? 0;
    this.#change(() => this.#cluster.do(registerNode(nodeId, { ...process, previousNodeEpoch })));
  }

  fence(nodeId: number): void {
    this.#change(() => this.#cluster.fence(nodeId));
  }

  unfence(nodeId: number): void {
    this.#change(() => this.#cluster.unfence(nodeId));
  }

  propose(proposal: Proposal): void {
    this.#proposed = [...this.#proposed, proposal];
  }

  commit(proposal: Proposal): void {
    this.#proposed = this.#proposed.filter((other) => other !== proposal);
    const result = this.#cluster.apply(proposal.command);
    this.#decided = [...this.#decided, { image: this.image, settles: { proposal, result } }];
  }

  #change(action: () => void): void {
    action();
    this.#decided = [...this.#decided, { image: this.image }];
  }
}
