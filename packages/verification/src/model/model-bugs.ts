import type { InjectedBug } from "@chronik/testkit/verification";

/** A bug that exploring a given scope must find. */
export interface ModelBug extends InjectedBug {
  /** The name of the scope. */
  readonly scope: string;
}

export const MODEL_BUGS: readonly ModelBug[] = [
  {
    name: "a follower truncates to its high watermark (KIP-101)",
    package: "broker",
    find: "    partition.replica.follows(image.leader);",
    replace:
      "    const { replica, highWatermark } = partition;\n" +
      "    if (highWatermark < replica.logEndOffset) replica.truncateTo(highWatermark, () => {});\n" +
      "    replica.follows(image.leader);",
    scope: "failovers",
  },
  {
    name: "acks=all counts only the leader",
    package: "broker",
    find: "    for (const node of this.#maximal()) {",
    replace: "    for (const node of this.#maximal().slice(0, 0)) {",
    scope: "interleavings",
  },
  {
    name: "an ISR change takes effect before it is committed (KIP-497)",
    package: "broker",
    find: "    if (this.#pending === null) return this.#committed;",
    replace:
      "    if (this.#pending !== null) return this.#pending;\n    if (this.#pending === null) return this.#committed;",
    scope: "isr",
  },
  {
    name: "a node that was fenced in the meantime joins the ISR (KIP-841)",
    package: "broker",
    find: "node?.fenced === false && node.nodeEpoch === nodeEpoch",
    replace: "nodeEpoch <= (node?.nodeEpoch ?? 0)",
    scope: "quorum",
  },
  {
    name: "a follower joins the ISR below the start offset of the leader epoch",
    package: "broker",
    find: "    const floor = Math.max(highWatermark, leadership.startOffset);",
    replace: "    const floor = 0 * leadership.startOffset;",
    scope: "failovers",
  },
  {
    name: "min.insync.replicas is not enforced (KIP-966)",
    package: "broker",
    find: "    return this.isr.length < neededInSync(",
    replace: "    return this.isr.length < 0 * neededInSync(",
    scope: "min-isr",
  },
  {
    name: "the ELR stays when the ISR is large enough again (KIP-966)",
    package: "broker",
    find: "    if (least === undefined || (isr.length >= least && !holdsHighWatermark)) return undefined;",
    replace: "    if (least === undefined) return undefined;",
    scope: "min-isr",
  },
  {
    name: "the high watermark passes the end of the follower's log",
    package: "broker",
    find: "    this.#raiseHighWatermark(Math.min(highWatermark, this.replica.logEndOffset));",
    replace: "    this.#raiseHighWatermark(highWatermark + 1);",
    scope: "interleavings",
  },
  {
    name: "a node that has lost its disk stays in the ISR (KIP-966)",
    package: "broker",
    find: "const sameDirectory = before.directoryId === after.directoryId || ",
    replace: "const sameDirectory = before.directoryId.length === after.directoryId.length || ",
    scope: "wipes",
  },
  {
    name: "a fenced node may be elected",
    package: "broker",
    find: "    if (node === undefined || node.fenced) return false;",
    replace: "    if (node === undefined) return false;",
    scope: "power",
  },
  {
    name: "a follower truncates one batch more than it must (KAFKA-12460)",
    package: "wal",
    find: '{ kind: "truncate", offset } :',
    replace: '{ kind: "truncate", offset: Math.max(log.logStartOffset, offset - 1) } :',
    scope: "failovers",
  },
  {
    name: "a follower that diverges is served as if it did not",
    package: "wal",
    find: "    if (response === null) this.#accept(stream, message, leading);",
    replace: "    if (response !== undefined) this.#accept(stream, message, leading);",
    scope: "failovers",
  },
  {
    name: "a leader counts a follower that diverges (KAFKA-13141)",
    package: "wal",
    find: "    else stream.reply(response);",
    replace:
      "    else {\n      stream.reply(response);\n      this.#host.followerDurable(node, message, message.durableEndOffset);\n    }",
    scope: "failovers",
  },
  {
    name: "the high watermark is raised before the log is truncated (KAFKA-14704)",
    package: "wal",
    find: "    const { log } = follow;\n    const token = {};",
    replace:
      "    const { log } = follow;\n    this.#host.leaderProgress(follow, { highWatermark: log.logEndOffset, logStartOffset: 0 });\n    const token = {};",
    scope: "failovers",
  },
  {
    name: "a follower acknowledges records that are not on its disk",
    package: "wal",
    find: "const durableEndOffset = Math.min(log.ackableEndOffset, log.logEndOffset);",
    replace: "const durableEndOffset = log.logEndOffset;",
    scope: "disks",
  },
  {
    name: "a leader misses the completion of appends that it made as a follower",
    package: "wal",
    find: "    if (follow === undefined) return this.#host.durableAdvanced(appended);",
    replace: "    if (follow === undefined) return;",
    scope: "disks",
  },
  {
    name: "a leader commits what is not on its own disk",
    package: "broker",
    find: "leadership.inSync.leastDurable(this.replica.ackableEndOffset,",
    replace: "leadership.inSync.leastDurable(this.replica.logEndOffset,",
    scope: "disks",
  },
  {
    name: "the high watermark decreases with the followers' offsets",
    package: "broker",
    find: "    if (to <= this.#highWatermark) return false;",
    replace: "    if (to === this.#highWatermark || to < 0) return false;",
    scope: "restarts",
  },
  {
    name: "a leader that does not know the follower's last epoch compares offsets alone (KIP-279)",
    package: "wal",
    find: "  if (known.epoch !== lastEpoch || logEndOffset > known.endOffset ||",
    replace: "  if (logEndOffset > known.endOffset ||",
    also: [{ find: "  if (before !== undefined && before.endOffset >= logEndOffset) return before;\n", replace: "" }],
    scope: "double",
  },
];
