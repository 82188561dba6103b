import type { BasicStatus, Caution, Configuration } from "@chronik/raft-core";
import { Scope } from "@chronik/wal/internal";
import { expect, test } from "vitest";
import { NO_NODE } from "../../metadata/raft-id.ts";
import { VirtualTime } from "../../metadata/testing/virtual-time.ts";
import { INTRODUCTION, type Introduction } from "./peer-requests.ts";
import { SILENCE_MS_MAX, StaleStateCheck, type StaleStateCheckInit } from "./stale-state-check.ts";

const configuration: Configuration = {
  voters: [1, 2, 3],
  votersOutgoing: [],
  learners: [],
  learnersNext: [],
  witnesses: [],
  autoLeave: false,
};
const address = (node: number) => ({ host: `node${node}`, port: 9192 });

const introduction: Introduction = {
  nodeId: 1,
  directoryId: "a",
  address: address(1),
  bootstraps: false,
  hasEvidence: false,
  clientSecurity: 0,
  clusterInstanceId: 0,
  incarnation: 1,
  directoryStarts: 1,
};

function checkOf(
  time: VirtualTime,
  given: Pick<StaleStateCheckInit, "network"> & Partial<StaleStateCheckInit>,
): StaleStateCheck {
  return new StaleStateCheck({
    introduction: () => introduction,
    configuration: () => configuration,
    addressOf: address,
    hasCrashed: true,
    logEnd: () => ({ lastTerm: 1, lastIndex: 40 }),
    isRegistered: () => false,
    isMember: () => true,
    onOutdated: () => expect.unreachable(),
    loop: { basicStatus: () => ({ term: 1, leader: NO_NODE }) as BasicStatus, setCaution: () => {} },
    clock: time,
    scope: new Scope(time),
    ...given,
  });
}

test("a slow node gets no second request while one is in flight", () => {
  const time = new VirtualTime();
  const open: (() => void)[] = [];
  const network: StaleStateCheckInit["network"] = {
    ask: (_address, _request, done) => void open.push(() => done(new Error("no response"))),
  };
  const check = checkOf(time, { network });
  check.start();
  time.advance(SILENCE_MS_MAX);
  expect(open).toHaveLength(2);
  for (const giveUp of open.splice(0)) giveUp();
  time.advance(SILENCE_MS_MAX);
  expect(open).toHaveLength(2);
});

test("after a crash, a member with a replaced data directory is awaited only for a limited time", () => {
  const time = new VirtualTime();
  const cautions: (Caution | null)[] = [];
  // Node 2 has the longest log, but cannot vote with its current directory.
  const ends = new Map([
    ["node2", { nodeId: 2, raft: { term: 3, lastTerm: 3, lastIndex: 60 } }],
    ["node3", { nodeId: 3, raft: { term: 3, lastTerm: 2, lastIndex: 50 } }],
  ]);
  const check = checkOf(time, {
    isMember: (node) => node !== 2,
    loop: {
      basicStatus: () => ({ term: 1, leader: NO_NODE }) as BasicStatus,
      setCaution: (caution) => cautions.push(caution),
    },
    network: {
      ask: ({ host }, _request, done) => {
        const respond = {
          rejection: null,
          nodes: new Map(),
          knowledge: null,
          knowsSender: false,
          isSuperseded: false,
          featureLevel: 0,
          ...ends.get(host)!,
        };
        done(INTRODUCTION.response.encode(respond));
      },
    },
  });
  check.start();
  time.advance(SILENCE_MS_MAX - 1);
  expect(cautions.at(-1)).toEqual({ least: { lastTerm: 3, lastIndex: 60 }, term: 3 });
  time.advance(1000);
  expect(cautions.at(-1)).toEqual({ least: { lastTerm: 2, lastIndex: 50 }, term: 3 });
});
