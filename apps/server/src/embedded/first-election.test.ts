import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { FirstElection } from "./first-election.ts";

beforeEach(() => {
  vi.useFakeTimers();
});
afterEach(() => {
  vi.useRealTimers();
});

/** A stub node with a settable status that counts its campaigns. */
function node(lastIndex: number) {
  const raft = { role: "follower", leader: null as number | null, lastIndex };
  const campaign = vi.fn();
  return { raft, campaign, status: () => ({ raft }) as never };
}

test("the node with the longest log campaigns once all have joined, and retries if no leader is elected", () => {
  const election = new FirstElection();
  const [one, two] = [node(7), node(9)];
  election.join(1, one, 2);
  vi.advanceTimersByTime(1000);
  election.join(2, two, 2);
  vi.advanceTimersByTime(50);
  expect(two.campaign).toHaveBeenCalledTimes(1);
  two.raft.role = "preCandidate";
  vi.advanceTimersByTime(50);
  expect(two.campaign).toHaveBeenCalledTimes(1);
  two.raft.role = "follower";
  vi.advanceTimersByTime(50);
  expect(two.campaign).toHaveBeenCalledTimes(2);
  one.raft.leader = 2;
  vi.advanceTimersByTime(5000);
  expect(two.campaign).toHaveBeenCalledTimes(2);
  expect(one.campaign).not.toHaveBeenCalled();
});

test("does not interfere with bootstrap, and eventually gives up if no leader is elected", () => {
  const initialVoters = [node(0), node(0)];
  const election = new FirstElection();
  for (const [nodeId, initialVoter] of initialVoters.entries()) election.join(nodeId, initialVoter, 2);
  vi.advanceTimersByTime(5000);
  expect(initialVoters[0]!.campaign).not.toHaveBeenCalled();
  const alone = node(3);
  new FirstElection().join(1, alone, 1);
  vi.advanceTimersByTime(60_000);
  expect(alone.campaign.mock.calls.length).toBeLessThan(20);
});
