import { decodeRecords, encodeBatch, type ProduceRequest } from "@chronik/kafka-protocol";
import { expect, test } from "vitest";
import { RoutedAppender, type RoutedAppenderOptions } from "./routed-appender.ts";

test("records get the time of the leader that validates them", () => {
  const timestamps: number[] = [];
  const handle = ({ topicData }: ProduceRequest) => {
    for (const { timestamp } of decodeRecords(topicData[0]!.partitionData[0]!.records!, 0)) timestamps.push(timestamp);
  };
  const appender = new RoutedAppender({
    options: { nodeId: 1 },
    ports: { clock: { nowMs: () => 1234 } },
    image: () => ({ topics: new Map([["id", { partitions: [{ leader: 1 }] }]]) }),
    produce: { handle },
  } as unknown as RoutedAppenderOptions);
  const letter = { timestamp: 0, key: null, value: null };
  appender.append({ topicId: "id", partition: 0, batch: encodeBatch({ records: [letter, letter] }) }, () => {});
  expect(timestamps).toEqual([1234, 1234]);
});
