import { NO_LEADER } from "@chronik/broker/internal";
import { repairBackup } from "@chronik/kafka-protocol/internal";
import { nodeTimers } from "@chronik/wal/node";
import { expect, test, vi } from "vitest";
import { BackupNode } from "./node.ts";
import { Operations } from "./operations.ts";

const gaps = [{ firstOffset: 3, endOffset: 5 }];

/** Node 1 serves the requests. Node 2 leads orders-0, and orders-1 is offline. */
function fixture() {
  const topics = new Map([["t", { name: "orders", partitions: [{ leader: 2 }, { leader: NO_LEADER }] }]]);
  const deletedTopics = new Map([["d", { name: "old", partitions: [{ leader: 2 }, { leader: 2 }] }]]);
  const leader = { response: { isDone: false, recorded: [] } as object };
  const ask = vi.fn((_node: number, _request: string, _timeoutMs: number, done: (response: string) => void) =>
    done(JSON.stringify(leader.response)),
  );
  const syncMetadata = (done: (ok: boolean) => void) => done(true);
  const host = {
    nodeId: 1,
    ports: { timers: nodeTimers },
    image: () => ({ topics, deletedTopics }),
    ask,
    syncMetadata,
  };
  const node = new BackupNode({ host } as never);
  const operations = new Operations({ node, scope: node.createScope(), isRunning: () => true } as never);
  const repair = (request: object = {}) =>
    new Promise((respond) => {
      operations.repairBackup(
        { id: "a", topicId: "t", partition: 0, dryRun: false, gaps: [], lostBackups: [], ...request },
        respond,
      );
    });
  return { repair, ask, leader };
}

test("forwards a repair to the leader, and audits its start once and the gaps that it records", async () => {
  const { repair, ask, leader } = fixture();
  expect(await repair({ gaps })).toMatchObject({ change: "backup repair of orders-0, with gaps for offsets 3 to 4" });
  const [node, request] = ask.mock.calls[0]!;
  expect(node).toBe(2);
  expect(JSON.parse(request)).toEqual({
    kind: "repair",
    id: "a",
    topicId: "t",
    partition: 0,
    dryRun: false,
    gaps,
    lostBackups: [],
  });
  expect(await repair({ gaps })).toMatchObject({ isDone: false, change: "" });
  leader.response = { isDone: true, recorded: gaps };
  expect(await repair({ gaps })).toMatchObject({
    isDone: true,
    change: "recorded gaps in orders-0 for offsets 3 to 4",
  });
});

test("forwards the repair of a deleted topic that waits for the backup, and reports its partitions", async () => {
  expect(await fixture().repair({ topicId: "d" })).toMatchObject({
    change: "backup repair of old-0",
    partitionCount: 2,
  });
});

test("responds to version 0 of the request", async () => {
  const response = repairBackup.response.encode((await fixture().repair()) as never, 0);
  expect(repairBackup.response.decode(response, 0)).toMatchObject({ isDone: false, failure: null });
});

test("audits a repair whose response is lost, but not a dry run", async () => {
  const { repair, leader } = fixture();
  expect(await repair({ dryRun: true })).toMatchObject({ change: "" });
  leader.response = { error: "no response", isTransient: true };
  expect(await repair()).toMatchObject({ failure: { isTransient: true }, change: "backup repair of orders-0" });
});

test.each([
  [{ partition: 1 }, "orders-1 has no leader", true],
  [{ partition: -1 }, "has no partition -1", false],
  [{ topicId: "other" }, "was deleted", false],
  [{ gaps: [{ firstOffset: 3, endOffset: 3 }] }, "empty or negative", false],
  [{ id: "a".repeat(101) }, "at most 100 characters", false],
])("does not forward the repair %j", async (request, text, isTransient) => {
  const { repair, ask } = fixture();
  expect(await repair(request)).toEqual({
    failure: { message: expect.stringContaining(text), isTransient },
    change: "",
  });
  expect(ask).not.toHaveBeenCalled();
});
