import { describe, expect, test } from "vitest";
import { ForwardedReads } from "../src/forwarded-reads.ts";
import { MemoryLog, type Message, RawNode } from "../src/index.ts";

const life = (number: number) => ({ below: (bound: number) => number % bound });

describe("forwarded reads", () => {
  test("complete once each, under the application's id", () => {
    const reads = new ForwardedReads(life(3));
    const id = reads.add(7);
    expect([reads.count, reads.resolve(id), reads.resolve(id), reads.count]).toEqual([1, 7, undefined, 0]);
  });

  test("time out", () => {
    const reads = new ForwardedReads(life(3));
    reads.add(1);
    expect(reads.tick(2)).toEqual([]);
    reads.add(2);
    expect([reads.tick(2), reads.tick(2), reads.count]).toEqual([[1], [2], 0]);
  });

  test("do not match responses to another incarnation's requests", () => {
    const before = new ForwardedReads(life(3));
    const after = new ForwardedReads(life(4));
    const asked = [before.add(1), before.add(2)];
    after.add(1);
    expect(asked.map((id) => after.resolve(id))).toEqual([undefined, undefined]);
  });
});

/** A follower of node 2 in term 1 reads, crashes, restarts, and reads again with the same id. */
test("a response to an earlier incarnation confirms no later read", () => {
  const log = new MemoryLog();
  const follower = (number: number) => {
    const node = new RawNode({ id: 1, voters: [1, 2, 3], log, random: life(number) });
    node.step({ kind: "heartbeatRequest", from: 2, to: 1, term: 1, leaderCommit: 0, round: 1 });
    flush(node);
    return node;
  };
  const flush = (node: RawNode): readonly Message[] => {
    const sent: Message[] = [];
    while (node.hasReady()) {
      const ready = node.ready();
      if (ready.write !== undefined) {
        log.append(ready.write, () => {});
        log.complete();
        node.appended(ready.seq);
      }
      sent.push(...ready.messages);
      if (ready.committed.length > 0) node.applied(ready.committed.at(-1)!.index);
      reads.push(...ready.reads);
    }
    return sent;
  };
  const reads: unknown[] = [];
  const asked = (node: RawNode) => {
    expect(node.readIndex(1)).toEqual({ ok: true });
    const request = flush(node).find(({ kind }) => kind === "readIndexRequest");
    return (request as Extract<Message, { kind: "readIndexRequest" }>).readId;
  };
  const response = (readId: number, readIndex: number): Message => {
    return { kind: "readIndexResponse", from: 2, to: 1, term: 1, readId, readIndex };
  };

  const early = asked(follower(5));
  const reborn = follower(6);
  const late = asked(reborn);
  reborn.step(response(early, 3));
  flush(reborn);
  expect(reads).toEqual([]);
  reborn.step(response(late, 8));
  flush(reborn);
  expect(reads).toEqual([{ ok: true, readId: 1, readIndex: 8 }]);
});
