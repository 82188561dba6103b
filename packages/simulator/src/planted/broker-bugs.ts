import type { PlantedBug } from "./planted-bug.ts";

/** In partitions, metadata, sessions and groups. */
export const BROKER_BUGS: readonly PlantedBug[] = [
  {
    name: "a voter that lost its disk is never let in again (KIP-853)",
    package: "broker",
    find: "  return removal(view, node, why);\n}\n\nfunction removal",
    replace: "  return null;\n}\n\nfunction removal",
  },
  {
    name: "a replica that has crashed is believed to have all that it acknowledged",
    package: "broker",
    find: "stoppedIncarnation !== undefined && stoppedIncarnation !== before.incarnation;",
    replace: "stoppedIncarnation === before.incarnation && before.fenced && !before.fenced;",
    fault: "damageFolder",
  },
  {
    name: "an older copy of a data folder is taken for the newest",
    package: "broker",
    find: "known?.directoryStarts === undefined ||",
    replace: "known?.directoryStarts === undefined || known.nodeId > 0 ||",
    fault: "restoreFolder",
  },
  {
    name: "a metadata log that has lost its end is taken for whole",
    package: "broker",
    find: "  const { term, vote } = log.hardState();",
    replace: "  const { term, vote } = log.hardState();\n  if (term >= 0) return false;",
    fault: "damageFolder",
  },
  {
    name: "after a crash a node votes as if it remembered everything",
    package: "broker",
    find: "if (!hasCrashed || others.length === 0) return;",
    replace: "if (hasCrashed || others.length === 0) return;",
    fault: "restoreFolder",
  },
  {
    name: "a node whose disk is full stays in the ISRs, and producers wait for it",
    package: "broker",
    find: "  return nodeIds.every(hasRoom) ||",
    replace: "  return nodeIds.length > 1 || nodeIds.every(hasRoom) ||",
  },
  {
    name: "who waits when leadership ends is told that it worked",
    package: "broker",
    find: "    this.#leadership = null;\n    this.#answerAll(errorCodes.NOT_LEADER_OR_FOLLOWER);\n  }\n\n  #answerAll",
    replace: "    this.#leadership = null;\n    this.#answerAll(errorCodes.NONE);\n  }\n\n  #answerAll",
  },
  {
    name: "a retry is not told from a new batch",
    package: "broker",
    find: '    if (batch.producerId === NO_PRODUCER_ID) return { kind: "append" };',
    replace: '    if (batch.producerId >= NO_PRODUCER_ID) return { kind: "append" };',
  },
  {
    name: "leadership goes to a preferred leader that is not in sync",
    package: "broker",
    find:
      "    if (!awaitsPreferredLeader(image, partition)) return partition;\n" +
      "    return updatePartition(partition, { endsLeadership: true }, surroundings);",
    replace:
      "    const leader = partition.replicas[0]!;\n" +
      "    const isr = partition.replicas.filter((one) => one === leader || partition.isr.includes(one));\n" +
      "    return { ...updatePartition(partition, { endsLeadership: true, isr }, surroundings), leader };",
  },
  {
    name: "a new leader does not know its producers (KAFKA-14920)",
    package: "broker",
    find: "    if (taken && !this.#producersStale) this.#noteProducers(payload);",
    replace: "",
  },
  {
    name: "a snapshot of the producers is taken for newer than it is",
    package: "broker",
    find: "    let offset = this.log.restoreState((snapshot) => this.#producers.restore(snapshot));",
    replace:
      "    let offset = this.log.restoreState((snapshot) => this.#producers.restore(snapshot));\n" +
      "    if (offset > this.log.logStartOffset) offset = this.log.logEndOffset;",
  },
  {
    name: "the producers, and snapshots of them, stay ahead of a log that was truncated",
    package: "broker",
    find: "    if (offset < this.log.logEndOffset) this.#producersStale = true;",
    replace: "",
  },
  {
    name: "a storage error is answered with error code 0",
    package: "broker",
    find: "      fail(response, outcome.error);",
    replace: "      if (outcome.error !== errorCodes.KAFKA_STORAGE_ERROR) fail(response, outcome.error);",
  },
  {
    name: "consumers read above the high watermark",
    package: "broker",
    find: "    const { replica, highWatermark } = partition;",
    replace: "    const { replica } = partition;\n    const highWatermark = replica.logEndOffset;",
  },
  {
    name: "responses leave in the order in which they are ready",
    package: "broker",
    find: "    slot.chunks = chunks;",
    replace:
      "    slot.chunks = chunks;\n    this.#slots.splice(this.#slots.indexOf(slot), 1);\n    this.#slots.unshift(slot);",
  },
  {
    name: "a restarted leader goes on in its epoch (KAFKA-10527)",
    package: "broker",
    find: "  const endsLeadership = partition.leader === nodeId;",
    replace: "  const endsLeadership = false;",
  },
  {
    name: "unclean elections are held where nobody asked for them",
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
    name: "anyone may be elected, in sync or not (unclean election)",
    package: "broker",
    find: "    return updatePartition(partition, { isr, endsLeadership: partition.leader === nodeId }, surroundings);",
    replace:
      "    const live = partition.replicas.filter((member) => nodes.get(member)?.fenced === false);\n" +
      "    const last = partition.isr.length === 1 && live.length > 0 ? live : isr;\n" +
      "    return updatePartition(partition, { isr: last, endsLeadership: partition.leader === nodeId }, surroundings);",
  },
  {
    name: "a reassignment is over before all of its target is in sync",
    package: "broker",
    find: "  return replicas.every((nodeId) => partition.isr.includes(nodeId)) ? { replicas } : partition;",
    replace: "  return replicas.some((nodeId) => partition.isr.includes(nodeId)) ? { replicas } : partition;",
  },
  {
    name: "what a replica has said counts after it was removed",
    package: "broker",
    find: "update.endsEpoch === true || isLeft;",
    replace: "update.endsEpoch === true || (isLeft && false);",
  },
  {
    name: "a replica that is to go drops its log before the reassignment is over",
    package: "broker",
    find: "    if (!image.replicas.includes(this.#options.self)) return this.#removeStray(topic.name, key);",
    replace:
      "    const isToGo = image.reassignment?.removing.includes(this.#options.self) === true;\n" +
      "    if (isToGo || !image.replicas.includes(this.#options.self)) return this.#removeStray(topic.name, key);",
  },
  {
    name: "producer ids are given out twice",
    package: "broker",
    find: "  return { image: { ...image, nextProducerId },",
    replace: "  return { image: { ...image, nextProducerId: firstProducerId },",
  },
  {
    name: "retention passes the high watermark (KAFKA-5634, KAFKA-13194)",
    package: "broker",
    find: "    const offset = Math.min(logStartOffset, highWatermark);",
    replace: "    const offset = Math.min(logStartOffset, Math.max(highWatermark, replica.logEndOffset));",
    also: [
      {
        find: "segments: replica.log.segments(), highWatermark }",
        replace: "segments: replica.log.segments(), highWatermark: Math.max(highWatermark, replica.logEndOffset) }",
      },
    ],
  },
  {
    name: "a follower's log start goes beyond what it has committed: it decides by itself",
    package: "broker",
    find: "    if (leadingEpoch === undefined || config.retention === null) return null;",
    replace: "    if (leadingEpoch !== undefined || config.retention === null) return null;",
  },
  {
    name: "committed offsets grow old like other records",
    package: "broker",
    find: '      isInternalTopic(topic) || !config.cleanupPolicy.has("delete")\n',
    replace: '      isInternalTopic({ name: "!" })\n',
  },
  {
    name: "a deletion is answered though no follower has made it",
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
    replace: "    this.#armTimeout(APPEND_TIMEOUT_MS);\n    answer(append, { done: 0, settled: 0 });",
  },
  {
    name: "a fenced producer writes to the transaction of its successor",
    package: "broker",
    find: "  if (current.producerEpoch !== request.producerEpoch) return refuse(errorCodes.PRODUCER_FENCED);\n  const isOpen",
    replace: "  const isOpen",
  },
  {
    name: "the end of a transaction that comes late ends the next one (KAFKA-17754)",
    package: "broker",
    find: "  if (current.producerEpoch !== request.producerEpoch && !isRepeated) return",
    replace: "  if (current.producerEpoch < request.producerEpoch && !isRepeated) return",
  },
  {
    name: "committed offsets are not loaded on failover",
    package: "broker",
    find: "      else this.#state.apply(stored, batch.producer);",
    replace: "",
  },
  {
    name: "members that were thrown out may commit",
    package: "broker",
    find:
      "    if (error !== errorCodes.NONE) return error;\n" +
      "    if (from.generationId !== this.generationId) return errorCodes.ILLEGAL_GENERATION;\n    // It knows the new",
    replace: "    if (error === errorCodes.UNKNOWN_MEMBER_ID) return errorCodes.NONE;\n    // It knows the new",
  },
  {
    name: "two members own a partition in one generation",
    package: "broker",
    find: "      member.assignment = assignments.get(member.memberId) ?? NO_BYTES;",
    replace: "      member.assignment = [...assignments.values()][0] ?? NO_BYTES;",
  },
  {
    name: "a partition is given away before its owner has given it up (KIP-848)",
    package: "broker",
    find: "      if (!target.isFree(topicId, partition)) {",
    replace: "      if (!target.isFree(topicId, partition) && partition < 0) {",
  },
  {
    name: "a replica whose records were acknowledged before they were on disk stays in the ISR after a crash",
    package: "broker",
    find: "    return unsyncedReplicas();",
    replace: "    return unsyncedReplicas().slice(0, 0);",
    seedsMax: 10_000,
  },
  {
    name: "compaction passes the high watermark (KAFKA-13194, KAFKA-5634)",
    package: "broker",
    find: "  const endOffsetMax = Math.min(partition.lastStableOffset, replaceableEndOffset);",
    replace: "  const endOffsetMax = replaceableEndOffset;",
  },
  {
    name: "compaction takes the last record of a key, too",
    package: "broker",
    find: "rules.keys.get(key) > offset",
    replace: "rules.keys.get(key) >= offset",
  },
  {
    name: "a follower within what was compacted away is sent the whole of it",
    package: "wal",
    find: "    const payload = this.#from(range.offset, read);",
    replace: "    const payload = range.offset < 0 ? this.#from(range.offset, read) : read;",
  },
];
