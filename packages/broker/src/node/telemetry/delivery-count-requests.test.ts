import { expect, test, vi } from "vitest";
import type { MetadataImage } from "../../metadata/image.ts";
import { DeliveryCounters, type ShareDeliveryView } from "../../share/delivery/view.ts";
import { deliveryCountsHandler, requestDeliveryCounts } from "./delivery-count-requests.ts";
import type { OtherNodes } from "./remote-partitions.ts";

/** The view of a node that leads this partition for two groups. */
function viewOf(partition: number): ShareDeliveryView {
  const counters = { ...new DeliveryCounters(), redelivered: 2, deadLettered: 3 };
  const partitions = ["workers", "others"].map((groupId) => {
    return { key: { groupId, topicId: "id", partition }, topic: "jobs", inFlightCount: 1, counters };
  });
  return { sessionCount: 0, partitions: () => partitions };
}

test("collects one group's counts from all nodes, and reports those that do not respond", () => {
  const nodes = new Map([1, 2, 3].map((nodeId) => [nodeId, { nodeId, fenced: false }]));
  const others: OtherNodes = {
    image: { nodes } as unknown as MetadataImage,
    addressOf: (node) => ({ host: "127.0.0.1", port: node }),
    network: {
      ask({ port }, request, done) {
        if (port === 2) deliveryCountsHandler(() => viewOf(2)).handle(request, done);
        else done(new Error("timed out"));
      },
    },
  };
  const done = vi.fn();
  requestDeliveryCounts("workers", { self: 1, view: viewOf(1), others }, done);
  const counts = { topic: "jobs", inFlight: 1, redelivered: 2, deadLettered: 3 };
  expect(done).toHaveBeenCalledExactlyOnceWith({
    partitions: [1, 2].map((partition) => ({ ...counts, partition })),
    missingNodes: [3],
  });
});
