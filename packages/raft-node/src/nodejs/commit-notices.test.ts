import type { Message } from "@chronik/raft-core";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { CommitNotices, NOTICE_DELAY_MS, PROPOSER_MS } from "./commit-notices.ts";

let sent: Message[];
let notices: CommitNotices;

beforeEach(() => {
  vi.useFakeTimers();
  sent = [];
  notices = new CommitNotices((message) => sent.push(message));
});
afterEach(() => void vi.useRealTimers());

function append(to: number, leaderCommit: number, entryCount = 0): Message {
  const entry = { index: leaderCommit + 1, term: 1, kind: "command", data: Uint8Array.of(1) } as const;
  const entries = Array.from({ length: entryCount }, () => entry);
  const previous = { prevLogIndex: leaderCommit, prevLogTerm: 1 };
  return { kind: "appendRequest", from: 1, to, term: 1, ...previous, entries, leaderCommit };
}

test("an append replaces the notice to its recipient, and other notices follow after the delay", () => {
  for (const message of [append(2, 5), append(3, 4), append(3, 5), append(2, 5, 1)]) notices.send(message);
  expect(sent).toEqual([append(2, 5, 1)]);
  vi.advanceTimersByTime(NOTICE_DELAY_MS);
  expect(sent).toEqual([append(2, 5, 1), append(3, 5)]);
  expect(vi.getTimerCount()).toBe(0);
});

test("further notices do not extend the delay", () => {
  notices.send(append(2, 5));
  vi.advanceTimersByTime(NOTICE_DELAY_MS - 1);
  notices.send(append(2, 6));
  vi.advanceTimersByTime(1);
  expect(sent).toEqual([append(2, 6)]);
});

test("the notice precedes the response to a read", () => {
  const response: Message = { kind: "readIndexResponse", from: 1, to: 2, term: 1, readId: 1, readIndex: 5 };
  notices.send(append(2, 5));
  notices.send(response);
  expect(sent).toEqual([append(2, 5), response]);
});

test("a follower gets its notices immediately for as long as it proposes commands", () => {
  notices.onReceived({ kind: "proposeRequest", from: 2, to: 1, term: 1, data: [Uint8Array.of(1)] });
  notices.send(append(2, 5));
  notices.send(append(3, 5));
  expect(sent).toEqual([append(2, 5)]);
  vi.advanceTimersByTime(PROPOSER_MS);
  notices.send(append(2, 6));
  expect(sent).toEqual([append(2, 5), append(3, 5)]);
});
