import { test } from "vitest";
import { expectTranscript } from "./testing/group-transcript.ts";
import { ONE_JOINED, ONE_STABLE, TWO_STABLE } from "./testing/transcript-openings.ts";

test("the group becomes empty when its last member leaves, and generations keep increasing", () => {
  expectTranscript(
    `
    ${ONE_STABLE}
    > leave a
    log <- generation 2, leader none, []
    a <- leave ok
    = Empty 2
    > store
    > join b old type=connect
    = PreparingRebalance 2
    > wait 0
    at 0
    b <- b-2 joined generation 3, leader b-2, connect/range, members b-2
    = CompletingRebalance 3
    `,
    { initialRebalanceDelayMs: 0 },
  );
});

test("a group becomes empty even if that cannot be stored", () => {
  expectTranscript(
    `
    ${ONE_JOINED}
    > leave a
    log <- generation 2, leader none, []
    a <- leave ok
    = Empty 2
    > store 15
    `,
    { initialRebalanceDelayMs: 0 },
  );
});

test("a rebalance does not wait for a member that leaves", () => {
  expectTranscript(
    `
    ${TWO_STABLE}
    > join a
    = PreparingRebalance 1
    > leave b
    a <- a-1 joined generation 2, leader a-1, consumer/range, members a-1
    b <- leave ok
    = CompletingRebalance 2
    > sync b
    b <- sync UNKNOWN_MEMBER_ID
    `,
    { initialRebalanceDelayMs: 0 },
  );
});

test("the pending request of a member that leaves fails", () => {
  expectTranscript(
    `
    > join a old
    = PreparingRebalance 0
    > join b old
    > wait 6000
    at 6000
    a <- a-1 joined generation 1, leader a-1, consumer/range, members a-1 b-2
    b <- b-2 joined generation 1, leader a-1, consumer/range
    = CompletingRebalance 1
    > sync b
    > leave b
    b <- sync UNKNOWN_MEMBER_ID
    b <- leave ok
    = PreparingRebalance 1
    > join a
    a <- a-1 joined generation 2, leader a-1, consumer/range, members a-1
    = CompletingRebalance 2
    `,
  );
});
