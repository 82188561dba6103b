import type { InjectedBug } from "./injected-bug.ts";

/** Injected bugs in partitions, metadata, sessions and groups. */
export const BROKER_BUGS: readonly InjectedBug[] = [
  {
    name: "a voter that lost its disk can never rejoin (KIP-853)",
    package: "broker",
    find: "  return removal(view, node, why);\n}\n\nfunction removal",
    replace: "  return null;\n}\n\nfunction removal",
  },
  {
    name: "a crashed replica is assumed to have everything that it acknowledged",
    package: "broker",
    find: "stoppedIncarnation !== undefined && stoppedIncarnation !== before.incarnation;",
    replace: "stoppedIncarnation === before.incarnation && before.fenced && !before.fenced;",
    fault: "damageFolder",
  },
  {
    name: "a stale copy of a data directory is accepted as current",
    package: "broker",
    find: "known?.directoryStarts === undefined ||",
    replace: "known?.directoryStarts === undefined || known.nodeId > 0 ||",
    fault: "restoreFolder",
  },
  {
    name: "a metadata log that lost its tail is accepted as complete",
    package: "broker",
    find: "  const { term, vote } = log.hardState();",
    replace: "  const { term, vote } = log.hardState();\n  if (term >= 0) return false;",
    fault: "damageFolder",
  },
  {
    name: "a crashed node votes without checking that its state is current",
    package: "broker",
    find: "if (!hasCrashed || others.length === 0) return;",
    replace: "if (hasCrashed || others.length === 0) return;",
    fault: "restoreFolder",
  },
  {
    name: "a node with a full disk stays in the ISRs and blocks producers",
    package: "broker",
    find: "  return nodeIds.every(isWritable) ||",
    replace: "  return nodeIds.length > 1 || nodeIds.every(isWritable) ||",
  },
  {
    name: "a node with a stalled disk receives no metadata after an election",
    package: "broker",
    find: "    loop.reportStalled(nodeId, commit);",
    replace: "",
    fault: "stalledNode",
  },
  {
    name: "pending produce requests succeed when leadership ends",
    package: "broker",
    find: "    this.#enter(next);\n    this.#failWaiters(errorCodes.NOT_LEADER_OR_FOLLOWER);\n  }\n\n  #failWaiters",
    replace: "    this.#enter(next);\n    this.#failWaiters(errorCodes.NONE);\n  }\n\n  #failWaiters",
  },
  {
    name: "a retry is not distinguished from a new batch",
    package: "broker",
    find: '    if (batch.producerId === NO_PRODUCER_ID) return { kind: "append" };',
    replace: '    if (batch.producerId >= NO_PRODUCER_ID) return { kind: "append" };',
  },
  {
    name: "leadership goes to a preferred leader that is not in sync",
    package: "broker",
    find:
      "    if (!awaitsPreferredLeader(image, partition)) return partition;\n" +
      "    return updatePartition(partition, { endsLeadership: true }, context);",
    replace:
      "    const leader = partition.replicas[0]!;\n" +
      "    const isr = partition.replicas.filter((one) => one === leader || partition.isr.includes(one));\n" +
      "    return { ...updatePartition(partition, { endsLeadership: true, isr }, context), leader };",
  },
  {
    name: "a new leader has no producer state (KAFKA-14920)",
    package: "broker",
    find: "      this.#noteBatch(header, batches, position);",
    replace: "",
  },
  {
    name: "a new replica drops the producers of earlier batches",
    package: "broker",
    find: "    this.#producers.addEarlier(entries);",
    replace: "",
  },
  {
    name: "a producer snapshot is assumed to be newer than it is",
    package: "broker",
    find: "    const offset = this.log.restoreState((snapshot) => (hasSnapshot = this.#producers.restore(snapshot)));",
    replace:
      "    let offset = this.log.restoreState((snapshot) => (hasSnapshot = this.#producers.restore(snapshot)));\n" +
      "    if (offset > this.log.logStartOffset) offset = this.log.logEndOffset;",
  },
  {
    name: "producer state and snapshots stay ahead of a truncated log",
    package: "broker",
    find: "    if (offset < this.log.logEndOffset) this.#producersStale = true;",
    replace: "",
  },
  {
    name: "a storage error is reported with error code 0",
    package: "broker",
    find: "      return this.#fail(write, outcome.error);",
    replace: "      return this.#fail(write, outcome.error === errorCodes.KAFKA_STORAGE_ERROR ? 0 : outcome.error);",
  },
  {
    name: "consumers read above the high watermark",
    package: "broker",
    find: "    const { replica, highWatermark } = partition;",
    replace: "    const { replica } = partition;\n    const highWatermark = replica.logEndOffset;",
  },
  {
    name: "responses are sent in completion order",
    package: "broker",
    find: "    slot.chunks = chunks;",
    replace:
      "    slot.chunks = chunks;\n    this.#slots.splice(this.#slots.indexOf(slot), 1);\n    this.#slots.unshift(slot);",
  },
  {
    name: "a restarted leader continues in its old epoch (KAFKA-10527)",
    package: "broker",
    find: "  const endsLeadership = partition.leader === nodeId;",
    replace: "  const endsLeadership = false;",
  },
  {
    name: "unclean elections run although they are not enabled",
    package: "broker",
    find: "  return unclean?.requested === true || ",
    replace: "  return unclean?.requested !== true || ",
  },
  {
    name: "a registration forgets the logs that could not be recovered",
    package: "broker",
    find: 'filter(({ state }) => state !== "online")',
    replace: 'filter(({ state }) => state === "closed")',
  },
  {
    name: "any replica may be elected, in sync or not (unclean election)",
    package: "broker",
    find: "    return updatePartition(partition, { isr, endsLeadership: partition.leader === nodeId }, context);",
    replace:
      "    const live = partition.replicas.filter((member) => nodes.get(member)?.fenced === false);\n" +
      "    const last = partition.isr.length === 1 && live.length > 0 ? live : isr;\n" +
      "    return updatePartition(partition, { isr: last, endsLeadership: partition.leader === nodeId }, context);",
  },
  {
    name: "a reassignment completes before all target replicas are in sync",
    package: "broker",
    find: "targetReplicas(partition).every((nodeId) => partition.isr.includes(nodeId));",
    replace: "targetReplicas(partition).some((nodeId) => partition.isr.includes(nodeId));",
  },
  {
    name: "a replica's reported progress counts after it was removed",
    package: "broker",
    find: "update.endsEpoch === true || isLeft;",
    replace: "update.endsEpoch === true || (isLeft && false);",
  },
  {
    name: "a leaving replica deletes its log before the reassignment completes",
    package: "broker",
    find: "    if (!image.replicas.includes(this.#options.self)) return this.#removeStray(topic.name, key, image);",
    replace:
      "    const isToGo = image.reassignment?.removing.includes(this.#options.self) === true;\n" +
      "    if (isToGo || !image.replicas.includes(this.#options.self)) return this.#removeStray(topic.name, key, image);",
  },
  {
    name: "producer ids are issued twice",
    package: "broker",
    find: "  return { image: { ...image, nextProducerId },",
    replace: "  return { image: { ...image, nextProducerId: firstProducerId },",
  },
  {
    name: "retention passes the high watermark (KAFKA-5634, KAFKA-13194)",
    package: "broker",
    find: "    const wanted = Math.min(logStartOffset, highWatermark);",
    replace: "    const wanted = Math.min(logStartOffset, Math.max(highWatermark, replica.logEndOffset));",
    also: [
      {
        find: "segments: replica.log.segments(), highWatermark }",
        replace: "segments: replica.log.segments(), highWatermark: Math.max(highWatermark, replica.logEndOffset) }",
      },
    ],
  },
  {
    name: "a follower advances its log start offset beyond its committed offset",
    package: "broker",
    find: "    if (leadingEpoch === undefined || config.retention === null) return null;",
    replace: "    if (leadingEpoch !== undefined || config.retention === null) return null;",
  },
  {
    name: "committed offsets expire like ordinary records",
    package: "broker",
    find: '      isInternalTopic(topic) || !config.cleanupPolicy.has("delete")\n',
    replace: '      isInternalTopic({ name: "!" })\n',
  },
  {
    name: "a record deletion is acknowledged before any follower has applied it",
    package: "broker",
    find: "      if (counts) lowWatermark =",
    replace: "      if (counts && lowWatermark < 0) lowWatermark =",
    also: [
      {
        find: "    if (offset <= replica.logStartOffset) return;",
        replace: "    if (offset <= replica.logStartOffset || this.#owner.leadingEpoch === undefined) return;",
      },
      {
        find: "    return this.startOf(node) >= this.#owner.replica.logStartOffset;",
        replace: "    return this.startOf(node) >= 0;",
      },
    ],
    seedsMax: 10_000,
  },
  {
    name: "commits are acknowledged before they are replicated (KAFKA-15784)",
    package: "broker",
    find: "    this.#armTimeout(APPEND_TIMEOUT_MS);",
    replace: "    this.#armTimeout(APPEND_TIMEOUT_MS);\n    complete(append, { done: 0, settled: 0 });",
  },
  {
    name: "a fenced producer writes to the transaction of its successor",
    package: "broker",
    find: "  if (current.producerEpoch !== request.producerEpoch) return reject(errorCodes.PRODUCER_FENCED);\n  const isOpen",
    replace: "  const isOpen",
  },
  {
    name: "a delayed EndTxn ends the next transaction (KAFKA-17754)",
    package: "broker",
    find: "  if (current.producerEpoch !== request.producerEpoch && !isRepeated) return",
    replace: "  if (current.producerEpoch < request.producerEpoch && !isRepeated) return",
  },
  {
    name: "committed offsets are not loaded on failover",
    package: "broker",
    find: "      else this.#state.apply(stored, batch.producer, batch.baseOffset);",
    replace: "",
  },
  {
    name: "evicted members may commit offsets",
    package: "broker",
    find:
      "    if (error !== errorCodes.NONE) return error;\n" +
      "    if (!this.#rebalance.isCurrent(from.memberId, from.generationId)) return errorCodes.ILLEGAL_GENERATION;\n    // The member knows the new",
    replace: "    if (error === errorCodes.UNKNOWN_MEMBER_ID) return errorCodes.NONE;\n    // The member knows the new",
  },
  {
    name: "two members own a partition in one generation",
    package: "broker",
    find: "      member.assignment = assignments.get(member.memberId) ?? NO_BYTES;",
    replace: "      member.assignment = [...assignments.values()][0] ?? NO_BYTES;",
  },
  {
    name: "a partition is reassigned before its owner has revoked it (KIP-848)",
    package: "broker",
    find: "      if (!target.isFree(topicId, partition) && !hasPartition(released, topicId, partition)) {",
    replace: "      if (!target.isFree(topicId, partition) && partition < 0) {",
  },
  {
    name: "a replica that acknowledged unsynced records stays in the ISR after a crash",
    package: "broker",
    find: "[...unsyncedReplicas(), ...truncated];",
    replace: "truncated;",
    seedsMax: 10_000,
  },
  {
    name: "compaction passes the high watermark (KAFKA-13194, KAFKA-5634)",
    package: "broker",
    find: "  const endOffsetMax = Math.min(partition.lastStableOffset, replaceableEndOffset,",
    replace: "  const endOffsetMax = Math.min(replaceableEndOffset,",
  },
  {
    name: "compaction also removes the last record of a key",
    package: "broker",
    find: "rules.keys.get(key) > offset",
    replace: "rules.keys.get(key) >= offset",
  },
  {
    name: "a follower inside a compacted range is sent the whole range",
    package: "wal",
    find: "    const payload = this.#from(range.offset, read);",
    replace: "    const payload = range.offset < 0 ? this.#from(range.offset, read) : read;",
  },
  {
    name: "a transaction is stable before its marker is committed",
    package: "broker",
    find: "    if (offset >= this.#highWatermark) this.#awaitCommit(firstOffset, offset);",
    replace: "",
  },
  {
    name: "a fetch takes the high watermark for the last stable offset, and reports it as such",
    package: "broker",
    find: "this.lastStableOffset = Math.min(partition.lastStableOffset, highWatermark);",
    replace: "this.lastStableOffset = highWatermark;",
  },
  {
    name: "a write with acks=1 is acknowledged with the offset of the high watermark",
    package: "broker",
    find: "response.baseOffset = outcome.baseOffset;",
    replace: "response.baseOffset = request.acks === 1 ? partition.highWatermark : outcome.baseOffset;",
  },
  {
    name: "a consumer skips the first batch after a compacted range",
    package: "broker",
    find: "if (header.recordsCount > 0) return bytes.subarray(position);",
    replace:
      "const rest = bytes.subarray(position + header.sizeBytes);\n" +
      "if (header.recordsCount > 0) return rest.length > 0 ? rest : bytes.subarray(position);",
  },
  {
    name: "a consumer receives the empty batches that compaction has left",
    package: "broker",
    find: "    replica.expectPlaceholdersBelow(this.#endOffset);",
    replace: "",
  },
  {
    name: "a metadata snapshot forgets the allocated producer ids",
    package: "broker",
    find: "nextProducerId: readInteger(message.nextProducerId),",
    replace: "nextProducerId: 0,",
  },
  {
    name: "a running leader forgets the producers of the batches that it deletes",
    package: "broker",
    find: "    this.log.deleteBefore(offset, done);",
    replace: "    this.log.deleteBefore(offset, done);\n    if (offset === this.logEndOffset) this.#producers.clear();",
    test: {
      file: "packages/verification/src/scenario/forgotten-producers.sim.test.ts",
      name: "a leader that keeps running recognizes the retry of a batch that it has deleted",
    },
  },
  {
    name: "corruption: a repair waits for a move",
    package: "broker",
    find: "    const others = [...new Set([...image.isr, ...image.replicas])]",
    replace:
      "if (image.reassignment !== undefined) return this.#retry(repair);\n" +
      "const others = [...new Set([...image.isr, ...image.replicas])]",
    fault: "batchRot",
  },
  {
    name: "corruption: every repair is a refill, whatever the free space",
    package: "broker",
    find:
      "if (copy === null || !this.#overwrite(repair, copy, position)) " +
      "this.#handOverOrRefill(repair, image, holders);",
    replace:
      "if (batches !== null && image.isr.length > 1 && image.isr.length === image.replicas.length) {\n" +
      "  repair.corruption.quarantine();\n" +
      "} else this.#handOverOrRefill(repair, image, holders);",
    fault: "batchRot",
  },
];
