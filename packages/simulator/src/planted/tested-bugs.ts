import type { PlantedBug } from "./planted-bug.ts";

/** What it takes to meet these does not happen in a simulated minute, or only harms who does not repeat himself: a test has to fail. */
export const TESTED_BUGS: readonly PlantedBug[] = [
  {
    name: "producer ids depend only on the stored counter",
    package: "broker",
    find: "Math.max(image.nextProducerId, minProducerId);",
    replace: "Math.max(image.nextProducerId, 0 * minProducerId);",
    test: {
      file: "packages/simulator/src/scenario/rollback.sim.test.ts",
      name: "no producer id is issued twice after all nodes are restored from a backup",
    },
  },
  {
    name: "a quorum recovery reuses the epochs of the lost voters",
    package: "broker",
    find: "leaderEpoch: partition.leaderEpoch + LEADER_EPOCH_GAP,",
    replace: "leaderEpoch: partition.leaderEpoch,",
    test: {
      file: "packages/simulator/src/scenario/rollback.sim.test.ts",
      name: "no producer id or epoch is reused after the quorum is recovered from a stale node",
    },
  },
  {
    name: "a topic that acknowledges early no more is trusted after a crash, though not all of it was on disk",
    package: "broker",
    find: "  rememberEarlyAcks(image, configs, topic.configs);",
    replace: "  rememberEarlyAcks(image, configs);",
    test: {
      file: "packages/broker/src/metadata/apply/alter-topic-configs.test.ts",
      name: "remembers that a topic has acknowledged early: what flush.messages allowed may not be on disk yet",
    },
  },
  {
    name: "a truncation that a crash undoes is built upon before it is on disk",
    package: "wal",
    find: "isNear && this.readableEndOffset === this.#logEndOffset ?",
    replace: "isNear ?",
    test: {
      file: "packages/wal/src/wal.test.ts",
      name: "are never acknowledged sooner on top of a creation or a truncation that a crash would undo",
    },
  },
  {
    name: "the checkpoint of a shutdown takes a log for sound that a write had failed on",
    package: "wal",
    find: '    return this.#soundness === "offline";',
    replace: '    return this.state === "offline";',
    test: {
      file: "packages/wal/src/wal.faults.test.ts",
      name: "a log that is offline when the node shuts down keeps its part of the journal",
    },
  },
  {
    name: "what was read ahead of a log is served after the log was cut",
    package: "wal",
    find: "    if (segment !== this.segment || segment.cuts !== this.#cuts) return false;",
    replace: "    if (segment !== this.segment || segment.cuts < this.#cuts) return false;",
    test: {
      file: "packages/wal/src/log/loaded-parts.test.ts",
      name: "is cut, and goes on with other batches",
    },
  },
  {
    name: "a fetch that waited for the disk does not see that a partition is no longer led here",
    package: "broker",
    find: "    this.#fetch.lookAgain(this.#parts);\n",
    replace: "",
    test: {
      file: "packages/broker/src/handlers/fetch.test.ts",
      name: "is told what has become of the partitions meanwhile, also of one that was read before",
    },
  },
  {
    name: "a batch whose offset has rotted is served with another one",
    package: "wal",
    find: "expectedOffset = position === 0 ? this.baseOffset : undefined",
    replace: "expectedOffset?: number",
    test: {
      file: "packages/wal/src/log/rot.test.ts",
      name: "in the first offset of a segment, which no checksum covers, is found though the batch holds what is asked for",
    },
  },
  {
    name: "records go too late, since a timestamp had rotted where a log was cut",
    package: "wal",
    find: "      this.requireIntact(position, frame);\n      this.#index(",
    replace: "      this.#index(",
    test: {
      file: "packages/wal/src/log/rot.test.ts",
      name: "in a timestamp before the place of a truncation does not change how old the rest is held to be",
    },
  },
  {
    name: "records go too early, since a power cut took the index that says how late they are",
    package: "wal",
    find: "    if (this.#max.lastOffset >= offset) this.#indexFrom(offset);",
    replace: "    this.#max = this.#indexes.times.last() ?? NO_TIME;",
    test: {
      file: "packages/wal/src/log/lost-index.test.ts",
      name: "does not make a log seem older than it is",
    },
  },
  {
    name: "damage right after a shutdown is taken for the end of the journal",
    package: "wal",
    find: "    if ((state.expected ?? 1) <= this.#upTo) this.#requireTornTail(all, end);",
    replace: "    if (state.farewell === null && (state.expected ?? 1) <= this.#upTo) this.#requireTornTail(all, end);",
    test: {
      file: "packages/wal/src/journal/scan.test.ts",
      name: "rot in the first group after a shutdown, which could else pass for the end",
    },
  },
  {
    name: "a replica lives on behind a leader that lacks what it has committed",
    package: "broker",
    find: "    if (known !== undefined && this.#offers.isOvertaken(known, image)) this.#overtaken(known, image);\n",
    replace: "",
    test: {
      file: "packages/broker/src/partition/replica-offers.test.ts",
      name: "a replica that had more begins anew behind the new leader, with the log that it has, and says what is lost",
    },
  },
  {
    name: "a batch overtakes the first one of its producer",
    package: "broker",
    find: "    if (!isSequenceAfter(baseSequence, refused.baseSequence)) return",
    replace: "    if (!isSequenceAfter(baseSequence, baseSequence)) return",
    test: {
      file: "packages/broker/src/partition/unknown-producers.test.ts",
      name: "overtake no batch that the leader has refused",
    },
  },
  {
    name: "a new log takes any first batch of a producer",
    package: "broker",
    find: "    if (replica.logEndOffset === 0) {",
    replace: "    if (replica.logEndOffset < 0) {",
    test: {
      file: "packages/broker/src/partition/unknown-producers.test.ts",
      name: "begin a log that never held a record with 0",
    },
  },
  {
    name: "a batch overtakes one of its producer that was damaged on its way",
    package: "broker",
    find: "    return comesAgain ? {",
    replace: "    return comesAgain || refused === undefined ? {",
    test: {
      file: "packages/broker/src/handlers/produce.test.ts",
      name: "can send it again: the next one, which was under way, has not taken its place",
    },
  },
  {
    name: "a node keeps to itself that its disk is full, and what it leads takes no records",
    package: "broker",
    find: "    if (said === this.#diskFull) return;",
    replace: "    if (said === this.#diskFull || this.#diskFull) return;",
    test: {
      file: "packages/simulator/src/cluster/full-disks.sim.test.ts",
      name: "of the leader: another one leads, and the node comes back when it has room",
    },
  },
  {
    name: "a topic that lacked nodes grows over what an operator has decided since",
    package: "broker",
    find: "reassignment === undefined && target.length <= replicasWanted",
    replace: "reassignment === undefined && replicasWanted > 0",
    test: {
      file: "packages/broker/src/metadata/apply/alter-reassignments.test.ts",
      name: "stays as it was where somebody has cancelled that",
    },
  },
  {
    name: "a topic begins with fewer replicas than a record needs to be acknowledged",
    package: "broker",
    find: "Math.max(majority, this.#minInsyncReplicas(request))",
    replace: "majority",
    test: {
      file: "packages/broker/src/metadata/topic-creator.test.ts",
      name: "begins with as many as are needed in sync",
    },
  },
  {
    name: "a tombstone goes while a follower is behind, which never hears of it",
    package: "broker",
    find: "          return partition.isr.length === partition.image.replicas.length;",
    replace: "          return partition.image.replicas.length > 0;",
    test: {
      file: "packages/broker/src/compaction/log-cleaner.test.ts",
      name: "lets no more tombstones go once there is a replica that may lack them, in the middle of a pass",
    },
  },
  {
    name: "a follower goes on with an old copy of its log, behind tombstones that the leader has removed",
    package: "broker",
    find: "    if (this.#hasEarlierRecords) requireAllTombstones(payload);",
    replace: "    if (this.#hasEarlierRecords && payload.length < 0) requireAllTombstones(payload);",
    test: {
      file: "packages/simulator/src/scenario/accidents.sim.test.ts",
      name: "a folder that is older than the leader's tombstones brings no deleted key back",
    },
  },
  {
    name: "a replica that has missed its own removal does not check for removed tombstones",
    package: "broker",
    find: "    if (known !== undefined && mayHideRemoval(known.image, image)) known.replica.forgetLeader();\n",
    replace: "",
    test: {
      file: "packages/simulator/src/scenario/moved-while-paused.sim.test.ts",
      name: "a deleted key stays deleted on a replica that misses its own removal through a metadata snapshot",
    },
  },
  {
    name: "a coordinator does not wait until what it has loaded is committed",
    package: "broker",
    find: "    if (atEnd) this.#awaitCommit();",
    replace: '    if (atEnd) this.#finish({ kind: "loaded", state: this.#state });',
    test: {
      file: "packages/broker/src/coordinator/groups/group-coordinator.test.ts",
      name: "waits until what was read is committed",
    },
  },
  {
    name: "a replica whose log has failed may be elected",
    package: "broker",
    find: "    if (candidates.failed?.includes(nodeId) || !isTrusted(",
    replace: "    if (!isTrusted(",
    test: {
      file: "packages/broker/src/metadata/apply/fail-replicas.test.ts",
      name: "keeps the only in-sync replica, and nobody leads, not even after fencing and back",
    },
  },
  {
    name: "a log that has failed is led again when the metadata says so",
    package: "broker",
    find: "    const leads = image.leader === this.#host.self && this.#fault === null;",
    replace: "    const leads = image.leader === this.#host.self;",
    test: {
      file: "packages/broker/src/partition/partition.test.ts",
      name: "never acknowledges what the disk failed to keep, and is out of service from then on",
    },
  },
  {
    name: "the only log in sync is dropped when it fails",
    package: "broker",
    find: "    if (leader === NO_LEADER) this.#sayOffline(failed, isr.includes(this.#init.self));",
    replace: "    if (isr.includes(this.#init.self)) this.#drop(partition, 0);",
    test: {
      file: "packages/broker/src/partition/failed-replicas.test.ts",
      name: "tells nothing that the registration has told, and says once that the only replica has failed",
    },
  },
  {
    name: "a corrupt log is deleted before its replacement has caught up",
    package: "broker",
    find: "    log.retained?.retain();\n    this.#offers",
    replace: "    this.#offers",
    test: {
      file: "packages/simulator/src/cluster/last-copy.sim.test.ts",
      name: "survives on a corrupt follower whose leader has lost its disk, and wins the unclean election",
    },
  },
  {
    name: "an unclean election ignores the intact prefix of a corrupt log",
    package: "broker",
    find: "    if (leader === NO_LEADER) return awaitsPrefix(partition);",
    replace: "    if (leader === NO_LEADER) return false;",
    test: {
      file: "packages/simulator/src/cluster/last-copy.sim.test.ts",
      name: "stays in quarantine while the leader in the metadata is dead, and wins the unclean election",
    },
  },
  {
    name: "a corrupt log that is partly restored passes for complete",
    package: "broker",
    find: 'export const NO_COMPLETE_DIRECTORY = "none";',
    replace: "export const NO_COMPLETE_DIRECTORY = undefined as unknown as string;",
    test: {
      file: "packages/simulator/src/cluster/last-copy.sim.test.ts",
      name: "is not elected as if it were complete after a restart in the middle of its restore",
    },
  },
  {
    name: "a follower deletes its whole log for a leader with an empty disk",
    package: "broker",
    find: "this.log.logStartOffset)) this.log.retained?.retain();",
    replace: "this.log.logStartOffset)) void 0;",
    test: {
      file: "packages/simulator/src/cluster/last-copy.sim.test.ts",
      name: "is kept by a follower whose leader was elected with an empty disk",
    },
  },
  {
    name: "a transaction is aborted whose commit was decided",
    package: "broker",
    find: "  if (isEnding(current)) return refuse(errorCodes.CONCURRENT_TRANSACTIONS);",
    replace: "  if (isEnding(current)) return decideFence(request.transactionVersion, situation);",
    also: [{ find: '  if (current?.status !== "Ongoing") return', replace: "  if (current === undefined) return" }],
    test: {
      file: "packages/broker/src/coordinator/transactions/transitions.test.ts",
      name: "is left alone once its transaction has ended",
    },
  },
  {
    name: "the truncated tail counts as durable still",
    package: "wal",
    find: "    this.#durableEndOffset = Math.min(this.#durableEndOffset, offset);",
    replace: "",
    test: {
      file: "packages/wal/src/wal.test.ts",
      name: "are never acknowledged sooner on top of a creation or a truncation that a crash would undo",
    },
  },
  {
    name: "a reader is given what a truncation has cut (KAFKA-18723)",
    package: "wal",
    find: "Math.min(range.endOffset ?? Number.POSITIVE_INFINITY, files.readableEndOffset)",
    replace: "Math.min(range.endOffset ?? Number.POSITIVE_INFINITY, this.#log.logEndOffset)",
    test: {
      file: "packages/wal/src/log/truncated-reads.test.ts",
      name: "what was cut is never read, whatever takes its place and whenever the disk is done (KAFKA-18723)",
    },
  },
  {
    name: "a log is appended to after a write has failed (KAFKA-10778)",
    package: "wal",
    find: '    if (this.state === "online") return;',
    replace: '    if (this.state !== "closed") return;',
    test: {
      file: "packages/wal/src/wal.faults.test.ts",
      name: "a write that fails puts the log offline; what the journal has comes back with a restart",
    },
  },
  {
    name: "a read of many batches goes on as if it had returned one",
    package: "wal",
    find: "    this.#hint({ offset, segment, position: position + end });",
    replace: "    this.#hint({ offset, segment, position: position + first.sizeBytes });",
    test: {
      file: "packages/wal/src/log/partition-log.property.test.ts",
      name: "is an array of batches, for any sequence of operations",
    },
  },
  {
    name: "a follower that came before the leader knew of the partition does not ask again",
    package: "wal",
    find: "    else this.#retryLater(follow);",
    replace: "",
    test: {
      file: "packages/wal/src/replication/sink-recovery.test.ts",
      name: "that is refused is made again with growing delays, which a durable append ends",
    },
  },
  {
    name: "the checksum leaves out a part of the batch",
    package: "kafka-protocol",
    find: "  return crc32c(bytes.subarray(position + OFFSET_ATTRIBUTES,",
    replace: "  return crc32c(bytes.subarray(position + OFFSET_ATTRIBUTES + 4,",
    test: {
      file: "packages/kafka-protocol/src/records/batch-header.test.ts",
      name: "notices every bit of what the CRC covers, and of the CRC",
    },
  },
  {
    name: "a process with another disk is let in by a stale ISR change (KIP-903)",
    package: "broker",
    find: "node?.fenced === false && node.nodeEpoch === nodeEpoch",
    replace: "node?.fenced === false && nodeEpoch > 0",
    test: {
      file: "packages/broker/src/metadata/apply/change-isr.test.ts",
      name: "refuses a member that has restarted since it was in sync (KIP-903)",
    },
  },
  {
    name: "ISR changes that wait for each other let in whoever has come meanwhile (KIP-903)",
    package: "broker",
    find: "    const changes = wished.map((each) => each.wish);",
    replace: [
      "    const { nodes } = this.#options.image();",
      "    const isr = ({ isr }: IsrWish) => isr.map(({ nodeId }) => ({ nodeId, nodeEpoch: nodes.get(nodeId)!.nodeEpoch }));",
      "    const changes = wished.map((each) => ({ ...each.wish, isr: isr(each.wish) }));",
    ].join("\n"),
    test: {
      file: "packages/broker/src/partition/isr-proposals.test.ts",
      name: "names the members as they were registered when it was decided that they are in sync (KIP-903)",
    },
  },
  {
    name: "an ISR change counts whatever happened since it was asked for (KIP-497)",
    package: "broker",
    find: "  if (partition.partitionEpoch !== command.partitionEpoch) {",
    replace: "  if (partition.partitionEpoch < command.partitionEpoch) {",
    test: {
      file: "packages/broker/src/metadata/apply/change-isr.test.ts",
      name: "counts once: the same command again finds another partition epoch",
    },
  },
  {
    name: "offsets expire while their group rebalances (KAFKA-13636)",
    package: "broker",
    find: "    return isKnown ? this.subscribedTopics : undefined;",
    replace: "    return isKnown ? this.subscribedTopics : new Set();",
    test: {
      file: "packages/broker/src/coordinator/groups/offset-retention.test.ts",
      name: "leaves a group alone that rebalances or that someone is about to join",
    },
  },
  {
    name: "offsets are written to a transaction that has ended meanwhile (KAFKA-14402)",
    package: "broker",
    find: "      if (error === errorCodes.NONE) this.#commitVerified(request, { ...producer, verification }, respond);",
    replace:
      "      const later = this.#log.verification(this.#at, producer);\n" +
      "      if (error === errorCodes.NONE) this.#commitVerified(request, { ...producer, verification: later }, respond);",
    test: {
      file: "packages/broker/src/coordinator/groups/transactional-commits.test.ts",
      name: "may agree too late: nobody would end what is written after the marker (KAFKA-14402)",
    },
  },
  {
    name: "an offset of a transaction takes the place of a later one when it is committed",
    package: "broker",
    find: "      if (other.position < position) other.value = null;",
    replace: "",
    test: {
      file: "packages/broker/src/coordinator/groups/transactional-commits.test.ts",
      name: "gives way to an ordinary commit behind it, which compaction would keep, too",
    },
  },
  {
    name: "a node answers for groups that another one coordinates",
    package: "broker",
    find: "this.shard(partitionOfKey(key, partitionCount))",
    replace: "this.shard([...this.#slots.keys()][0] ?? 0)",
    test: {
      file: "packages/broker/src/coordinator/groups/group-coordinator.test.ts",
      name: "group by group",
    },
  },
  {
    name: "a voter that lost its disk still votes (KIP-853)",
    package: "broker",
    find: "  const isKnown = folder === undefined || folder === speaker.directoryId;",
    replace: "  const isKnown = folder === undefined || folder !== null;",
    test: {
      file: "packages/broker/src/cluster/quorum/folder-of.test.ts",
      name: "a founder's with the folder that it registered with, and no other",
    },
  },
  {
    name: "a replica that has crashed leads before its log was compared",
    package: "broker",
    find: "  return !candidates.unproven?.includes(nodeId) || ",
    replace: "  return candidates.unproven?.length !== 0 || ",
    test: {
      file: "packages/broker/src/metadata/apply/unproven-replicas.test.ts",
      name: "one alone waits for another, however long it is",
    },
  },
  {
    name: "an older copy of a data folder votes as if it were the newest",
    package: "broker",
    find: "  return connectionIncarnation(known.incarnation) !== speaker.incarnation;",
    replace: "  return connectionIncarnation(known.incarnation) === null;",
    test: {
      file: "packages/broker/src/cluster/quorum/folder-of.test.ts",
      name: "is a folder that was not opened more often than the one that is known",
    },
  },
  {
    name: "a node that was removed stops while its vote is needed",
    package: "broker",
    find: "      if (this.#options.hasVote()) return this.#lookAgain();\n",
    replace: "",
    test: {
      file: "packages/broker/src/cluster/controller/registration.test.ts",
      name: "stops when its vote is not needed any more, and proposes nothing",
    },
  },
  {
    name: "a cancelled reassignment leaves fewer copies than a record was acknowledged with",
    package: "broker",
    find: "image.featureLevel >= LEVELS.keepsCopies ? ",
    replace: "image.featureLevel < 0 ? ",
    test: {
      file: "packages/broker/src/metadata/apply/alter-reassignments.test.ts",
      name: "is neither cancelled nor turned elsewhere while too few replicas of before are in sync",
    },
  },
  {
    name: "a learner believes for ever in a leader that has lost the entry which added it",
    package: "raft-core",
    find: "  else core.leader = NO_NODE;\n",
    replace: "",
    test: {
      file: "packages/raft-core/test/membership.test.ts",
      name: "a learner that hears nothing for an election timeout knows no leader, until it hears one again",
    },
  },
  {
    name: "a tombstone goes after a replica has been added that may never hear of it",
    package: "broker",
    find: "        get tombstonesMayGo() {\n          return partition.isr.length === partition.image.replicas.length;\n        },",
    replace: "        tombstonesMayGo: partition.isr.length === partition.image.replicas.length,",
    test: {
      file: "packages/broker/src/compaction/log-cleaner.test.ts",
      name: "lets no more tombstones go once there is a replica that may lack them, in the middle of a pass",
    },
  },
  {
    name: "records are back whose deletion was answered, when a replica leads that was not in sync",
    package: "broker",
    find: "image.elr?.includes(node) === true || ",
    replace: "",
    test: {
      file: "packages/broker/src/partition/log-start.test.ts",
      name: "waits for a node that is down where that may lead without being in sync: it would bring them back",
    },
  },
  {
    name: "nodes that lost their disks found a new cluster beside the one that still has everything",
    package: "broker",
    find: "    if (knowing.length > 0) return this.#join(knowing);\n",
    replace: "",
    test: {
      file: "packages/simulator/src/cluster/founding.sim.test.ts",
      name: "found nothing beside a node that still has the cluster, whether it is up or comes a little later",
    },
  },
  {
    name: "a node hears those of another cluster that was founded under the same id",
    package: "broker",
    find: "    return birth !== 0 && this.birth !== 0 && birth !== this.birth;",
    replace: "    return birth < 0;",
    test: {
      file: "packages/simulator/src/cluster/founding.sim.test.ts",
      name: "join the node that a quorum was recovered from, and until then the other cluster is left alone",
    },
  },
  {
    name: "a clock that jumps makes records old",
    package: "broker",
    find: "    if (leadMs <= this.#leadMs + STEP_MS_MAX) return true;",
    replace: "    if (leadMs <= this.#leadMs + STEP_MS_MAX * 1e9) return true;",
    test: {
      file: "packages/broker/src/cluster/time/retention-time.test.ts",
      name: "does not go forward with a jump that is taken back",
    },
  },
  {
    name: "a node that boots with a clock far ahead deletes what it leads",
    package: "broker",
    find: "    if (!this.#hasOthers()) return true;",
    replace: "    if (this.#startMs >= 0) return true;",
    also: [{ find: "Math.round(expectedMs);", replace: "ownMs;" }],
    test: {
      file: "packages/simulator/src/cluster/clocks.sim.test.ts",
      name: "that boots 400 days ahead deletes nothing when it leads again, and says so",
    },
  },
  {
    name: "a node that boots with a clock in the past stamps records that the next leader deletes",
    package: "broker",
    find: "Math.round(expectedMs);",
    replace: "ownMs;",
    test: {
      file: "packages/simulator/src/cluster/clocks.sim.test.ts",
      name: "that boots in the past, and leads, stamps nothing that the next leader deletes",
    },
  },
  {
    name: "a producer goes on with an epoch that cannot be raised any more (KAFKA-18660)",
    package: "broker",
    find: "  return producerEpoch >= EPOCH_MAX - 1;",
    replace: "  return producerEpoch > EPOCH_MAX;",
    test: {
      file: "packages/broker/src/coordinator/transactions/transitions.test.ts",
      name: "goes on with another producer id where the epochs are used up (KAFKA-18660)",
    },
  },
  {
    name: "a producer is fenced by two epochs at once (KAFKA-19367)",
    package: "broker",
    find: '    return prepare({ result: "abort", transactionVersion }, situation, current);',
    replace:
      "    const raised = { ...current, producerEpoch: current.producerEpoch + 1 };\n" +
      '    return prepare({ result: "abort", transactionVersion }, situation, raised);',
    test: {
      file: "packages/broker/src/coordinator/transactions/transitions.test.ts",
      name: "is told that its transaction is aborted, and with which epoch to go on",
    },
  },
  {
    name: "a coordinator forgets that a record of a transaction may be in the log",
    package: "broker",
    find: "      if (error !== errorCodes.NONE) this.#failed.add(id);\n      done(error);",
    replace: "      done(error);",
    test: {
      file: "packages/broker/src/coordinator/transactions/transaction-coordinator.test.ts",
      name: "keeps the id from changing until it is known",
    },
  },
  {
    name: "a new coordinator leaves transactions half ended",
    package: "broker",
    find: "    for (const id of state.transactions.keys()) this.#changed(id);\n",
    replace: "",
    test: {
      file: "packages/broker/src/coordinator/transactions/transaction-coordinator.test.ts",
      name: "a partition that refuses a marker leaves the transaction to the next coordinator",
    },
  },
  {
    name: "a coordinator that refuses a producer has the markers of the transaction that ends written twice",
    package: "broker",
    find: "    if (!isOver && this.#ending.has(transactionalId)) return;\n",
    replace: "",
    test: {
      file: "packages/broker/src/coordinator/transactions/transaction-coordinator.test.ts",
      name: "a producer that is refused while a transaction ends has no second markers written, which could end the next one",
    },
  },
  {
    name: "a coordinator that is none any more says that a partition belongs to a transaction that it takes for another",
    package: "broker",
    find: "  const isSure = isCommitted && request.transactionVersion >= EPOCH_PER_TRANSACTION;",
    replace: "  const isSure = isCommitted && request.producerId >= 0;",
    test: {
      file: "packages/broker/src/coordinator/transactions/transitions.test.ts",
      name: "writes nothing for partitions that are in it, where the epoch says which transaction is meant",
    },
  },
  {
    name: "read_committed reads to the high watermark (KAFKA-9807)",
    package: "broker",
    find: "isCommittedOnly ? this.lastStableOffset : highWatermark",
    replace: "highWatermark",
    test: {
      file: "packages/broker/src/handlers/read-committed.test.ts",
      name: "gets what is below the last stable offset, and the aborted transactions of which that has records",
    },
  },
  {
    name: "a batch opens the next transaction by the consent for the one before (KAFKA-14402)",
    package: "broker",
    find: "    if (!isOfNext) this.#pending.delete(",
    replace: "    if (!isOfNext && producerEpoch < 0) this.#pending.delete(",
    test: {
      file: "packages/broker/src/partition/partition-transactions.test.ts",
      name: "is refused where a marker of its producer has come since it was verified (KAFKA-14402)",
    },
  },
  {
    name: "a marker that its coordinator has given up is written when it arrives late",
    package: "broker",
    find: "    return number < known;",
    replace: "    return number < 0;",
    test: {
      file: "packages/broker/src/coordinator/delivery/marker-delivery.test.ts",
      name: "a marker that comes after the one that was sent in its place is not written",
    },
  },
  {
    name: "a coordinator takes a topic for deleted that it has not heard of",
    package: "broker",
    find: "if (!isKnown.includes(false))",
    replace: "if (isKnown.length > 0)",
    test: {
      file: "packages/broker/src/coordinator/delivery/add-partitions.test.ts",
      name: "a coordinator that has not heard of a topic does not add it, since it would take it for a deleted one later",
    },
  },
  {
    name: "a marker that is there already is refused for ever (KAFKA-19999)",
    package: "broker",
    find: "isOfEpoch && hasOwnEpoch && !isRepeated",
    replace: "isOfEpoch && (hasOwnEpoch || !isRepeated)",
    test: {
      file: "packages/broker/src/partition/partition-transactions.test.ts",
      name: "may come again after a failover of its coordinator, and does no harm (KAFKA-19999)",
    },
  },
  {
    name: "compaction passes the last stable offset (KAFKA-13194)",
    package: "broker",
    find: "Math.min(partition.lastStableOffset, replaceableEndOffset)",
    replace: "Math.min(partition.highWatermark, replaceableEndOffset)",
    test: {
      file: "packages/broker/src/compaction/log-cleaner.test.ts",
      name: "does not pass the last stable offset: what an open transaction holds may be aborted yet",
    },
  },
  {
    name: "a member is told what is not stored (KIP-848)",
    package: "broker",
    find: "    this.#records.store((isStored) => respond(isStored ? answer : refusedHeartbeat(NOT_AVAILABLE)));",
    replace: "    this.#records.store(() => {});\n    respond(answer);",
    test: {
      file: "packages/broker/src/coordinator/groups/consumer-group.sim.test.ts",
      name: "groups of the consumer protocol keep their promises",
    },
  },
  {
    name: "a record of a group that could not be written counts as stored (KIP-848)",
    package: "broker",
    find: "      this.#completeFrom = Number.POSITIVE_INFINITY;",
    replace: "",
    test: {
      file: "packages/broker/src/coordinator/groups/consumer-group.sim.test.ts",
      name: "groups of the consumer protocol keep their promises",
    },
  },
];
