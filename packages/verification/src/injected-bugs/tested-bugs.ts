import type { InjectedBug } from "./injected-bug.ts";

/**
 * Bugs that random simulation cannot be expected to find, because their trigger does not occur in a simulated minute or
 * they harm only clients that do not retry. Each names a test that must fail.
 */
export const TESTED_BUGS: readonly InjectedBug[] = [
  {
    name: "producer ids depend only on the stored counter",
    package: "broker",
    find: "Math.max(image.nextProducerId, minProducerId);",
    replace: "Math.max(image.nextProducerId, 0 * minProducerId);",
    test: {
      file: "packages/verification/src/scenario/rollback.sim.test.ts",
      name: "no producer id is issued twice after all nodes are restored from a backup",
    },
  },
  {
    name: "a quorum recovery reuses the epochs of the lost voters",
    package: "broker",
    find: "leaderEpoch: partition.leaderEpoch + LEADER_EPOCH_GAP,",
    replace: "leaderEpoch: partition.leaderEpoch,",
    test: {
      file: "packages/verification/src/scenario/rollback.sim.test.ts",
      name: "no producer id or epoch is reused after the quorum is recovered from a stale node",
    },
  },
  {
    name: "a topic that stopped acknowledging early is trusted after a crash, although some records were not synced",
    package: "broker",
    find: "  rememberEarlyAcks(image, configs, topic.configs);",
    replace: "  rememberEarlyAcks(image, configs);",
    test: {
      file: "packages/broker/src/metadata/apply/alter-topic-configs.test.ts",
      name: "remembers that a topic has acknowledged early, since records may still be unsynced",
    },
  },
  {
    name: "appends are acknowledged on top of a truncation that is not durable",
    package: "wal",
    find: "isNear && this.readableEndOffset === this.#logEndOffset ?",
    replace: "isNear ?",
    test: {
      file: "packages/wal/src/wal.test.ts",
      name: "are never acknowledged early after a creation or truncation that a crash would undo",
    },
  },
  {
    name: "the shutdown checkpoint treats a log with a failed write as intact",
    package: "wal",
    find: '    return this.#health === "offline";',
    replace: '    return this.state === "offline";',
    test: {
      file: "packages/wal/src/wal.faults.test.ts",
      name: "a log that is offline when the node shuts down keeps its part of the journal",
    },
  },
  {
    name: "read-ahead data is served after the log was truncated",
    package: "wal",
    find: "    if (segment !== this.segment || segment.truncations !== this.#truncations) return false;",
    replace: "    if (segment !== this.segment || segment.truncations < this.#truncations) return false;",
    test: {
      file: "packages/wal/src/log/loaded-parts.test.ts",
      name: "is truncated and continues in the same epoch",
    },
  },
  {
    name: "a fetch that waited for the disk misses a loss of leadership",
    package: "broker",
    find: "    this.#fetch.refresh(this.#parts);\n",
    replace: "",
    test: {
      file: "packages/broker/src/partitions/fetch/fetch.test.ts",
      name: "reflects partition changes during the read, even for a partition that was already read",
    },
  },
  {
    name: "a batch with a corrupt offset is served",
    package: "wal",
    find: "expectedOffset = position === 0 ? this.baseOffset : undefined",
    replace: "expectedOffset?: number",
    test: {
      file: "packages/wal/src/log/rot.test.ts",
      name: "in a segment's unchecksummed first offset is detected even if the batch covers the requested offset",
    },
  },
  {
    name: "a corrupt timestamp at a truncation point delays retention",
    package: "wal",
    find: "      this.requireIntact(position, frame);\n      this.#index(",
    replace: "      this.#index(",
    test: {
      file: "packages/wal/src/log/rot.test.ts",
      name: "in a timestamp before a truncation point does not change the age of the remaining batches",
    },
  },
  {
    name: "records expire early after a power failure loses the time index",
    package: "wal",
    find: "    if (this.#max.lastOffset >= offset) this.#indexFrom(offset);",
    replace: "    this.#max = this.#indexes.times.last() ?? NO_TIME;",
    test: {
      file: "packages/wal/src/log/lost-index.test.ts",
      name: "does not make a log seem older than it is",
    },
  },
  {
    name: "corruption right after a shutdown is mistaken for the end of the journal",
    package: "wal",
    find: "    if ((state.expected ?? 1) <= this.#upTo) this.#requireTornTail(all, end);",
    replace:
      "    if (state.shutdownMarker === null && (state.expected ?? 1) <= this.#upTo) this.#requireTornTail(all, end);",
    test: {
      file: "packages/wal/src/journal/scan.test.ts",
      name: "bit rot in the first group after a shutdown is not mistaken for the end",
    },
  },
  {
    name: "a replica keeps following a leader that lacks its committed records",
    package: "broker",
    find: "    if (known !== undefined && this.#offers.isOvertaken(known, image)) this.#overtaken(known, image);\n",
    replace: "",
    test: {
      file: "packages/broker/src/partitions/replica/recovery/replica-offers.test.ts",
      name: "a replica with a longer log is recreated under the new leader, and logs the loss",
    },
  },
  {
    name: "a batch overtakes its producer's first batch",
    package: "broker",
    find: "    if (!isSequenceAfter(baseSequence, rejected.baseSequence)) return",
    replace: "    if (!isSequenceAfter(baseSequence, baseSequence)) return",
    test: {
      file: "packages/broker/src/partitions/replica/producers/unknown-producers.test.ts",
      name: "never overtake a batch that the leader has rejected",
    },
  },
  {
    name: "a new log takes any first batch of a producer",
    package: "broker",
    find: "    return services.rejections.mayPrecede(topic, key.partition, batch);",
    replace: "    return false;",
    test: {
      file: "packages/broker/src/partitions/produce/produce-unknown-producer.test.ts",
      name: "does not overtake a batch that arrived before the node knew the topic",
    },
  },
  {
    name: "a batch overtakes an earlier one that was corrupted in transit",
    package: "broker",
    find: "    if (isRetry) return {",
    replace: "    if (isRetry || rejected === undefined) return {",
    test: {
      file: "packages/broker/src/partitions/produce/produce.test.ts",
      name: "can retry it, because the next in-flight batch was not accepted in its place",
    },
  },
  {
    name: "a node does not report its full disk, so its partitions reject records",
    package: "broker",
    find: "    return reported === this.#diskFull ? null",
    replace: "    return reported === this.#diskFull || this.#diskFull ? null",
    test: {
      file: "packages/verification/src/cluster/full-disks.sim.test.ts",
      name: "on the leader: leadership moves, and the node rejoins once it has free space",
    },
  },
  {
    name: "automatic replica growth overrides a later reassignment by the operator",
    package: "broker",
    find: "reassignment === undefined && target.length <= replicasWanted",
    replace: "reassignment === undefined && replicasWanted > 0",
    test: {
      file: "packages/broker/src/metadata/apply/alter-reassignments.test.ts",
      name: "stays unchanged after an operator cancels the growth",
    },
  },
  {
    name: "a topic starts with fewer replicas than min.insync.replicas",
    package: "broker",
    find: "Math.max(majority, this.#minInsyncReplicas(request))",
    replace: "majority",
    test: {
      file: "packages/broker/src/metadata/topic-creator.test.ts",
      name: "starts with at least min.insync.replicas",
    },
  },
  {
    name: "a tombstone is removed before a lagging follower has received it",
    package: "broker",
    find: "          return partition.isr.length === partition.image.replicas.length;",
    replace: "          return partition.image.replicas.length > 0;",
    test: {
      file: "packages/broker/src/partitions/compaction/log-cleaner.test.ts",
      name: "stops removing tombstones mid-pass once a replica may be missing them",
    },
  },
  {
    name: "a follower keeps a stale log although the leader has removed later tombstones",
    package: "broker",
    find: "    if (this.#hasEarlierRecords) requireAllTombstones(payload);",
    replace: "    if (this.#hasEarlierRecords && payload.length < 0) requireAllTombstones(payload);",
    test: {
      file: "packages/verification/src/scenario/accidents.sim.test.ts",
      name: "a directory that is older than the leader's tombstones does not resurrect deleted keys",
    },
  },
  {
    name: "a replica that has missed its own removal does not check for removed tombstones",
    package: "broker",
    find: "    if (known !== undefined && mayHideRemoval(known.image, image)) known.replica.forgetLeader();\n",
    replace: "",
    test: {
      file: "packages/verification/src/scenario/moved-while-paused.sim.test.ts",
      name: "a deleted key stays deleted on a replica that misses its own removal through a metadata snapshot",
    },
  },
  {
    name: "a coordinator does not wait until the loaded state is committed",
    package: "broker",
    find: "yield* wait<number>((done) => this.#log.whenCommitted(this.#at, done));",
    replace: "errorCodes.NONE;",
    test: {
      file: "packages/broker/src/groups/group-coordinator.test.ts",
      name: "waits until the loaded records are committed",
    },
  },
  {
    name: "a replica whose log has failed may be elected",
    package: "broker",
    find: "    if (candidates.failed?.includes(nodeId) || !isTrusted(",
    replace: "    if (!isTrusted(",
    test: {
      file: "packages/broker/src/metadata/apply/fail-replicas.test.ts",
      name: "keeps the only in-sync replica and stays leaderless, even after fencing and unfencing",
    },
  },
  {
    name: "a replica with a failed log becomes leader again if the metadata elects it",
    package: "broker",
    find: '    if (isElected && canBecome(this.#state, "leader")) this.#lead();',
    replace:
      '    if (isElected && this.#state.kind === "failed") this.#state = { kind: "follower" };\n' +
      '    if (isElected && canBecome(this.#state, "leader")) this.#lead();',
    test: {
      file: "packages/broker/src/partitions/replica/partition.test.ts",
      name: "never acknowledges a failed write, and goes offline",
    },
  },
  {
    name: "the only in-sync log is deleted when it fails",
    package: "broker",
    find: "    if (leader === NO_LEADER) this.#logOffline(failed, isr.includes(this.#init.self));",
    replace: "    if (isr.includes(this.#init.self)) this.#drop(partition, 0);",
    test: {
      file: "packages/broker/src/partitions/replica/recovery/failed-replicas.test.ts",
      name: "does not report failures that the registration listed, and logs a failed sole replica once",
    },
  },
  {
    name: "a corrupt log is deleted before its replacement has caught up",
    package: "broker",
    find: '    if (teardown.log === "emptied") log?.retained?.retain();\n',
    replace: "",
    test: {
      file: "packages/verification/src/cluster/last-copy.sim.test.ts",
      name: "survives on a corrupt follower whose leader has lost its disk, and wins the unclean election",
    },
  },
  {
    name: "an unclean election ignores the intact prefix of a corrupt log",
    package: "broker",
    find: "    if (leader === NO_LEADER) return awaitsPrefix(partition);",
    replace: "    if (leader === NO_LEADER) return false;",
    test: {
      file: "packages/verification/src/cluster/last-copy.sim.test.ts",
      name: "stays in quarantine while the leader in the metadata is dead, and wins the unclean election",
    },
  },
  {
    name: "a partly restored corrupt log is treated as complete",
    package: "broker",
    find: 'export const NO_COMPLETE_DIRECTORY = "none";',
    replace: "export const NO_COMPLETE_DIRECTORY = undefined as unknown as string;",
    test: {
      file: "packages/verification/src/cluster/last-copy.sim.test.ts",
      name: "is not elected as if it were complete after a restart in the middle of its restore",
    },
  },
  {
    name: "a follower deletes its whole log for a leader with an empty disk",
    package: "broker",
    find: "this.log.logStartOffset)) this.log.retained?.retain();",
    replace: "this.log.logStartOffset)) void 0;",
    test: {
      file: "packages/verification/src/cluster/last-copy.sim.test.ts",
      name: "is kept by a follower whose leader was elected with an empty disk",
    },
  },
  {
    name: "a transaction is aborted after its commit was decided",
    package: "broker",
    find: "  if (isEnding(current)) return reject(errorCodes.CONCURRENT_TRANSACTIONS);",
    replace: "  if (isEnding(current)) return decideFence(request.transactionVersion, situation);",
    also: [{ find: '  if (current?.status !== "Ongoing") return', replace: "  if (current === undefined) return" }],
    test: {
      file: "packages/broker/src/transactions/coordinator/transitions.test.ts",
      name: "is not fenced once its transaction has ended",
    },
  },
  {
    name: "the truncated tail still counts as durable",
    package: "wal",
    find: "    this.#durableEndOffset = Math.min(this.#durableEndOffset, offset);",
    replace: "",
    test: {
      file: "packages/wal/src/wal.test.ts",
      name: "are never acknowledged early after a creation or truncation that a crash would undo",
    },
  },
  {
    name: "a reader receives truncated records (KAFKA-18723)",
    package: "wal",
    find: "Math.min(range.endOffset ?? Number.POSITIVE_INFINITY, files.readableEndOffset)",
    replace: "Math.min(range.endOffset ?? Number.POSITIVE_INFINITY, this.#log.logEndOffset)",
    test: {
      file: "packages/wal/src/log/truncated-reads.test.ts",
      name: "truncated data is never read, whatever replaces it and whenever the disk completes (KAFKA-18723)",
    },
  },
  {
    name: "a log is appended to after a write has failed (KAFKA-10778)",
    package: "wal",
    find: '    if (this.state === "online") return;',
    replace: '    if (this.state !== "closed") return;',
    test: {
      file: "packages/wal/src/wal.faults.test.ts",
      name: "a failed write takes the log offline, and a restart recovers the journaled data",
    },
  },
  {
    name: "a read of several batches advances by only one",
    package: "wal",
    find: "    this.#hint({ offset, segment, position: position + end });",
    replace: "    this.#hint({ offset, segment, position: position + framing.frame(target, 0)!.sizeBytes });",
    test: {
      file: "packages/wal/src/log/loaded-parts.test.ts",
      name: "a read continues where an earlier read of several batches has ended",
    },
  },
  {
    name: "a follower does not retry if the leader did not know the partition yet",
    package: "wal",
    find: "    else this.#retryLater(follow);",
    replace: "",
    test: {
      file: "packages/wal/src/replication/sink-recovery.test.ts",
      name: "that is rejected is retried with backoff, which a durable append resets",
    },
  },
  {
    name: "the checksum omits part of the batch",
    package: "kafka-protocol",
    find: "  return crc32c(bytes.subarray(position + OFFSET_ATTRIBUTES,",
    replace: "  return crc32c(bytes.subarray(position + OFFSET_ATTRIBUTES + 4,",
    test: {
      file: "packages/kafka-protocol/src/records/batch-header.test.ts",
      name: "detects a flip of any bit in the CRC or in the bytes that it covers",
    },
  },
  {
    name: "a stale ISR change admits a process with another disk (KIP-903)",
    package: "broker",
    find: "node?.fenced === false && node.nodeEpoch === nodeEpoch",
    replace: "node?.fenced === false && nodeEpoch > 0",
    test: {
      file: "packages/broker/src/metadata/apply/change-isr.test.ts",
      name: "rejects a member that has restarted since it was in sync (KIP-903)",
    },
  },
  {
    name: "queued ISR changes admit a process that registered in the meantime (KIP-903)",
    package: "broker",
    find: "    const changes = pending.map((each) => each.request);",
    replace: [
      "    const { nodes } = this.#options.image();",
      "    const isr = ({ isr }: IsrRequest) => isr.map(({ nodeId }) => ({ nodeId, nodeEpoch: nodes.get(nodeId)!.nodeEpoch }));",
      "    const changes = pending.map((each) => ({ ...each.request, isr: isr(each.request) }));",
    ].join("\n"),
    test: {
      file: "packages/broker/src/partitions/replica/isr/isr-proposals.test.ts",
      name: "uses the node epochs at which the members were found in sync (KIP-903)",
    },
  },
  {
    name: "an ISR change applies although the partition has changed since the request (KIP-497)",
    package: "broker",
    find: "  if (partition.partitionEpoch !== command.partitionEpoch) {",
    replace: "  if (partition.partitionEpoch < command.partitionEpoch) {",
    test: {
      file: "packages/broker/src/metadata/apply/change-isr.test.ts",
      name: "applies once: a repeated command has a stale partition epoch",
    },
  },
  {
    name: "offsets expire while their group rebalances (KAFKA-13636)",
    package: "broker",
    find: "    return isKnown ? this.subscribedTopics : undefined;",
    replace: "    return isKnown ? this.subscribedTopics : new Set();",
    test: {
      file: "packages/broker/src/groups/offset-retention.test.ts",
      name: "skips a group that is rebalancing or has pending members",
    },
  },
  {
    name: "offsets are written to a transaction that has already ended (KAFKA-14402)",
    package: "broker",
    find: "      if (error === errorCodes.NONE) this.#commitVerified(request, { ...producer, verification }, respond);",
    replace:
      "      const later = this.#log.verification(this.#at, producer);\n" +
      "      if (error === errorCodes.NONE) this.#commitVerified(request, { ...producer, verification: later }, respond);",
    test: {
      file: "packages/broker/src/groups/transactional-commits.test.ts",
      name: "may confirm too late: a write after the marker would hang (KAFKA-14402)",
    },
  },
  {
    name: "a transactional offset overwrites a later commit",
    package: "broker",
    find: "      if (other.position < position) this.#supersede(other, producerId, value);",
    replace: "",
    test: {
      file: "packages/broker/src/groups/transactional-commits.test.ts",
      name: "is superseded by a later plain commit, which compaction would also keep",
    },
  },
  {
    name: "a node serves groups that another node coordinates",
    package: "broker",
    find: "this.shard(partitionOfKey(key, partitionCount))",
    replace: "this.shard([...this.#slots.keys()][0] ?? 0)",
    test: {
      file: "packages/broker/src/groups/group-coordinator.test.ts",
      name: "for each group separately",
    },
  },
  {
    name: "a voter that lost its disk still votes (KIP-853)",
    package: "broker",
    find: "  const isKnown = directory === undefined || directory === identity.directoryId;",
    replace: "  const isKnown = directory === undefined || directory !== null;",
    test: {
      file: "packages/broker/src/controller/quorum/directory-of.test.ts",
      name: "trusts an initial voter only with its registered directory",
    },
  },
  {
    name: "a crashed replica becomes leader before the logs are compared",
    package: "broker",
    find: "  return !candidates.unproven?.includes(nodeId) || ",
    replace: "  return candidates.unproven?.length !== 0 || ",
    test: {
      file: "packages/broker/src/metadata/apply/unproven-replicas.test.ts",
      name: "a single replica waits indefinitely for another",
    },
  },
  {
    name: "a node with a stale copy of its data directory votes",
    package: "broker",
    find: "  return connectionIncarnation(known.incarnation) !== identity.incarnation;",
    replace: "  return connectionIncarnation(known.incarnation) === null;",
    test: {
      file: "packages/broker/src/controller/quorum/directory-of.test.ts",
      name: "detects a directory that was not opened more often than the registered one",
    },
  },
  {
    name: "a removed node stops while its vote is needed",
    package: "broker",
    find: "      if (this.#options.hasVote()) return this.#retry.start(this.#reconcileAfter(this.#settings.retryDelayMsMin));\n",
    replace: "",
    test: {
      file: "packages/broker/src/controller/duties/registration.test.ts",
      name: "stops when its vote is not needed any more, and proposes nothing",
    },
  },
  {
    name: "canceling a reassignment leaves fewer replicas than acknowledged a record",
    package: "broker",
    find: 'followsOldRule(image, "keepsOneCopy") ? ',
    replace: "image.featureLevel >= 0 ? ",
    test: {
      file: "packages/broker/src/metadata/apply/alter-reassignments.test.ts",
      name: "is neither canceled nor retargeted while too few original replicas are in sync",
    },
  },
  {
    name: "a learner keeps following a leader that lost the entry which added it",
    package: "raft-core",
    find: "  else core.leader = NO_NODE;\n",
    replace: "",
    test: {
      file: "packages/raft-core/test/membership.test.ts",
      name: "a learner forgets a leader that is silent for an election timeout, until it hears from one again",
    },
  },
  {
    name: "a tombstone is removed before a newly added replica has received it",
    package: "broker",
    find: "        get tombstonesMayGo() {\n          return partition.isr.length === partition.image.replicas.length;\n        },",
    replace: "        tombstonesMayGo: partition.isr.length === partition.image.replicas.length,",
    test: {
      file: "packages/broker/src/partitions/compaction/log-cleaner.test.ts",
      name: "stops removing tombstones mid-pass once a replica may be missing them",
    },
  },
  {
    name: "deleted records reappear when an out-of-sync replica becomes leader",
    package: "broker",
    find: "image.elr?.includes(node) === true || ",
    replace: "",
    test: {
      file: "packages/broker/src/partitions/replica/retention/log-start.test.ts",
      name: "waits for an offline ELR member, which would bring the records back as leader",
    },
  },
  {
    name: "nodes that lost their disks bootstrap a second cluster",
    package: "broker",
    find: "    if (clusterNodes.length > 0) return this.#join(clusterNodes);\n",
    replace: "",
    test: {
      file: "packages/verification/src/cluster/bootstrap.sim.test.ts",
      name: "do not bootstrap if another node still has the cluster's data, even if it starts a little later",
    },
  },
  {
    name: "a node accepts messages from another cluster with the same id",
    package: "broker",
    find: "    return other !== 0 && this.clusterInstanceId !== 0 && other !== this.clusterInstanceId;",
    replace: "    return other < 0;",
    test: {
      file: "packages/verification/src/cluster/bootstrap.sim.test.ts",
      name: "join the node that a quorum was recovered from, and leave the other cluster alone until then",
    },
  },
  {
    name: "a clock jump expires records",
    package: "broker",
    find: "if (Math.abs(jumpMs) < JUMP_MS_MIN) return wallMs;",
    replace: "if (this.#periods.length > 0) return wallMs;",
    test: {
      file: "packages/broker/src/controller/time/retention-time.test.ts",
      name: "does not count a forward jump, however long it lasts",
    },
  },
  {
    name: "a node that starts with a clock far ahead deletes the records that it leads",
    package: "broker",
    find: "(endOffset <= arrivedEnd && nowMs - maxTimestamp > ageMs)",
    replace: "this.#init.timestamps.nowMs(0) - maxTimestamp > ageMs",
    test: {
      file: "packages/verification/src/cluster/clocks.sim.test.ts",
      name: "nodes that all boot 400 days ahead delete nothing",
    },
  },
  {
    name: "a node that starts with a clock in the past assigns timestamps that the next leader expires",
    package: "broker",
    find: "Math.round(expectedMs);",
    replace: "ownMs;",
    test: {
      file: "packages/verification/src/cluster/clocks.sim.test.ts",
      name: "that boots in the past and leads assigns no timestamps that the next leader would expire",
    },
  },
  {
    name: "a producer continues with an exhausted epoch (KAFKA-18660)",
    package: "broker",
    find: "  return producerEpoch >= EPOCH_MAX - 1;",
    replace: "  return producerEpoch > EPOCH_MAX;",
    test: {
      file: "packages/broker/src/transactions/coordinator/transitions.test.ts",
      name: "switches to a new producer id when the epochs are exhausted (KAFKA-18660)",
    },
  },
  {
    name: "a producer is fenced by two epochs at once (KAFKA-19367)",
    package: "broker",
    find: '  return prepare({ result: "abort", transactionVersion: EPOCH_PER_TRANSACTION }, situation, current);',
    replace:
      "    const raised = { ...current, producerEpoch: current.producerEpoch + 1 };\n" +
      '    return prepare({ result: "abort", transactionVersion: EPOCH_PER_TRANSACTION }, situation, raised);',
    test: {
      file: "packages/broker/src/transactions/coordinator/transitions.test.ts",
      name: "learns that its transaction was aborted, and gets the next epoch",
    },
  },
  {
    name: "a coordinator ignores a transaction record that may be in the log",
    package: "broker",
    find: "      if (error !== errorCodes.NONE) this.#failed.add(id);\n      done(error);",
    replace: "      done(error);",
    test: {
      file: "packages/broker/src/transactions/coordinator/transaction-coordinator.test.ts",
      name: "blocks changes to the id until its outcome is known",
    },
  },
  {
    name: "a new coordinator does not complete prepared transactions",
    package: "broker",
    find: "    for (const id of state.transactions.keys()) this.#changed(id);\n",
    replace: "",
    test: {
      file: "packages/broker/src/transactions/coordinator/transaction-coordinator.test.ts",
      name: "a rejected marker leaves the transaction to the next coordinator",
    },
  },
  {
    name: "rejecting a producer makes the coordinator write the pending markers twice",
    package: "broker",
    find: "    if (!isOver && this.#ending.has(transactionalId)) return;\n",
    replace: "",
    test: {
      file: "packages/broker/src/transactions/coordinator/transaction-coordinator.test.ts",
      name: "rejecting a producer while its transaction ends sends no duplicate markers",
    },
  },
  {
    name: "a deposed coordinator verifies a partition against a stale transaction",
    package: "broker",
    find: "  const isSure = isCommitted && request.transactionVersion >= EPOCH_PER_TRANSACTION;",
    replace: "  const isSure = isCommitted && request.producerId >= 0;",
    test: {
      file: "packages/broker/src/transactions/coordinator/transitions.test.ts",
      name: "writes nothing for known partitions if the epoch identifies the transaction",
    },
  },
  {
    name: "read_committed reads to the high watermark (KAFKA-9807)",
    package: "broker",
    find: "isCommittedOnly ? this.lastStableOffset : highWatermark",
    replace: "highWatermark",
    test: {
      file: "packages/broker/src/partitions/fetch/read-committed.test.ts",
      name: "gets the records below the last stable offset, and their aborted transactions",
    },
  },
  {
    name: "a batch opens the next transaction with the verification of the previous one (KAFKA-14402)",
    package: "broker",
    find: "    if (!isOfNext) this.#pending.delete(",
    replace: "    if (!isOfNext && producerEpoch < 0) this.#pending.delete(",
    test: {
      file: "packages/broker/src/partitions/replica/transactions/partition-transactions.test.ts",
      name: "is rejected if a marker of its producer arrived after the verification (KAFKA-14402)",
    },
  },
  {
    name: "a late marker is written after its coordinator abandoned it",
    package: "broker",
    find: "    return number < known;",
    replace: "    return number < 0;",
    test: {
      file: "packages/broker/src/transactions/delivery/marker-delivery.test.ts",
      name: "does not write a delayed marker that arrives after its retry",
    },
  },
  {
    name: "a coordinator treats a topic that it does not know yet as deleted",
    package: "broker",
    find: "if (!isKnown.includes(false))",
    replace: "if (isKnown.length > 0)",
    test: {
      file: "packages/broker/src/transactions/delivery/add-partitions.test.ts",
      name: "a coordinator does not add an unknown topic, which it would later treat as deleted",
    },
  },
  {
    name: "a marker that is already written is rejected forever (KAFKA-19999)",
    package: "broker",
    find: "isOfEpoch && hasOwnEpoch && !isRepeated",
    replace: "isOfEpoch && (hasOwnEpoch || !isRepeated)",
    test: {
      file: "packages/broker/src/partitions/replica/transactions/partition-transactions.test.ts",
      name: "may be repeated harmlessly after a coordinator failover (KAFKA-19999)",
    },
  },
  {
    name: "compaction passes the last stable offset (KAFKA-13194)",
    package: "broker",
    find: "Math.min(partition.lastStableOffset, replaceableEndOffset,",
    replace: "Math.min(partition.highWatermark, replaceableEndOffset,",
    test: {
      file: "packages/broker/src/partitions/compaction/log-cleaner.test.ts",
      name: "stops at the last stable offset, since open transactions may still abort",
    },
  },
  {
    name: "a member receives an assignment that is not stored (KIP-848)",
    package: "broker",
    find: "    this.#records.store((isStored) => respond(isStored ? response : failedHeartbeat(NOT_AVAILABLE)));",
    replace: "    this.#records.store(() => {});\n    respond(response);",
    test: {
      file: "packages/broker/src/groups/consumer-group.sim.test.ts",
      name: "consumer protocol groups keep their invariants",
    },
  },
  {
    name: "an upgrade forgets the partitions of the classic members (KIP-848)",
    package: "broker",
    find: "    stored.members.set(memberId, { metadata, target, assignment });",
    replace:
      "    stored.members.set(memberId, { metadata, target, assignment: { ...assignment, assigned: new Map() } });",
    test: {
      file: "packages/broker/src/groups/mixed-group.sim.test.ts",
      name: "groups keep their invariants while their members switch protocols",
    },
  },
  {
    name: "the partitions of a cooperative member are reassigned before it revokes them (KIP-848)",
    package: "broker",
    find: '    this.#reconcile(member, sender.kind === "member" ? owned : new Map());',
    replace: "    this.#reconcile(member, new Map());",
    test: {
      file: "packages/broker/src/groups/mixed-group.sim.test.ts",
      name: "groups keep their invariants while their members switch protocols",
    },
  },
  {
    name: "a group record counts as stored although its write failed (KIP-848)",
    package: "broker",
    find: "      this.#completeFrom = Number.POSITIVE_INFINITY;",
    replace: "",
    test: {
      file: "packages/broker/src/groups/consumer-group.sim.test.ts",
      name: "consumer protocol groups keep their invariants",
    },
  },
  {
    name: "the scrubber takes the last copy offline",
    package: "broker",
    find: "if (obstacle !== null) return this.#postpone(repair, obstacle);",
    replace: "if (obstacle !== null) return repair.corruption.quarantine();",
    test: {
      file: "packages/verification/src/cluster/scrubber.sim.test.ts",
      name: "keeps the only copy in service",
    },
  },
  {
    name: "the scrubber discards a copy although no other replica is intact",
    package: "broker",
    find: 'if (response === "intact" && this.#obstacle(',
    replace: 'if (response !== "pending" && this.#obstacle(',
    test: {
      file: "packages/verification/src/cluster/scrubber.sim.test.ts",
      name: "discards nothing if all replicas need a refill",
    },
  },
  {
    name: "two corrupt replicas leave the ISR at once",
    package: "broker",
    find: "if (partition.partitionEpoch !== partitionEpoch) {",
    replace: "if (partition.partitionEpoch < partitionEpoch) {",
    test: {
      file: "packages/verification/src/cluster/scrubber.sim.test.ts",
      name: "refills two corrupt replicas one after the other",
    },
  },
  {
    name: "a repair ignores the retained copies of other replicas",
    package: "broker",
    find: "if (batches.length > 0) return batches;",
    replace: "if (batches.length < 0) return batches;",
    test: {
      file: "packages/verification/src/cluster/scrubber.sim.test.ts",
      name: "repairs the last log from a retained copy if the source dies during a refill",
    },
  },
  {
    name: "the schema log accepts an append that is based on a stale read",
    package: "broker",
    find: "if (logEndOffset !== request.offset) return",
    replace: "if (logEndOffset < request.offset) return",
    test: {
      file: "packages/verification/src/cluster/schema-log-faults.sim.test.ts",
      name: "the schema log is linearizable through crashes, partitions and pauses, seed 0",
    },
  },
  {
    name: "a new leader of the schema log serves reads before it knows the high watermark",
    package: "broker",
    find: "if (partition.highWatermark < partition.epochStartOffset!) {",
    replace: "if (partition.highWatermark < 0) {",
    test: {
      file: "packages/verification/src/cluster/schema-log.sim.test.ts",
      name: "serves no stale read on a new leader that does not know the high watermark",
    },
  },
  {
    name: "a deposed leader of the schema log serves reads",
    package: "broker",
    find: "if (!isCurrent) return call.retry(",
    replace: "if (!isCurrent && this.#isStopped) return call.retry(",
    test: {
      file: "packages/verification/src/cluster/schema-log.sim.test.ts",
      name: "serves no stale read on a deposed leader",
    },
  },
  {
    name: "a replica truncates displaced records without saving them",
    package: "broker",
    find: "offset < this.log.logEndOffset && this.hasMissedLoss()",
    replace: "offset < 0 && this.hasMissedLoss()",
    test: {
      file: "packages/verification/src/cluster/displaced-records.sim.test.ts",
      name: "are saved before their replica truncates them",
    },
  },
  {
    name: "the journal from before a rebuild is replayed",
    package: "wal",
    find: "if (lowestStream < first) reject(",
    replace: "if (lowestStream < 0 * first) reject(",
    test: {
      file: "packages/wal/src/rebuild/rebuild-wal.test.ts",
      name: "never replays the old journal if it is put back",
    },
  },
  {
    name: "the cached tail of a log skips a large append",
    package: "wal",
    find: "APPEND_SHARE_MAX) return this.clear();",
    replace: "APPEND_SHARE_MAX) return;",
    test: {
      file: "packages/wal/src/log/cached-tail.test.ts",
      name: "has no gap after an append that is too large for it",
    },
  },
];
