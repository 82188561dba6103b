import { array, Codec, int32, string, uint16 } from "@chronik/kafka-protocol";
import type { Status } from "@chronik/raft-core";
import { Scope } from "@chronik/wal/internal";
import { SeededRandom, SimScheduler } from "@chronik/wal/testing";
import { expect, it } from "vitest";
import { RecordingLogger } from "../../testing/recording-connection.ts";
import { ClusterBootstrap } from "./cluster-bootstrap.ts";
import { INTRODUCTION, type Introduction } from "./peer-requests.ts";

/** The request and response schemas of version 0.1.0. */
const address = { nodeId: int32(), host: string(), port: uint16() } as const;
const ONLY = { versions: "0", flexible: "0+" } as const;
const oldRequest = new Codec({ name: "Introduction", ...ONLY, fields: { ...address, directoryId: string() } });
const oldResponse = new Codec({
  name: "IntroductionResponse",
  ...ONLY,
  fields: { rejection: string({ nullable: true }), nodeId: int32(), nodes: array({ of: address }) },
});

const at = (port: number) => ({ host: "host", port });
const voters = new Map([1, 2, 3].map((node) => [node, at(node)]));

const REQUEST: Introduction = {
  nodeId: 1,
  directoryId: "directory",
  address: at(1),
  bootstraps: false,
  hasEvidence: false,
  clientSecurity: 0,
  clusterInstanceId: 0,
  incarnation: 7,
  directoryStarts: 1,
};

/** Node 1 queries two 0.1.0 nodes that respond with `rejection`. Returns each set of initial voters that it chooses. */
function asked(rejection: string | null): (readonly number[])[] {
  const scheduler = new SimScheduler(new SeededRandom(1));
  const scope = new Scope({ set: scheduler.timers.set, defer: scheduler.defer });
  const decisions: (readonly number[])[] = [];
  const introduction = (): Introduction => ({ ...REQUEST, bootstraps: true });
  const bootstrap = new ClusterBootstrap({
    introduction,
    voters,
    policy: "majority",
    awaitsCallers: false,
    evidence: null,
    loop: {
      status: () => ({ configurationIndex: 0, lastIndex: 0 }) as Status,
      campaign: () => {},
      setInitialVoters: (initialVoters) => decisions.push(initialVoters) > 0,
    },
    network: {
      ask: ({ port: nodeId }, request, done) => {
        expect(oldRequest.decode(request, 0, 1)).toMatchObject({ nodeId: 1, directoryId: "directory" });
        scheduler.complete(() => done(oldResponse.encode({ rejection, nodeId, nodes: [] }, 0)));
      },
    },
    clock: { monotonicMs: () => scheduler.nowMs(), nowMs: () => 0 },
    scope,
    logger: new RecordingLogger(),
  });
  bootstrap.start();
  scheduler.advance(3000);
  scope.close();
  return decisions;
}

it("interprets older nodes, which reject introductions until a cluster exists", () => {
  expect(asked("upgrade")).toEqual([[1, 2, 3]]);
  expect(asked(null)).toEqual([[]]);
  expect(asked("taken")).toEqual([[]]);
});

it("round-trips its request and decodes the requests of older nodes", () => {
  expect(INTRODUCTION.body.decode(INTRODUCTION.body.encode({ ...REQUEST, bootstraps: true }))).toEqual({
    ...REQUEST,
    bootstraps: true,
  });
  const old = oldRequest.encode({ nodeId: 1, directoryId: "directory", ...at(1) }, 0);
  const read = { ...REQUEST, incarnation: 0, directoryStarts: 0 };
  expect(INTRODUCTION.body.decode(old)).toEqual(read);
});
