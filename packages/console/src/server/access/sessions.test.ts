import { afterEach, expect, it, onTestFinished, vi } from "vitest";
import { SESSIONS_MAX, Sessions, TOKEN_SESSIONS_MAX } from "./sessions.ts";

const MINUTE = 60_000;
const ADDRESS = "192.0.2.1";
const CREDENTIALS = { mechanism: "PLAIN", username: "ada", password: "secret" } as const;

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
  const id = open().begin({ hasToken: false, credentials: CREDENTIALS }, null, ADDRESS)!;
  for (let count = 0; count < 24; count++) {
    nowMs += 29 * MINUTE;
    expect(sessions.find(id).credentials).toEqual(CREDENTIALS);
  }
  nowMs += 31 * MINUTE;
  expect(sessions.find(id).credentials).toBeNull();
  expect(ended).toEqual([id]);
  const other = sessions.begin({ hasToken: false, credentials: CREDENTIALS }, null, ADDRESS)!;
  for (let count = 0; count < 25; count++) {
    nowMs += 29 * MINUTE;
    sessions.find(other);
  }
  expect(sessions.find(other).credentials).toBeNull();
});

it("keeps a session alive while it follows a topic", () => {
  const id = open().begin({ hasToken: true, credentials: null }, null, ADDRESS)!;
  const release = sessions.hold(id);
  nowMs += 60 * MINUTE;
  expect(sessions.find(id).hasToken).toBe(true);
  release();
  nowMs += 31 * MINUTE;
  expect(sessions.find(id).hasToken).toBe(false);
});

it("rotates the id when the session gains privileges, and invalidates the old one", () => {
  const before = open().begin({ hasToken: true, credentials: null }, null, ADDRESS)!;
  const after = sessions.begin({ hasToken: true, credentials: CREDENTIALS }, before, ADDRESS)!;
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

function authenticate(username: string): string | null {
  nowMs++;
  return sessions.begin({ hasToken: false, credentials: { ...CREDENTIALS, username } }, null, ADDRESS);
}

it("replaces the least recently used session of the user who has the most", () => {
  open();
  const ada = [authenticate("ada"), authenticate("ada")];
  const bob = Array.from({ length: SESSIONS_MAX - ada.length }, () => authenticate("bob"));
  sessions.hold(bob[0]!);
  sessions.find(bob[1]!);
  expect([authenticate("bob"), authenticate("carol"), authenticate("ada")]).not.toContain(null);
  expect(ended).toEqual(bob.slice(2, 5));
});

it("never takes the only session of another user, or the previous session of a rejected browser", () => {
  open();
  const [first] = Array.from({ length: SESSIONS_MAX }, (_, at) => authenticate(`user-${at}`));
  const withToken = sessions.begin({ hasToken: true, credentials: null }, null, ADDRESS)!;
  expect(sessions.begin({ hasToken: true, credentials: CREDENTIALS }, withToken, ADDRESS)).toBeNull();
  expect(ended).toEqual([]);
  expect(authenticate("user-0")).not.toBeNull();
  expect(ended).toEqual([first]);
});

it("does not let a holder of the token displace users or other addresses", () => {
  const withToken = (address: string) => sessions.begin({ hasToken: true, credentials: null }, null, address);
  open();
  const kept = [authenticate("ada"), withToken("192.0.2.2")];
  const flood = Array.from({ length: TOKEN_SESSIONS_MAX }, () => withToken(ADDRESS));
  expect(ended).toEqual([flood[0]]);
  expect([...kept, authenticate("bob"), withToken("192.0.2.3")]).not.toContain(null);
});

it("does not extend a session when the token is presented again", () => {
  const before = open().begin({ hasToken: true, credentials: CREDENTIALS }, null, ADDRESS)!;
  sessions.hold(before);
  nowMs = 12 * 60 * MINUTE;
  const after = sessions.begin(sessions.find(before), before, ADDRESS);
  nowMs++;
  expect(sessions.find(after).credentials).toBeNull();
});

it("ends a revoked session without waiting for a request", () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const id = open().begin({ hasToken: false, credentials: CREDENTIALS, isRevoked: () => true }, null, ADDRESS);
  vi.advanceTimersByTime(1000);
  expect([ended, vi.getTimerCount()]).toEqual([[id], 0]);
});
