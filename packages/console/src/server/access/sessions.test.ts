import { afterEach, expect, it } from "vitest";
import { Sessions } from "./sessions.ts";

const MINUTE = 60_000;
const SIGN_IN = { mechanism: "PLAIN", username: "ada", password: "secret" } as const;

let nowMs = 0;
let sessions: Sessions;
const ended: string[] = [];

function open(): Sessions {
  nowMs = 0;
  ended.length = 0;
  sessions = new Sessions({ onEnd: (id) => ended.push(id), nowMs: () => nowMs });
  return sessions;
}
afterEach(() => sessions.close());

it("expires a session after 30 idle minutes or 12 hours in total", () => {
  const id = open().begin({ hasToken: false, signIn: SIGN_IN }, null)!;
  for (let count = 0; count < 24; count++) {
    nowMs += 29 * MINUTE;
    expect(sessions.find(id).signIn).toEqual(SIGN_IN);
  }
  nowMs += 31 * MINUTE;
  expect(sessions.find(id).signIn).toBeNull();
  expect(ended).toEqual([id]);
  const other = sessions.begin({ hasToken: false, signIn: SIGN_IN }, null)!;
  for (let count = 0; count < 25; count++) {
    nowMs += 29 * MINUTE;
    sessions.find(other);
  }
  expect(sessions.find(other).signIn).toBeNull();
});

it("keeps a session alive while it follows a topic", () => {
  const id = open().begin({ hasToken: true, signIn: null }, null)!;
  const release = sessions.hold(id);
  nowMs += 60 * MINUTE;
  expect(sessions.find(id).hasToken).toBe(true);
  release();
  nowMs += 31 * MINUTE;
  expect(sessions.find(id).hasToken).toBe(false);
});

it("rotates the id when the session gains privileges, and invalidates the old one", () => {
  const before = open().begin({ hasToken: true, signIn: null }, null)!;
  const after = sessions.begin({ hasToken: true, signIn: SIGN_IN }, before)!;
  expect(after).not.toBe(before);
  expect(sessions.find(before).hasToken).toBe(false);
  expect(sessions.isCsrfToken(sessions.csrfTokenOf(before), after)).toBe(false);
  expect(sessions.isCsrfToken(sessions.csrfTokenOf(after), after)).toBe(true);
});

it("rejects malformed ids", () => {
  open();
  for (const id of [null, "", "x", "a".repeat(31), `${"a".repeat(31)};`]) expect(Sessions.idOf(id)).not.toBe(id);
  const own = Sessions.idOf(null);
  expect(Sessions.idOf(own)).toBe(own);
});
