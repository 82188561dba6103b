import { expect, test } from "vitest";
import type { MetadataImage } from "../../metadata/image.ts";
import type { OtherNodes } from "./remote-partitions.ts";
import { type PeerTraffic, requestTraffic, trafficHandler } from "./traffic-requests.ts";

const COUNTS = { recordsIn: 3, bytesIn: 2 ** 40, bytesOut: 7 };

/** Node 2 responds, 3 times out, 4 sends a malformed response, 5 has no known address, and 6 is fenced. */
function collect(): PeerTraffic | undefined {
  const nodes = new Map([1, 2, 3, 4, 5, 6].map((nodeId) => [nodeId, { nodeId, fenced: nodeId === 6 }]));
  const others: OtherNodes = {
    image: { nodes } as unknown as MetadataImage,
    addressOf: (node) => (node === 5 ? undefined : { host: "127.0.0.1", port: node }),
    network: {
      ask({ port }, request, done) {
        if (port === 2) trafficHandler(COUNTS).handle(request, done);
        else done(port === 3 ? new Error("timed out") : Uint8Array.of(1));
      },
    },
  };
  let traffic: PeerTraffic | undefined;
  requestTraffic(1, others, (result) => {
    traffic = result;
  });
  return traffic;
}

test("collects the counters of the other unfenced nodes", () => {
  expect(Object.fromEntries(collect()!)).toEqual({ 2: COUNTS, 3: null, 4: null, 5: null });
});
