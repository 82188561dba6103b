import { expect, it, vi } from "vitest";
import { LEVELS } from "../../metadata/index.ts";
import type { PeerNetwork } from "../../ports.ts";
import { findEarlierReleases } from "./earlier-release.ts";
import { INTRODUCTION } from "./peer-requests.ts";

const RESPONSE = {
  rejection: null,
  nodeId: 2,
  nodes: new Map(),
  knowledge: null,
  knowsSender: true,
  isSuperseded: false,
};

it.each([
  { peers: "are down", levels: [null, null], found: [] },
  { peers: "include an earlier release", levels: [null, 0], found: [1] },
  { peers: "include an earlier release and a node that waits", levels: [LEVELS.oldest - 1, 0], found: [1] },
  { peers: "have been migrated", levels: [LEVELS.oldest, 0], found: null },
])("finds $found if the other nodes $peers", ({ levels, found }) => {
  const network: Pick<PeerNetwork, "ask"> = {
    ask({ port }, _request, done) {
      const featureLevel = levels[port]!;
      if (featureLevel === null) return done(new Error("connection refused"));
      done(INTRODUCTION.response.encode({ ...RESPONSE, raft: { term: 1, lastTerm: 1, lastIndex: 1 }, featureLevel }));
    },
  };
  const addressOf = (port: number) => ({ host: "localhost", port });
  const done = vi.fn();
  findEarlierReleases(network, { nodeId: 1, directoryId: "d", address: addressOf(9) }, [0, 1].map(addressOf), done);
  expect(done).toHaveBeenCalledExactlyOnceWith(found?.map(addressOf) ?? null);
});
