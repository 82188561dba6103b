import { expect, it } from "vitest";
import { DeliveryCounters } from "../../share/delivery/view.ts";
import { ShareDeliveryTally } from "./share-delivery-tally.ts";

it("keeps a topic's counters increasing when one of its partitions moves away", () => {
  const [first, second] = [0, 1].map((partition) => {
    const counters = Object.assign(new DeliveryCounters(), { accepted: 10 });
    return { key: { groupId: "g", topicId: "", partition }, topic: "jobs", inFlightCount: 1, counters };
  });
  const tally = new ShareDeliveryTally();
  const read = (...partitions: NonNullable<typeof first>[]) => {
    Array.from(tally.read(partitions));
    return Array.from(tally.topics(), ({ counters, inFlightCount }) => [counters.accepted, inFlightCount]);
  };
  expect(read(first!, second!)).toEqual([[20, 2]]);
  first!.counters.accepted++;
  expect(read(first!)).toEqual([[21, 1]]);
  expect(read()).toEqual([]);
});
