import type { InjectedBug } from "./injected-bug.ts";

const BUGS: readonly Omit<InjectedBug, "package">[] = [
  {
    name: "delivery resumes at the beginning of the batch that contains the start offset (apache/kafka#21051)",
    find: "const remaining =",
    replace:
      "if (offset === records.ranges.startOffset && offset < batchEnd) offset = header.baseOffset;\n" +
      "const remaining =",
  },
  {
    name: "a gap in the stored state is taken for finished records (apache/kafka#18696)",
    file: "share/delivery/record-ranges.ts",
    find: "deliveryCount } of batches) {",
    replace:
      "deliveryCount } of batches) {\n" +
      "this.update(this.endOffset, firstOffset - 1, (gap) => { gap.deliveryState = DELIVERY_STATES.archived; });",
  },
  {
    name: "with a full window, a redelivery covers the rest of its batch (apache/kafka#20738)",
    find: "let end = Math.min(batchEnd, next.lastOffset + 1);",
    replace:
      "let end = records.ranges.endOffset >= records.windowEndOffset ? batchEnd : " +
      "Math.min(batchEnd, next.lastOffset + 1);",
  },
  {
    name: "offsets that compaction has removed stay available (apache/kafka#19010)",
    find: "records.skip(offset, skipEnd - 1);",
    replace: "records.skip(Math.max(offset, header.baseOffset), skipEnd - 1);",
  },
  {
    name: "an expired lock does not wake waiting fetches (apache/kafka#16969)",
    find: "this.#loaded!.records.expire(); this.changed();",
    replace: "this.#loaded!.records.expire();",
    test: {
      file: "packages/broker/src/share/delivery/share-partition.test.ts",
      name: "wakes a waiting fetch as soon as a lock expires",
    },
  },
  {
    name: "a poison record uses up the deliveries of its neighbors",
    find: "return deliveryCount >= suspectCount(deliveryCountLimit);",
    replace: "return false;",
  },
  {
    name: "a transaction marker holds back the start offset",
    find: "records.skip(offset, skipEnd - 1);",
    replace: "records.skip(offset, (isControlBatch(header.attributes) ? header.baseOffset : skipEnd) - 1);",
  },
  {
    name: "aborted batches are delivered under read_committed",
    find: "&& !isAborted(header);",
    replace: ";",
  },
  {
    name: "the start offset stays behind when retention passes it",
    find: "records.skip(0, this.partition.startOffset - 1);",
    replace: ";",
  },
  {
    name: "a topic that was created again counts as initialized",
    file: "groups/share/partition-states.ts",
    find: "const topicId = topics.idOf(topic);",
    replace: "const topicId = [...this.names].find(([, name]) => name === topic)?.[0] ?? topics.idOf(topic);",
    also: [
      {
        find: "for (const [topicId, name] of this.#deletedTopics()) {",
        replace: "for (const [topicId, name] of new Map<TopicId, string>()) {",
      },
    ],
  },
  {
    name: "an added partition starts where the reset policy says (KAFKA-20742)",
    find: "startOffset: isAdded(key) ? 0 : -1",
    replace: "startOffset: -1",
  },
  {
    name: "an epoch bump under the same leader ends all locks",
    find: "isElected && hasSameLeadership(before, image) && this.#config.isDeleted !== true;",
    replace: "isElected && before.leaderEpoch === image.leaderEpoch;",
  },
  {
    name: "locks outlast an image that hides another leader",
    find: "return (after.leaderSinceEpoch ?? after.leaderEpoch) <= before.leaderEpoch + 1;",
    replace: "return true;",
    test: {
      file: "packages/broker/src/share/delivery/share-partition.test.ts",
      name: "closes if another node may have led in skipped epochs",
    },
  },
  {
    name: "a dead letter must fit the size limit of its topic",
    find: "produceHandler(services, NO_TRANSACTIONS, { limitsOf: routedSizeLimits })",
    replace: "produceHandler(services, NO_TRANSACTIONS)",
  },
  {
    name: "a dead letter of a compressed job is not compressed",
    find: 'if (codec === "none" || recompressor === undefined)',
    replace: "if (plain.length > 0 || recompressor === undefined)",
  },
  {
    name: "the end of a session releases the locks of all members",
    find: "if (range.owner !== owner) return;",
    replace: "if (range.owner === null) return;",
  },
  {
    name: "a record fails one delivery before the limit",
    find: "if (range.deliveryCount >= this.#context.settings().deliveryCountLimit)",
    replace: "if (range.deliveryCount + 1 >= this.#context.settings().deliveryCountLimit)",
  },
  {
    name: "an acknowledgement is confirmed before it is committed",
    find: "if (this.#records.isDirty) this.#waiting.push(done);",
    replace: "if (this.#records.isDirty) done(errorCodes.NONE);",
    test: {
      file: "packages/broker/src/share/delivery/share-partition.test.ts",
      name: "confirms acknowledgements when they are committed, and combines those that arrive during a write",
    },
  },
  {
    name: "a deposed leader delivers records",
    file: "share/handlers/pending-share-fetch.ts",
    find: "if (!this.#hasPassedBarrier) return",
    replace: "if (this.#deadlineMs < 0) return",
    test: {
      file: "packages/verification/src/cluster/share-groups.sim.test.ts",
      name: "a deposed leader does not deliver a record whose acknowledgement its successor has confirmed",
    },
  },
  {
    name: "a record is archived although its dead letter was not written",
    file: "share/delivery/archiver.ts",
    find: "if (error !== errorCodes.NONE) {",
    replace: "if (error === Infinity) {",
  },
  {
    name: "a batch from which compaction removed some records is skipped entirely",
    find: "const isDeliverable = header.recordsCount > 0 &&",
    replace: "const isDeliverable = header.recordsCount > header.lastOffsetDelta &&",
  },
];

/** Injected bugs in share groups. Most are mistakes that Kafka has made or guards against. */
export const SHARE_BUGS: readonly InjectedBug[] = BUGS.map((bug) => ({
  ...bug,
  name: `share groups: ${bug.name}`,
  package: "broker",
  needsShareGroup: true,
}));
