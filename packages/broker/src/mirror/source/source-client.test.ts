import { Scope } from "@chronik/wal/internal";
import { expect, it } from "vitest";
import type { MirrorSource } from "../ports.ts";
import { SourceClient } from "./source-client.ts";

/** A source of two brokers, of which the first is the bootstrap server. */
function fakeSource() {
  const brokers = [1, 2].map((nodeId) => ({ nodeId, host: `broker${nodeId}`, port: 9092 }));
  const clusterIds = new Map(brokers.map(({ host }) => [host, "source"]));
  const source: MirrorSource = {
    listServers: (done) => done([brokers[0]!]),
    connect: ({ host }) => ({
      isOpen: true,
      close() {},
      request(_api, _body, _options, done) {
        const clusterId = clusterIds.get(host);
        done(clusterId ? ({ errorCode: 0, clusterId, brokers, topics: [] } as never) : new Error("ECONNREFUSED"));
      },
    }),
  };
  const describe = () => {
    let response: unknown;
    const task = new SourceClient({ nodeId: 1, source, clusterId: "source" }).describe([]);
    // The fake responds synchronously, so the task needs no timers.
    new Scope(null as never).run(task, (result) => (response = result));
    return response;
  };
  return { clusterIds, describe };
}

it("uses the brokers that it has discovered when the bootstrap server is down, also after a total outage", () => {
  const { clusterIds, describe } = fakeSource();
  describe();
  clusterIds.clear();
  expect(describe).toThrow("ECONNREFUSED");
  clusterIds.set("broker2", "source");
  expect(describe()).toMatchObject({ clusterId: "source" });
});

it("rejects a broker of another cluster that has taken over an address", () => {
  const { clusterIds, describe } = fakeSource();
  clusterIds.set("broker1", "other");
  expect(describe).toThrow("belongs to cluster other");
});
