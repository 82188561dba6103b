import type { NodeId } from "@chronik/raft-core";
import { applyCommand } from "../apply/apply-command.ts";
import { awaitsVerification } from "../apply/reassignment.ts";
import type { MetadataRules } from "../apply/rules.ts";
import type { CommandResult, CreateTopic, MetadataCommand, RegisterNode, TopicPartitions } from "../command.ts";
import { FEATURE_LEVEL } from "../feature-level.ts";
import { EMPTY_IMAGE, type MetadataImage, type PartitionImage, type TopicImage } from "../image.ts";
import { setStatement } from "../shared-settings.ts";
import { assertImage, assertSuccession } from "./assert-image.ts";

/** Accepts any configuration except "bad", and treats "list" as a list. */
export const TEST_RULES: MetadataRules = {
  validateTopicConfigs: (configs) => (configs.some(({ name }) => name === "bad") ? "bad is not a configuration" : null),
  topicConfigListDefault: (name) => (name === "list" ? "standard" : undefined),
};

/** The id of the topic that {@link TestCluster.topicOn} creates. */
export const TOPIC_ID = "00000000000000000000000000000001";

export const FIRST_PARTITION: readonly TopicPartitions[] = [{ topicId: TOPIC_ID, partitions: [0] }];

/** A register command with a port derived from the node id. */
export function registerNode(nodeId: NodeId, overrides: Partial<RegisterNode> = {}): RegisterNode {
  return {
    kind: "registerNode",
    nodeId,
    incarnation: `${nodeId}-first`,
    directoryId: `disk-${nodeId}`,
    previousNodeEpoch: 0,
    endpoints: [{ listener: "PLAINTEXT", host: "127.0.0.1", port: 9090 + nodeId }],
    rack: null,
    failed: [],
    ...overrides,
  };
}

export function createTopic(overrides: Partial<CreateTopic> = {}): CreateTopic {
  return {
    kind: "createTopic",
    name: "orders",
    topicId: TOPIC_ID,
    partitionCount: 1,
    replicationFactor: 1,
    placementSeed: 0,
    assignments: null,
    configs: [],
    ...overrides,
  };
}

/** Applies commands to an image and checks its invariants after each. Starts at the highest feature level. */
export class TestCluster {
  image: MetadataImage = { ...EMPTY_IMAGE, featureLevel: FEATURE_LEVEL };

  /** Applies a command, and returns its result. */
  apply(command: MetadataCommand): CommandResult {
    const before = this.image;
    const { image, result } = applyCommand(before, command, before.appliedIndex + 1, TEST_RULES);
    assertImage(image);
    assertSuccession(before, image);
    this.image = image;
    return result;
  }

  /** Applies a command that must succeed. */
  do(command: MetadataCommand): void {
    const { error, message } = this.apply(command);
    if (error !== 0) throw new Error(`${command.kind}: error ${error}: ${message}`);
  }

  /** Registers these nodes. */
  register(...nodeIds: NodeId[]): this {
    for (const nodeId of nodeIds) this.do(registerNode(nodeId));
    return this;
  }

  /** Registers nodes whose configurations all have this `min.insync.replicas`. */
  registerWithMinIsr(minInsyncReplicas: number, ...nodeIds: NodeId[]): this {
    const changes = [setStatement(new Map([["min.insync.replicas", String(minInsyncReplicas)]]))];
    for (const nodeId of nodeIds) {
      this.do(registerNode(nodeId, { minInsyncReplicas }));
      this.do({ kind: "alterNodeConfigs", nodeId, replace: false, changes });
    }
    return this;
  }

  /** Registers a new process for an existing node, optionally on another disk. */
  restart(nodeId: NodeId, directoryId = this.node(nodeId).directoryId, failed: readonly TopicPartitions[] = []): void {
    const { nodeEpoch: previousNodeEpoch, incarnation } = this.node(nodeId);
    this.do(registerNode(nodeId, { incarnation: `${incarnation}+`, directoryId, previousNodeEpoch, failed }));
  }

  /** Restarts a node after a repair has truncated its log of the first partition. */
  truncate(nodeId: NodeId, endOffset: number): void {
    const { nodeEpoch: previousNodeEpoch, incarnation } = this.node(nodeId);
    const unsynced = [{ topicId: TOPIC_ID, partition: 0, endOffset }];
    this.do(registerNode(nodeId, { incarnation: `${incarnation}+`, previousNodeEpoch, unsynced }));
  }

  /** Marks the nodes' replicas of the first partition as failed. */
  fail(...nodeIds: NodeId[]): void {
    for (const nodeId of nodeIds) {
      const { nodeEpoch } = this.node(nodeId);
      this.do({ kind: "failReplicas", nodeId, nodeEpoch, failed: FIRST_PARTITION });
    }
  }

  /** The leader of the first partition changes its ISR. */
  changeIsr(...isr: NodeId[]): CommandResult {
    const { leader, leaderEpoch, partitionEpoch } = this.partition();
    const members = isr.map((nodeId) => ({ nodeId, nodeEpoch: this.node(nodeId).nodeEpoch }));
    const partition = { topicId: TOPIC_ID, partition: 0, leader, leaderEpoch, partitionEpoch };
    return this.apply({ kind: "changeIsr", ...partition, isr: members });
  }

  /** Fences these nodes. */
  fence(...nodeIds: NodeId[]): void {
    for (const nodeId of nodeIds) this.do({ kind: "fenceNode", nodeId, nodeEpoch: this.node(nodeId).nodeEpoch });
  }

  /** Unfences these nodes. */
  unfence(...nodeIds: NodeId[]): void {
    for (const nodeId of nodeIds) this.do({ kind: "unfenceNode", nodeId, nodeEpoch: this.node(nodeId).nodeEpoch });
  }

  /** Marks the nodes' disks as full. */
  fill(...nodeIds: NodeId[]): void {
    for (const nodeId of nodeIds) this.#setDiskFull(nodeId, true);
  }

  /** Marks the nodes' disks as having free space. */
  clear(...nodeIds: NodeId[]): void {
    for (const nodeId of nodeIds) this.#setDiskFull(nodeId, false);
  }

  /** Reassigns the first partition to these nodes; without nodes, cancels its reassignment. */
  reassign(...target: NodeId[]): CommandResult {
    const result = this.startReassignment(...target);
    if (result.error === 0 && awaitsVerification(this.partition())) this.complete();
    return result;
  }

  /** Like {@link reassign}, but no replica verifies its log. */
  startReassignment(...target: NodeId[]): CommandResult {
    const reassignments = [{ topicId: TOPIC_ID, partition: 0, target: target.length === 0 ? null : target }];
    const result = this.apply({ kind: "alterReassignments", reassignments, keepsReplicationFactor: false });
    return result.refused?.[0] ?? result;
  }

  /** Completes the reassignment of the first partition, as a replica does that has verified its log. */
  complete(partitionEpoch = this.partition().partitionEpoch): CommandResult {
    const result = this.apply({ kind: "completeReassignment", topicId: TOPIC_ID, partition: 0, partitionEpoch });
    return result.refused?.[0] ?? result;
  }

  /** A topic of one partition on these nodes. */
  topicOn(...replicas: NodeId[]): this {
    this.do(createTopic({ assignments: [replicas] }));
    return this;
  }

  #setDiskFull(nodeId: NodeId, diskFull: boolean): void {
    this.do({ kind: "setDiskFull", nodeId, nodeEpoch: this.node(nodeId).nodeEpoch, diskFull });
  }

  /** Returns a node's registration, and throws if it has none. */
  node(nodeId: NodeId) {
    const node = this.image.nodes.get(nodeId);
    if (node === undefined) throw new Error(`node ${nodeId} is not registered`);
    return node;
  }

  /** Returns a topic, and throws if it does not exist. */
  topic(name = "orders"): TopicImage {
    const topic = this.image.topics.get(this.image.topicIdByName.get(name) ?? "");
    if (topic === undefined) throw new Error(`no topic ${name}`);
    return topic;
  }

  /** Returns a partition of the topic `orders`. */
  partition(partition = 0): PartitionImage {
    return this.topic().partitions[partition]!;
  }

  /** Registers new processes on the same directories after a crash. */
  crash(...nodeIds: NodeId[]): void {
    for (const nodeId of nodeIds) {
      const { nodeEpoch: previousNodeEpoch, incarnation, directoryId } = this.node(nodeId);
      const identity = { incarnation: `${incarnation}+`, directoryId, previousNodeEpoch, stoppedIncarnation: null };
      this.do(registerNode(nodeId, identity));
    }
  }

  /** Offers the node's log of the first partition. */
  offer(nodeId: NodeId, endOffset: number, lastEpoch = 0): void {
    const { nodeEpoch } = this.node(nodeId);
    const { leaderEpoch } = this.partition();
    const replicas = [{ topicId: TOPIC_ID, partition: 0, leaderEpoch, lastEpoch, endOffset }];
    this.do({ kind: "offerReplicas", nodeId, nodeEpoch, replicas });
  }

  /** Formats `leader@epoch [isr]`, as in `1@0 [1,2,3]`, and the eligible, unproven and failed replicas. */
  get state(): string {
    const { leader, leaderEpoch, isr, awaitsDirectoryId, failed, elr, unproven } = this.partition();
    const awaits = awaitsDirectoryId === undefined ? "" : ` awaits ${awaitsDirectoryId}`;
    const eligible = elr === undefined ? "" : ` eligible ${elr}`;
    const unprovenText = unproven === undefined ? "" : ` unproven ${unproven}`;
    return (
      `${leader}@${leaderEpoch} ` +
      `[${isr}]${awaits}${eligible}${unprovenText}${failed === undefined ? "" : ` failed ${failed}`}`
    );
  }
}
